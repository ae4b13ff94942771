/* Error messages for commands that are valid only in a study or a scenario file. */
#include "sim/scenario/language/scenario_state.h"

bool command_study(struct scenario *scenario, const struct words *words) {
  return scenario_bad(scenario, words->word[0].column,
                      "'%s' belongs to a study: 'wsfcsim whatif FILE' runs it",
                      words->word[0].text);
}

bool command_include(struct scenario *scenario, const struct words *words) {
  return scenario_bad(scenario, words->word[0].column,
                      "include is only possible in a scenario file");
}
