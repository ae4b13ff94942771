#ifndef SIM_PLANNING_WHATIF_QUESTIONS_CAPACITY_H
#define SIM_PLANNING_WHATIF_QUESTIONS_CAPACITY_H
/* The size and load of a cluster.  Every question learns here which hosts can take VMs, and which
 * VMs are meant to run. */
#include "sim/planning/whatif/verdict.h"
#include "sim/planning/whatif/wording.h"

struct capacity {
  uint32_t hosts, vms;
  uint64_t memory; /* for VMs, so without the hosts' reserve */
  uint64_t used;   /* Dynamic Memory counts by demand */
  uint64_t logical_processors, virtual_processors;
};

/* All nodes of the cluster, including those that are down. */
uint64_t capacity_nodes(const struct cluster *cluster);

/* Those that are Up or Paused, and have power. */
uint64_t capacity_running_nodes(const struct cluster *cluster);

/* The other nodes. */
uint64_t capacity_down_nodes(const struct cluster *cluster);

/* Whether a node can take VMs: it is Up, not paused, and has power. */
static inline bool capacity_takes_vms(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->state == NODE_UP && cluster_host(cluster, node)->powered;
}

/* The nodes that can take VMs. */
uint64_t capacity_open_nodes(const struct cluster *cluster);

/* A VM that is starting counts too. */
bool capacity_vm_runs(const struct cluster *cluster, uint32_t vm);

/* A VM that the cluster should run, and does not while a node is down.  Nobody has turned it off,
 * and its priority is not No Auto Start.  It is meant to run, so no verdict is positive. */
bool capacity_vm_is_stranded(const struct cluster *cluster, uint32_t vm);

/* Any other VM that is off or saved, and so takes no memory now. */
bool capacity_vm_is_off(const struct cluster *cluster, uint32_t vm);

/* These count such VMs, with the memory that they need to start. */
struct capacity capacity_of_off_vms(const struct cluster *cluster);
struct capacity capacity_of_stranded_vms(const struct cluster *cluster);

/* Counts those of the hosts that are running nodes, and the VMs that run on them. */
struct capacity capacity_of(const struct cluster *cluster, uint64_t hosts);

/* The VMs that the cluster is not meant to restart when these hosts are lost. */
struct capacity capacity_without_failover(const struct cluster *cluster, uint64_t hosts);

/* The node with the most memory, then with the most processors; the last among equals. */
uint32_t capacity_largest_node(const struct cluster *cluster, uint64_t nodes);

/* False if the VMs' processor counts are the simulator's default, so that a ratio means nothing. */
bool capacity_has_processors(const struct cluster *cluster);

/* Takes the memory of one capacity and the processors of another, where these are more loaded. */
void capacity_keep_worst(struct capacity *worst, struct capacity of_memory,
                         struct capacity of_processors);

struct phrase capacity_load(struct capacity capacity);  /* "88 %" */
struct phrase capacity_ratio(struct capacity capacity); /* "3.2:1" */

/* Appends "Cluster Production", "Production Cluster" or "The cluster". */
void capacity_name(const char *name, struct text *text);

/* Sets the verdict's description of the cluster, and its doubts about overloaded hosts and about
 * VMs that are off, unless the question starts those. */
void capacity_describe(const struct cluster *cluster, bool starts_off_vms, bool with_ratio,
                       struct verdict *verdict);

/* Lists the VMs that run in `before` and not in `after`.  It also lists those that are no longer
 * stranded only because the node that was down has been evicted. */
void capacity_stopped_vms(const struct cluster *before, const struct cluster *after,
                          struct string_list *names);

#endif
