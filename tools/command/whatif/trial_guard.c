#include "tools/command/whatif/trial_guard.h"
#include <setjmp.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>

static jmp_buf before_trial;
static volatile sig_atomic_t in_trial, caught;

static void leave_trial(int number) {
  if (in_trial) {
    in_trial = 0;
    caught = number;
    longjmp(before_trial, 1);
  }
  (void)signal(number, SIG_DFL);
  (void)raise(number);
}

static void install_handlers(void) {
#ifdef _WIN32
  (void)signal(SIGABRT, leave_trial);
#else
  /* The handler does not return, so the signal must not be blocked while it runs. */
  struct sigaction action = {.sa_handler = leave_trial, .sa_flags = SA_NODEFER};
  (void)sigemptyset(&action.sa_mask);
  (void)sigaction(SIGABRT, &action, NULL);
  (void)sigaction(SIGSEGV, &action, NULL);
  (void)sigaction(SIGFPE, &action, NULL);
#endif
}

const char *trial_guard_run(void (*simulate)(void *trial), void *trial) {
  static bool installed; /* a short trial costs no more than a few system calls */
  if (!installed)
    install_handlers();
  installed = true;
  if (setjmp(before_trial) != 0) {
    installed = false; /* Windows resets a handler when it calls it */
    return caught == SIGABRT   ? "an internal check of the simulator failed (SIGABRT)"
           : caught == SIGSEGV ? "the simulator crashed (SIGSEGV)"
                               : "the simulator crashed (SIGFPE)";
  }
  in_trial = 1;
  simulate(trial);
  in_trial = 0;
  return NULL;
}
