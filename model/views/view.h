#ifndef MODEL_VIEWS_VIEW_H
#define MODEL_VIEWS_VIEW_H
/* A view is what the nodes of one side believe, and a block of its own.
 *
 * A side that loses quorum stops, and needs none.  A second one begins when a node is forced to
 * start: from that node's configuration, with an epoch above all before.  Each host belongs to one
 * view; to the others it is "elsewhere", and Down.  When sides meet, the higher epoch wins
 * (QRM-020).
 *
 * A step knows one block.  Whoever has them all brings each the events below, and what the others
 * have done to the world (shared_world.h). */
#include "model/quorum/votes.h"
#include "model/state/effects.h"

/* See event_scope.def. */
enum event_scope { SCOPE_VIEW, SCOPE_CONFIGURATION, SCOPE_HOST, SCOPE_MACHINE, SCOPE_WORLD };
enum event_scope view_scope_of(enum event_kind kind);

/* The hosts that belong to it, a bit each. */
uint64_t view_hosts(const struct cluster *cluster);

/* Whether it has active members, and a host hears them all. */
bool view_is_reached_by(const struct cluster *cluster, uint32_t node);

/* Whether nothing in the view waits for the host, and whether its Cluster service looks for a
 * cluster besides. */
bool view_can_lose(const struct cluster *cluster, uint32_t node);
bool view_is_sought_by(const struct cluster *cluster, uint32_t node);

/* No Cluster service runs or tries to, and no machine of the cluster: its configuration is all
 * there is to it. */
bool view_is_at_rest(const struct cluster *cluster);

/* The votes that a node has heard of last. */
struct votes view_votes_known_to(const struct cluster *cluster, uint32_t node);

/* Makes a configuration the latest there is, on this node alone.  The cluster that it forms is
 * forced until it has the majority of these votes. */
void view_force(struct cluster *cluster, uint32_t node, uint32_t epoch, const struct votes *votes);

/* NULL when the views fit together; else what does not. */
const char *view_find_violation(const struct cluster *const views[], uint32_t count);

/* Event handlers, see event.def. */
bool view_lose_host(struct cluster *cluster, const struct event *event, struct effects *effects);
bool view_gain_host(struct cluster *cluster, const struct event *event, struct effects *effects);
bool view_overrule(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
