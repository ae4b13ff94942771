#include "tools/command/common/file_lock.h"
#include <errno.h>
#include <fcntl.h>
#ifdef _WIN32
#include <io.h>
#include <share.h>
#include <sys/stat.h>
#endif
#include <uv.h>

void file_unlock(int descriptor) {
  uv_fs_t request;
  (void)uv_fs_close(NULL, &request, descriptor, NULL);
  uv_fs_req_cleanup(&request);
}

#ifdef _WIN32
int file_lock(const char *path, int permissions) {
  int descriptor = -1;
  (void)permissions;
  if (_sopen_s(&descriptor, path, _O_RDWR | _O_CREAT | _O_NOINHERIT | _O_BINARY, _SH_DENYWR,
               _S_IREAD | _S_IWRITE) == 0)
    return descriptor;
  return _doserrno == ERROR_SHARING_VIOLATION ? FILE_LOCK_IN_USE : FILE_LOCK_FAILED;
}
#else
int file_lock(const char *path, int permissions) {
  int descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, permissions);
  struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
  if (descriptor < 0)
    return FILE_LOCK_FAILED;
  /* A file system that has no locks must not make the file unusable. */
  if (fcntl(descriptor, F_SETLK, &lock) == 0 || (errno != EACCES && errno != EAGAIN))
    return descriptor;
  file_unlock(descriptor);
  return FILE_LOCK_IN_USE;
}
#endif
