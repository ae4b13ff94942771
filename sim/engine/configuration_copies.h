#ifndef SIM_ENGINE_CONFIGURATION_COPIES_H
#define SIM_ENGINE_CONFIGURATION_COPIES_H
/* The configurations that stopped nodes have on their disks (model/views/configuration.h), each a
 * snapshot (model/state/snapshot.h).  Nodes that missed the same change share one. */
#include "model/state/cluster.h"

struct configuration_copy {
  uint32_t number, epoch;
  bool last; /* its view ended with it: nodes that have the votes can form that cluster again */
  uint64_t digest;
  size_t size;
  uint8_t bytes[];
};

/* Each is some node's, but for one that is being made. */
enum { CONFIGURATION_COPIES_MAX = NODES_MAX + 1 };

struct configuration_copies {
  uint32_t count;
  uint32_t made; /* so far: the next one's number is one more */
  struct configuration_copy *copy[CONFIGURATION_COPIES_MAX]; /* by ascending numbers */
};

/* A copy of a cluster's configuration; `scratch` is a block of the same size.  Returns its number,
 * or 0 when memory is short. */
uint32_t configuration_copies_make(struct configuration_copies *copies,
                                   const struct cluster *cluster, struct cluster *scratch,
                                   bool last);

/* One that was made before, as `heading` says it but for the digest.  False when memory is short.
 */
bool configuration_copies_add(struct configuration_copies *copies,
                              const struct configuration_copy *heading, const uint8_t *bytes);

/* NULL where there is none. */
const struct configuration_copy *
configuration_copies_find(const struct configuration_copies *copies, uint32_t number);
const struct configuration_copy *
configuration_copies_last_of(const struct configuration_copies *copies, uint32_t epoch);

/* Frees those that no node of these views has. */
void configuration_copies_prune(struct configuration_copies *copies,
                                const struct cluster *const views[], uint32_t count);

/* Makes `to` what `from` is; false when memory is short, and `to` is as it was. */
bool configuration_copies_copy(struct configuration_copies *to,
                               const struct configuration_copies *from);
void configuration_copies_free(struct configuration_copies *copies);

#endif
