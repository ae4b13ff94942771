#include "sim/text/output_file.h"
#include "sim/text/numbered_backup.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { SIBLING_PATH_SIZE = FILE_PATH_SIZE + 32, WRITE_SIZE_MAX = 1 << 20 };

struct replacement {
  struct output_target target;
  char staged[SIBLING_PATH_SIZE]; /* the new content; empty if there is none */
  char backup[SIBLING_PATH_SIZE]; /* the old file; empty until it has been moved aside */
  bool installed;
};

/* Releases a synchronous request and passes its result on. */
static int finish(int result, uv_fs_t *request) {
  uv_fs_req_cleanup(request);
  return result;
}

static int rename_file(const char *from, const char *to) {
  uv_fs_t request;
  return finish(uv_fs_rename(NULL, &request, from, to, NULL), &request);
}

static void remove_file(const char *path) {
  uv_fs_t request;
  if (path[0] != '\0')
    (void)finish(uv_fs_unlink(NULL, &request, path, NULL), &request);
}

/* Creates PATH.<suffix><number>, with the first free number from `first` on.  Returns its
 * descriptor, or a libuv error code.  Unlike mkstemp, this honours the umask, which a library
 * cannot read safely. */
static int create_sibling(const char *path, const char *suffix, unsigned first,
                          char name[SIBLING_PATH_SIZE]) {
  uv_fs_t request;
  int file = UV_EEXIST;
  for (unsigned number = first; file == UV_EEXIST; number++) {
    (void)snprintf(name, SIBLING_PATH_SIZE, "%.4095s.%.3s%u", path, suffix, number);
    file = finish(
        uv_fs_open(NULL, &request, name, UV_FS_O_WRONLY | UV_FS_O_CREAT | UV_FS_O_EXCL, 0666, NULL),
        &request);
  }
  if (file < 0)
    name[0] = '\0';
  return file;
}

static int write_and_sync(uv_file file, const struct text *content) {
  uv_fs_t request;
  for (size_t done = 0; done < content->used;) {
    size_t left = content->used - done;
    uv_buf_t piece =
        uv_buf_init(content->bytes + done, left > WRITE_SIZE_MAX ? WRITE_SIZE_MAX : (unsigned)left);
    int written = finish(uv_fs_write(NULL, &request, file, &piece, 1, -1, NULL), &request);
    if (written <= 0)
      return written == 0 ? UV_EIO : written;
    done += (size_t)written;
  }
  return finish(uv_fs_fsync(NULL, &request, file, NULL), &request);
}

static int stage(struct replacement *replacement, const struct text *content) {
  const struct output_target *target = &replacement->target;
  uv_fs_t request;
  int file = create_sibling(target->path, "new", 0, replacement->staged);
  if (file < 0)
    return file;
  if (target->existing.type == FILE_IS_REGULAR)
    (void)finish(uv_fs_fchmod(NULL, &request, file, target->existing.permissions, NULL), &request);
  int status = write_and_sync(file, content);
  int closed = finish(uv_fs_close(NULL, &request, file, NULL), &request);
  return status != 0 ? status : closed;
}

static bool write_directly(const struct output_file *file, FILE *standard) {
  FILE *stream = standard != NULL ? standard : fopen(file->path, "wb");
  if (stream == NULL)
    return false;
  bool ok = fwrite(text_get(file->content), 1, file->content->used, stream) == file->content->used;
  return (standard != NULL ? fflush(stream) : fclose(stream)) == 0 && ok;
}

static bool succeeded(int status, const struct output_file *file, char *error) {
  return status == 0 || output_fail(file->path, uv_strerror(status), error);
}

static bool write_content(const struct output_file *file, struct replacement *replacement,
                          char *error) {
  if (file->content == NULL)
    return true;
  if (file->content->failed)
    return output_fail(file->path, "out of memory", error);
  if (replacement->target.path[0] != '\0')
    return succeeded(stage(replacement, file->content), file, error);
  return write_directly(file, replacement->target.stream) ||
         output_fail(file->path, strerror(errno), error);
}

/* Sets differ in their files, so a number that any file has is taken for all of them. */
static bool has_backup(const struct replacement *all, size_t count, unsigned number) {
  char name[SIBLING_PATH_SIZE];
  for (size_t i = 0; i < count; i++) {
    (void)snprintf(name, sizeof name, "%.4095s.old%u", all[i].target.path, number);
    if (file_identify(name).type != FILE_IS_MISSING)
      return true;
  }
  return false;
}

static int move_aside(struct replacement *replacement, unsigned number) {
  const struct output_target *target = &replacement->target;
  uv_fs_t request;
  if (target->path[0] == '\0' || target->existing.type == FILE_IS_MISSING)
    return 0;
  int file = create_sibling(target->path, "old", number, replacement->backup);
  if (file < 0)
    return file;
  (void)finish(uv_fs_close(NULL, &request, file, NULL), &request);
  int status = rename_file(target->path, replacement->backup);
  if (status != 0) {
    remove_file(replacement->backup);
    replacement->backup[0] = '\0';
  }
  return status;
}

static int install(struct replacement *replacement) {
  if (replacement->staged[0] == '\0')
    return 0;
  int status = rename_file(replacement->staged, replacement->target.path);
  replacement->installed = status == 0;
  return status;
}

static void roll_back(const struct replacement *all, size_t count) {
  for (size_t i = 0; i < count; i++)
    remove_file(all[i].installed ? all[i].target.path : all[i].staged);
  for (size_t i = 0; i < count; i++)
    if (all[i].backup[0] != '\0')
      (void)rename_file(all[i].backup, all[i].target.path);
}

static bool check_all(const struct output_file *files, struct replacement *all, size_t count,
                      char *error) {
  for (size_t i = 0; i < count; i++) {
    if (!output_check(files[i].path, files[i].kind, &all[i].target, error))
      return false;
    for (size_t k = 0; k < i && all[i].target.path[0] != '\0'; k++)
      if (strcmp(all[i].target.path, all[k].target.path) == 0)
        return output_fail(files[i].path, "another output is linked to the same file", error);
  }
  return true;
}

bool output_write_set(const struct output_file *files, size_t count, int *kept,
                      char error[OUTPUT_ERROR_SIZE]) {
  struct replacement *all = calloc(count, sizeof *all);
  if (all == NULL)
    return output_fail(files[0].path, "out of memory", error);
  bool one_rename = count == 1 && files[0].content != NULL;
  bool ok = check_all(files, all, count, error);
  unsigned number = 0;
  while (ok && !one_rename && has_backup(all, count, number))
    number++;
  for (size_t i = 0; ok && i < count; i++)
    ok = write_content(&files[i], &all[i], error);
  for (size_t i = count; ok && !one_rename && i > 0; i--)
    ok = succeeded(move_aside(&all[i - 1], number), &files[i - 1], error);
  for (size_t i = 0; ok && i < count; i++)
    ok = succeeded(install(&all[i]), &files[i], error);
  for (size_t i = 0; ok && kept == NULL && i < count; i++)
    remove_file(all[i].backup);
  if (ok && kept != NULL && has_backup(all, count, number))
    *kept = (int)number;
  if (!ok)
    roll_back(all, count);
  free(all);
  return ok;
}

bool output_write(const char *path, const struct output_kind *kind, const struct text *content,
                  char error[OUTPUT_ERROR_SIZE]) {
  return output_write_set(&(struct output_file){path, kind, content}, 1, NULL, error);
}

static bool keep_old_content(const struct output_file *file, const struct output_target *target,
                             struct text *backup, char *error) {
  char reason[256];
  if (target->path[0] == '\0' || target->existing.size == 0)
    return true;
  int status = numbered_backup_make(target->path, backup);
  if (status == 0)
    return true;
  (void)snprintf(reason, sizeof reason, "no backup can be made: %s", strerror(status));
  return output_fail(file->path, reason, error);
}

bool output_write_with_backup(const struct output_file *file, struct text *backup,
                              char error[OUTPUT_ERROR_SIZE]) {
  struct replacement replacement = {.installed = false};
  if (check_all(file, &replacement, 1, error) && write_content(file, &replacement, error) &&
      keep_old_content(file, &replacement.target, backup, error) &&
      succeeded(install(&replacement), file, error))
    return true;
  roll_back(&replacement, 1);
  remove_file(text_get(backup));
  text_clear(backup);
  return false;
}
