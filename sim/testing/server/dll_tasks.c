/* Compares the resource hosts with the cluster, and finds the next task. */
#include "model/groups/group.h"
#include "model/nodes/node.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/resource_types.h"
#include "sim/requests/world_hardware.h"
#include "sim/testing/server/dll_state.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

uint32_t dll_of_type(const struct server_dlls *dlls, const struct cluster *cluster, uint32_t type) {
  for (uint32_t i = 0; type >= TYPE_REGISTERED && i < dlls->options.count; i++)
    if (object_name_equal(dlls->options.dlls[i].type, cluster_type_name(cluster, type)))
      return i;
  return CLUSTER_NONE;
}

/* --- reading the cluster --- */

static void add_instance(struct server *server, struct dll_host *host, uint32_t index) {
  const struct cluster *cluster = world_cluster(server->world);
  const struct resource *resource = cluster_resource(cluster, index);
  uint32_t dll = dll_of_type(server->dlls, cluster, resource->type);
  struct dll_instance **link = &host->instances;
  if (dll == CLUSTER_NONE || resource->deleted)
    return;
  for (; *link != NULL; link = &(*link)->next)
    if ((*link)->index == index && (*link)->uses == resource->uses)
      return;
  *link = malloc(sizeof **link);
  if (*link == NULL)
    server_fail(server, "out of memory");
  else
    **link = (struct dll_instance){.index = index,
                                   .uses = resource->uses,
                                   .number = ++server->dlls->instance_count,
                                   .dll = dll,
                                   .polled_at = NEVER};
}

static uint32_t count_providers(const struct cluster *cluster, uint32_t index) {
  struct member_set providers = dependency_all_providers(cluster, index);
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  uint32_t count = 0;
  for (uint32_t i = 0; i < group->resource_count; i++)
    count += member_set_has(providers, i);
  return count;
}

/* A deleted resource keeps the values that it had last. */
static void copy_resource(const struct world *world, uint32_t node, struct dll_instance *instance) {
  const struct cluster *cluster = world_cluster(world);
  uint32_t index = instance->index;
  instance->deleted = index >= cluster->count[OBJECT_RESOURCE] ||
                      cluster_resource(cluster, index)->deleted ||
                      cluster_resource(cluster, index)->uses != instance->uses;
  if (instance->deleted)
    return;
  const struct resource *resource = cluster_resource(cluster, index);
  const char *name = cluster_name(cluster, OBJECT_RESOURCE, index);
  instance->renamed = instance->phase >= INSTANCE_DOWN && strcmp(name, instance->name) != 0;
  if (instance->phase < INSTANCE_DOWN)
    snprintf(instance->name, sizeof instance->name, "%s", name);
  instance->owned = cluster_group(cluster, resource->group)->owner == node;
  instance->attended = group_unattended(cluster, resource->group) == WIN32_SUCCESS;
  instance->migrates = group_migrates(cluster, resource->group);
  instance->state = resource->state;
  instance->provider_count = count_providers(cluster, index);
  instance->timer = world_provider_timer(world, index);
  instance->times = world_provider_times(world, index);
}

/* A test would otherwise pass without the delay or the failure that it has asked for. */
static void warn_of_provider(struct server *server, uint32_t node, struct dll_instance *instance) {
  if (instance->warned_of_provider || instance->deleted || !instance->owned ||
      !world_provider_is_set(server->world, instance->index))
    return;
  instance->warned_of_provider = true;
  uint32_t standpoint = world_standpoint(server->world);
  dll_say(server, &(struct dll_task){.node = node, .instance = instance},
          "warning: the command 'provider' does not change the answers of a resource DLL");
  world_look_from(server->world, standpoint);
}

static void copy_node(struct server *server, uint32_t node) {
  struct dll_host *host = &server->dlls->hosts[node];
  world_look_from(server->world, node);
  const struct cluster *cluster = world_cluster(server->world);
  host->wanted = !server->dlls->is_ending && node_takes_part(cluster, node);
  host->cut_off = !cluster_host(cluster, node)->powered ||
                  host->booted_at != world_host_booted_at(server->world, node);
  if (host->state == HOST_OFF)
    return;
  for (uint32_t i = 0; host->wanted && i < cluster->count[OBJECT_RESOURCE]; i++)
    add_instance(server, host, i);
  for (struct dll_instance *one = host->instances; one != NULL; one = one->next) {
    copy_resource(server->world, node, one);
    warn_of_provider(server, node, one);
  }
}

/* --- choosing --- */

struct choice {
  struct dll_task best;
  uint64_t now, next_stop;
  uint32_t node;
};

static void offer(struct choice *choice, enum dll_task_kind kind, struct dll_instance *instance,
                  uint64_t rank) {
  if (kind < choice->best.kind || (kind == choice->best.kind && rank < choice->best.rank))
    choice->best = (struct dll_task){kind, rank, choice->node, instance};
}

/* Returns true if the time has come, and otherwise makes it a stop of the clock. */
static bool task_is_due(struct choice *choice, uint64_t time) {
  if (time > choice->now && time < choice->next_stop)
    choice->next_stop = time;
  return time <= choice->now;
}

/* The state that the resource should have in this host. */
static enum resource_state state_in(const struct dll_host *host, const struct dll_instance *one) {
  return host->wanted && one->owned && !one->deleted ? one->state : RESOURCE_OFFLINE;
}

static bool is_pending(enum resource_state state) {
  return state == RESOURCE_ONLINE_PENDING || state == RESOURCE_OFFLINE_PENDING;
}

static bool has_order(const struct dll_host *host, const struct dll_instance *one) {
  return is_pending(state_in(host, one)) && one->timer != 0 && one->timer != one->answered_timer;
}

/* As in the engine, polls come at whole multiples of their interval. */
static uint64_t next_poll(const struct dll_instance *one, uint64_t interval) {
  return interval == 0 ? NEVER : (one->polled_at / interval + 1) * interval;
}

static void offer_for_running(struct choice *choice, const struct dll_host *host,
                              struct dll_instance *one) {
  enum resource_state state = state_in(host, one);
  uint64_t dependents_first = UINT32_MAX - one->provider_count;
  bool leaves_with_vm = host->wanted && one->migrates && one->state == RESOURCE_OFFLINE;
  if (one->phase == INSTANCE_PENDING &&
      (one->unordered ? host->wanted : is_pending(state) && !has_order(host, one))) {
    if (task_is_due(choice, one->resume_at))
      offer(choice, TASK_REPORT, one, 0);
  } else if (one->phase != INSTANCE_UP) {
    offer(choice, TASK_TERMINATE, one, dependents_first);
  } else if (resource_is_down(state)) {
    offer(choice, leaves_with_vm ? TASK_LEAVE : TASK_TERMINATE, one, dependents_first);
  } else if (has_order(host, one)) {
    offer(choice, state == RESOURCE_ONLINE_PENDING ? TASK_TERMINATE : TASK_ORDER, one, one->timer);
  } else if (one->polled_at != NEVER) {
    if (task_is_due(choice, next_poll(one, one->times.is_alive)) || one->suspect)
      offer(choice, TASK_IS_ALIVE, one, 0);
    if (task_is_due(choice, next_poll(one, one->times.looks_alive)))
      offer(choice, TASK_LOOKS_ALIVE, one, 0);
  }
}

static void offer_for_instance(struct choice *choice, const struct dll_host *host,
                               struct dll_instance *one) {
  bool is_online = state_in(host, one) == RESOURCE_ONLINE && one->attended;
  bool is_failing = one->timer != 0 && one->timer == one->answered_timer;
  if (!is_online || one->phase != INSTANCE_UP)
    one->polled_at = NEVER;
  else if (one->polled_at == NEVER)
    one->polled_at = choice->now;
  if (one->renamed && !one->deleted)
    offer(choice, TASK_RENAME, one, 0);
  if (one->phase > INSTANCE_DOWN)
    offer_for_running(choice, host, one);
  else if (one->deleted && one->owned && one->phase == INSTANCE_DOWN && !one->told_of_deletion)
    offer(choice, TASK_DELETE, one, 0);
  else if (one->deleted || !host->wanted)
    offer(choice, TASK_CLOSE, one, 0);
  else if (one->phase == INSTANCE_NEW)
    offer(choice, TASK_OPEN, one, 0);
  else if (has_order(host, one))
    offer(choice, TASK_ORDER, one, one->timer);
  else if (is_online && !is_failing)
    offer(choice, TASK_CATCH_UP, one, one->provider_count);
}

static void offer_for_lost(struct choice *choice, const struct dll_host *host) {
  bool is_noticed = task_is_due(choice, host->lost_until);
  for (struct dll_instance *one = host->instances; one != NULL; one = one->next) {
    bool is_culprit = one->number == host->culprit && one->owned && !one->deleted;
    if (is_noticed && !one->told_of_loss && (is_culprit || !resource_is_down(state_in(host, one))))
      offer(choice, TASK_LOSE, one, !is_culprit);
    else if (!is_noticed && has_order(host, one))
      offer(choice, TASK_DELAY, one, 0);
  }
  if (is_noticed)
    offer(choice, TASK_RECOVER, NULL, 0);
}

static void offer_for_host(struct choice *choice, const struct server *server) {
  static const enum dll_task_kind startup[] = {TASK_STARTUP, TASK_PHASE1, TASK_PHASE2};
  const struct dll_host *host = &server->dlls->hosts[choice->node];
  size_t stage = host->startup_calls / server->dlls->options.count;
  if (host->state == HOST_OFF) {
    if (host->wanted)
      offer(choice, TASK_START, NULL, 0);
  } else if (host->cut_off || (host->state == HOST_LOST && !host->wanted)) {
    offer(choice, TASK_KILL, NULL, 0);
  } else if (host->state == HOST_LOST) {
    offer_for_lost(choice, host);
  } else {
    for (struct dll_instance *one = host->instances; one != NULL; one = one->next)
      offer_for_instance(choice, host, one);
    if (!host->wanted)
      offer(choice, TASK_EXIT, NULL, 0);
    else if (stage < (host->is_restarted ? 1 : sizeof startup / sizeof startup[0]))
      offer(choice, startup[stage], NULL, 0);
  }
}

struct dll_task dll_look(struct server *server) {
  struct server_dlls *dlls = server->dlls;
  struct choice choice = {
      .best.kind = TASK_NONE, .now = world_now(server->world), .next_stop = NEVER};
  uint32_t standpoint = world_standpoint(server->world);
  uint32_t node_count = world_cluster(server_world(server))->count[OBJECT_NODE];
  for (; choice.node < NODES_MAX; choice.node++) {
    const struct dll_host *host = &dlls->hosts[choice.node];
    if (host->state != HOST_OFF && host->generation != server->generation) {
      offer(&choice, TASK_KILL, NULL, 0);
    } else if (choice.node < node_count) {
      copy_node(server, choice.node);
      offer_for_host(&choice, server);
    }
  }
  world_look_from(server->world, standpoint);
  if (dlls->controls != NULL) {
    choice.node = dlls->controls->node;
    offer(&choice, TASK_CONTROL, NULL, 0);
  }
  if ((choice.next_stop == NEVER) != (dlls->next_stop == NEVER))
    server->plan.is_current = false; /* `await` drives while there are stops */
  dlls->next_stop = choice.next_stop;
  return choice.best;
}
