#ifndef MODEL_NODES_QUORUM_LOSS_H
#define MODEL_NODES_QUORUM_LOSS_H
/* What happens without a majority of votes, unless the switch "quorum" ignores it: the cluster
 * service stops on every node that is left (1177).  The last votes are kept; a cluster forms again
 * once nodes with more than half of them are back (QRM-024, QRM-028).  A node that is started with
 * -ForceQuorum forms it without them: the cluster runs with whoever is there, and is as any other
 * once these have the majority (QRM-019). */
#include "model/quorum/quorum.h"
#include "model/state/effects.h"

/* How a cluster service is started. */
enum start_option {
  START_FORCES_QUORUM = 1,
  START_PREVENTS_QUORUM = 2, /* it joins a cluster, and forms none (QRM-021) */
  START_IGNORES_STATE = 4,   /* a cluster that it forms brings nothing online */
  START_OPTIONS = 7
};

/* The votes before a change of membership, for quorum_loss_look(). */
struct votes quorum_loss_votes(const struct cluster *cluster);

/* After it: whether the nodes that are left have the majority. */
void quorum_loss_look(struct cluster *cluster, const struct votes *before, struct effects *effects);

/* New votes take the consent of every member (QRM-008).  While one is silent, or some do not hear
 * each other, these are held; they follow the members again once that is over. */
void quorum_loss_hold_votes(struct cluster *cluster, const struct votes *votes,
                            struct effects *effects);
void quorum_loss_release_votes(struct cluster *cluster, struct effects *effects);

/* Records which of these voters keep their vote while they are away (QRM-034). */
void quorum_loss_keep_absent(struct cluster *cluster, uint64_t voters, struct effects *effects);

/* The witness has left a state. */
void quorum_loss_follow_witness(struct cluster *cluster, enum resource_state before,
                                struct effects *effects);

/* Whether the nodes that stay have quorum when this one is stopped or, for good, evicted.  The last
 * running node may always stop, but it cannot be evicted. */
bool quorum_loss_permits(const struct cluster *cluster, uint32_t node, bool for_good);

/* None of these nodes, the members that are left, has it: their Cluster service ends. */
void quorum_loss_end(struct cluster *cluster, const struct votes *votes, uint64_t left,
                     struct effects *effects);

/* Whether a node that wants to join finds a cluster, or forms one with those that wait; if not, it
 * waits too. */
bool quorum_loss_form(struct cluster *cluster, uint32_t node, struct effects *effects);

/* A Cluster service that starts and finds no majority does not end the isolation of its node, or
 * its machines would run unmonitored for ever.  True where that is so; the node waits. */
bool quorum_loss_keep_isolated(struct cluster *cluster, uint32_t node, uint32_t options,
                               struct effects *effects);

/* After a step of a cluster that was forced. */
void quorum_loss_end_force(struct cluster *cluster, struct effects *effects);

/* The node waits, as those do that find no quorum; and they all look again. */
void quorum_loss_wait(struct cluster *cluster, uint32_t node, struct effects *effects);
void quorum_loss_try_again(const struct cluster *cluster, struct effects *effects);

/* A node whose side has lost hears nothing of later votes: it knows these until it has joined.
 * The node is the subject of the step. */
void quorum_loss_set_known(struct cluster *cluster, uint32_t node, const struct votes *votes);

/* The node does not wait any more. */
void quorum_loss_forget_node(struct cluster *cluster, uint32_t node, struct effects *effects);

/* It is no member any more, nor is its vote missed. */
void quorum_loss_evict(struct cluster *cluster, uint32_t node, struct effects *effects);

/* Event handlers, see event.def. */
bool quorum_loss_of_witness(struct cluster *cluster, const struct event *event,
                            struct effects *effects);
bool quorum_loss_end_node(struct cluster *cluster, const struct event *event,
                          struct effects *effects);
bool quorum_loss_bring_back(struct cluster *cluster, const struct event *event,
                            struct effects *effects);

#endif
