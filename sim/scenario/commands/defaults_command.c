/* `defaults RELEASE`: gives the cluster the defaults of an earlier release. */
#include "sim/scenario/language/chosen_defaults.h"
#include "sim/scenario/language/scenario_state.h"
#include <string.h>

bool command_defaults(struct scenario *scenario, const struct words *words) {
  char error[DEFAULTS_ERROR_SIZE];
  uint32_t defaults = 0;
  if (words->count != 2)
    return scenario_expected(scenario, words, words->count < 2 ? 1 : 2, "one release, such as 0.2");
  const struct word *name = &words->word[1];
  if (!defaults_parse(name->text, &defaults, error))
    return scenario_bad(scenario, name->column, "'%s': %s", name->text, error);
  if (scenario->world == NULL) {
    scenario->defaults_given = true;
    scenario->defaults = defaults;
    return true;
  }
  /* Every saved session has this line, and one scenario may include several of them. */
  const char *present = release_defaults_name(world_cluster(scenario->world)->defaults);
  return strcmp(present, release_defaults_name(defaults)) == 0 ||
         scenario_bad(scenario, words->word[0].column,
                      "the cluster already has the defaults of %s; this line must precede hosts, "
                      "networks and virtual machines",
                      present);
}
