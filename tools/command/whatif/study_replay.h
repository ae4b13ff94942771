#ifndef TOOLS_COMMAND_WHATIF_STUDY_REPLAY_H
#define TOOLS_COMMAND_WHATIF_STUDY_REPLAY_H
/* One trial of a study again, and what happened in it. */
#include "tools/command/whatif/study_runner.h"

/* Gives an exit code. */
int study_replay(const struct study_order *order, const struct study *study);

#endif
