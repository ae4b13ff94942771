#ifndef SIM_TESTING_STORY_VM_CHART_H
#define SIM_TESTING_STORY_VM_CHART_H
/* The lab page's timeline as text: a row for each of at most 20 VMs or roles. */
#include "sim/testing/story/story_lines.h"
#include "sim/testing/story/vm_tracks.h"

/* Prints nothing if no time has passed for any track.  `nodes` has the names of the nodes. */
void vm_chart_print(struct story_lines *lines, const struct vm_tracks *tracks,
                    char nodes[][NAME_BYTES_MAX], uint64_t end);

#endif
