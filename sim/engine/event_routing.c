#include "sim/engine/event_routing.h"
#include "model/nodes/node.h"
#include "model/nodes/quorum_loss.h"
#include "model/views/configuration.h"
#include "model/views/view.h"
#include "sim/engine/sides.h"
#include "sim/engine/view_blocks.h"

static bool refuse(struct effects *effects, uint32_t status) {
  *effects = (struct effects){
      .created_kind = OBJECT_KIND_COUNT, .created = CLUSTER_NONE, .tied_vm = CLUSTER_NONE};
  return effects_refuse(effects, status);
}

/* The copy is made before the first change that a node misses, and not when it leaves: most nodes
 * are back before anything has changed. */
static bool configure(struct engine *engine, const struct event *event, struct effects *effects) {
  if (configuration_missed_by(engine->cluster) == 0)
    return engine_happen(engine, event, effects);
  struct effects later;
  uint32_t copy = configuration_copies_make(&engine->copies, engine->cluster, false);
  if (copy == 0)
    return refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  engine->unsettled = true;
  return engine_happen(engine, event, effects) &&
         engine_happen(engine,
                       &(struct event){.kind = EVENT_CONFIGURATION_CHANGED, .argument = copy},
                       &later);
}

/* A service that starts always joins where it can (Q-N1). */
static bool force(struct engine *engine, const struct event *event, struct effects *effects) {
  const struct node *node = cluster_node(engine->cluster, event->subject);
  const struct host *host = cluster_host(engine->cluster, event->subject);
  struct event start = *event;
  if (view_blocks_reached_by(engine, event->subject) != CLUSTER_NONE)
    start.value &= ~(uint64_t)START_FORCES_QUORUM;
  else if (quorum_is_enforced(engine->cluster) && event->value <= START_OPTIONS &&
           node->state == NODE_DOWN && host->powered && host->service_stopped &&
           !sides_force(engine, event->subject))
    return refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  return engine_happen(engine, &start, effects);
}

static bool is_clustered_elsewhere(const struct engine *engine, uint32_t vm) {
  for (uint32_t i = 0; i < engine->view_count; i++)
    if (i != engine->view && cluster_vm(engine->views[i].cluster, vm)->group != CLUSTER_NONE)
      return true;
  return false;
}

static bool bring_to_all(struct engine *engine, const struct event *event,
                         struct effects *effects) {
  struct effects others;
  uint32_t asked = engine->view;
  if (!engine_happen(engine, event, effects))
    return false;
  for (uint32_t i = 0; i < engine->view_count; i++)
    if (i != asked) {
      view_blocks_enter(engine, i);
      (void)engine_happen(engine, event, &others);
    }
  return true;
}

bool event_routing_bring(struct engine *engine, const struct event *event,
                         struct effects *effects) {
  switch (view_scope_of(event->kind)) {
  case SCOPE_VIEW:
    break;
  case SCOPE_CONFIGURATION:
    return configure(engine, event, effects);
  case SCOPE_HOST:
    view_blocks_enter(engine, view_blocks_of_host(engine, event->subject));
    if (event->kind == EVENT_SERVICE_STARTED && (event->value & START_FORCES_QUORUM) != 0)
      return force(engine, event, effects);
    break;
  case SCOPE_MACHINE:
    view_blocks_enter(engine, view_blocks_of_machine(engine, event->subject));
    if (event->kind == EVENT_DELETE_VM && is_clustered_elsewhere(engine, event->subject))
      return refuse(effects, WIN32_INVALID_STATE);
    break;
  case SCOPE_WORLD:
    return bring_to_all(engine, event, effects);
  }
  return engine_happen(engine, event, effects);
}
