/* Long tests check a sample of their cases.  tools/test sets WSFCSIM_TEST_LEVEL, which decides the
 * size of the sample, and WSFCSIM_SAMPLE, which selects its cases.  sample.sh does the same for
 * scripts. */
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

/* Returns `quick` at the levels quick and thorough, and `full` at the level full.  At the level
 * release, and without a level, it returns 1: every case is checked. */
static inline uint64_t one_in(uint64_t quick, uint64_t full) {
  const char *level = getenv("WSFCSIM_TEST_LEVEL");
  if (level == NULL)
    return 1;
  if (strcmp(level, "quick") == 0 || strcmp(level, "thorough") == 0)
    return quick;
  return strcmp(level, "full") == 0 ? full : 1;
}

/* Whether the case with this number is in a sample of one in `of`. */
static inline bool is_sampled(uint64_t number, uint64_t of) {
  return number % of == sample_number() % of;
}

#endif
