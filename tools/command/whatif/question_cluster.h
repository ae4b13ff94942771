#ifndef TOOLS_COMMAND_WHATIF_QUESTION_CLUSTER_H
#define TOOLS_COMMAND_WHATIF_QUESTION_CLUSTER_H
/* The cluster that a question is about: a scenario, a cluster database or inventory files. */
#include "tools/command/whatif/short_question.h"

struct question_cluster {
  struct text commands; /* that build it */
  struct text settings; /* assumptions and omitted VMs, as lines of a study */
  struct world *world;
  struct question question; /* the one that was asked, with what the cluster adds to it */
  bool is_inventory;
  bool placeholder_hosts;          /* the inventory's own hosts were not used */
  struct estate_host largest_host; /* of an inventory; its memory is 0 if there is none */
};

/* With `sizing`, an inventory needs no hosts that its VMs fit on.  Returns an exit code.  Free the
 * cluster in every case. */
int question_cluster_read(struct question_cluster *cluster, const struct short_question *question,
                          bool sizing);
void question_cluster_free(struct question_cluster *cluster);

#endif
