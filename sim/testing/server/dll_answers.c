/* The answers of resource DLLs.  They reach the cluster only as journal entries, so that a replay
 * needs no library. */
#include "model/resources/resource.h"
#include "sim/testing/server/dll_state.h"
#include "sim/testing/server/server_undo.h"
#include <string.h>

/* Another version may replay the entry when the resource is in another state. */
static bool fits(enum dll_answer answer, enum resource_state state) {
  if (answer == DLL_IS_ONLINE || answer == DLL_IS_OFFLINE)
    return state == (answer == DLL_IS_ONLINE ? RESOURCE_ONLINE_PENDING : RESOURCE_OFFLINE_PENDING);
  return !resource_is_down(state) && (answer == DLL_IS_FAILED || state != RESOURCE_ONLINE);
}

/* Returns the resource's timer afterwards. */
static uint64_t give(struct server *server, uint32_t node, uint32_t index,
                     const struct journal_entry *entry) {
  static const enum event_kind events[] = {[DLL_IS_ONLINE] = EVENT_RESOURCE_STARTED,
                                           [DLL_IS_OFFLINE] = EVENT_RESOURCE_STOPPED,
                                           [DLL_IS_FAILED] = EVENT_RESOURCE_FAILED,
                                           [DLL_IS_PENDING] = EVENT_RESOURCE_SILENT};
  struct world *world = server->world;
  world_look_from(world, node);
  if (entry->answer == DLL_HOST_ENDED || entry->answer == DLL_HUNG)
    (void)world_happens(world, &(struct event){.kind = EVENT_RESOURCE_HOST_ENDED,
                                               .subject = index,
                                               .argument = entry->answer == DLL_HUNG});
  else if (fits(entry->answer, cluster_resource(world_cluster(world), index)->state))
    world_provider_answers(world, index, events[entry->answer], entry->value);
  uint64_t timer = world_provider_timer(world, index);
  world_look_from(world, CLUSTER_NONE);
  return timer;
}

void dll_answer(struct server *server, const struct dll_task *task, enum dll_answer answer,
                uint64_t delay) {
  const struct cluster *cluster = world_view_of_host(server->world, task->node);
  const char *name = cluster_name(cluster, OBJECT_RESOURCE, task->instance->index);
  const struct journal_entry entry = {.kind = ENTRY_DLL,
                                      .text = name,
                                      .size = strlen(name),
                                      .node = cluster_name(cluster, OBJECT_NODE, task->node),
                                      .answer = answer,
                                      .value = delay};
  server_mark(server, server->entry_count);
  (void)server_record(server, &server->own, entry);
  uint64_t timer = give(server, task->node, task->instance->index, &entry);
  task->instance->answered_timer = answer < DLL_HOST_ENDED ? timer : 0;
  server_settle(server, true);
}

static uint32_t find(const struct cluster *cluster, enum object_kind kind, const char *name) {
  return object_name_check(name, RESOURCE_NAME_UNITS_MAX) == NULL
             ? cluster_find(cluster, kind, name)
             : CLUSTER_NONE;
}

bool server_apply_dll_answer(struct server *server, const struct journal_entry *entry) {
  uint32_t node = find(world_cluster(server_world(server)), OBJECT_NODE, entry->node);
  if (node == CLUSTER_NONE || entry->value > WORLD_TIME_MAX)
    return false;
  const struct cluster *cluster = world_view_of_host(server->world, node);
  uint32_t index = find(cluster, OBJECT_RESOURCE, entry->text);
  if (index == CLUSTER_NONE || (uint32_t)cluster_resource(cluster, index)->type < TYPE_REGISTERED)
    return false;
  (void)give(server, node, index, entry);
  server_settle(server, true);
  return true;
}
