#ifndef TOOLS_COMMAND_HELP_BASH_COMPLETION_H
#define TOOLS_COMMAND_HELP_BASH_COMPLETION_H

/* Prints a bash script that completes subcommands, options and their values. */
void bash_completion_print(void);

#endif
