#include "tools/command/common/standard_streams.h"

#ifndef _WIN32
#include <fcntl.h>
#include <signal.h>

void standard_streams_fill(void) {
  for (int descriptor = 0; descriptor <= 2; descriptor++)
    if (fcntl(descriptor, F_GETFD) < 0) /* open() takes the lowest free descriptor */
      (void)open("/dev/null", descriptor == 2 ? O_WRONLY : O_RDONLY);
}

/* Unlike SIG_IGN, a handler is reset by exec. */
static void disregard_signal(int number) {
  (void)number;
}

void standard_streams_outlive_reader(void) {
  if (signal(SIGPIPE, disregard_signal) == SIG_IGN)
    (void)signal(SIGPIPE, SIG_IGN);
}
#else
void standard_streams_fill(void) {}
void standard_streams_outlive_reader(void) {}
#endif
