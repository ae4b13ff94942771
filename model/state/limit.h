#ifndef MODEL_STATE_LIMIT_H
#define MODEL_STATE_LIMIT_H
/* The status and message for a request that exceeds a limit (limit.def). */
#include "model/state/effects.h"

uint32_t limit_status(enum limit limit);

/* The parts of a message such as "there are at most 64 hosts". */
struct limit_sentence {
  const char *before, *after;
  uint32_t number;
};
struct limit_sentence limit_sentence(const struct cluster_limits *limits, enum limit limit);

#endif
