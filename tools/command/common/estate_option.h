#ifndef TOOLS_COMMAND_COMMON_ESTATE_OPTION_H
#define TOOLS_COMMAND_COMMON_ESTATE_OPTION_H
/* The options about planners' files, of `wsfcsim import` and of questions about such files. */
#include "sim/estate/estate.h"

#define ESTATE_OPTIONS_USUAL                                                                       \
  { .bandwidth = "10Gbit" }

/* Takes one; `value` is the next argument or NULL, *used counts the arguments it took, 0: it is
 * another one.  Gives an exit code. */
int estate_option_take(const char *command, struct estate_options *options, const char *option,
                       const char *value, int *used);

#endif
