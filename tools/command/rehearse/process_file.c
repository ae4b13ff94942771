#include "tools/command/rehearse/process_file.h"
#include "sim/text/text.h"
#include "sim/text/whole_file.h"
#include <stdio.h>
#include <stdlib.h>

char *process_file_read(const char *folder, const char *name) {
  char path[96];
  char problem[WHOLE_FILE_PROBLEM_ROOM];
  size_t size = 0;
  struct text text = {0};
  (void)snprintf(path, sizeof path, "%s/%s", folder, name);
  char *bytes = whole_file_inspect(path, 1 << 24, &size, problem);
  if (bytes != NULL && size > 0)
    text_add_n(&text, bytes, size); /* the bytes do not end with a NUL */
  free(bytes);
  return text.bytes;
}
