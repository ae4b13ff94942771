#ifndef MODEL_VIEWS_VIEW_H
#define MODEL_VIEWS_VIEW_H
/* A view is what the nodes of one side believe; each has its own state block. A side that loses
 * quorum stops and needs no view. Forcing a node to start creates a view from that node's
 * configuration, with a new, higher epoch. Each host belongs to one view; the others see it as
 * "elsewhere" and Down. When sides reconnect, the higher epoch wins (QRM-020).
 *
 * A step sees one block only. The engine sends each block the events below, and copies changes of
 * the world between them (shared_world.h). */
#include "model/quorum/votes.h"
#include "model/state/effects.h"

/* See event_scope.def. */
enum event_scope { SCOPE_VIEW, SCOPE_CONFIGURATION, SCOPE_HOST, SCOPE_MACHINE, SCOPE_WORLD };
enum event_scope view_scope_of(enum event_kind kind);

/* The hosts that belong to it, as a bit set. */
uint64_t view_hosts(const struct cluster *cluster);

/* Whether the view has active members and the host reaches all of them. */
bool view_is_reached_by(const struct cluster *cluster, uint32_t node);

/* can_lose: the host may leave the view, because nothing there waits for it. is_sought_by: in
 * addition, its Cluster service is trying to join. */
bool view_can_lose(const struct cluster *cluster, uint32_t node);
bool view_is_sought_by(const struct cluster *cluster, uint32_t node);

/* True if no Cluster service runs or is starting and no clustered VM runs, so that only the view's
 * configuration matters. */
bool view_is_at_rest(const struct cluster *cluster);

/* The votes that a node has heard of last. */
struct votes view_votes_known_to(const struct cluster *cluster, uint32_t node);

/* Makes this node's configuration the authoritative one. The cluster that it forms stays forced
 * until it has a majority of `votes`. */
void view_force(struct cluster *cluster, uint32_t node, uint32_t epoch, const struct votes *votes);

/* Checks the invariants between views. Returns the violated one, or NULL. */
const char *view_find_violation(const struct cluster *const views[], uint32_t count);

/* Event handlers, see event.def. */
bool view_lose_host(struct cluster *cluster, const struct event *event, struct effects *effects);
bool view_gain_host(struct cluster *cluster, const struct event *event, struct effects *effects);
bool view_overrule(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
