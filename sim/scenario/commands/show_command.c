/* show: a part of the world, as people read it. */
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/host_service.h"
#include "model/nodes/membership.h"
#include "model/nodes/node.h"
#include "model/reports/describe.h"
#include "sim/scenario/cmdlets/error_record.h"
#include "sim/scenario/cmdlets/hyperv/guest_report.h"
#include "sim/scenario/commands/show_events.h"
#include "sim/scenario/commands/show_host.h"
#include "sim/scenario/commands/show_moves.h"
#include "sim/scenario/commands/show_quorum.h"
#include "sim/scenario/reading/logged_failure.h"
#include "sim/scenario/reading/object_access.h"
#include <string.h>

static void put_time(struct text *text, const char *label, uint64_t at) {
  text_format(text, "%-22s : %llu.%06llu s\n", label, (unsigned long long)(at / 1000000),
              (unsigned long long)(at % 1000000));
}

static const char *node_name(const struct cluster *cluster, uint32_t node) {
  return node < cluster->count[OBJECT_NODE] ? cluster_name(cluster, OBJECT_NODE, node) : "none";
}

static void show_vm(struct scenario *scenario, uint32_t index) {
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct vm *vm = cluster_vm(cluster, index);
  struct text *text = &scenario->output;
  struct migration_report report;
  world_report_migration(scenario->world, index, &report);
  uint32_t state = vm_migration_state(vm->migration.phase);
  text_format(text, "%-22s : %s\n", "Name", cluster_name(cluster, OBJECT_VM, index));
  text_format(text, "%-22s : %s\n", "Host", node_name(cluster, vm->host));
  if (vm->group != CLUSTER_NONE)
    text_format(text, "%-22s : %s\n", "OwnerNode",
                node_name(cluster, cluster_group(cluster, vm->group)->owner));
  text_format(text, "%-22s : %u (%s%s)\n", "VmState", (unsigned)vm->state,
              describe_vm_state(vm->state), vm->critical ? ", critical" : "");
  if (vm->reserved)
    text_format(
        text, "%-22s : %s, on another side\n", "ReservedBy",
        node_name(cluster, cluster_vm(world_view_of_machine(scenario->world, index), index)->host));
  if (vm->booting && vm->state == VM_ENABLED)
    text_format(text, "%-22s : Booting\n", "Guest");
  if (vm->heartbeat_lost)
    text_format(text, "%-22s : Lost\n", "Heartbeat");
  if (vm->worker_hung)
    text_format(text, "%-22s : Hangs\n", "WorkerProcess");
  if (vm->resource != CLUSTER_NONE)
    text_format(text, "%-22s : %s\n", "Resource",
                describe_resource_state(cluster_resource(cluster, vm->resource)->state));
  text_format(text, "%-22s : %u (%s)\n", "MigrationState", state, describe_migration_state(state));
  text_format(text, "%-22s : %u\n", "MigrationProgress", report.progress);
  text_format(text, "%-22s : 0x%08X\n", "MigrationFailureReason", report.failure_reason);
  char failure[MIGRATION_FAILURE_SIZE];
  scenario_return(scenario, MEMBERS(member_text("Name", cluster_name(cluster, OBJECT_VM, index)),
                                    member_text("LastFailure",
                                                logged_failure_of_vm(scenario, index, failure))));
}

static void show_migration(struct scenario *scenario, uint32_t index) {
  const struct cluster *cluster = world_cluster(scenario->world);
  struct text *text = &scenario->output;
  struct migration_report report;
  world_report_migration(scenario->world, index, &report);
  if (report.attempt == 0) {
    text_add(text, "no migration has been started\n");
    return;
  }
  text_format(text, "%-22s : %u\n", "Attempt", report.attempt);
  text_format(text, "%-22s : %s -> %s\n", "Nodes", node_name(cluster, report.source),
              node_name(cluster, report.destination));
  text_format(text, "%-22s : %s\n", "Network",
              report.network < cluster->count[OBJECT_NETWORK]
                  ? cluster_name(cluster, OBJECT_NETWORK, report.network)
                  : "none");
  text_format(text, "%-22s : %s\n", "Phase", vm_migration_phase_name(report.phase));
  text_format(text, "%-22s : 0x%08X\n", "MigrationFailureReason", report.failure_reason);
  put_time(text, "Requested", report.requested_at);
  for (uint32_t i = 0; i < report.round_count; i++) {
    uint64_t took = report.rounds[i].ended_at - report.rounds[i].started_at;
    text_format(text, "%-8s%2u             : %llu bytes",
                report.rounds[i].guest_stopped ? "Rest" : "Round", i,
                (unsigned long long)report.rounds[i].bytes);
    if (report.rounds[i].ended_at != 0)
      text_format(text, ", %llu.%06llu s", (unsigned long long)(took / 1000000),
                  (unsigned long long)(took % 1000000));
    text_add(text, "\n");
  }
  text_format(text, "%-22s : %llu bytes\n", "Sent", (unsigned long long)report.bytes);
  if (report.resumed_at != 0)
    put_time(text, "Blackout", report.resumed_at - report.stopped_at);
  if (report.ended_at != 0)
    put_time(text, "Total", report.ended_at - report.requested_at);
}

/* Who waits to move, the first in the queue first. */
static void show_queue(struct scenario *scenario) {
  const struct cluster *cluster = world_cluster(scenario->world);
  uint64_t shown = 0;
  for (uint32_t line = 0; line < cluster->groups_waiting; line++) {
    uint32_t next = CLUSTER_NONE;
    for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
      uint64_t order = cluster_group(cluster, i)->move_order;
      if (order > shown &&
          (next == CLUSTER_NONE || order < cluster_group(cluster, next)->move_order))
        next = i;
    }
    const struct group *group = cluster_group(cluster, next);
    shown = group->move_order;
    text_format(&scenario->output, "%-22s : %s -> %s\n", cluster_name(cluster, OBJECT_GROUP, next),
                node_name(cluster, group->owner),
                group->move_destination == CLUSTER_NONE
                    ? "the best node"
                    : node_name(cluster, group->move_destination));
  }
  if (cluster->groups_waiting == 0)
    text_add(&scenario->output, "the move queue is empty\n");
}

static void show_node(struct scenario *scenario, uint32_t index) {
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct cluster *own = world_view_of_host(scenario->world, index);
  const struct host *host = cluster_host(own, index);
  const struct node *node = cluster_node(cluster, index);
  uint32_t status = membership_status_information(cluster, index);
  struct text *text = &scenario->output;
  text_format(text, "%-22s : %s\n", "Name", cluster_name(cluster, OBJECT_NODE, index));
  text_format(text, "%-22s : %s\n", "State",
              node->state == NODE_NONE ? "not a member" : describe_node_state(node->state));
  text_format(text, "%-22s : %u (%s)\n", "StatusInformation", status, describe_node_status(status));
  text_format(text, "%-22s : %s\n", "DrainStatus", describe_drain_status(node->drain));
  text_format(text, "%-22s : %s\n", "Power", host->powered ? "on" : "off");
  text_format(text, "%-22s : %s\n", "ClusterService",
              host->hung                       ? "hangs"
              : !host_service_runs(own, index) ? "stopped"
              : own == cluster                 ? "runs"
                                               : "runs, on another side");
  text_format(text, "%-22s : %s\n", "Storage",
              host->storage_lost       ? "lost"
              : host->storage_slow > 1 ? "slow"
                                       : "reached");
  text_format(text, "%-22s : %u\n", "Groups", node->groups);
  char buffer[MIGRATION_FAILURE_SIZE];
  const char *failure =
      logged_failure_of_drain(scenario, cluster_name(cluster, OBJECT_NODE, index), 0, buffer);
  scenario_return(
      scenario,
      MEMBERS(
          member_text("Name", cluster_name(cluster, OBJECT_NODE, index)),
          member_text("State", node->state == NODE_NONE ? NULL : describe_node_state(node->state)),
          member_number("StatusInformation", status),
          member_text("DrainStatus", describe_drain_status(node->drain)),
          member_bool("Powered", host->powered),
          member_bool("ClusterServiceRunning", host_service_runs(own, index)),
          member_bool("StorageLost", host->storage_lost), member_number("Groups", node->groups),
          member_text("DrainFailure", failure)));
}

static void show_group(struct scenario *scenario, uint32_t index) {
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct group *group = cluster_group(cluster, index);
  uint64_t status = group_status_information(cluster, index);
  struct text *text = &scenario->output;
  text_format(text, "%-22s : %s\n", "Name", cluster_name(cluster, OBJECT_GROUP, index));
  text_format(text, "%-22s : %s\n", "OwnerNode", node_name(cluster, group->owner));
  text_format(text, "%-22s : %s\n", "State", describe_group_state(group->state));
  text_format(text, "%-22s : %llu (%s)\n", "StatusInformation", (unsigned long long)status,
              describe_group_status(status));
  const char *name = cluster_name(cluster, OBJECT_GROUP, index);
  char failure[MIGRATION_FAILURE_SIZE], start[MIGRATION_FAILURE_SIZE], last[MIGRATION_FAILURE_SIZE];
  scenario_return(
      scenario,
      MEMBERS(member_text("Name", name), member_text("OwnerNode", node_name(cluster, group->owner)),
              member_text("State", describe_group_state(group->state)),
              member_number("StatusInformation", status),
              member_text("StartFailure", logged_failure_to_start(scenario, name, 0, start)),
              member_text("LastFailure", logged_failure_of_role(scenario, name, 0, last)),
              member_text("MigrationFailure", migration_failure_text(scenario, name, 0, failure))));
}

/* What ClusAPI does not tell. */
static void show_cluster(struct scenario *scenario) {
  const struct cluster *cluster = world_cluster(scenario->world);
  char id[GUID_TEXT];
  if (!cluster->created) {
    text_add(&scenario->output, "there is no cluster\n");
    return;
  }
  cluster_guid(cluster, OBJECT_CLUSTER, 0, id);
  text_format(&scenario->output, "%-22s : %s\n", "Name", cluster_name(cluster, OBJECT_CLUSTER, 0));
  text_format(&scenario->output, "%-22s : %s\n", "Id", id);
  scenario_return(scenario, MEMBERS(member_text("Name", cluster_name(cluster, OBJECT_CLUSTER, 0)),
                                    member_text("Id", id)));
}

static void show_time(struct scenario *scenario) {
  uint64_t now = world_now(scenario->world);
  text_format(&scenario->output, "%llu.%06llu s\n", (unsigned long long)(now / 1000000),
              (unsigned long long)(now % 1000000));
}

static void show_digest(struct scenario *scenario) {
  text_format(&scenario->output, "%016llx\n", (unsigned long long)world_digest(scenario->world));
}

/* --- notifications --- */

enum { NOTIFICATIONS_SHOWN = 20 };

/* "  Priority=3000"; a list that is too long to show has its name alone. */
static void put_property(struct text *text, const char *name, const uint8_t *list, size_t size) {
  struct property_cursor cursor;
  struct property_item item;
  text_format(text, "  %s", name);
  if (property_cursor_begin(list, size, &cursor) != WIN32_SUCCESS || cursor.left == 0 ||
      property_cursor_next(&cursor, &item) != WIN32_SUCCESS)
    return;
  text_add(text, "=");
  object_value_text(&item, text);
}

/* "  12.000340 s  GROUP_STATE  GROUP_STATE_V2  VM1  Pending" */
static void put_notification(struct scenario *scenario, const struct world_notice *notice) {
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct notification *told = &notice->notification;
  struct text *text = &scenario->output;
  const char *first = notification_v1_name(told->id), *second = notification_v2_name(told->id);
  uint8_t payload[256];
  char room[NAME_BYTES_MAX];
  text_format(text, "%5llu.%06llu s  %-17s %-28s %s", (unsigned long long)(notice->at / 1000000),
              (unsigned long long)(notice->at % 1000000), *first == '\0' ? "-" : first,
              *second == '\0' ? "-" : second, notification_object_name(cluster, told, room));
  if (told->parent != CLUSTER_NONE && notification_subject(told->id) != OBJECT_CLUSTER)
    text_format(text, " -> %s",
                told->id == NOTIFICATION_GROUP_OWNER
                    ? node_name(cluster, told->parent)
                    : cluster_name(cluster, OBJECT_GROUP, told->parent));
  size_t size = notification_payload(cluster, told, payload, sizeof payload);
  const char *value = size == 0 ? NULL : describe_value(cluster, told->property, told->value);
  if (value != NULL)
    text_format(text, "  %s", value);
  else if (size != 0)
    put_property(text, notification_property_name(cluster, told), payload,
                 size <= sizeof payload ? size : 0);
  text_add(text, "\n");
}

static bool is_named(const struct scenario *scenario, const struct world_notice *notice,
                     const char *name) {
  char room[NAME_BYTES_MAX];
  if (!world_notice_reaches(notice, world_standpoint(scenario->world)))
    return false;
  return name == NULL || object_name_equal(notification_object_name(world_cluster(scenario->world),
                                                                    &notice->notification, room),
                                           name);
}

/* show notifications [NAME] [last=N]: the oldest first. */
static bool show_notifications(struct scenario *scenario, const struct words *words) {
  const char *name = NULL;
  uint64_t most = NOTIFICATIONS_SHOWN, begin = 0, end = 0, found = 0;
  for (size_t i = 2; i < words->count; i++) {
    const struct word *word = &words->word[i];
    bool taken = false;
    if (!scenario_quantity(scenario, word, "last", QUANTITY_COUNT, &most, &taken))
      return false;
    if (!taken && (name != NULL || object_name_check(word->text, RESOURCE_NAME_UNITS_MAX) != NULL))
      return scenario_bad(scenario, word->column, "'%s': expected an object's name or last=N",
                          word->text);
    if (!taken)
      name = word->text;
  }
  world_notice_range(scenario->world, &begin, &end);
  uint64_t from = end;
  for (; from > begin && found < most; from--) {
    struct world_notice notice = world_notice(scenario->world, from - 1);
    found += is_named(scenario, &notice, name) ? 1 : 0;
  }
  for (uint64_t i = from; i < end; i++) {
    struct world_notice notice = world_notice(scenario->world, i);
    if (is_named(scenario, &notice, name))
      put_notification(scenario, &notice);
  }
  if (found == 0)
    text_add(&scenario->output, "no notifications\n");
  return true;
}

static void show_switches(struct scenario *scenario) {
  struct member members[SWITCH_COUNT + 1] = {0};
  for (unsigned i = 0; i < SWITCH_COUNT; i++) {
    enum model_switch which = (enum model_switch)i;
    members[i] =
        member_text(cluster_switch_name(which),
                    cluster_switch_value(which, world_cluster(scenario->world)->switches[i]));
  }
  scenario_print_list(scenario, members);
}

static bool show(struct scenario *scenario, const struct words *words) {
  static const char expected[] =
      "time, cluster, digest, gaps, queue, quorum, events, host NAME, "
      "node NAME, group NAME, vm NAME, "
      "guest NAME, migration NAME, switches, moves, error CMDLET STATUS or notifications";
  static const struct {
    const char *what;
    void (*show)(struct scenario *scenario);
  } of_the_world[] = {{"time", show_time},   {"cluster", show_cluster},  {"digest", show_digest},
                      {"queue", show_queue}, {"quorum", show_quorum},    {"events", show_events},
                      {"moves", show_moves}, {"switches", show_switches}};
  static const struct {
    const char *what;
    enum object_kind kind;
    void (*show)(struct scenario *scenario, uint32_t index);
  } of_objects[] = {{"node", OBJECT_NODE, show_node},
                    {"group", OBJECT_GROUP, show_group},
                    {"role", OBJECT_GROUP, show_group},
                    {"vm", OBJECT_VM, show_vm},
                    {"migration", OBJECT_VM, show_migration}};
  const struct word *last = &words->word[words->count - 1];
  uint32_t index = 0;
  if (words->count < 2)
    return scenario_bad(scenario, last->column + strlen(last->text), "expected %s", expected);
  if (!scenario_need_world(scenario))
    return false;
  const char *what = words->word[1].text;
  if (strcmp(what, "notifications") == 0)
    return show_notifications(scenario, words);
  if (strcmp(what, "error") == 0)
    return error_record_show(scenario, words);
  if (words->count == 3 && strcmp(what, "host") == 0)
    return show_host(scenario, &words->word[2]);
  if (words->count == 3 && strcmp(what, "guest") == 0)
    return guest_report_show(scenario, &words->word[2]);
  for (size_t i = 0; i < sizeof of_the_world / sizeof of_the_world[0]; i++)
    if (words->count == 2 && strcmp(what, of_the_world[i].what) == 0) {
      of_the_world[i].show(scenario);
      return true;
    }
  for (size_t i = 0; i < sizeof of_objects / sizeof of_objects[0]; i++)
    if (words->count == 3 && strcmp(what, of_objects[i].what) == 0) {
      if (!scenario_find(scenario, &words->word[2], of_objects[i].kind, &index))
        return false;
      of_objects[i].show(scenario, index);
      return true;
    }
  return scenario_bad(scenario, words->word[1].column, "'%s': expected %s", what, expected);
}

/* "... as NODE": the members of a side believe the same; others know only the votes and themselves.
 */
bool command_show(struct scenario *scenario, const struct words *words) {
  uint32_t node = 0;
  if (words->count < 4 || !words_is(words, words->count - 2, "as"))
    return show(scenario, words);
  if (!scenario_find(scenario, &words->word[words->count - 1], OBJECT_NODE, &node))
    return false;
  world_look_from(scenario->world, node);
  const struct cluster *cluster = world_cluster(scenario->world);
  const char *name = cluster_name(cluster, OBJECT_NODE, node);
  struct words what = *words;
  what.count -= 2;
  bool of_itself =
      what.count == 3 && words_is(words, 1, "node") && object_name_is(words->word[2].text, name);
  if (node_takes_part(cluster, node) || of_itself)
    return show(scenario, &what);
  if (!cluster_host(cluster, node)->powered)
    text_format(&scenario->output, "%s has no power.\n", name);
  else if (what.count == 2 && words_is(words, 1, "quorum"))
    show_quorum_outside(scenario, node);
  else
    text_format(&scenario->output, "%s is no active member of the cluster, and cannot tell.\n",
                name);
  return true;
}
