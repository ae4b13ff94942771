#include "tools/command/common/restore_file_store.h"
#include "sim/scenario/real_cluster/restore_file.h"
#include "sim/text/output_file.h"
#include "tools/command/common/file_lock.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/state_folder.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <string.h>
#include <uv.h>

#define FOLDER "restore"
#define SUFFIX ".restore"

/* Property lists can hold passwords and keys. */
enum { OWNER_ONLY = 0600, FILES_MAX = 10000, LOCK_PATH_SIZE = FILE_PATH_SIZE + 8 };

static const struct output_kind restore_output = {.name = "a restore file of wsfcsim",
                                                  .prefix = RESTORE_FILE_PREFIX};

static int finish(int result, uv_fs_t *request) {
  uv_fs_req_cleanup(request);
  return result;
}

static void remove_file(const char *path) {
  uv_fs_t request;
  (void)finish(uv_fs_unlink(NULL, &request, path, NULL), &request);
}

/* --- the lock; the file itself cannot carry it, because each write replaces the file --- */

static const char *lock_path(const struct restore_file_store *file, char path[LOCK_PATH_SIZE]) {
  snprintf(path, LOCK_PATH_SIZE, "%s.lock", file->path);
  return path;
}

static int take_lock(struct restore_file_store *file) {
  char path[LOCK_PATH_SIZE];
  file->lock = file_lock(lock_path(file, path), OWNER_ONLY);
  file->is_held = file->lock >= 0;
  return file->lock;
}

void restore_file_store_release(struct restore_file_store *file) {
  char path[LOCK_PATH_SIZE];
  if (!file->is_held)
    return;
  file->is_held = false;
  if (file->lock < 0)
    return;
  file_unlock(file->lock);
  if (file_identify(lock_path(file, path)).size == 0) /* otherwise it is somebody's own file */
    remove_file(path);
}

/* --- a new file --- */

/* Creates the file empty, so that its content is never readable for others. An earlier restore file
 * is never replaced: it may be the only record of a cluster's state. Returns NULL, or the reason.
 */
static const char *reserve(struct restore_file_store *file) {
  uv_fs_t request;
  int lock = take_lock(file);
  if (lock < 0)
    return lock == FILE_LOCK_IN_USE ? "another run uses it" : strerror(errno);
  int result = file_identify(file->path).size > 0
                   ? UV_EEXIST
                   : finish(uv_fs_open(NULL, &request, file->path, UV_FS_O_WRONLY | UV_FS_O_CREAT,
                                       OWNER_ONLY, NULL),
                            &request);
  if (result < 0) {
    restore_file_store_release(file);
    return uv_strerror(result);
  }
  (void)finish(uv_fs_fchmod(NULL, &request, result, OWNER_ONLY, NULL), &request);
  (void)finish(uv_fs_close(NULL, &request, result, NULL), &request);
  return NULL;
}

/* CLUSTER-N.restore, in the state folder or in the working directory. */
static const char *reserve_numbered(struct restore_file_store *file, const char *cluster,
                                    bool in_state_folder) {
  char plain[64], name[128], path[STATE_PATH_SIZE];
  snprintf(plain, sizeof plain, "%s", cluster);
  for (char *at = plain; *at != '\0'; at++)
    if (strchr("abcdefghijklmnopqrstuvwxyz0123456789-", text_lower(*at)) == NULL)
      *at = '_';
  for (int number = 1; number <= FILES_MAX; number++) {
    snprintf(name, sizeof name, "%s/%s-%d" SUFFIX, in_state_folder ? FOLDER : ".", plain, number);
    if (in_state_folder && !(state_path(name, path) && state_make_folders(path)))
      return "there is no state folder";
    int status = file_resolve(in_state_folder ? path : name, file->path);
    if (status != 0)
      return uv_strerror(status);
    if (file_identify(file->path).type != FILE_IS_MISSING)
      continue;
    const char *problem = reserve(file);
    if (file->lock != FILE_LOCK_IN_USE)
      return problem;
  }
  return "there are too many restore files";
}

/* The new name of a file survives a power failure only after this. Windows has no such call. */
static void sync_folder(const char *path) {
  char folder[FILE_PATH_SIZE];
  uv_fs_t request;
  snprintf(folder, sizeof folder, "%.*s", (int)(path_base_name(path) - path), path);
  int descriptor = finish(uv_fs_open(NULL, &request, folder, UV_FS_O_RDONLY, 0, NULL), &request);
  if (descriptor < 0)
    return;
  (void)finish(uv_fs_fsync(NULL, &request, descriptor, NULL), &request);
  (void)finish(uv_fs_close(NULL, &request, descriptor, NULL), &request);
}

static const char *prefix_of(const struct restore_file_store *file) {
  return file->prefix != NULL ? file->prefix : "";
}

static bool write_file(void *context, const char *cluster, const struct text *content,
                       char error[OUTPUT_ERROR_SIZE]) {
  struct restore_file_store *file = context;
  char told[FILE_PATH_SIZE];
  bool is_new = !file->is_held;
  const char *problem = NULL;
  memcpy(told, file->path, sizeof told);
  if (is_new && file->given != NULL)
    problem = reserve(file);
  else if (is_new && reserve_numbered(file, cluster, true) != NULL)
    problem = reserve_numbered(file, cluster, false);
  if (problem != NULL)
    return output_fail(file->path[0] != '\0' ? file->path : "the restore file", problem, error);
  if (!output_write(file->path, &restore_output, content, error))
    return false;
  sync_folder(file->path);
  if (is_new && (!file->was_told || strcmp(told, file->path) != 0)) {
    print_format(stdout,
                 "%sThe earlier state of %s is saved in %s\n"
                 "%sIf this run is cut off, 'wsfcsim restore' undoes its changes from that file.\n",
                 prefix_of(file), cluster, file->path, prefix_of(file));
    (void)fflush(stdout);
    file->was_told = true;
  }
  return true;
}

int restore_file_store_begin(struct restore_file_store *file, const char *who,
                             const struct backend *backend, const struct restore_store **store) {
  char error[OUTPUT_ERROR_SIZE];
  struct output_target target;
  file->store = (struct restore_store){write_file, file};
  *store = backend->start == NULL ? &file->store : NULL;
  if (file->given == NULL)
    return EXIT_AS_EXPECTED;
  if (!output_check(file->given, &restore_output, &target, error))
    return complain("%s: --restore-file: %s", who, error);
  if (target.path[0] == '\0')
    return complain("%s: --restore-file: expected a file, not a device or pipe", who);
  if (target.existing.size > 0)
    return complain("%s: --restore-file: %s holds the state before another run; give it to "
                    "'wsfcsim restore', or remove it",
                    who, file->given);
  memcpy(file->path, target.path, sizeof file->path);
  return EXIT_AS_EXPECTED;
}

/* --- an existing file --- */

/* A file in a folder that cannot be written has no lock, and can still be used. */
int restore_file_store_resume(struct restore_file_store *file) {
  int status = file_resolve(file->given, file->path);
  if (status != 0)
    return complain("restore: %s: %s", file->given, uv_strerror(status));
  if (take_lock(file) == FILE_LOCK_IN_USE)
    return complain("restore: %s is in use: its run, or another restore, has not ended",
                    file->given);
  file->is_held = true;
  return EXIT_AS_EXPECTED;
}

void restore_file_store_end(struct restore_file_store *file, bool restored) {
  if (!file->is_held)
    return;
  if (restored)
    remove_file(file->path);
  else
    print_format(stdout, "%sThe earlier state is kept for 'wsfcsim restore' in %s\n",
                 prefix_of(file), file->path);
  (void)fflush(stdout);
  restore_file_store_release(file);
}

void restore_file_store_list(struct string_list *paths) {
  char folder[STATE_PATH_SIZE];
  struct string_list all = {0};
  if (state_path(FOLDER, folder))
    (void)folder_list(folder, &all);
  for (const char *path = NULL; (path = string_list_next(&all, path)) != NULL;) {
    const char *suffix = strrchr(path, '.');
    if (suffix != NULL && strcmp(suffix, SUFFIX) == 0)
      string_list_add(paths, path);
  }
  string_list_free(&all);
}
