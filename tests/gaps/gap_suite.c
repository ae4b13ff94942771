/* A user's Criterion suite, in which one test meets a gap and asserts nothing about it. */
#include "tests/gaps/meet_gap.h"
#include <criterion/criterion.h>

Test(vendor, meets_a_gap) {
  meet_gap();
  cr_assert_not_null(OpenCluster(NULL));
}

Test(vendor, meets_none) {
  cr_assert_not_null(OpenCluster(NULL));
}
