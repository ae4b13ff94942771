#include "sim/browser/planner/page_files.h"
#include "sim/browser/wasm/page_calls.h"
#include "sim/text/file_identity.h"
#include "sim/text/growing_array.h"
#include "sim/text/used_files.h"
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Returns the number of bytes that it has copied from the file with this number. */
IMPORT(read) size_t page_read(size_t file, double offset, char *bytes, size_t size);

/* The linker puts it in the place of fopen(). */
FILE *__wrap_fopen(const char *path, const char *mode);

struct reading {
  size_t file;
  uint64_t offset;
};

static const char **names;
static uint64_t *sizes;
static size_t file_count;

bool page_files_add(const char *name, uint64_t size) {
  const char **more_names = array_with_one_more(names, file_count, sizeof *names);
  names = more_names != NULL ? more_names : names;
  uint64_t *more_sizes = array_with_one_more(sizes, file_count, sizeof *sizes);
  sizes = more_sizes != NULL ? more_sizes : sizes;
  if (more_names == NULL || more_sizes == NULL ||
      (names[file_count] = text_duplicate(name)) == NULL)
    return false;
  sizes[file_count++] = size;
  return true;
}

const char *const *page_files_names(size_t *count) {
  *count = file_count;
  return names;
}

/* Returns the last file of this name, or file_count if there is none. */
static size_t find(const char *path) {
  for (size_t file = file_count; file-- > 0;)
    if (strcmp(names[file], path) == 0)
      return file;
  return file_count;
}

struct file_identity file_identify(const char *path) {
  size_t file = find(path);
  if (file == file_count)
    return (struct file_identity){.type = FILE_IS_MISSING};
  return (struct file_identity){.type = FILE_IS_REGULAR, .inode = file + 1, .size = sizes[file]};
}

/* The page has no output that could replace an input. */
bool used_files_add(const char *path, enum file_use use) {
  (void)path, (void)use;
  return true;
}

static ssize_t read_part(void *cookie, char *bytes, size_t size) {
  struct reading *reading = cookie;
  size_t got = page_read(reading->file, (double)reading->offset, bytes, size);
  reading->offset += got;
  return (ssize_t)got;
}

static int end_reading(void *cookie) {
  free(cookie);
  return 0;
}

FILE *__wrap_fopen(const char *path, const char *mode) {
  if (find(path) == file_count || mode[0] != 'r') {
    errno = ENOENT;
    return NULL;
  }
  struct reading *reading = calloc(1, sizeof *reading);
  if (reading == NULL)
    return NULL;
  reading->file = find(path);
  FILE *stream =
      fopencookie(reading, mode, (cookie_io_functions_t){.read = read_part, .close = end_reading});
  if (stream == NULL)
    free(reading);
  return stream;
}
