#include "model/views/view.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/membership.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/nodes/partition.h"
#include "model/nodes/quorum_loss.h"
#include "model/state/node_set.h"
#include "model/views/reservation.h"
#include <string.h>

enum event_scope view_scope_of(enum event_kind kind) {
  static const uint8_t scopes[EVENT_KIND_COUNT] = {
#define SCOPE(event, scope) [EVENT_##event] = SCOPE_##scope,
#include "model/views/event_scope.def"
#undef SCOPE
  };
  assert((unsigned)kind < EVENT_KIND_COUNT);
  return (enum event_scope)scopes[kind];
}

uint64_t view_hosts(const struct cluster *cluster) {
  return node_set_all(cluster) & ~cluster->elsewhere;
}

bool view_is_reached_by(const struct cluster *cluster, uint32_t node) {
  return nodes_taking_part(cluster) != 0 && partition_reaches(cluster, node);
}

bool view_can_lose(const struct cluster *cluster, uint32_t node) {
  enum node_state state = cluster_node(cluster, node)->state;
  return node_set_has(view_hosts(cluster), node) &&
         (state == NODE_DOWN || state == NODE_NONE ||
          (state == NODE_JOINING && node_answers(cluster, node)));
}

bool view_is_sought_by(const struct cluster *cluster, uint32_t index) {
  const struct node *node = cluster_node(cluster, index);
  return view_can_lose(cluster, index) && node->state != NODE_NONE &&
         (node->awaits_quorum || node_answers(cluster, index));
}

bool view_is_at_rest(const struct cluster *cluster) {
  for (uint64_t hosts = view_hosts(cluster); hosts != 0; hosts &= hosts - 1)
    if (!view_can_lose(cluster, node_set_first(hosts)) ||
        view_is_sought_by(cluster, node_set_first(hosts)))
      return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (cluster_vm(cluster, i)->group != CLUSTER_NONE && reservation_holds_machine(cluster, i))
      return false;
  return true;
}

struct votes view_votes_known_to(const struct cluster *cluster, uint32_t index) {
  const struct node *node = cluster_node(cluster, index);
  struct votes known = {node->known_voters, node->known_witness};
  return votes_total(&known) > 0 ? known : quorum_votes(cluster);
}

void view_force(struct cluster *cluster, uint32_t forced, uint32_t epoch,
                const struct votes *votes) {
  assert(cluster->quorum_lost && epoch > cluster->epoch);
  cluster->epoch = epoch;
  cluster->witness_voted = votes->witness;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    struct node *node = cluster_node(cluster, i);
    node->voted = node->state != NODE_NONE && node_set_has(votes->nodes, i);
    node->outdated = node->state != NODE_NONE && i != forced;
  }
}

/* --- invariants between views --- */

static bool is_absent(const struct cluster *cluster, uint32_t index) {
  const struct node *node = cluster_node(cluster, index);
  return (node->state == NODE_DOWN || node->state == NODE_NONE) && !node_answers(cluster, index) &&
         !node->awaits_quorum && node->copy == 0;
}

static bool host_has_one_view(const struct cluster *const views[], uint32_t count, uint32_t node) {
  uint32_t homes = 0;
  for (uint32_t i = 0; i < count; i++)
    if (node_set_has(view_hosts(views[i]), node))
      homes++;
    else if (!is_absent(views[i], node))
      return false;
  return homes == 1;
}

static bool machine_runs_once(const struct cluster *const views[], uint32_t count, uint32_t index) {
  uint32_t holders = 0, reserved = 0;
  for (uint32_t i = 0; i < count; i++) {
    const struct vm *vm = cluster_vm(views[i], index);
    bool holds = reservation_holds_machine(views[i], index);
    if (holds && (vm->reserved || !node_set_has(view_hosts(views[i]), vm->host)))
      return false;
    holders += holds;
    reserved += vm->reserved;
  }
  return holders <= 1 && reserved == holders * (count - 1);
}

const char *view_find_violation(const struct cluster *const views[], uint32_t count) {
  for (uint32_t i = 1; i < count; i++) {
    if (memcmp(views[i]->count, views[0]->count, sizeof views[0]->count) != 0)
      return "an object has the same number in every view";
    for (uint32_t k = 0; k < i; k++)
      if (views[k]->epoch == views[i]->epoch)
        return "two sides have quorum only where one was forced";
  }
  for (uint32_t node = 0; node < views[0]->count[OBJECT_NODE]; node++)
    if (!host_has_one_view(views, count, node))
      return "a host belongs to one view, and is Down in the others";
  for (uint32_t vm = 0; vm < views[0]->count[OBJECT_VM]; vm++)
    if (!machine_runs_once(views, count, vm))
      return "at most one side executes a virtual machine, and has it reserved against the others";
  return NULL;
}

/* --- events --- */

bool view_lose_host(struct cluster *cluster, const struct event *event, struct effects *effects) {
  uint32_t node = event->subject;
  if (!view_can_lose(cluster, node))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (cluster_node(cluster, node)->state == NODE_JOINING &&
      !node_stop(cluster, &(struct event){.kind = EVENT_STOP_NODE, .subject = node}, effects))
    assert(false && "a node that is not in yet can stop");
  quorum_loss_forget_node(cluster, node, effects);
  membership_set_service(cluster, node, false, effects);
  effects_order(effects, ORDER_FORGET_SHUTDOWN, node); /* nor does it restart here */
  node_keep_copy(cluster, node, 0, effects);
  effects_change(effects, PROPERTY_NODE_ELSEWHERE, node, false, true);
  cluster->elsewhere |= node_set_of(node);
  return true;
}

bool view_gain_host(struct cluster *cluster, const struct event *event, struct effects *effects) {
  uint32_t node = event->subject;
  if (!node_set_has(cluster->elsewhere, node))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  effects_change(effects, PROPERTY_NODE_ELSEWHERE, node, true, false);
  cluster->elsewhere &= ~node_set_of(node);
  node_keep_copy(cluster, node, event->argument, effects);
  /* Its VMs need this side's volumes. */
  effects_follow_up(effects, EVENT_SWEEP_STORAGE, node, 0);
  return true;
}

/* QRM-020. The node's VMs keep running while its Cluster service restarts. */
bool view_overrule(struct cluster *cluster, const struct event *event, struct effects *effects) {
  if (!node_takes_part(cluster, event->subject))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  effects_log(effects, LOG_ID_OVERRULED, event->subject, CLUSTER_NONE, CLUSTER_NONE);
  effects_order(effects, ORDER_AWAIT_SERVICE_RESTART, event->subject);
  effects_follow_up(effects, EVENT_SERVICE_STOPPED, event->subject, 0);
  return true;
}
