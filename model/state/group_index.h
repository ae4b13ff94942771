#ifndef MODEL_STATE_GROUP_INDEX_H
#define MODEL_STATE_GROUP_INDEX_H
/* Finds the groups that a sweep is about without reading the others (docs/decisions/0002).
 *
 * The index has a block for every 64 groups.  A block has one word for each set: the groups in the
 * move queue, the groups that are not Online, and the groups of each node.  These include deleted
 * groups.  Further sets belong to model/placement/anti_affinity_class.h.  The index is derived. */
#include "model/state/fixed_point.h"
#include "model/state/inlining.h"
#include "model/state/node_set.h"
#include "model/state/sweep.h"

enum { GROUPS_PER_BLOCK = 64, GROUP_CLASS_SETS = 64 };

/* The set of a node is GROUPS_OF_NODE plus its number. */
enum {
  GROUPS_QUEUED,
  GROUPS_NOT_ONLINE,
  GROUPS_OF_CLASS,
  GROUPS_OF_NODE = GROUPS_OF_CLASS + GROUP_CLASS_SETS
};

/* Bytes of the blocks for this many groups. */
static inline size_t group_index_size(const struct cluster_limits *limits, uint32_t groups) {
  size_t blocks = ((size_t)groups + GROUPS_PER_BLOCK - 1) / GROUPS_PER_BLOCK;
  return blocks * (GROUPS_OF_NODE + limits->nodes) * sizeof(uint64_t);
}

static inline uint64_t *group_index_block(const struct cluster *cluster, uint32_t group) {
  void *blocks = (unsigned char *)(uintptr_t)cluster + cluster->group_index_offset;
  return (uint64_t *)blocks +
         (size_t)(group / GROUPS_PER_BLOCK) * (GROUPS_OF_NODE + cluster->limits.nodes);
}

/* Call this with every change of a group's move_order, state or owner. */
static inline void group_index_put(struct cluster *cluster, uint32_t set, uint32_t group,
                                   bool member) {
  uint64_t *word = &group_index_block(cluster, group)[set];
  uint64_t bit = UINT64_C(1) << group % GROUPS_PER_BLOCK;
  *word = member ? *word | bit : *word & ~bit;
}

/* Indexes a new group, which may have the place of a deleted one. */
void group_index_add(struct cluster *cluster, uint32_t group);

/* Rebuilds the index from the groups, and leaves the sets of the classes empty. */
void group_index_derive(struct cluster *cluster);

/* The groups that meet at least one of these conditions. */
struct group_selection {
  uint64_t owners; /* bit per node */
  bool queued, not_online;
};

/* Returns the first selected group from `index` on that is not deleted, or `end`. */
static ALWAYS_INLINE uint32_t group_index_next(const struct cluster *cluster, uint32_t index,
                                               uint32_t end, struct group_selection selection) {
  assert(end <= cluster->count[OBJECT_GROUP]);
  while (index < end) {
    const uint64_t *block = group_index_block(cluster, index);
    uint64_t selected = (selection.queued ? block[GROUPS_QUEUED] : 0) |
                        (selection.not_online ? block[GROUPS_NOT_ONLINE] : 0);
    for (uint64_t nodes = selection.owners; nodes != 0; nodes &= nodes - 1)
      selected |= block[GROUPS_OF_NODE + node_set_first(nodes)];
    selected >>= index % GROUPS_PER_BLOCK;
    if (selected == 0) {
      index += GROUPS_PER_BLOCK - index % GROUPS_PER_BLOCK;
      continue;
    }
    index += fixed_point_lowest_bit(selected);
    if (index < end && !cluster_group(cluster, index)->deleted)
      return index;
    index++;
  }
  return end;
}

/* Like sweep(), for the selected groups. */
static ALWAYS_INLINE bool group_index_sweep(struct cluster *cluster, const struct event *event,
                                            struct group_selection selection, sweep_visit *visit,
                                            struct effects *effects) {
  uint32_t index = event->argument, end = sweep_end(cluster, OBJECT_GROUP, event);
  while ((index = group_index_next(cluster, index, end, selection)) < end)
    if (visit(cluster, event, index++, effects))
      break;
  return sweep_hand_on(cluster, OBJECT_GROUP, event, index, effects);
}

#endif
