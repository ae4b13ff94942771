#include "tools/command/rehearse/faketime_bypass.h"

#ifdef __linux__
#include "tools/command/common/folder_listing.h"
#include "tools/command/rehearse/process_file.h"
#include <linux/futex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

/* Go waits for a duration, which the library never sees. Python's Event.wait and C++'s wait_for
 * give the kernel a deadline of the faked monotonic clock, which is decades ahead of its own.  In
 * .NET, only idle threads of the pool wait for a duration, and no time limit depends on them. */
static bool has_unshortened_wait(pid_t process, const char *thread, bool is_dotnet) {
  enum { TEN_YEARS = 10 * 365 * 24 * 3600 };
  struct timespec deadline = {0};
  struct iovec here = {&deadline, sizeof deadline};
  struct iovec there = {NULL, sizeof deadline};
  long call = 0;
  unsigned operation = 0;
  char *state = process_file_read(thread, "syscall");
  if (state != NULL && sscanf(state, "%ld %*x %x %*x %p", &call, &operation, &there.iov_base) < 3)
    there.iov_base = NULL;
  free(state);
  if (call != SYS_futex || there.iov_base == NULL)
    return false;
  operation &= ~(unsigned)FUTEX_PRIVATE_FLAG;
  return (operation == FUTEX_WAIT && !is_dotnet) ||
         (operation == FUTEX_WAIT_BITSET && process_vm_readv(process, &here, 1, &there, 1, 0) > 0 &&
          deadline.tv_sec > TEN_YEARS);
}

static bool bypasses_library(pid_t process, const char *folder) {
  char path[64];
  struct string_list threads = {0};
  char *maps = process_file_read(folder, "maps");
  bool bypasses =
      maps != NULL && strstr(maps, "/libclusapi") != NULL && strstr(maps, "/libfaketime") == NULL;
  bool is_dotnet = maps != NULL && strstr(maps, "/libcoreclr.so") != NULL;
  free(maps);
  (void)snprintf(path, sizeof path, "%s/task", folder);
  (void)folder_list(path, &threads);
  /* A thread that wakes during one look overwrites its deadline, so two looks must agree. */
  for (const char *one = NULL; !bypasses && (one = string_list_next(&threads, one)) != NULL;)
    if (has_unshortened_wait(process, one, is_dotnet))
      bypasses = has_unshortened_wait(process, one, is_dotnet);
  string_list_free(&threads);
  return bypasses;
}

bool faketime_is_bypassed(int session) {
  struct string_list folders = {0};
  bool is_bypassed = false;
  (void)folder_list("/proc", &folders);
  for (const char *one = NULL; !is_bypassed && (one = string_list_next(&folders, one)) != NULL;) {
    pid_t process = (pid_t)strtol(path_base_name(one), NULL, 10);
    is_bypassed = process > 0 && getsid(process) == session && bypasses_library(process, one);
  }
  string_list_free(&folders);
  return is_bypassed;
}
#else
bool faketime_is_bypassed(int session) {
  (void)session;
  return false;
}
#endif
