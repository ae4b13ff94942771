#ifndef TOOLS_COMMAND_SANDBOX_CONFINEMENT_H
#define TOOLS_COMMAND_SANDBOX_CONFINEMENT_H
/* Whether a user's script runs in the sandbox: the switch, and the refusal that names it. */
#include <stdbool.h>

#define UNCONFINED_VARIABLE "WSFCSIM_UNCONFINED"
/* Set inside the sandbox of a script, to a value that no other sandbox has. */
#define SANDBOX_VARIABLE "WSFCSIM_SANDBOX"

enum confinement {
  CONFINEMENT_NONE,
  CONFINEMENT_KEEPS,   /* the changes that destroy nothing */
  CONFINEMENT_DISCARDS /* all changes */
};

/* The options --sandbox and --unconfined, and what confinement_choose() makes of them. */
struct confinement_options {
  bool sandbox, unconfined;
  enum confinement chosen;
};

/* Whether the variable turns the sandbox off. */
bool confinement_is_off(void);

/* Sets `chosen`, and passes --unconfined on to child processes. Returns an exit code. */
int confinement_choose(const char *subcommand, struct confinement_options *options);

/* Prints that nothing was run, the reason, and how to run without a sandbox. Returns false. */
bool confinement_refuse(const char *subcommand, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The same if the system has denied a namespace. It adds the remedy where AppArmor is the cause. */
bool confinement_refuse_namespaces(const char *subcommand, const char *reason);

#endif
