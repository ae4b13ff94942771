#ifndef SIM_SCENARIO_LANGUAGE_CHOSEN_DEFAULTS_H
#define SIM_SCENARIO_LANGUAGE_CHOSEN_DEFAULTS_H
/* Which release's defaults a new cluster gets (docs/upgrading.md).  The first of these decides: the
 * line `defaults`, the scenario's options, WSFCSIM_DEFAULTS, the writer of an older file
 * (assumed_defaults.h), this release. */
#include "model/state/corrected_rule.h"
#include "model/state/release_defaults.h"
#include "sim/scenario/language/program_version.h"

struct scenario;

enum { DEFAULTS_ERROR_SIZE = 200 };

/* Reads the name of a release.  If there is no such release, returns false and sets `error` to
 * "expected ...". */
bool defaults_parse(const char *name, uint32_t *defaults, char error[DEFAULTS_ERROR_SIZE]);

/* Those of WSFCSIM_DEFAULTS, or else the newest.  Returns false and sets `error` if the variable
 * names no release. */
bool defaults_of_process(uint32_t *defaults, char error[DEFAULTS_ERROR_SIZE]);

/* The name of those, for the line `defaults` of a scenario that this process writes. */
const char *defaults_name_of_process(void);

/* Those of the scenario's cluster, or those that it will get.  Fails like defaults_of_process(). */
bool defaults_of_scenario(const struct scenario *scenario, uint32_t *defaults,
                          char error[DEFAULTS_ERROR_SIZE]);

/* rule_is_corrected(), also for a scenario that runs on a real cluster. */
bool defaults_correct(const struct scenario *scenario, enum corrected_rule rule);

#endif
