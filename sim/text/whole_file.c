#include "sim/text/whole_file.h"
#include "sim/text/file_identity.h"
#include "sim/text/input_file.h"
#include "sim/text/used_files.h"
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Reads until the end of the stream, or until `size` is above `most`.  Returns NULL if memory runs
 * out. */
static char *read_stream(FILE *stream, size_t expected, size_t most, size_t *size) {
  char *bytes = NULL;
  for (size_t room = expected + 1;; room = room > most / 2 ? most + 1 : 2 * room) {
    char *grown = realloc(bytes, room);
    if (grown == NULL) {
      free(bytes);
      return NULL;
    }
    bytes = grown;
    *size += fread(bytes + *size, 1, room - *size, stream);
    if (*size < room || *size > most)
      return bytes;
  }
}

char *whole_file_read(const char *path, size_t most, size_t *size,
                      char problem[WHOLE_FILE_PROBLEM_ROOM]) {
  if (used_files_add(path, FILE_USED_AS_INPUT))
    return whole_file_inspect(path, most, size, problem);
  *size = 0;
  (void)snprintf(problem, WHOLE_FILE_PROBLEM_ROOM, "out of memory");
  return NULL;
}

char *whole_file_inspect(const char *path, size_t most, size_t *size,
                         char problem[WHOLE_FILE_PROBLEM_ROOM]) {
  assert(path != NULL && size != NULL);
  *size = 0;
  FILE *stream = input_file_open(path);
  if (stream == NULL) {
    (void)snprintf(problem, WHOLE_FILE_PROBLEM_ROOM, "%s", strerror(errno));
    return NULL;
  }
  struct file_identity file = file_identify(path);
  uint64_t known = file.type == FILE_IS_REGULAR ? file.size : 0;
  char *bytes = known > most ? NULL : read_stream(stream, (size_t)known, most, size);
  bool is_whole = bytes != NULL && *size <= most && !ferror(stream);
  if (known > most || *size > most)
    (void)snprintf(problem, WHOLE_FILE_PROBLEM_ROOM,
                   "the file is larger than %zu MiB, which is the limit", most >> 20);
  else if (!is_whole)
    (void)snprintf(problem, WHOLE_FILE_PROBLEM_ROOM, "%s",
                   bytes == NULL ? "out of memory" : strerror(errno));
  if (!is_whole) {
    free(bytes);
    bytes = NULL;
  }
  (void)fclose(stream);
  return bytes;
}
