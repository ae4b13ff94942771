#include "tests/guarantees/guarantee.h"
#include "tests/simulation/run.h"
#include <stdarg.h>
#include <stdio.h>

enum place { IN_HISTORY, IN_ENDING, IN_DRILL, IN_CASES };

static const struct {
  const char *name;
  enum place place;
} guarantees[GUARANTEE_COUNT] = {
#define GUARANTEE(id, name, where) {name, IN_##where},
#include "tests/guarantees/guarantees.def"
#undef GUARANTEE
};

const char *guarantee_name(enum guarantee guarantee) {
  return guarantees[guarantee].name;
}

bool guarantee_is_in_sessions(enum guarantee guarantee) {
  return guarantees[guarantee].place != IN_CASES;
}

bool guarantees_apply(const struct cluster *cluster) {
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    if (cluster->switches[i] != 0)
      return false;
  return true;
}

void guarantee_check(struct run *run, enum guarantee guarantee, bool holds, const char *problem,
                     enum object_kind kind, uint32_t index) {
  run->conditions_met[guarantee] = true;
  if (!holds)
    run_fail("%s: %s\n%s", guarantee_name(guarantee), problem,
             cluster_name(world_cluster(run->scenario->world), kind, index));
}

bool guarantee_say(struct run *run, const char *format, ...) {
  char line[SCRIPT_LINE_SIZE];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(line, sizeof line, format, arguments);
  va_end(arguments);
  return run_line(run, line);
}
