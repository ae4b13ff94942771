#include "sim/scenario/reading/logged_failure.h"
#include "model/groups/group.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/reports/event_log.h"
#include "model/reports/failure_log.h"
#include "model/resources/resource.h"
#include "model/state/node_set.h"
#include <stdio.h>

typedef bool entry_test(const struct cluster *cluster, const struct logged *entry, uint32_t index);

struct search {
  const struct world *world;
  uint64_t since;
  uint64_t before; /* the number of the line that was found last */
  struct world_log_line line;
};

static struct search begin_search(const struct scenario *scenario, uint64_t since) {
  return (struct search){.world = scenario->world, .since = since, .before = UINT64_MAX};
}

/* Goes back to the next line that passes the test.  A line counts even if its node was down and did
 * not write it, because the cmdlet has still seen the failure. */
static bool find_earlier(struct search *search, entry_test *test, uint32_t index) {
  uint64_t begin = 0, end = 0;
  world_log_range(search->world, &begin, &end);
  for (uint64_t i = search->before < end ? search->before : end; i > begin; i--) {
    struct world_log_line line = world_log_line(search->world, i - 1);
    if (line.at < search->since)
      return false;
    if (test(world_cluster(search->world), &line.logged, index)) {
      search->before = i - 1;
      search->line = line;
      return true;
    }
  }
  return false;
}

static const char *text_of(const struct search *search, char text[MIGRATION_FAILURE_SIZE]) {
  (void)event_log_text(world_cluster(search->world), &search->line.logged, text,
                       MIGRATION_FAILURE_SIZE);
  return text;
}

static uint32_t find_object(const struct scenario *scenario, enum object_kind kind,
                            const char *name) {
  return scenario->world == NULL ? CLUSTER_NONE
                                 : cluster_find(world_cluster(scenario->world), kind, name);
}

/* --- roles --- */

static bool is_failure_of_role(const struct cluster *cluster, const struct logged *entry,
                               uint32_t group) {
  if (failure_log_cause(entry) == CAUSE_NONE || entry->id == LOG_ID_VOLUME_PAUSED ||
      entry->id == LOG_ID_VOLUME_LOST)
    return false;
  switch (event_log_subject(entry->id)) {
  case OBJECT_GROUP:
    return entry->subject == group;
  case OBJECT_RESOURCE:
    return cluster_resource(cluster, entry->subject)->group == group;
  case OBJECT_VM:
    return cluster_vm(cluster, entry->subject)->group == group;
  default:
    return entry->id == LOG_ID_QUORUM_LOST &&
           !node_takes_part(cluster, cluster_group(cluster, group)->owner) &&
           (cluster->quorum_lost || entry->subject == cluster_group(cluster, group)->owner);
  }
}

/* Hyper-V's event comes before the cluster's about the same cause, and a failed resource before the
 * failover that finds no node. */
static bool follows_from(const struct logged *entry, const struct logged *earlier) {
  return (event_log_subject(earlier->id) == OBJECT_VM &&
          event_log_subject(entry->id) != OBJECT_VM &&
          failure_log_cause(entry) == failure_log_cause(earlier)) ||
         (entry->id == LOG_ID_GROUP_PARTLY && earlier->id == LOG_ID_RESOURCE_FAILED) ||
         entry->id == LOG_ID_RESOURCE_FAILED_THERE;
}

static void go_to_origin(struct search *search, uint32_t group) {
  struct search earlier = *search;
  earlier.since = search->line.at;
  while (find_earlier(&earlier, is_failure_of_role, group) &&
         follows_from(&search->line.logged, &earlier.line.logged))
    *search = earlier;
}

static bool find_failure_of_role(struct search *search, uint32_t group) {
  if (group == CLUSTER_NONE || !find_earlier(search, is_failure_of_role, group))
    return false;
  go_to_origin(search, group);
  return true;
}

const char *logged_failure_of_role(const struct scenario *scenario, const char *role,
                                   uint64_t since, char text[MIGRATION_FAILURE_SIZE]) {
  struct search search = begin_search(scenario, since);
  return find_failure_of_role(&search, find_object(scenario, OBJECT_GROUP, role))
             ? text_of(&search, text)
             : "";
}

/* A VM that fails to start afterwards does not explain why its live migration failed. */
static bool is_failure_of_migration(const struct cluster *cluster, const struct logged *entry,
                                    uint32_t group) {
  bool of_move = event_log_subject(entry->id) == OBJECT_VM
                     ? entry->cause == CAUSE_NONE || entry->cause >= CAUSES_STAGED ||
                           entry->id == LOG_ID_MIGRATION_SOURCE_LOST
                     : entry->id == LOG_ID_QUEUE_GIVEN_UP || entry->id == LOG_ID_MOVE_INTERRUPTED ||
                           entry->id == LOG_ID_START_INTERRUPTED || entry->id == LOG_ID_QUORUM_LOST;
  return of_move && is_failure_of_role(cluster, entry, group);
}

const char *logged_failure_of_migration(const struct scenario *scenario, const char *role,
                                        uint64_t since, char text[MIGRATION_FAILURE_SIZE]) {
  struct search search = begin_search(scenario, since);
  uint32_t group = find_object(scenario, OBJECT_GROUP, role);
  return group != CLUSTER_NONE && find_earlier(&search, is_failure_of_migration, group)
             ? text_of(&search, text)
             : "";
}

static bool is_end_of_migration(const struct cluster *cluster, const struct logged *entry,
                                uint32_t group) {
  return entry->id == LOG_ID_MIGRATION_DONE && cluster_vm(cluster, entry->subject)->group == group;
}

bool logged_migration_succeeded(const struct scenario *scenario, const char *role, uint64_t since) {
  struct search search = begin_search(scenario, since);
  uint32_t group = find_object(scenario, OBJECT_GROUP, role);
  return group != CLUSTER_NONE && find_earlier(&search, is_end_of_migration, group);
}

static bool has_not_started(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (!node_takes_part(cluster, group->owner))
    return true;
  for (uint32_t i = 0; group->state != GROUP_PENDING && i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    bool is_wanted =
        resource->persistent_online && resource_can_be_online(cluster, group->resources[i]);
    if (resource->state == RESOURCE_FAILED ||
        (is_wanted && resource_is_down(resource_state_shown(resource))))
      return true;
  }
  return false;
}

static bool is_end_of_side(const struct cluster *cluster, const struct logged *entry,
                           uint32_t unused) {
  (void)cluster;
  (void)unused;
  return entry->id == LOG_ID_QUORUM_LOST || entry->id == LOG_ID_OVERRULED;
}

const char *logged_end_of_side(const struct scenario *scenario, uint64_t since,
                               char text[MIGRATION_FAILURE_SIZE]) {
  struct search search = begin_search(scenario, since);
  return scenario->world != NULL && find_earlier(&search, is_end_of_side, CLUSTER_NONE)
             ? text_of(&search, text)
             : "";
}

const char *logged_failure_to_start(const struct scenario *scenario, const char *role,
                                    uint64_t since, char text[MIGRATION_FAILURE_SIZE]) {
  struct search search = begin_search(scenario, since);
  uint32_t group = find_object(scenario, OBJECT_GROUP, role);
  if (group == CLUSTER_NONE || !has_not_started(world_cluster(scenario->world), group))
    return "";
  if (find_failure_of_role(&search, group))
    return text_of(&search, text);
  const char *end_of_side = logged_end_of_side(scenario, since, text);
  if (end_of_side[0] != '\0' ||
      cluster_group(world_cluster(scenario->world), group)->state != GROUP_FAILED)
    return end_of_side;
  /* Its node never tried the start, so the role's earlier failure still holds. */
  return logged_failure_of_role(scenario, role, 0, text);
}

static bool is_move_of_role(const struct cluster *cluster, const struct logged *entry,
                            uint32_t group) {
  (void)cluster;
  return (entry->id == LOG_ID_GROUP_MOVES || entry->id == LOG_ID_GROUP_DRAINS) &&
         entry->subject == group;
}

const char *logged_failure_to_arrive(const struct scenario *scenario, const char *role,
                                     uint64_t since, char text[MIGRATION_FAILURE_SIZE]) {
  struct search move = begin_search(scenario, since), failure = move;
  uint32_t group = find_object(scenario, OBJECT_GROUP, role);
  if (group == CLUSTER_NONE || !find_earlier(&move, is_move_of_role, group) ||
      cluster_group(world_cluster(scenario->world), group)->owner == move.line.logged.to)
    return "";
  return find_failure_of_role(&failure, group) && failure.before > move.before
             ? text_of(&failure, text)
             : "";
}

/* --- VMs --- */

static bool is_failure_of_vm(const struct cluster *cluster, const struct logged *entry,
                             uint32_t vm) {
  if (entry->id == LOG_ID_RESOURCE_FAILED)
    return entry->subject == cluster_vm(cluster, vm)->resource;
  return entry->id == LOG_ID_START_FAILED && entry->subject == vm;
}

const char *logged_failure_of_vm(const struct scenario *scenario, uint32_t vm,
                                 char text[MIGRATION_FAILURE_SIZE]) {
  struct search search = begin_search(scenario, 0);
  return scenario->world != NULL && find_earlier(&search, is_failure_of_vm, vm)
             ? text_of(&search, text)
             : "";
}

/* --- drains --- */

static bool is_failure_of_drain(const struct cluster *cluster, const struct logged *entry,
                                uint32_t node) {
  if (cluster_node(cluster, node)->drain != DRAIN_FAILED)
    return (entry->id == LOG_ID_DRAIN_INTERRUPTED || entry->id == LOG_ID_QUORUM_LOST) &&
           (entry->subject == node || cluster->quorum_lost);
  return (entry->id == LOG_ID_DRAIN_MOVE_FAILED || entry->id == LOG_ID_DRAIN_FAILED) &&
         node_set_has(entry->writers, node) &&
         failure_log_code(entry->cause) == node_drain_error_code(cluster, node) &&
         (entry->id == LOG_ID_DRAIN_FAILED || cluster_node(cluster, node)->groups == 0 ||
          !cluster_is_core(cluster, OBJECT_GROUP, entry->subject));
}

static bool is_failed_move_of_drain(const struct cluster *cluster, const struct logged *entry,
                                    uint32_t node) {
  return entry->id == LOG_ID_DRAIN_MOVE_FAILED && node_set_has(entry->writers, node) &&
         failure_log_code(entry->cause) == node_drain_error_code(cluster, node);
}

const char *logged_failure_of_drain(const struct scenario *scenario, const char *node,
                                    uint64_t since, char text[MIGRATION_FAILURE_SIZE]) {
  struct search search = begin_search(scenario, since);
  uint32_t index = find_object(scenario, OBJECT_NODE, node);
  if (index == CLUSTER_NONE)
    return "";
  const struct cluster *cluster = world_cluster(scenario->world);
  enum drain_status status = cluster_node(cluster, index)->drain;
  if (status != DRAIN_FAILED && (status == DRAIN_COMPLETED || node_takes_part(cluster, index)))
    return "";
  bool found = find_earlier(&search, is_failure_of_drain, index);
  if (!found && status == DRAIN_FAILED) { /* only a core group could not move */
    search = begin_search(scenario, since);
    found = find_earlier(&search, is_failed_move_of_drain, index);
  }
  if (found) {
    if (search.line.logged.id == LOG_ID_DRAIN_MOVE_FAILED)
      go_to_origin(&search, search.line.logged.subject);
    return text_of(&search, text);
  }
  if (status != DRAIN_FAILED)
    return "";
  /* A long drain has pushed the event out of the log. */
  (void)snprintf(text, MIGRATION_FAILURE_SIZE, "DrainErrorCode is 0x%08X.",
                 node_drain_error_code(cluster, index));
  return text;
}
