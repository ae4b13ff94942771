#ifndef SIM_WHATIF_OUTCOME_H
#define SIM_WHATIF_OUTCOME_H
/* The outcome of one trial.  It uses only integers, so it is identical on every platform. */
#include <stdint.h>

#define OUTCOME_UNKNOWN UINT64_MAX

struct outcome {
#define OUTCOME(name, meaning) uint64_t name;
#include "sim/whatif/outcome.def"
};

#endif
