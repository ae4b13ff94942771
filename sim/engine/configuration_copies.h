#ifndef SIM_ENGINE_CONFIGURATION_COPIES_H
#define SIM_ENGINE_CONFIGURATION_COPIES_H
/* Snapshots (model/state/snapshot.h) of the configurations on the disks of stopped nodes
 * (model/views/configuration.h). Nodes that missed the same change share a copy. */
#include "model/state/cluster.h"

struct configuration_copy {
  uint32_t number, epoch;
  bool last; /* the final configuration of a view, from which that cluster can form again */
  uint64_t digest;
  size_t size;
  uint8_t bytes[];
};

/* One copy per node, plus one that is being created. */
enum { CONFIGURATION_COPIES_MAX = NODES_MAX + 1 };

struct configuration_copies {
  uint32_t count;
  uint32_t made; /* the highest number assigned so far */
  struct configuration_copy *copy[CONFIGURATION_COPIES_MAX]; /* by ascending numbers */
};

/* A copy of a cluster's configuration.  Returns its number, or 0 if out of memory. */
uint32_t configuration_copies_make(struct configuration_copies *copies,
                                   const struct cluster *cluster, bool last);

/* Adds a stored copy. Takes all fields from `heading` except the digest. Returns false if out of
 * memory. */
bool configuration_copies_add(struct configuration_copies *copies,
                              const struct configuration_copy *heading, const uint8_t *bytes);

/* NULL if there is none. */
const struct configuration_copy *
configuration_copies_find(const struct configuration_copies *copies, uint32_t number);
const struct configuration_copy *
configuration_copies_last_of(const struct configuration_copies *copies, uint32_t epoch);

/* Frees those that no node of these views has. */
void configuration_copies_prune(struct configuration_copies *copies,
                                const struct cluster *const views[], uint32_t count);

/* Makes a deep copy. If out of memory, returns false and leaves `to` unchanged. */
bool configuration_copies_copy(struct configuration_copies *to,
                               const struct configuration_copies *from);
void configuration_copies_free(struct configuration_copies *copies);

#endif
