#ifndef SIM_PLANNING_WHATIF_QUESTIONS_LOSS_SETS_H
#define SIM_PLANNING_WHATIF_QUESTIONS_LOSS_SETS_H
/* The sets of hosts that a question lets fail at the same time. */
#include "model/state/cluster.h"
#include "sim/text/string_list.h"

enum {
  LOSS_SETS_MAX = 2016,         /* that are simulated: all pairs of 64 hosts */
  LOSS_COMBINATIONS_MAX = 50000 /* that are tested: all triples */
};

struct loss_sets {
  uint32_t any;          /* they are combinations of this many hosts; 0 if they were named */
  uint64_t combinations; /* how many there are; more than `count` if not all can be simulated */
  size_t count;
  uint64_t hosts[LOSS_SETS_MAX];
};

/* Selects the combinations of `any` nodes.  If there are too many, selects those of the nodes whose
 * VMs use the most memory. */
void loss_sets_any(struct loss_sets *sets, const struct cluster *cluster, uint32_t any);

/* Whether every combination is tested: it is in the sets, or among the other losses. */
bool loss_sets_are_complete(const struct loss_sets *sets);

/* The combinations that the sets leave out. */
struct other_losses {
  uint64_t sorted[LOSS_SETS_MAX]; /* the sets */
  size_t count;
  uint64_t left;
  uint32_t any, nodes[NODES_MAX], chosen[NODES_MAX];
};

/* There are none if there are too many. */
void loss_sets_begin_others(struct other_losses *others, const struct loss_sets *sets,
                            const struct cluster *cluster);

/* Returns 0 at the end. */
uint64_t loss_sets_next_other(struct other_losses *others);

/* Parses the value of --lose, and adds a name for each set to `labels`.  Returns false and sets
 * `error` if it is invalid.  Combinations and their names follow the names of the nodes. */
bool loss_sets_parse(struct loss_sets *sets, const struct cluster *cluster, const char *text,
                     struct string_list *labels, char *error, size_t size);

/* The number of ways to choose `chosen` of at most 64 hosts. */
uint64_t loss_sets_combinations(uint32_t hosts, uint32_t chosen);

/* Appends "HV01+HV02". */
void loss_sets_label(const struct cluster *cluster, uint64_t hosts, struct text *text);

#endif
