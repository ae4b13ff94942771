#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_CLUSTER_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_CLUSTER_H
/* The cluster of a rehearsal for which the user has given no file. */
#include "sim/text/text.h"

#define REHEARSAL_USUAL_NAME  "PROD"
#define REHEARSAL_USUAL_NODES "HV1,HV2,HV3"

/* The first name that has a DNS suffix sets the domain of all. */
struct rehearsal_cluster {
  const char *name;
  const char *nodes; /* separated by commas */
  bool spaces_direct;
};

/* Appends its scenario, and a sentence with its names. The scenario refuses unusable names. */
void rehearsal_cluster_write(const struct rehearsal_cluster *cluster, struct text *scenario,
                             struct text *sentence);

#endif
