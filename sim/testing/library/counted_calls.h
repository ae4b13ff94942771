#ifndef SIM_TESTING_LIBRARY_COUNTED_CALLS_H
#define SIM_TESTING_LIBRARY_COUNTED_CALLS_H
/* Counts a program's calls of ClusAPI, and fails those for which it has staged a failure.  See
 * WsfcsimFailCalls() and WsfcsimCallCount() in wsfcsim.h. */
#include "model/state/inlining.h"
#include <stdatomic.h>
#include <stdint.h>

/* How a story marks a staged failure. */
#define COUNTED_CALL_WAS_STAGED "staged with WsfcsimFailCalls()"

enum counted_function {
#define FUNCTION(failure, result, name, parameters, arguments) COUNTED_##name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
#define UNMODELLED(name, kind, why) COUNTED_##name,
#include "sim/testing/library/unmodelled_functions.def"
#undef UNMODELLED
  COUNTED_FUNCTIONS
};

struct call_tally {
  _Atomic uint64_t calls;
  /* The number of calls that are still to fail in the upper half, and their status in the lower
   * half.  In one word, a thread cannot see the number of one request with the status of another.
   */
  _Atomic uint64_t staged;
};
#define CALL_TALLY_ONE_FAILURE (UINT64_C(1) << 32)

extern struct call_tally counted_functions[COUNTED_FUNCTIONS];

/* These three functions count a call, and return the status with which it must fail, or 0.  They
 * take no lock.  Two are inline, because every call of ClusAPI pays for them. */

static ALWAYS_INLINE uint32_t call_tally_add(struct call_tally *tally) {
  atomic_fetch_add(&tally->calls, 1);
  uint64_t staged = atomic_load(&tally->staged);
  while (staged >= CALL_TALLY_ONE_FAILURE)
    if (atomic_compare_exchange_weak(&tally->staged, &staged, staged - CALL_TALLY_ONE_FAILURE))
      return (uint32_t)staged;
  return 0;
}

uint32_t counted_code(uint32_t code);

/* `code` is the control code, or 0.  If both have a staged failure, both use one up. */
static ALWAYS_INLINE uint32_t counted_call(enum counted_function function, uint32_t code) {
  uint32_t status_of_code = code != 0 ? counted_code(code) : 0;
  uint32_t status = call_tally_add(&counted_functions[function]);
  return status_of_code != 0 ? status_of_code : status;
}

#endif
