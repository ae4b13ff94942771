#ifndef SIM_TRAINING_CONSOLE_MODULE_STEPS_H
#define SIM_TRAINING_CONSOLE_MODULE_STEPS_H
/* What our PowerShell modules do beyond the cmdlet of the scenario language, as further lines
 * ("Differences from scenarios" in docs/fidelity/scenarios.md). */
#include "sim/training/console/cmdlet_call.h"

/* The steps of any cmdlet.  They end with NULL. */
call_step *const *module_steps(const char *cmdlet);

/* Takes the parameters that the steps carry out, and finds the objects that they need. */
void module_steps_prepare(struct console *console, struct cmdlet_call *call);

/* Whether the console carries out this parameter, which the scenario language lacks. */
bool module_steps_take(const char *cmdlet, const char *parameter);

#endif
