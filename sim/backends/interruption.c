#include "sim/backends/interruption.h"
#include <signal.h>

static volatile sig_atomic_t seen;

static void notice(int number) {
  seen = 1;
  (void)signal(number, notice); /* Windows resets the handler, and people press Ctrl-C twice */
}

void interruption_catch(void) {
  (void)signal(SIGINT, notice);
  (void)signal(SIGTERM, notice);
#ifdef _WIN32
  (void)signal(SIGBREAK, notice);
#else
  if (signal(SIGHUP, notice) == SIG_IGN) /* started with nohup */
    (void)signal(SIGHUP, SIG_IGN);
  (void)signal(SIGPIPE, notice);
#endif
}

bool interruption_seen(void) {
  return seen != 0;
}
