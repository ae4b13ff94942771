/* The commands that mean something only in a study or a scenario file. */
#include "sim/scenario/language/scenario_state.h"

bool command_study(struct scenario *scenario, const struct words *words) {
  return scenario_bad(scenario, words->word[0].column,
                      "'%s' belongs to a study: 'wsfcsim whatif FILE' runs it",
                      words->word[0].text);
}

/* `import` and `capture` write these lines for whatif, and every other command runs their files. */
bool command_caution(struct scenario *scenario, const struct words *words) {
  (void)scenario;
  (void)words;
  return true;
}

bool command_include(struct scenario *scenario, const struct words *words) {
  return scenario_bad(scenario, words->word[0].column,
                      "include is only possible in a scenario file");
}
