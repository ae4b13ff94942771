#ifndef TOOLS_COMMAND_SERVE_SERVE_COMMAND_H
#define TOOLS_COMMAND_SERVE_SERVE_COMMAND_H
#include "tools/command/common/gap_options.h"

/* For `wsfcsim powershell` with WSFCSIM_DB: runs `command` in the sandbox, as the client of a
 * server that has the database. `gaps` must be exported already. Returns the exit code. */
int serve_database_to_session(const struct gap_options *gaps, const char **command);

#endif
