#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_VMS_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_VMS_H
/* The judge's findings and notes about VMs that ran at the start of a run, and were stopped. */
#include "sim/requests/world_deeds.h"
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* Sets judge->vms, for free(), and judge->ran_vms. Returns false if memory runs out. */
bool rehearsal_vms_begin(struct rehearsal_judge *judge);

void rehearsal_vms_hear_state(struct rehearsal_judge *judge, const struct heard_step *step,
                              const struct change *change);

/* The VM has failed, or its start was refused. `vm` may be CLUSTER_NONE. */
void rehearsal_vms_hear_failure(struct rehearsal_judge *judge, uint32_t vm);

/* The command restarts, shuts down or stops a node. */
void rehearsal_vms_hear_takedown(struct rehearsal_judge *judge);

void rehearsal_vms_conclude(struct rehearsal_judge *judge);

#endif
