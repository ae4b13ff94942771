#ifndef SIM_PLANNING_WHATIF_OUTCOME_H
#define SIM_PLANNING_WHATIF_OUTCOME_H
/* The outcome of one trial.  It uses only integers, so it is identical on every platform. */
#include <stddef.h>
#include <stdint.h>

#define OUTCOME_UNKNOWN UINT64_MAX

struct outcome {
#define OUTCOME(name, meaning) uint64_t name;
#include "sim/planning/whatif/outcome.def"
};

/* The column at this offset, or 0 if it is unknown. */
static inline uint64_t outcome_column(const struct outcome *outcome, size_t offset) {
  uint64_t value = *(const uint64_t *)((const char *)outcome + offset);
  return value == OUTCOME_UNKNOWN ? 0 : value;
}

#endif
