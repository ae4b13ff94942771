#include "sim/text/numbered_backup.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { BACKUP_DIGITS_MAX = 18 }; /* so that the next number fits into 64 bits */

#ifdef _WIN32
#define BACKUP_SEPARATORS "\\/:"
/* On Windows, libuv's error codes are not negated errno values. */
static int backup_errno(int status) {
  return status == UV_ENOENT                         ? ENOENT
         : status == UV_ENOSPC                       ? ENOSPC
         : status == UV_EACCES || status == UV_EPERM ? EACCES
                                                     : EIO;
}
#else
#define BACKUP_SEPARATORS "/"
static int backup_errno(int status) {
  return -status;
}
#endif

/* Returns N if `entry` is NAME.~N~, and otherwise 0. */
static unsigned long long backup_number(const char *entry, const char *name) {
  size_t length = strlen(name);
  if (strncmp(entry, name, length) != 0 || strncmp(entry + length, ".~", 2) != 0)
    return 0;
  const char *number = entry + length + 2;
  size_t digits = strspn(number, "0123456789");
  bool is_backup = digits <= BACKUP_DIGITS_MAX && strcmp(number + digits, "~") == 0;
  return is_backup ? strtoull(number, NULL, 10) : 0;
}

static int find_highest_backup(const char *path, unsigned long long *highest) {
  struct text folder = {0};
  uv_fs_t request;
  uv_dirent_t entry;
  const char *name = path + strlen(path);
  while (name > path && strchr(BACKUP_SEPARATORS, name[-1]) == NULL)
    name--;
  text_format(&folder, "%.*s.", (int)(name - path), path);
  if (folder.failed)
    return UV_ENOMEM;
  int count = uv_fs_scandir(NULL, &request, folder.bytes, 0, NULL);
  while (count > 0 && uv_fs_scandir_next(&request, &entry) == 0) {
    unsigned long long number = backup_number(entry.name, name);
    *highest = number > *highest ? number : *highest;
  }
  uv_fs_req_cleanup(&request);
  text_free(&folder);
  return count < 0 ? count : 0;
}

/* Neither way replaces a file, and libuv removes a copy that it could not complete. */
static int link_or_copy(const char *path, const char *backup) {
  uv_fs_t request;
  int status = uv_fs_link(NULL, &request, path, backup, NULL);
  uv_fs_req_cleanup(&request);
  if (status == 0 || status == UV_EEXIST)
    return status;
  status = uv_fs_copyfile(NULL, &request, path, backup, UV_FS_COPYFILE_EXCL, NULL);
  uv_fs_req_cleanup(&request);
  /* The copy must reach the disk before the original is replaced. */
  int file = status == 0 ? uv_fs_open(NULL, &request, backup, UV_FS_O_RDONLY, 0, NULL) : -1;
  uv_fs_req_cleanup(&request);
  if (file >= 0) {
    (void)uv_fs_fsync(NULL, &request, file, NULL);
    (void)uv_fs_close(NULL, &request, file, NULL);
  }
  return status;
}

int numbered_backup_make_after(const char *path, unsigned long long *number, struct text *backup) {
  int status = UV_EEXIST;
  while (status == UV_EEXIST) {
    text_clear(backup);
    text_format(backup, "%s.~%llu~", path, ++*number);
    status = backup->failed ? UV_ENOMEM : link_or_copy(path, backup->bytes);
  }
  if (status == 0)
    return 0;
  text_clear(backup);
  return backup_errno(status);
}

int numbered_backup_make(const char *path, struct text *backup) {
  unsigned long long number = 0;
  int status = find_highest_backup(path, &number);
  text_clear(backup);
  return status == 0 ? numbered_backup_make_after(path, &number, backup) : backup_errno(status);
}
