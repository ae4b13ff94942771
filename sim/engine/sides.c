#include "sim/engine/sides.h"
#include "model/derived.h"
#include "model/groups/move_queue.h"
#include "model/nodes/link.h"
#include "model/nodes/node.h"
#include "model/nodes/quorum_loss.h"
#include "model/state/node_set.h"
#include "model/state/snapshot.h"
#include "model/storage/pool.h"
#include "model/views/configuration.h"
#include "model/views/reservation.h"
#include "model/views/shared_world.h"
#include "model/views/view.h"
#include "sim/engine/disk_copies.h"
#include "sim/engine/migration_bandwidth.h"
#include "sim/engine/view_blocks.h"

static struct cluster *block(const struct engine *engine, uint32_t view) {
  assert(view < engine->view_count);
  return engine->views[view].cluster;
}

static struct cluster *home_of(const struct engine *engine, uint32_t node) {
  return block(engine, view_blocks_of_host(engine, node));
}

static void happen_in(struct engine *engine, uint32_t view, struct event event) {
  struct effects effects;
  view_blocks_enter(engine, view);
  bool legal = engine_happen(engine, &event, &effects);
  assert(legal);
  (void)legal;
}

/* --- one world --- */

static const enum object_kind kinds_of_world[] = {OBJECT_NODE, OBJECT_RESOURCE, OBJECT_VM};
enum { KINDS_OF_WORLD = sizeof kinds_of_world / sizeof kinds_of_world[0] };

static bool has_deleted_a_resource(const struct engine *engine) {
  const struct touch_list *touched = &engine->touched_objects[OBJECT_RESOURCE];
  for (uint32_t row = 0; row < touched->count; row++)
    if (cluster_resource(engine->cluster, touched->rows[row])->deleted)
      return true;
  return false;
}

/* Each side has the VM of a role on the owner that it has chosen.  Without the role, the VM has one
 * host: the one that executes it, or else the one where it was left. */
static void agree_on_hosts(struct cluster *own, struct cluster *other) {
  for (uint32_t i = 0; i < own->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(own, i);
    if (vm->group == CLUSTER_NONE && vm->host != cluster_vm(other, i)->host)
      (void)shared_world_follow(vm->reserved ? own : other, vm->reserved ? other : own, OBJECT_VM,
                                i);
  }
}

void sides_follow(struct engine *engine, const struct event *event) {
  if (!event_concerns_a_role(engine->cluster, event) || engine->cluster->quorum_lost ||
      engine->touched_objects[OBJECT_NODE].count > 0)
    engine->unsettled = true;
  for (uint32_t i = 0; i < engine->view_count; i++) {
    struct view *other = &engine->views[i];
    if (i == engine->view)
      continue;
    shared_world_follow_numbers(other->cluster, engine->cluster);
    if (engine->touched_objects[OBJECT_HARDWARE].count > 0) {
      cluster_copy_hardware(other->cluster, engine->cluster);
      other->sweeps |= pool_exists(other->cluster); /* the sweep also reviews the pool */
    }
    for (size_t k = 0; k < KINDS_OF_WORLD; k++) {
      const struct touch_list *touched = &engine->touched_objects[kinds_of_world[k]];
      for (uint32_t row = 0; row < touched->count; row++)
        other->sweeps |= shared_world_follow(other->cluster, engine->cluster, kinds_of_world[k],
                                             touched->rows[row]);
    }
    if (has_deleted_a_resource(engine))
      agree_on_hosts(engine->cluster, other->cluster);
    other->sweeps |= move_queue_needs_sweep(other->cluster); /* files are shared by all sides */
    engine->unsettled |= other->sweeps;
  }
}

/* --- a view begins --- */

/* Attaches the newest view to the shared world. On failure, removes the view and returns false. */
static bool begin(struct engine *engine) {
  uint32_t view = engine->view_count - 1;
  struct cluster *cluster = block(engine, view);
  if (!shared_world_enter(cluster, block(engine, 0))) {
    view_blocks_remove(engine, view);
    return false;
  }
  for (uint32_t i = 0; i < view; i++) {
    shared_world_follow_numbers(block(engine, i), cluster);
    for (size_t k = 0; k < KINDS_OF_WORLD; k++)
      for (uint32_t index = 0; index < cluster->count[kinds_of_world[k]]; index++)
        engine->views[view].sweeps |=
            shared_world_follow(cluster, block(engine, i), kinds_of_world[k], index);
  }
  for (uint32_t i = 0; i < view; i++)
    agree_on_hosts(block(engine, i), cluster);
  return true;
}

/* Both return the new view, or CLUSTER_NONE if out of memory. */
static uint32_t begin_with_copy(struct engine *engine, const struct configuration_copy *copy) {
  uint32_t view = view_blocks_add(engine);
  if (view == CLUSTER_NONE)
    return view;
  struct cluster *cluster = block(engine, view);
  if (!snapshot_read(cluster, copy->bytes, copy->size) || !cluster_derive_members(cluster))
    assert(false && "a copy was written here, or checked when it was loaded");
  configuration_alone(cluster);
  return begin(engine) ? view : CLUSTER_NONE;
}

static uint32_t begin_like(struct engine *engine, const struct cluster *other) {
  uint32_t view = view_blocks_add(engine);
  if (view == CLUSTER_NONE)
    return view;
  cluster_copy(block(engine, view), other);
  configuration_alone(block(engine, view));
  return begin(engine) ? view : CLUSTER_NONE;
}

/* --- moving a host between views --- */

/* A VM never runs twice: it is terminated if the other side has placed it on another node
 * (inferred). */
static void pass_machines(struct engine *engine, uint32_t node, uint32_t from, uint32_t to) {
  struct cluster *old = block(engine, from), *new = block(engine, to);
  for (uint32_t vm = 0; vm < old->count[OBJECT_VM]; vm++) {
    if (cluster_vm(old, vm)->host != node || !reservation_holds_machine(old, vm))
      continue;
    if (!reservation_can_pass(new, vm, node)) {
      happen_in(engine, from, (struct event){.kind = EVENT_GUEST_CRASHED, .subject = vm});
      continue;
    }
    reservation_pass(new, old, vm);
    view_blocks_exchange_timer(engine, engine_guest_timer(engine, vm), from, to);
  }
}

/* Moves a host to another view, which stops its Cluster service. */
static void pass_host(struct engine *engine, uint32_t node, uint32_t to, uint32_t copy) {
  uint32_t from = view_blocks_of_host(engine, node);
  assert(from != to);
  disk_copies_interrupt(engine, node);
  pass_machines(engine, node, from, to);
  happen_in(engine, from, (struct event){.kind = EVENT_HOST_LEAVES_VIEW, .subject = node});
  happen_in(engine, to,
            (struct event){.kind = EVENT_HOST_ENTERS_VIEW, .subject = node, .argument = copy});
  for (uint32_t network = 0; network < engine->cluster->count[OBJECT_NETWORK]; network++)
    migration_bandwidth_set(engine, network);
}

/* Moves a host to another view. If it was trying to join and is a member there, restarts its
 * Cluster service. */
static void send_host(struct engine *engine, uint32_t node, uint32_t to, uint32_t copy) {
  bool seeks = view_is_sought_by(home_of(engine, node), node);
  uint32_t options = cluster_node(home_of(engine, node), node)->start_options;
  pass_host(engine, node, to, copy);
  if (seeks && cluster_node(block(engine, to), node)->state == NODE_DOWN)
    happen_in(engine, to,
              (struct event){.kind = EVENT_SERVICE_STARTED, .subject = node, .value = options});
}

static const struct configuration_copy *copy_of(const struct engine *engine, uint32_t node) {
  return configuration_copies_find(&engine->copies,
                                   cluster_node(home_of(engine, node), node)->copy);
}

bool sides_force(struct engine *engine, uint32_t node) {
  const struct configuration_copy *copy = copy_of(engine, node);
  struct votes votes = view_votes_known_to(home_of(engine, node), node);
  uint32_t view =
      copy != NULL ? begin_with_copy(engine, copy) : begin_like(engine, home_of(engine, node));
  if (view == CLUSTER_NONE)
    return false;
  view_force(block(engine, view), node, ++engine->epochs, &votes);
  pass_host(engine, node, view, 0);
  return true;
}

/* --- settling: each function returns true if it changed something --- */

/* Records an allocation failure that no caller can be told of. The state is valid; settling is
 * retried. */
static bool starve(struct engine *engine) {
  engine->starved = true;
  return false;
}

static bool sweep_reservations(struct engine *engine, uint32_t view) {
  if (!engine->views[view].sweeps)
    return false;
  engine->views[view].sweeps = false;
  happen_in(engine, view, (struct event){.kind = EVENT_SWEEP_RESERVATIONS});
  return true;
}

/* Before 2012 R2 both sides run on, until somebody restarts the nodes of one (QRM-021). */
static bool overrule(struct engine *engine, uint32_t node) {
  const struct cluster *home = home_of(engine, node);
  if (engine->view_count == 1 || home->level < LEVEL_WS2012R2)
    return false;
  uint32_t reached = view_blocks_reached_by(engine, node);
  if (reached == CLUSTER_NONE || block(engine, reached)->epoch <= home->epoch)
    return false;
  happen_in(engine, view_blocks_of_host(engine, node),
            (struct event){.kind = EVENT_NODE_OVERRULED, .subject = node});
  return true;
}

static uint32_t view_of_epoch(const struct engine *engine, uint32_t epoch) {
  for (uint32_t i = 0; i < engine->view_count; i++)
    if (block(engine, i)->epoch == epoch)
      return i;
  return CLUSTER_NONE;
}

/* A node that was down during a forced start, and finds no cluster, returns to its old epoch's
 * view. */
static bool wake(struct engine *engine, uint32_t node) {
  const struct configuration_copy *copy = copy_of(engine, node);
  if (copy == NULL || copy->epoch == home_of(engine, node)->epoch)
    return false;
  const struct configuration_copy *last =
      configuration_copies_last_of(&engine->copies, copy->epoch);
  uint32_t view = view_of_epoch(engine, copy->epoch);
  if (view == CLUSTER_NONE && last != NULL) {
    if (!view_blocks_reserve(engine, engine->view_count + 1))
      return starve(engine);
    view = begin_with_copy(engine, last);
  }
  if (view == CLUSTER_NONE)
    return false;
  send_host(engine, node, view, copy->number);
  return true;
}

/* Nodes that wait for a majority and hear each other agree on the highest epoch among them. */
static uint32_t view_to_wait_in(const struct engine *engine, uint32_t node) {
  uint32_t best = view_blocks_of_host(engine, node);
  for (uint64_t heard = link_heard_by(block(engine, best), node); heard != 0; heard &= heard - 1) {
    uint32_t other = node_set_first(heard), view = view_blocks_of_host(engine, other);
    const struct cluster *cluster = block(engine, view);
    if (cluster->quorum_lost && view_is_sought_by(cluster, other) &&
        cluster->epoch > block(engine, best)->epoch)
      best = view;
  }
  return best;
}

static bool is_being_forced(const struct cluster *cluster, uint32_t node) {
  return (cluster_node(cluster, node)->start_options & START_FORCES_QUORUM) != 0;
}

static bool return_to_own_side(struct engine *engine, uint32_t node) {
  return view_is_sought_by(home_of(engine, node), node) && copy_of(engine, node) != NULL &&
         view_blocks_reached_by(engine, node) == CLUSTER_NONE && wake(engine, node);
}

/* Handles a host that reaches another side. A non-member moves to the view that could add it. */
static bool meet_other_side(struct engine *engine, uint32_t node) {
  const struct cluster *home = home_of(engine, node);
  if (node_takes_part(home, node))
    return overrule(engine, node);
  bool seeks = view_is_sought_by(home, node);
  bool stands_by =
      cluster_node(home, node)->state == NODE_NONE && cluster_host(home, node)->powered;
  if ((!seeks && !stands_by) || is_being_forced(home, node))
    return false;
  uint32_t view = view_blocks_reached_by(engine, node);
  if (view == CLUSTER_NONE && seeks)
    view = view_to_wait_in(engine, node);
  if (view == CLUSTER_NONE || block(engine, view) == home)
    return false;
  send_host(engine, node, view, 0);
  return true;
}

static bool restarts_a_service(const struct engine *engine, uint32_t view) {
  for (uint64_t hosts = view_hosts(block(engine, view)); hosts != 0; hosts &= hosts - 1)
    if (event_queue_armed(view_blocks_queue(engine, view),
                          engine_shutdown_timer(engine, node_set_first(hosts))))
      return true;
  return false;
}

/* Removes an idle view. Its nodes become stopped nodes of view 0 and keep its last
 * configuration. */
static bool end_view(struct engine *engine, uint32_t view) {
  const struct cluster *cluster = block(engine, view);
  uint32_t last = 0;
  if (view == 0 || !view_is_at_rest(cluster) || restarts_a_service(engine, view))
    return false;
  view_blocks_prune_copies(engine);
  if (view_hosts(cluster) != 0 &&
      (last = configuration_copies_make(&engine->copies, cluster, true)) == 0)
    return starve(engine);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const struct node *node = cluster_node(cluster, i);
    if (node->isolated) /* the disks of its VMs are let go */
      happen_in(engine, view, (struct event){.kind = EVENT_ISOLATION_ENDED, .subject = i});
    if (node_set_has(view_hosts(cluster), i))
      pass_host(engine, i, 0, node->copy != 0 || node->state == NODE_NONE ? node->copy : last);
  }
  view_blocks_remove(engine, view);
  if (pool_exists(block(engine, 0))) /* the side that has ended may have written the account last */
    happen_in(engine, 0, (struct event){.kind = EVENT_REVIEW_POOL});
  return true;
}

/* Ranks views: with a majority, then forced, then stopped. The epoch breaks ties. */
static uint64_t rank_of(const struct cluster *cluster) {
  uint64_t standing = view_hosts(cluster) == 0          ? 0
                      : nodes_taking_part(cluster) == 0 ? 1
                      : cluster->forced                 ? 2
                                                        : 3;
  return standing << 32 | cluster->epoch;
}

static bool come_first(struct engine *engine, uint32_t view) {
  if (rank_of(block(engine, view)) <= rank_of(block(engine, 0)))
    return false;
  view_blocks_exchange_with_first(engine, view);
  return true;
}

static bool any(struct engine *engine, bool (*settles)(struct engine *engine, uint32_t index),
                uint32_t count) {
  for (uint32_t i = 0; i < count; i++)
    if (settles(engine, i))
      return true;
  return false;
}

static bool settle_one(struct engine *engine) {
  uint32_t hosts = engine->cluster->count[OBJECT_NODE], views = engine->view_count;
  return any(engine, sweep_reservations, views) || any(engine, return_to_own_side, hosts) ||
         (views > 1 && (any(engine, meet_other_side, hosts) || any(engine, come_first, views) ||
                        any(engine, end_view, views)));
}

void sides_settle(struct engine *engine) {
  while (engine->epochs > 0 && settle_one(engine))
    ;
  view_blocks_prune_copies(engine);
  engine->unsettled = false;
}
