#ifndef SIM_WHATIF_QUESTIONS_CHANGES_H
#define SIM_WHATIF_QUESTIONS_CHANGES_H
/* Writes the commands that give a cluster more or fewer hosts, or more VMs. */
#include "model/state/cluster.h"
#include "sim/text/text.h"

/* Lets the load balancer finish what a change of hosts has started. */
#define CHANGES_SETTLE "advance 10min\nawait quiet within 12h\n"

/* Parses a value of --hosts such as "+1".  Returns false and sets `error` if it is invalid. */
bool changes_parse_hosts(const struct cluster *cluster, const char *text, int *change, char *error,
                         size_t size);

/* Adds hosts like the largest node, or evicts the largest nodes. */
void changes_write_hosts(const struct cluster *cluster, int change, struct text *commands);

/* Places new VMs one after another, each on the node with the most free memory. */
struct new_vms {
  const struct cluster *cluster;
  uint64_t free[NODES_MAX];
  uint32_t count[NODES_MAX];
  uint32_t added, number;
};

void changes_begin_vms(struct new_vms *vms, const struct cluster *cluster);

/* Returns false if no node can take the VM. */
bool changes_write_vm(struct new_vms *vms, uint64_t memory, uint64_t processors,
                      struct text *commands);

/* Adds VMs of the same sizes as the running ones, with `bytes` of memory in total.  Returns false
 * if they do not fit. */
bool changes_write_growth(const struct cluster *cluster, uint64_t bytes, struct text *commands);

#endif
