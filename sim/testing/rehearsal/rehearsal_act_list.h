#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_ACT_LIST_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_ACT_LIST_H
/* Keeps what a command has done to nodes and VMs in judge->acts, as a table for `--only`. */
#include "sim/requests/world_deeds.h"
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* Adds a row at the present time and place. `node` may be CLUSTER_NONE. */
void rehearsal_act_list_add(struct rehearsal_judge *judge, uint32_t node, const char *act);

/* Adds a row if the step is a request to pause, resume, stop or restart a node. */
void rehearsal_act_list_hear(struct rehearsal_judge *judge, const struct heard_step *step,
                             bool is_refused);

/* Says how many rows were left out, if any. */
void rehearsal_act_list_end(struct rehearsal_judge *judge);

#endif
