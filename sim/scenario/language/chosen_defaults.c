#include "sim/scenario/language/chosen_defaults.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/text/environment.h"
#include <stdio.h>
#include <stdlib.h>

bool defaults_parse(const char *name, uint32_t *defaults, char error[DEFAULTS_ERROR_SIZE]) {
  if (release_defaults_find(name, defaults))
    return true;
  snprintf(error, DEFAULTS_ERROR_SIZE, "expected a release of wsfcsim from %s to %s",
           release_defaults_name(DEFAULTS_0_2), release_defaults_name(release_defaults_newest()));
  return false;
}

bool defaults_of_process(uint32_t *defaults, char error[DEFAULTS_ERROR_SIZE]) {
  char expected[DEFAULTS_ERROR_SIZE];
  const char *name = environment_value("WSFCSIM_DEFAULTS");
  *defaults = release_defaults_newest();
  if (name == NULL || name[0] == '\0' || defaults_parse(name, defaults, expected))
    return true;
  snprintf(error, DEFAULTS_ERROR_SIZE, "WSFCSIM_DEFAULTS='%.40s': %.100s", name, expected);
  return false;
}

const char *defaults_name_of_process(void) {
  char error[DEFAULTS_ERROR_SIZE];
  uint32_t defaults = 0;
  (void)defaults_of_process(&defaults, error); /* a program reports that error when it starts */
  return release_defaults_name(defaults);
}

bool defaults_of_scenario(const struct scenario *scenario, uint32_t *defaults,
                          char error[DEFAULTS_ERROR_SIZE]) {
  if (scenario->world != NULL)
    *defaults = world_cluster(scenario->world)->defaults;
  else if (scenario->defaults_given)
    *defaults = scenario->defaults;
  else if (scenario->options->defaults_given)
    *defaults = scenario->options->defaults;
  else
    return defaults_of_process(defaults, error);
  return true;
}

bool defaults_correct(const struct scenario *scenario, enum corrected_rule rule) {
  char error[DEFAULTS_ERROR_SIZE];
  uint32_t defaults = 0;
  return !defaults_of_scenario(scenario, &defaults, error) || defaults >= (uint32_t)rule;
}
