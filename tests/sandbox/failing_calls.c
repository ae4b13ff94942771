/* Preloaded into wsfcsim. While that keeps a script's changes, the call with the number FAIL_AT
 * kills the process, meets a full disk or gets Ctrl-C, as FAIL_HOW says. It then creates the file
 * FAIL_MARK. */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

static long calls_left;

/* bwrap unmounts too. */
__attribute__((constructor)) static void spare_children(void) {
  (void)unsetenv("LD_PRELOAD");
}

/* The keeping begins after the overlays are unmounted. */
int umount2(const char *path, int flags) {
  const char *number = getenv("FAIL_AT");
  int (*real)(const char *, int) = NULL;
  *(void **)&real = dlsym(RTLD_NEXT, "umount2");
  calls_left = number != NULL ? strtol(number, NULL, 10) : 0;
  return real(path, flags);
}

static bool fails(bool needs_space) {
  const char *how = getenv("FAIL_HOW");
  const char *mark = getenv("FAIL_MARK");
  if (how == NULL || mark == NULL || --calls_left != 0)
    return false;
  (void)close(creat(mark, 0600));
  if (strcmp(how, "full") != 0)
    (void)raise(strcmp(how, "kill") == 0 ? SIGKILL : SIGINT);
  errno = ENOSPC;
  return needs_space && strcmp(how, "full") == 0;
}

static bool is_on_disk(int file) {
  struct stat status;
  return file > STDERR_FILENO && fstat(file, &status) == 0 && S_ISREG(status.st_mode);
}

#define FAILING(type, name, needs_space, parameters, arguments)                                    \
  type name parameters {                                                                           \
    type(*real) parameters = NULL;                                                                 \
    *(void **)&real = dlsym(RTLD_NEXT, #name);                                                     \
    return fails(needs_space) ? -1 : real arguments;                                               \
  }

FAILING(ssize_t, write, is_on_disk(file), (int file, const void *bytes, size_t size),
        (file, bytes, size))
FAILING(ssize_t, pwrite64, true, (int file, const void *bytes, size_t size, off64_t at),
        (file, bytes, size, at))
FAILING(int, fsync, true, (int file), (file))
FAILING(int, link, true, (const char *from, const char *to), (from, to))
FAILING(int, rename, true, (const char *from, const char *to), (from, to))
FAILING(int, renameat2, true, (int at, const char *from, int to_at, const char *to, unsigned flags),
        (at, from, to_at, to, flags))
FAILING(int, unlink, false, (const char *path), (path))
