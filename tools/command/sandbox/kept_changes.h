#ifndef TOOLS_COMMAND_SANDBOX_KEPT_CHANGES_H
#define TOOLS_COMMAND_SANDBOX_KEPT_CHANGES_H
/* Applies those changes of a script to the real files that destroy nothing, on Linux
 * (docs/testing/sandbox.md). */
#include "tools/command/sandbox/change_summary.h"
#include "tools/command/sandbox/crowded_folders.h"
#include "tools/command/sandbox/housekeeping.h"
#include <time.h>

struct changes_order {
  const char *written; /* the folder that an unmounted overlay root has left (overlay_root.h) */
  const char *current_folder;
  const struct housekeeping_places *housekeeping;
  const struct crowded_folders *crowded;
  struct timespec begun; /* when the run began, by CLOCK_REALTIME */
  bool keeps;            /* otherwise the changes are only listed */
};

/* No process of the sandbox may be left. */
void kept_changes_apply(const struct changes_order *order, struct change_summary *summary);

#endif
