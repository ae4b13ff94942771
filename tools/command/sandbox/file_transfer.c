#include "tools/command/sandbox/file_transfer.h"

#ifdef __linux__
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { TRANSFER_BLOCK_SIZE = 1 << 16 };

/* A file may have become a named pipe meanwhile, whose opening would wait. */
enum { TRANSFER_FLAGS = O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC };

static void close_both(int first, int second) {
  if (first >= 0)
    (void)close(first);
  if (second >= 0)
    (void)close(second);
}

static bool begin_alike(const char *source, const char *target, off_t length) {
  static char blocks[2][TRANSFER_BLOCK_SIZE];
  int from = open(source, O_RDONLY | TRANSFER_FLAGS);
  int to = open(target, O_RDONLY | TRANSFER_FLAGS);
  bool are_alike = from >= 0 && to >= 0;
  while (are_alike && length > 0) {
    ssize_t size = read(to, blocks[0], length < TRANSFER_BLOCK_SIZE ? length : TRANSFER_BLOCK_SIZE);
    are_alike = size > 0 && read(from, blocks[1], (size_t)size) == size &&
                memcmp(blocks[0], blocks[1], (size_t)size) == 0;
    length -= size;
  }
  close_both(from, to);
  return are_alike;
}

static bool have_same_target(const char *first, const char *second) {
  char targets[2][FILE_PATH_SIZE] = {"", ""};
  return readlink(first, targets[0], FILE_PATH_SIZE - 1) > 0 &&
         readlink(second, targets[1], FILE_PATH_SIZE - 1) > 0 &&
         strcmp(targets[0], targets[1]) == 0;
}

enum file_likeness file_compare(const char *source, const char *target, off_t *length) {
  struct stat from;
  struct stat to;
  if (lstat(source, &from) != 0 || lstat(target, &to) != 0)
    return LIKENESS_NONE;
  *length = to.st_size;
  if (!S_ISREG(from.st_mode) || !S_ISREG(to.st_mode))
    return have_same_target(source, target) ? LIKENESS_SAME : LIKENESS_NONE;
  if (from.st_size < to.st_size || !begin_alike(source, target, to.st_size))
    return LIKENESS_NONE;
  return from.st_size == to.st_size ? LIKENESS_SAME : LIKENESS_LONGER;
}

/* Copies from `*offset` to the end, and moves that past all that it has written. */
static int copy_bytes(int from, int to, off_t *offset) {
  static char block[TRANSFER_BLOCK_SIZE];
  ssize_t size = 0;
  while ((size = pread(from, block, sizeof block, *offset)) > 0 &&
         (size = write(to, block, (size_t)size)) > 0)
    *offset += size;
  return size < 0 ? errno : 0;
}

/* The file keeps its inode, because another program may be writing to it. For the same reason, a
 * failed append is cut off only if all new bytes are ours. */
int file_append_rest(const char *source, const char *target, off_t length) {
  struct stat status;
  off_t end = length;
  int from = open(source, O_RDONLY | TRANSFER_FLAGS);
  int to = open(target, O_WRONLY | O_APPEND | TRANSFER_FLAGS);
  int error = from < 0 || to < 0 ? errno : copy_bytes(from, to, &end);
  if (error != 0 && end > length && fstat(to, &status) == 0 && status.st_size == end &&
      ftruncate(to, length) != 0)
    error = errno;
  close_both(from, to);
  return error;
}

static int fill_staged(const char *source, const struct stat *status, int to, bool syncs) {
  off_t offset = 0;
  int from = open(source, O_RDONLY | TRANSFER_FLAGS);
  int error = from < 0 ? errno : copy_bytes(from, to, &offset);
  (void)fchmod(to, status->st_mode & ACCESSPERMS); /* FAT has no permissions */
  if (error == 0 && syncs && fsync(to) != 0)
    error = errno;
  close_both(from, -1);
  return error;
}

static int turn_into_link(const char *source, const char *staged) {
  char target[FILE_PATH_SIZE] = "";
  bool ok = readlink(source, target, sizeof target - 1) > 0 && unlink(staged) == 0 &&
            symlink(target, staged) == 0;
  return ok ? 0 : errno;
}

int file_stage(const char *source, const char *target, bool syncs, char staged[FILE_PATH_SIZE]) {
  struct stat status;
  snprintf(staged, FILE_PATH_SIZE, "%.*s/.wsfcsim-XXXXXX", (int)(strrchr(target, '/') - target),
           target);
  int to = lstat(source, &status) == 0 ? mkostemp(staged, O_CLOEXEC) : -1;
  if (to < 0) {
    staged[0] = '\0';
    return errno;
  }
  int error = S_ISLNK(status.st_mode) ? turn_into_link(source, staged)
                                      : fill_staged(source, &status, to, syncs);
  if (close(to) != 0 && error == 0) /* a network drive reports a full disk only now */
    error = errno;
  (void)utimensat(AT_FDCWD, staged, (struct timespec[]){status.st_atim, status.st_mtim},
                  AT_SYMLINK_NOFOLLOW);
  if (error != 0) {
    (void)unlink(staged);
    staged[0] = '\0';
  }
  return error;
}

/* NFS and WSL's drives have no exclusive rename, and FAT has no links. */
int file_place(const char *staged, const char *target) {
  if (renameat2(AT_FDCWD, staged, AT_FDCWD, target, RENAME_NOREPLACE) == 0)
    return 0;
  if (errno != EINVAL || link(staged, target) != 0)
    return errno;
  (void)unlink(staged);
  return 0;
}
#endif
