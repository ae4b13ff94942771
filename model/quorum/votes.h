#ifndef MODEL_QUORUM_VOTES_H
#define MODEL_QUORUM_VOTES_H
/* Who has a vote, and which side of a cluster has the majority (windowsserverdocs
 * understand-quorum).  Sets of nodes have a bit per node. */
#include <stdbool.h>
#include <stdint.h>

struct vote_rules {
  uint64_t weighted;    /* nodes whose NodeWeight is 1 */
  uint64_t gives_way;   /* the node of LowerQuorumPriorityNodeID, or none */
  uint64_t preferred;   /* nodes of PreferredSite, which lose their votes last */
  bool dynamic_nodes;   /* DynamicQuorum is 1, from 2012 on */
  bool dynamic_witness; /* the witness's vote is dynamic too, from 2012 R2 on */
  bool witness;         /* a witness is configured */
  bool witness_alone;   /* disk-only quorum: nodes have no votes */
};

struct votes {
  uint64_t nodes; /* whose DynamicWeight is 1 */
  bool witness;   /* WitnessDynamicWeight */
};

/* Assigns the votes in a cluster that has quorum. A node that stops cleanly is left out of
 * `members` before it leaves, which hands its vote over (QRM-015). */
struct votes votes_assign(const struct vote_rules *rules, uint64_t members, bool witness_online);

/* Whether fewer than three voters are present in a cluster that keeps three votes: one with a
 * dynamic witness and more than one weighted node (QRM-034). */
bool votes_are_at_floor(const struct vote_rules *rules, uint64_t members, bool witness_online);

/* The votes of such a cluster, in place of votes_assign().  `absent` had a vote when they left. */
struct votes votes_at_floor(const struct vote_rules *rules, uint64_t members, uint64_t absent);

uint32_t votes_total(const struct votes *votes);
uint32_t votes_needed(const struct votes *votes);
uint32_t votes_held_by(const struct votes *votes, uint64_t side, bool holds_witness);

/* More than half of all votes (QRM-005). */
bool votes_are_majority(const struct votes *votes, uint64_t side, bool holds_witness);

#endif
