#include "sim/text/file_identity.h"
#include <stdio.h>
#include <string.h>
#include <uv.h>

#ifdef _WIN32
#define SEPARATORS "\\/"
#else
#define SEPARATORS "/"
#endif

enum { LINKS_MAX = 40 };

static struct file_identity finish_stat(int status, uv_fs_t *request) {
  struct file_identity file = {.type = FILE_IS_MISSING};
  if (status == 0) {
    const uv_stat_t *found = &request->statbuf;
    uint64_t format = found->st_mode & S_IFMT;
    file = (struct file_identity){.type = format == S_IFREG   ? FILE_IS_REGULAR
                                          : format == S_IFDIR ? FILE_IS_FOLDER
                                                              : FILE_IS_DEVICE_OR_PIPE,
                                  .device = found->st_dev,
                                  .inode = found->st_ino,
                                  .size = found->st_size,
                                  .permissions = (int)(found->st_mode & 0777)};
  }
  uv_fs_req_cleanup(request);
  return file;
}

struct file_identity file_identify(const char *path) {
  uv_fs_t request;
  return finish_stat(uv_fs_stat(NULL, &request, path, NULL), &request);
}

struct file_identity file_identify_descriptor(int descriptor) {
  uv_fs_t request;
  return finish_stat(uv_fs_fstat(NULL, &request, descriptor, NULL), &request);
}

bool file_is_same(struct file_identity a, struct file_identity b) {
  /* Some network file systems give every file the number 0. */
  return a.type == FILE_IS_REGULAR && b.type == FILE_IS_REGULAR && a.inode != 0 &&
         a.inode == b.inode && a.device == b.device;
}

/* Replaces the end of `path`, from `offset` on. */
static int set_tail(char path[FILE_PATH_SIZE], size_t offset, const char *tail) {
  size_t size = strlen(tail) + 1;
  if (offset + size > FILE_PATH_SIZE)
    return UV_ENAMETOOLONG;
  memcpy(path + offset, tail, size);
  return 0;
}

/* Includes the last separator. */
static size_t folder_length(const char *path) {
  size_t length = strlen(path);
  while (length > 0 && strchr(SEPARATORS, path[length - 1]) == NULL)
    length--;
  return length;
}

static int resolve_existing(const char *path, char resolved[FILE_PATH_SIZE]) {
  uv_fs_t request;
  int status = uv_fs_realpath(NULL, &request, path, NULL);
  if (status == 0)
    status = set_tail(resolved, 0, request.ptr);
  else if (file_identify(path).type !=
           FILE_IS_MISSING) /* some Windows volumes have no real paths */
    status = set_tail(resolved, 0, path);
  uv_fs_req_cleanup(&request);
  return status;
}

static int follow_dangling_links(char path[FILE_PATH_SIZE]) {
  for (int i = 0; i < LINKS_MAX; i++) {
    uv_fs_t request;
    int status = 0;
    bool is_link = uv_fs_readlink(NULL, &request, path, NULL) == 0;
    if (is_link) {
      const char *target = request.ptr;
      bool absolute = strchr(SEPARATORS, target[0]) != NULL || strncmp(target + 1, ":\\", 2) == 0;
      status = set_tail(path, absolute ? 0 : folder_length(path), target);
    }
    uv_fs_req_cleanup(&request);
    if (!is_link || status != 0)
      return status;
  }
  return UV_ELOOP;
}

int file_resolve(const char *path, char resolved[FILE_PATH_SIZE]) {
  char missing[FILE_PATH_SIZE] = "", folder[FILE_PATH_SIZE + 1];
  int status = resolve_existing(path, resolved);
  if (status != UV_ENOENT || path[0] == '\0')
    return status;
  status = set_tail(missing, 0, path);
  if (status == 0)
    status = follow_dangling_links(missing);
  size_t name = folder_length(missing);
  (void)snprintf(folder, sizeof folder, "%.*s.", (int)name, missing);
  if (status == 0)
    status = resolve_existing(folder, resolved);
  if (status != 0)
    return status;
  size_t length = strlen(resolved);
  if (folder_length(resolved) < length)
    resolved[length++] = SEPARATORS[0];
  return set_tail(resolved, length, missing + name);
}
