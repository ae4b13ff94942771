#ifndef MODEL_STATE_RETIRED_SWITCH_H
#define MODEL_STATE_RETIRED_SWITCH_H
/* The rows of retired_switches.def. */
#include "model/state/cluster.h"

struct retired_switch {
  const char *name, *earlier_value, *value;
};

static const struct retired_switch retired_switches[] = {
#define RETIRED(number, name, earlier_value, value) {name, earlier_value, value},
#include "model/state/retired_switches.def"
#undef RETIRED
};

enum {
  SWITCHES_RETIRED = sizeof retired_switches / sizeof retired_switches[0],
  SWITCH_NUMBERS = SWITCH_COUNT + SWITCHES_RETIRED, /* of both tables together */
};

#endif
