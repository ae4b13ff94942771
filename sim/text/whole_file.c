#include "sim/text/whole_file.h"
#include "sim/text/file_identity.h"
#include "sim/text/input_file.h"
#include "sim/text/used_files.h"
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Doubles the buffer. On failure or at the limit, frees it and returns NULL. */
static char *grow(char *bytes, size_t *room, size_t most) {
  char *grown = *room < most ? realloc(bytes, *room * 2) : NULL;
  *room *= 2;
  if (grown == NULL)
    free(bytes);
  return grown;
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
  size_t room = 1 << 16, got = 1;
  struct file_identity file = file_identify(path);
  uint64_t known = file.type == FILE_IS_REGULAR ? file.size : 0;
  while (room <= known && room < most)
    room *= 2;
  char *bytes = room > known ? malloc(room) : NULL; /* a file that is too large is not read */
  while (bytes != NULL && got > 0) {
    got = fread(bytes + *size, 1, room - *size, stream);
    *size += got;
    if (*size == room)
      bytes = grow(bytes, &room, most);
  }
  if (bytes == NULL) {
    (void)snprintf(problem, WHOLE_FILE_PROBLEM_ROOM,
                   "the file is larger than %zu MiB, or out of memory", most >> 20);
  } else if (ferror(stream)) {
    (void)snprintf(problem, WHOLE_FILE_PROBLEM_ROOM, "%s", strerror(errno));
    free(bytes);
    bytes = NULL;
  }
  (void)fclose(stream);
  return bytes;
}
