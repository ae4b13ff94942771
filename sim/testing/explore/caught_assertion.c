#include "sim/testing/explore/caught_assertion.h"
#include <setjmp.h>
#include <signal.h>

/* C allows a SIGABRT handler to longjmp. This is safe because the model is pure: an abandoned step
 * affects only its copy of the state. */
static jmp_buf before;
static void (*previous)(int);

static void leave(int number) {
  (void)number;
  longjmp(before, 1);
}

bool caught_assertion_none(void (*work)(void *context), void *context) {
  previous = signal(SIGABRT, leave);
  if (setjmp(before) != 0) {
    (void)signal(SIGABRT, previous);
    return false;
  }
  work(context);
  (void)signal(SIGABRT, previous);
  return true;
}
