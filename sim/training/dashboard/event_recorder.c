#include "sim/training/dashboard/event_recorder.h"
#include "model/groups/group.h"
#include "model/nodes/node.h"
#include "model/resources/shared_volume.h"
#include "model/state/node_set.h"
#include "sim/engine/engine.h"
#include "sim/requests/world_steps.h"
#include "sim/training/dashboard/event_cause.h"
#include <stdlib.h>
#include <string.h>

/* A queued live migration is logged when it begins, which may be long after the decision. */
struct queued_move {
  uint64_t steps;
  uint32_t destination;
  const char *rule;
  char cause[];
};

void event_recorder_free(struct event_recorder *recorder) {
  event_list_free(&recorder->list);
  for (uint32_t i = 0; i < recorder->move_count; i++)
    free(recorder->moves[i]);
  free(recorder->moves);
  recorder->moves = NULL;
  recorder->move_count = 0;
  recorder->lines = 0;
}

/* These repeat what a neighbouring event says. */
static bool is_detail(enum log_id id) {
  switch (id) {
  case LOG_ID_RESOURCE_TRANSITION:
  case LOG_ID_GROUP_TRANSITION:
  case LOG_ID_GROUP_COMES:
  case LOG_ID_GROUP_GOES:
  case LOG_ID_RESOURCE_ADDED:
  case LOG_ID_RESOURCE_REMOVED:
  case LOG_ID_MIGRATION_STARTS:
  case LOG_ID_MIGRATION_BROWNOUT_TOOK:
  case LOG_ID_MIGRATION_BLACKOUT_TOOK:
  case LOG_ID_MIGRATION_DONE:
    return true;
  default:
    return false;
  }
}

/* Finds the object on the page that shows a node, network, group, resource or VM. */
static void link_to(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                    struct shown_event *event) {
  static const char *const kinds[] = {
      [OBJECT_CLUSTER] = "cluster", [OBJECT_NODE] = "node",       [OBJECT_NETWORK] = "network",
      [OBJECT_GROUP] = "role",      [OBJECT_RESOURCE] = "volume", [OBJECT_VM] = "vm"};
  if (kind == OBJECT_VM && cluster_vm(cluster, index)->group != CLUSTER_NONE) {
    kind = OBJECT_GROUP;
    index = cluster_vm(cluster, index)->group;
  } else if (kind == OBJECT_RESOURCE &&
             cluster_resource(cluster, index)->type != TYPE_PHYSICAL_DISK) {
    kind = OBJECT_GROUP;
    index = cluster_resource(cluster, index)->group;
  } else if (kind == OBJECT_GROUP && shared_volume_occupies(cluster, index) &&
             cluster_group(cluster, index)->resource_count > 0) {
    kind = OBJECT_RESOURCE;
    index = cluster_group(cluster, index)->resources[0];
  }
  event->object_kind = kinds[kind];
  event->object_name = cluster_name(cluster, kind, index);
}

static void add_line(struct event_recorder *recorder, const struct world *world,
                     const struct world_log_line *line, const struct cause *cause) {
  const struct cluster *cluster = world_cluster(world);
  const struct logged *entry = &line->logged;
  char text[3 * NAME_BYTES_MAX + 256];
  if (entry->writers == 0 || (is_detail(entry->id) && cause->text[0] == '\0'))
    return;
  (void)event_log_text(cluster, entry, text, sizeof text);
  struct shown_event event = {.time = line->at,
                              .steps = world_record_count(world),
                              .number = event_log_number(entry->id),
                              .entry = entry,
                              .level = event_log_level(entry->id),
                              .nodes = entry->writers,
                              .text = text,
                              .cause = cause->text,
                              .rule = cause->rule};
  link_to(cluster, event_log_subject(entry->id), entry->subject, &event);
  event_list_add(&recorder->list, &event);
}

void event_recorder_begin(struct event_recorder *recorder, const struct world *world,
                          uint32_t but) {
  static const struct cause unknown = {0};
  uint64_t begin = 0, end = 0;
  world_log_range(world, &begin, &end);
  recorder->lines = end > but ? end - but : 0;
  for (uint64_t i = begin; i < recorder->lines; i++) {
    struct world_log_line line = world_log_line(world, i);
    add_line(recorder, world, &line, &unknown);
  }
}

void event_recorder_go_back(struct event_recorder *recorder, const struct world *world,
                            uint64_t steps, uint32_t but) {
  uint64_t begin = 0, end = 0;
  world_log_range(world, &begin, &end);
  recorder->lines = end > but ? end - but : 0;
  event_list_go_back(&recorder->list, steps);
  for (uint32_t i = 0; i < recorder->move_count; i++)
    if (recorder->moves[i] != NULL && recorder->moves[i]->steps > steps) {
      free(recorder->moves[i]);
      recorder->moves[i] = NULL;
    }
}

/* --- queued moves --- */

static bool reserve_move(struct event_recorder *recorder, uint32_t group) {
  uint32_t count = 2 * group + 1;
  if (group < recorder->move_count)
    return true;
  struct queued_move **grown = realloc(recorder->moves, count * sizeof(struct queued_move *));
  if (grown == NULL)
    return false;
  recorder->moves = grown;
  while (recorder->move_count < count)
    grown[recorder->move_count++] = NULL;
  return true;
}

static void remember_move(struct event_recorder *recorder, const struct cause_step *step,
                          uint32_t group) {
  struct cause cause;
  cause_clear(&cause);
  cause_of_move(step, group, &cause);
  size_t size = strlen(cause.text) + 1;
  struct queued_move *move = reserve_move(recorder, group) ? malloc(sizeof *move + size) : NULL;
  if (move == NULL) {
    recorder->list.failed = true;
    return;
  }
  move->steps = world_record_count(step->world);
  move->destination = cluster_group(step->cluster, group)->move_destination;
  move->rule = cause.rule;
  memcpy(move->cause, cause.text, size);
  free(recorder->moves[group]);
  recorder->moves[group] = move;
}

/* Explains the events of a group that leaves the move queue.  Returns false for all others. */
static bool explain_queued(const struct event_recorder *recorder, const struct cause_step *step,
                           const struct logged *entry, struct cause *cause) {
  bool begins = entry->id == LOG_ID_GROUP_MOVES || entry->id == LOG_ID_GROUP_DRAINS;
  bool ends = entry->id == LOG_ID_QUEUE_GIVEN_UP || entry->id == LOG_ID_DRAIN_MOVE_FAILED;
  if (step->event->kind != EVENT_SWEEP_MOVE_QUEUE || (!begins && !ends))
    return false;
  const struct queued_move *move =
      entry->subject < recorder->move_count ? recorder->moves[entry->subject] : NULL;
  if (move != NULL && begins)
    cause_add(cause, move->rule, "%s", move->cause);
  else if (move != NULL)
    cause_of_refused_move(step, entry->subject, move->destination, cause);
  return true;
}

/* --- a step --- */

static void add_unlogged(struct event_recorder *recorder, const struct cause_step *step,
                         const struct change *change) {
  struct unlogged_action action;
  if (!cause_of_unlogged_action(step, change, &action))
    return;
  struct shown_event event = {.time = world_now(step->world),
                              .steps = world_record_count(step->world),
                              .level = action.level,
                              .nodes = node_set_of(action.node),
                              .text = action.text,
                              .cause = action.cause.text,
                              .rule = action.cause.rule};
  link_to(step->cluster, property_owner(change->property), change->subject, &event);
  event_list_add(&recorder->list, &event);
}

void event_recorder_step(struct event_recorder *recorder, const struct world *world,
                         const struct record *record) {
  if (!record->follow_up)
    recorder->trigger = record->event->kind;
  const struct cause_step step = {world, world_cluster(world), record->event, record->effects,
                                  recorder->trigger};
  uint64_t begin = 0, end = 0;
  world_log_range(world, &begin, &end);
  for (; recorder->lines < end; recorder->lines++) {
    struct world_log_line line = world_log_line(world, recorder->lines);
    struct cause cause;
    cause_clear(&cause);
    if (!explain_queued(recorder, &step, &line.logged, &cause))
      cause_of_entry(&step, &line.logged, &cause);
    add_line(recorder, world, &line, &cause);
  }
  for (uint32_t i = 0; i < record->effects->change_count; i++) {
    const struct change *change = &record->effects->changes[i];
    if (change->property == PROPERTY_GROUP_STATUS_INFORMATION &&
        (change->after & ~change->before & GROUP_WAITING_IN_QUEUE_FOR_MOVE) != 0 &&
        cluster_group(step.cluster, change->subject)->move_order != 0)
      remember_move(recorder, &step, change->subject);
    add_unlogged(recorder, &step, change);
  }
}
