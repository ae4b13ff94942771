#include "sim/testing/library/failed_exit.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <uv.h>

/* Criterion ignores the exit code of a test that has ended, but not a signal. */
static void fail_test_of_criterion(void) {
#ifndef _WIN32
  uv_lib_t program;
  void *current_test = NULL;
  if (uv_dlopen(NULL, &program) == 0 &&
      uv_dlsym(&program, "criterion_current_test", &current_test) == 0 &&
      *(void *const *)current_test != NULL)
    (void)raise(SIGKILL); /* no handler can catch it, and it leaves no core file */
#endif
}

void failed_exit(int code) {
#ifdef __GLIBC__
  (void)fcloseall(); /* it does not wait for a thread that has locked a stream */
#else
  (void)fflush(NULL);
#endif
  fail_test_of_criterion();
  _Exit(code);
}
