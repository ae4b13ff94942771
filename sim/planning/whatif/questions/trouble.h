#ifndef SIM_PLANNING_WHATIF_QUESTIONS_TROUBLE_H
#define SIM_PLANNING_WHATIF_QUESTIONS_TROUBLE_H
/* What is wrong with a cluster before a question begins: nodes that are down or paused, a witness
 * that has failed, and VMs that do not run although nobody has turned them off. */
#include "sim/planning/whatif/verdict.h"

/* Lets the cluster finish its reaction to a fault. */
#define TROUBLE_SETTLE "await settled within 12h"

/* Whether a host has crashed, and the cluster has not yet given it up. */
bool trouble_is_unsettled(const struct cluster *cluster);

/* Adds a caution for each kind of trouble.  Stranded VMs belong to the headline instead. */
void trouble_doubt(const struct cluster *cluster, struct verdict *verdict);

/* Appends what would end the trouble, as in "resume HV1 and repair the witness", or nothing. */
void trouble_list_repairs(const struct cluster *cluster, struct text *text);

/* Adds the sentence that puts those repairs before the other remedies of a negative verdict. */
void trouble_advise_repairs(const char *repairs, bool before_purchase, struct string_list *lines);

/* Appends the commands that start those stranded VMs which a node could take now. */
void trouble_write_starts(const struct cluster *cluster, struct text *commands);

#endif
