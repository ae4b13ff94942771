#include "tools/command/serve/journal_file.h"
#include "sim/testing/server/journal_entry.h"
#include "tools/command/common/file_lock.h"
#include <errno.h>
#include <string.h>
#include <uv.h>

enum { NEW_FILE_PERMISSIONS = 0666 };

static const struct output_kind journal_output = {.name = "a journal of wsfcsim",
                                                  .prefix = JOURNAL_PREFIX};

/* Returns the descriptor, or -1 and sets `error`. */
static int lock(const char *path, const char *resolved, int permissions,
                char error[OUTPUT_ERROR_SIZE]) {
  int descriptor = file_lock(resolved, permissions);
  if (descriptor >= 0 &&
      !file_is_same(file_identify(resolved), file_identify_descriptor(descriptor))) {
    file_unlock(descriptor); /* another server has just renamed it, and begins its own */
    descriptor = FILE_LOCK_IN_USE;
  }
  if (descriptor >= 0)
    return descriptor;
  (void)output_fail(
      path, descriptor == FILE_LOCK_IN_USE ? "it is in use by another server" : strerror(errno),
      error);
  return -1;
}

bool journal_file_check(const char *path, char error[OUTPUT_ERROR_SIZE]) {
  struct output_target target;
  if (!output_check(path, &journal_output, &target, error))
    return false;
  if (target.path[0] == '\0' || target.existing.type == FILE_IS_MISSING)
    return true;
  int descriptor = lock(path, target.path, NEW_FILE_PERMISSIONS, error);
  if (descriptor >= 0)
    file_unlock(descriptor);
  return descriptor >= 0;
}

/* Returns 0 or a libuv error code. */
static int rename_to_free_number(const char *resolved, char earlier[FILE_PATH_SIZE]) {
  uv_fs_t request;
  unsigned number = 1;
  do {
    if (snprintf(earlier, FILE_PATH_SIZE, "%s.%u", resolved, number++) >= FILE_PATH_SIZE)
      return UV_ENAMETOOLONG;
  } while (file_identify(earlier).type != FILE_IS_MISSING);
  int result = uv_fs_rename(NULL, &request, resolved, earlier, NULL);
  uv_fs_req_cleanup(&request);
  return result;
}

/* Closes `descriptor`, and returns that of a new file, or -1. */
static int set_aside(const char *path, const char *resolved, int descriptor,
                     char earlier[FILE_PATH_SIZE], char error[OUTPUT_ERROR_SIZE]) {
  char reason[200];
  int permissions = file_identify_descriptor(descriptor).permissions;
#ifdef _WIN32
  file_unlock(descriptor); /* Windows renames no open file, so the rename is safe without it */
  int result = rename_to_free_number(resolved, earlier);
#else
  int result = rename_to_free_number(resolved, earlier);
  file_unlock(descriptor);
#endif
  if (result == 0)
    return lock(path, resolved, permissions, error);
  snprintf(reason, sizeof reason, "the earlier journal cannot be renamed: %s", uv_strerror(result));
  (void)output_fail(path, reason, error);
  return -1;
}

FILE *journal_file_open(const char *path, char earlier[FILE_PATH_SIZE],
                        char error[OUTPUT_ERROR_SIZE]) {
  struct output_target target;
  FILE *file = NULL;
  earlier[0] = '\0';
  if (!output_check(path, &journal_output, &target, error))
    return NULL;
  if (target.path[0] == '\0') { /* a device, a pipe or a standard stream */
    file = target.stream != NULL ? target.stream : fopen(path, "wb");
  } else {
    int descriptor = lock(path, target.path, NEW_FILE_PERMISSIONS, error);
    if (descriptor >= 0 && file_identify_descriptor(descriptor).size > 0)
      descriptor = set_aside(path, target.path, descriptor, earlier, error);
    if (descriptor < 0)
      return NULL;
    file = fdopen(descriptor, "wb");
  }
  if (file == NULL)
    (void)output_fail(path, strerror(errno), error);
  return file;
}
