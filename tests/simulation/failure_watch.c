#include "tests/simulation/failure_watch.h"
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/reports/failure_log.h"
#include "model/resources/resource.h"
#include "model/state/node_set.h"
#include "sim/engine/engine.h"
#include "sim/scenario/cmdlets/cluster/cluster_log_lines.h"
#include "sim/scenario/cmdlets/cluster/cluster_log_writer.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/scenario/reading/logged_failure.h"
#include <stdio.h>
#include <string.h>

enum { TEXT_SIZE = 1024 };

static bool is_cause_in_system(const struct logged *entry) {
  return entry->writers != 0 && failure_log_code(failure_log_cause(entry)) != 0 &&
         strcmp(event_log_channel_name(event_log_channel(entry->id)), "System") == 0;
}

static uint32_t group_of(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  return kind == OBJECT_GROUP      ? index
         : kind == OBJECT_RESOURCE ? cluster_resource(cluster, index)->group
         : kind == OBJECT_VM       ? cluster_vm(cluster, index)->group
                                   : CLUSTER_NONE;
}

/* An event about a node is about everything that it logged. */
static bool is_about(const struct cluster *cluster, const struct logged *entry,
                     enum object_kind kind, uint32_t index) {
  enum object_kind its = event_log_subject(entry->id);
  uint32_t group = group_of(cluster, kind, index);
  return (its == kind && entry->subject == index) ||
         (kind == OBJECT_NODE && node_set_has(entry->writers, index)) ||
         (group != CLUSTER_NONE && group == group_of(cluster, its, entry->subject));
}

/* Returns true if the log has the cause, or no longer reaches back that far. */
static bool has_cause(const struct world *world, enum object_kind kind, uint32_t index,
                      uint64_t since) {
  uint64_t begin = 0, end = 0;
  world_log_range(world, &begin, &end);
  for (uint64_t i = end; i > begin; i--) {
    struct world_log_line line = world_log_line(world, i - 1);
    if (line.at < since)
      return false;
    if (is_cause_in_system(&line.logged) &&
        is_about(world_cluster(world), &line.logged, kind, index))
      return true;
  }
  return begin > 0;
}

/* --- steps --- */

static bool should_run(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if (resource->persistent_online && resource_is_down(resource_state_shown(resource)))
      return true;
  }
  return false;
}

static bool stays_down(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group->state == GROUP_OFFLINE && !group->destroyed && should_run(cluster, index) &&
         node_takes_part(cluster, group->owner);
}

static bool was_online(const struct effects *effects, uint32_t group) {
  for (uint32_t i = 0; i < effects->change_count; i++)
    if (effects->changes[i].property == PROPERTY_GROUP_STATE &&
        effects->changes[i].subject == group)
      return effects->changes[i].before == GROUP_ONLINE;
  return false;
}

static bool fails_over_in_vain(const struct cluster *cluster, const struct record *record,
                               uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return was_online(record->effects, index) && group->priority != PRIORITY_NO_AUTO_START &&
         !cluster->quorum_lost && record->event->kind == EVENT_SWEEP_GROUPS &&
         stays_down(cluster, index);
}

static bool left_queue_in_vain(const struct cluster *cluster, const struct record *record,
                               const struct change *change) {
  const struct group *group = cluster_group(cluster, change->subject);
  enum event_kind kind = record->event->kind;
  return (change->before & ~change->after & GROUP_WAITING_IN_QUEUE_FOR_MOVE) != 0 &&
         !group_migrates(cluster, change->subject) && group->moving_to == CLUSTER_NONE &&
         ((kind == EVENT_LOCK_RESOURCE && node_takes_part(cluster, group->owner)) ||
          kind == EVENT_SWEEP_GROUPS);
}

/* The kind of failure that a change shows, or NULL. */
static const char *failure_of(const struct cluster *cluster, const struct record *record,
                              const struct change *change) {
  switch (change->property) {
  case PROPERTY_RESOURCE_STATE:
    return change->after == RESOURCE_FAILED ? "a resource fails" : NULL;
  case PROPERTY_MIGRATION_PHASE:
    return change->after == MIGRATION_FAILURE ||
                   (change->after == MIGRATION_NONE && change->before != MIGRATION_OWNED &&
                    vm_migration_active((enum vm_migration_phase)change->before))
               ? "a live migration fails"
               : NULL;
  case PROPERTY_GROUP_MOVING_TO:
    return change->after == CLUSTER_NONE &&
                   cluster_group(cluster, change->subject)->owner != change->before
               ? "a move fails"
               : NULL;
  case PROPERTY_GROUP_STATUS_INFORMATION:
    if ((change->after & ~change->before & GROUP_OFFLINE_DUE_TO_ANTIAFFINITY_CONFLICT) != 0 &&
        node_takes_part(cluster, cluster_group(cluster, change->subject)->owner))
      return "a rule keeps a role offline";
    return left_queue_in_vain(cluster, record, change) ? "a queued move fails" : NULL;
  case PROPERTY_GROUP_OWNER:
    if (fails_over_in_vain(cluster, record, change->subject))
      return "a role does not start after a failover";
    return record->event->kind == EVENT_FINISH_MOVE && stays_down(cluster, change->subject)
               ? "a role does not start after a move"
               : NULL;
  case PROPERTY_NODE_DRAIN_STATUS:
    return change->after == DRAIN_FAILED ? "a drain fails" : NULL;
  default:
    return NULL;
  }
}

/* A node without a running Cluster service logs nothing. */
static bool can_be_logged(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  uint32_t group = group_of(cluster, kind, index);
  if (kind == OBJECT_RESOURCE)
    return node_takes_part(cluster, cluster_group(cluster, group)->owner);
  return kind == OBJECT_VM || nodes_taking_part(cluster) != 0;
}

static void on_record(void *context, const struct record *record) {
  struct run *run = context;
  const struct world *world = run->scenario->world;
  const struct cluster *cluster = world_cluster(world);
  for (uint32_t i = 0; record->legal && i < record->effects->change_count; i++) {
    const struct change *change = &record->effects->changes[i];
    enum object_kind kind = property_owner(change->property);
    if (change->property == PROPERTY_NODE_DRAIN_STATUS && change->after == DRAIN_IN_PROGRESS)
      run->drains_began[change->subject] = record->at;
    const char *failure = failure_of(cluster, record, change);
    uint64_t since = kind == OBJECT_NODE ? run->drains_began[change->subject] : record->at;
    if (failure != NULL && can_be_logged(cluster, kind, change->subject) &&
        !has_cause(world, kind, change->subject, since))
      run_fail("causes: %s without a cause in System\n%s", failure,
               cluster_name(cluster, kind, change->subject));
  }
}

void failure_watch_begin(struct run *run) {
  world_watch(run->scenario->world,
              &(struct world_watcher){.context = run, .on_record = on_record});
}

/* --- lines --- */

static bool begins_with(const char *text, const char *start) {
  return strncmp(text, start, strlen(start)) == 0;
}

static void check_vm_states(const struct world *world, uint64_t stored_unknown) {
  static const char states[] = " Running Off Saved Paused PausedCritical Starting Saving Stopping "
                               "Pausing Resuming ";
  for (uint32_t i = 0; i < world_cluster(world)->count[OBJECT_VM]; i++) {
    const struct cluster *cluster = world_view_of_machine(world, i);
    const struct vm *vm = cluster_vm(cluster, i);
    char word[TEXT_SIZE];
    if (vm->deleted || !cluster_host(cluster, vm->host)->powered)
      continue;
    (void)snprintf(word, sizeof word, " %s ", vm_object_state(cluster, i));
    bool was_stored = i < 64 && (stored_unknown >> i & 1) != 0;
    bool unknown =
        vm->state == VM_UNKNOWN && !was_stored && !vm->reserved && world_view_count(world) == 1;
    if (unknown || strstr(states, word) == NULL)
      run_fail("causes: a VM has no valid State\n%s", cluster_name(cluster, OBJECT_VM, i));
  }
}

static bool shows_failure(const char *line, const char *output) {
  if (begins_with(line, "Move-VM"))
    return strstr(output, "igration for virtual machine") != NULL &&
           strstr(output, " failed: ") != NULL;
  if (begins_with(line, "Suspend-ClusterNode"))
    return strstr(output, "has failed.") != NULL;
  if (begins_with(line, "Move-ClusterVirtualMachineRole"))
    return strstr(output, "did not complete.") != NULL &&
           strstr(output, "MigrationState 4") == NULL;
  return (begins_with(line, "Start-ClusterGroup") || begins_with(line, "Start-ClusterResource")) &&
         strstr(line, "-Wait") == NULL &&
         (strstr(output, " Failed\n") != NULL || strstr(output, " Failed ") != NULL);
}

void failure_watch_check_line(struct run *run, const char *line) {
  const char *output = text_get(&run->scenario->output);
  check_vm_states(run->scenario->world, run->stored_unknown);
  /* A forced side that has come to answer for the cluster meanwhile knows nothing of the request.
   */
  uint32_t epoch = world_cluster(run->scenario->world)->epoch;
  bool same_side = epoch == run->epoch;
  run->epoch = epoch;
  if (same_side && shows_failure(line, output) && strstr(output, " (0x") == NULL)
    run_fail("causes: the error of a cmdlet names no cause\n%s", output);
}

/* --- the cluster log --- */

/* Advances `rest` to the first line of that time, because later entries have no earlier one. */
static bool has_line(const char **rest, const char *time, const char *message) {
  *rest = strstr(*rest, time);
  for (const char *p = *rest; p != NULL; p = strstr(p + 1, time)) {
    const char *found = strstr(p, message);
    if (found != NULL && found < strchr(p, '\n'))
      return true;
  }
  return false;
}

static void check_log_of(const struct world *world, uint32_t node) {
  struct text wide = {0}, log = {0};
  uint64_t begin = 0, end = 0;
  cluster_log_lines(&wide, world, node, 0);
  for (size_t i = 0; i < wide.used; i += 2) /* sessions use ASCII names */
    text_add_n(&log, text_get(&wide) + i, 1);
  const char *rest = text_get(&log);
  world_log_range(world, &begin, &end);
  for (uint64_t i = begin; i < end; i++) {
    struct world_log_line line = world_log_line(world, i);
    char time[CLUSTER_LOG_TIME_SIZE], message[TEXT_SIZE];
    if (!is_cause_in_system(&line.logged) || !node_set_has(line.logged.writers, node))
      continue;
    (void)event_log_text(world_cluster(world), &line.logged, message, sizeof message);
    if (strstr(message, " (0x") == NULL ||
        !has_line(&rest, cluster_log_time(line.at, time), message))
      run_fail("causes: a code is missing in an event or in the cluster log\n%s", message);
  }
  text_free(&wide);
  text_free(&log);
}

void failure_watch_check_cluster_log(struct run *run) {
  const struct world *world = run->scenario->world;
  uint32_t nodes = world == NULL ? 0 : world_cluster(world)->count[OBJECT_NODE];
  if (nodes > 0) /* one node is enough for a session */
    check_log_of(world, (uint32_t)(run->seed % nodes));
}
