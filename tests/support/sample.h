/* A test with many cases has two sizes: a fixed sample, and every case.  tools/test sets
 * WSFCSIM_TEST_LEVEL, which decides between them.  WSFCSIM_SAMPLE selects the cases of the sample,
 * and is 0 by default.  sample.sh does the same for scripts. */
#ifndef TESTS_SUPPORT_SAMPLE_H
#define TESTS_SUPPORT_SAMPLE_H

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

static inline uint64_t sample_number(void) {
  const char *sample = getenv("WSFCSIM_SAMPLE");
  return sample != NULL ? strtoull(sample, NULL, 10) : 0;
}

/* Returns `of`.  At the level release, and without a level, it returns 1 for every case. */
static inline uint64_t one_in(uint64_t of) {
  const char *level = getenv("WSFCSIM_TEST_LEVEL");
  return level == NULL || strcmp(level, "release") == 0 ? 1 : of;
}

/* Whether the case with this number is in a sample of one in `of`. */
static inline bool is_sampled(uint64_t number, uint64_t of) {
  return number % of == sample_number() % of;
}

#endif
