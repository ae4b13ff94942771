#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_GUARDS_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_GUARDS_H
/* What keeps a rehearsed command from restarting this computer, or from reaching Windows in WSL. */

/* Puts the guards into the environment of `program`. `modules` is the folder of the modules.
 * Returns an exit code, after a message if a guard would not work. */
int rehearsal_guards_export(const char *modules, const char *program);

#endif
