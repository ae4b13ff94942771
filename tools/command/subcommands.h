#ifndef TOOLS_COMMAND_SUBCOMMANDS_H
#define TOOLS_COMMAND_SUBCOMMANDS_H
/* The subcommands of wsfcsim.  Exit codes: 0 as expected, 1 a difference, 2 unusable input, 130
 * stopped by Ctrl-C. */
#include "tools/command/common/command_line.h"

enum {
  EXIT_AS_EXPECTED = 0,
  EXIT_DIFFERENCE = 1,
  EXIT_UNUSABLE = 2,
  EXIT_PARTIAL = 3, /* of a capture, an exploration, or the restoration of a real cluster */
  EXIT_STOPPED = 130
};

#define SUBCOMMAND(use, name) extern const struct subcommand name##_subcommand;
#include "tools/command/subcommands.def"
#undef SUBCOMMAND

extern const struct subcommand *const subcommands[]; /* ends with NULL */

/* Prints "wsfcsim: ..." to standard error and gives EXIT_UNUSABLE. */
int complain(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
