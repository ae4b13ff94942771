#ifndef TOOLS_COMMAND_WHATIF_STUDY_REPLAY_H
#define TOOLS_COMMAND_WHATIF_STUDY_REPLAY_H
/* --replay: runs one trial again and prints its outages. */
#include "tools/command/whatif/study_runner.h"

/* Returns an exit code. */
int study_replay(const struct study_order *order, const struct study *study);

#endif
