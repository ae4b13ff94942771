#ifndef SIM_TRAINING_CONSOLE_COMMAND_LOOKUP_H
#define SIM_TRAINING_CONSOLE_COMMAND_LOOKUP_H
/* Which commands the console has besides those of its language, and why it lacks others. */
#include "sim/scenario/commands/command_table.h"
#include "sim/training/console/language/ps_session.h"

struct console;

/* The command of the scenario language that a name or an alias means; NULL if there is none. */
const struct scenario_word *command_lookup(const char *typed);

/* A command that the console carries out without the scenario language. */
typedef void console_command(struct console *console, const struct ps_request *request);

/* NULL unless the name is that of such a command. */
console_command *command_lookup_own(const char *name);

/* For ps_host.find_command.  `context` is the console. */
enum ps_intake command_lookup_intake(void *context, const char *name, struct text *refusal);

#endif
