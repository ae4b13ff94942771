#include "sim/browser/planner/fitted_worlds.h"
#include "sim/requests/growing_limits.h"
#include "sim/scenario/commands/scenario_command.h"

/* The linker puts __wrap_NAME in the place of NAME, which it renames to __real_NAME. */
struct world *__real_world_create(const struct world_settings *settings);
struct world *__wrap_world_create(const struct world_settings *settings);
bool __real_scenario_execute(struct scenario *scenario, const char *line);
bool __wrap_scenario_execute(struct scenario *scenario, const char *line);

static struct cluster_limits present, next;
static bool outgrown;

/* No world is kept when the limits grow, so a copy gets the limits of its original. */
struct world *__wrap_world_create(const struct world_settings *settings) {
  struct world_settings fitted = *settings;
  if (present.vms == 0)
    present = next = growing_limits_first();
  fitted.limits = present;
  return __real_world_create(&fitted);
}

/* Only commands create objects. */
bool __wrap_scenario_execute(struct scenario *scenario, const char *line) {
  bool ok = !outgrown && __real_scenario_execute(scenario, line);
  if (!outgrown && scenario->world != NULL)
    outgrown = growing_limits_double(&next, scenario->world);
  return ok;
}

bool fitted_worlds_are_outgrown(void *context) {
  (void)context;
  return outgrown;
}

void fitted_worlds_grow(void) {
  present = next;
  outgrown = false;
}
