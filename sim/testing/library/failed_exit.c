#include "sim/testing/library/failed_exit.h"
#include "sim/testing/library/running_test.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

void failed_exit(int code) {
#ifdef __GLIBC__
  (void)fcloseall(); /* it does not wait for a thread that has locked a stream */
#else
  (void)fflush(NULL);
#endif
#ifndef _WIN32
  /* Criterion ignores the exit code of a test that has ended, but not a signal. */
  if (running_test_is_criterions())
    (void)raise(SIGKILL); /* no handler can catch it, and it leaves no core file */
#endif
  _Exit(code);
}
