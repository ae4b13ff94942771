#ifndef SIM_TESTING_LIBRARY_RUNNING_TEST_H
#define SIM_TESTING_LIBRARY_RUNNING_TEST_H
/* The test of Criterion or Pester that this process runs.  Their reports know only of the failures
 * that they are told of. */
#include "sim/scenario/language/gap_record.h"

bool running_test_is_criterions(void);

/* Fails the test, if there is one, for the only entry of a record.  The test goes on. */
void running_test_fail(const struct gap_record *record);

/* After `clear gaps`.  Only Pester can take a failure back. */
void running_test_forget_gaps(void);

#endif
