#include "model/quorum/votes.h"
#include "model/state/node_set.h"

static uint64_t highest(uint64_t nodes) {
  while ((nodes & (nodes - 1)) != 0)
    nodes &= nodes - 1;
  return nodes;
}

/* The node that loses its vote in a tie. Microsoft documents no default; this picks the last. */
static uint64_t node_that_gives_way(const struct vote_rules *rules, uint64_t voters) {
  uint64_t elsewhere = voters & ~rules->preferred;
  return (rules->gives_way & voters) != 0 ? rules->gives_way
                                          : highest(elsewhere != 0 ? elsewhere : voters);
}

bool votes_are_at_floor(const struct vote_rules *rules, uint64_t members, bool witness_online) {
  return rules->witness && !rules->witness_alone && rules->dynamic_nodes &&
         rules->dynamic_witness && node_set_count(rules->weighted) > 1 &&
         node_set_count(rules->weighted & members) + witness_online < 3;
}

/* The voter that left last keeps its vote.  After a change of the configuration there may be no
 * such node; the absent node with the highest Id then takes its place. */
struct votes votes_at_floor(const struct vote_rules *rules, uint64_t members, uint64_t absent) {
  uint64_t nodes = members & rules->weighted;
  absent &= rules->weighted & ~nodes;
  if (node_set_count(nodes) == 2 && absent != 0) /* the witness had failed before */
    return (struct votes){.nodes = nodes | highest(absent)};
  while (node_set_count(nodes) < 2) {
    nodes |= highest(absent != 0 ? absent : rules->weighted & ~nodes);
    absent &= ~nodes;
  }
  return (struct votes){.nodes = nodes, .witness = true};
}

struct votes votes_assign(const struct vote_rules *rules, uint64_t members, bool witness_online) {
  struct votes votes = {.nodes = rules->weighted, .witness = rules->witness};
  if (rules->witness_alone)
    return (struct votes){.witness = true};
  if (!rules->dynamic_nodes)
    return votes;
  votes.nodes &= members;
  bool even = node_set_count(votes.nodes) % 2 == 0;
  if (rules->dynamic_witness)
    votes.witness = rules->witness && witness_online && even; /* QRM-010 QRM-011 */
  if (even && !votes.witness)
    votes.nodes &= ~node_that_gives_way(rules, votes.nodes); /* QRM-009 QRM-016 */
  return votes;
}

uint32_t votes_total(const struct votes *votes) {
  return node_set_count(votes->nodes) + votes->witness;
}

uint32_t votes_needed(const struct votes *votes) {
  return votes_total(votes) / 2 + 1;
}

uint32_t votes_held_by(const struct votes *votes, uint64_t side, bool holds_witness) {
  return node_set_count(votes->nodes & side) + (votes->witness && holds_witness);
}

bool votes_are_majority(const struct votes *votes, uint64_t side, bool holds_witness) {
  return votes_held_by(votes, side, holds_witness) >= votes_needed(votes);
}
