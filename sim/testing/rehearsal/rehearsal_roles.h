#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_ROLES_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_ROLES_H
/* The part of the judge that watches roles other than VMs, such as a file server. */
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* Whether a clustered VM runs, or another role is online. */
bool rehearsal_roles_are_in_use(const struct cluster *cluster);

/* Returns false if memory runs out. */
bool rehearsal_roles_begin(struct rehearsal_judge *judge);

/* Notes the roles that were online at the start, and are not at the end. */
void rehearsal_roles_conclude(struct rehearsal_judge *judge);

#endif
