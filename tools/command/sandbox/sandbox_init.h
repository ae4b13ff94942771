#ifndef TOOLS_COMMAND_SANDBOX_SANDBOX_INIT_H
#define TOOLS_COMMAND_SANDBOX_SANDBOX_INIT_H
/* The first process in a script's sandbox, on Linux. Linux ends all others with it, and bwrap ends
 * only after that. So nothing writes any longer when the changes are kept. */

/* A reporting process writes the byte 0 here once the command can take signals. At the end it adds
 * the number of a signal that has ended the command, which bwrap would turn into an exit code. */
enum { SANDBOX_REPORT_DESCRIPTOR = 3 };

/* As a shell reports them. */
enum { EXIT_NOT_EXECUTABLE = 126, EXIT_NOT_FOUND = 127, SIGNAL_EXIT_CODE = 128 };

/* The arguments are "reporting" or "silent", and the command. Returns the command's exit code. */
int sandbox_init_main(char **arguments);

#endif
