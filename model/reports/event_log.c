#include "model/reports/event_log.h"
#include "model/machines/migration_cause.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/network_state.h"
#include "model/nodes/node.h"
#include "model/reports/describe.h"
#include "model/reports/missed_nodes.h"
#include "model/resources/ip_address.h"
#include "model/resources/resource.h"
#include "model/resources/resource_types.h"
#include "model/resources/witness_access.h"
#include "model/state/node_set.h"
#include <string.h>

enum writer { WRITER_node, WRITER_survivors, WRITER_owner, WRITER_source, WRITER_destination };

static const struct {
  uint32_t number;
  enum log_channel channel;
  enum log_level level;
  enum object_kind subject;
  enum writer writer;
  const char *text;
} rows[LOG_ID_COUNT] = {
#define LOG(row, id, number, channel, level, subject, writer, text)                                \
  [row] = {number, LOG_##channel, LOG_##level, OBJECT_##subject, WRITER_##writer, text},
#include "model/state/event_log.def"
#undef LOG
};

uint32_t event_log_number(enum log_id id) {
  assert((unsigned)id < LOG_ID_COUNT);
  return rows[id].number;
}

enum log_channel event_log_channel(enum log_id id) {
  assert((unsigned)id < LOG_ID_COUNT);
  return rows[id].channel;
}

enum log_level event_log_level(enum log_id id) {
  assert((unsigned)id < LOG_ID_COUNT);
  return rows[id].level;
}

enum object_kind event_log_subject(enum log_id id) {
  assert((unsigned)id < LOG_ID_COUNT);
  return rows[id].subject;
}

bool event_log_tells_duration(enum log_id id) {
  return id == LOG_ID_MIGRATION_TOOK || id == LOG_ID_MIGRATION_TOOK_LONG ||
         id == LOG_ID_MIGRATION_BLACKOUT_TOOK || id == LOG_ID_MIGRATION_BROWNOUT_TOOK ||
         id == LOG_ID_MIGRATION_SUMMARY_TOOK;
}

const char *event_log_template(enum log_id id) {
  assert((unsigned)id < LOG_ID_COUNT);
  return rows[id].text;
}

const char *event_log_channel_name(enum log_channel channel) {
  static const char *const names[] = {
      [LOG_SYSTEM] = "System",
      [LOG_SYSTEM_HYPER_V] = "System",
      [LOG_OPERATIONAL] = "Microsoft-Windows-FailoverClustering/Operational",
      [LOG_HIGH_AVAILABILITY] = "Microsoft-Windows-Hyper-V-High-Availability-Admin",
      [LOG_VMMS] = "Microsoft-Windows-Hyper-V-VMMS-Admin",
      [LOG_WORKER] = "Microsoft-Windows-Hyper-V-Worker-Admin"};
  assert((unsigned)channel < LOG_CHANNEL_COUNT);
  return names[channel];
}

const char *event_log_provider_name(enum log_channel channel) {
  static const char *const names[] = {
      [LOG_SYSTEM] = "Microsoft-Windows-FailoverClustering",
      [LOG_OPERATIONAL] = "Microsoft-Windows-FailoverClustering",
      [LOG_HIGH_AVAILABILITY] = "Microsoft-Windows-Hyper-V-High-Availability",
      [LOG_SYSTEM_HYPER_V] = "Microsoft-Windows-Hyper-V-High-Availability",
      [LOG_VMMS] = "Microsoft-Windows-Hyper-V-VMMS",
      [LOG_WORKER] = "Microsoft-Windows-Hyper-V-Worker"};
  assert((unsigned)channel < LOG_CHANNEL_COUNT);
  return names[channel];
}

const char *event_log_level_name(enum log_level level) {
  static const char *const names[] = {[LOG_CRITICAL] = "Critical",
                                      [LOG_ERROR] = "Error",
                                      [LOG_WARNING] = "Warning",
                                      [LOG_INFORMATION] = "Information"};
  assert(level >= LOG_CRITICAL && level <= LOG_INFORMATION);
  return names[level];
}

/* --- what a step makes them write --- */

struct collector {
  const struct cluster *cluster;
  const struct effects *effects;
  struct logged *entries;
  uint32_t count, most;
  uint32_t owners_until; /* behind the last change of a group's owner; 0: there is none */
};

/* Who owned the group when this change was made: the owner before a change of this step that comes
 * later. */
static uint32_t owner_then(const struct collector *collector, uint32_t group, uint32_t change) {
  const struct effects *effects = collector->effects;
  for (uint32_t i = change; i < collector->owners_until; i++)
    if (effects->changes[i].property == PROPERTY_GROUP_OWNER &&
        effects->changes[i].subject == group)
      return (uint32_t)effects->changes[i].before;
  return cluster_group(collector->cluster, group)->owner;
}

static uint64_t writers_of(const struct collector *collector, const struct logged *entry,
                           uint32_t change) {
  const struct cluster *cluster = collector->cluster;
  switch (rows[entry->id].writer) {
  case WRITER_node:
    return UINT64_C(1) << entry->subject;
  case WRITER_source:
    return UINT64_C(1) << entry->from;
  case WRITER_destination:
    return UINT64_C(1) << entry->to;
  case WRITER_survivors:
    return nodes_taking_part(cluster);
  case WRITER_owner:
    break;
  }
  uint32_t group = rows[entry->id].subject == OBJECT_RESOURCE
                       ? cluster_resource(cluster, entry->subject)->group
                       : entry->subject;
  uint32_t owner = owner_then(collector, group, change);
  if (!node_takes_part(cluster, owner))
    owner = cluster_group(cluster, group)->owner;
  return (uint64_t)node_takes_part(cluster, owner) << owner;
}

static void add(struct collector *collector, enum log_id id, uint32_t subject, uint32_t from,
                uint32_t to, uint32_t change) {
  if (collector->count == collector->most)
    return;
  struct logged *entry = &collector->entries[collector->count++];
  *entry = (struct logged){
      .id = id, .subject = subject, .from = from, .to = to, .after_changes = change};
  entry->writers = writers_of(collector, entry, change);
}

static bool goes_offline(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (resource_state_shown(cluster_resource(cluster, group->resources[i])) ==
        RESOURCE_OFFLINE_PENDING)
      return true;
  return group->moving_to != CLUSTER_NONE;
}

static void add_group_state(struct collector *collector, const struct change *change, uint32_t at) {
  uint32_t before = (uint32_t)change->before, after = (uint32_t)change->after;
  bool goes = before == GROUP_ONLINE || goes_offline(collector->cluster, change->subject);
  add(collector, LOG_ID_GROUP_TRANSITION, change->subject, before, after, at);
  if (after == GROUP_PENDING)
    add(collector, goes ? LOG_ID_GROUP_GOES : LOG_ID_GROUP_COMES, change->subject, before, after,
        at);
  else if (after == GROUP_ONLINE)
    add(collector, LOG_ID_GROUP_IS_ONLINE, change->subject, before, after, at);
  else if (after == GROUP_OFFLINE)
    add(collector, LOG_ID_GROUP_IS_OFFLINE, change->subject, before, after, at);
}

static void add_interfaces(struct collector *collector, const struct change *change, uint32_t at) {
  uint64_t differs = change->before ^ change->after;
  for (uint32_t node = 0; node < collector->cluster->count[OBJECT_NODE]; node++)
    if (((differs >> node) & 1) != 0)
      add(collector,
          ((change->after >> node) & 1) != 0 ? LOG_ID_INTERFACE_UP : LOG_ID_INTERFACE_FAILED,
          change->subject, CLUSTER_NONE, node, at);
}

/* Interfaces that cut links have brought into this state, or that are up again. */
static void add_cut_interfaces(struct collector *collector, const struct change *change,
                               enum log_id id, uint32_t at) {
  for (uint32_t node = 0; node < collector->cluster->count[OBJECT_NODE]; node++)
    if (node_set_has(change->after & ~change->before, node))
      add(collector, id, change->subject, CLUSTER_NONE, node, at);
    else if (node_set_has(change->before & ~change->after, node) &&
             network_state_of_interface(collector->cluster, change->subject, node) == INTERFACE_UP)
      add(collector, LOG_ID_INTERFACE_UP, change->subject, CLUSTER_NONE, node, at);
}

static void add_link_state(struct collector *collector, const struct change *change, uint32_t at) {
  if (network_state(collector->cluster, change->subject) == change->after)
    add(collector,
        change->after == NETWORK_UP     ? LOG_ID_NETWORK_UP
        : change->after == NETWORK_DOWN ? LOG_ID_NETWORK_DOWN
                                        : LOG_ID_NETWORK_PARTITIONED,
        change->subject, CLUSTER_NONE, CLUSTER_NONE, at);
}

struct logged event_log_migration_failure(const struct cluster *cluster, uint32_t vm) {
  const struct vm_migration *migration = &cluster_vm(cluster, vm)->migration;
  struct logged entry = {.id = LOG_ID_MIGRATION_FAILED,
                         .subject = vm,
                         .from = migration->source,
                         .to = migration->destination};
  if (migration->failure_reason == MIGRATION_REASON_BUSY)
    entry.id = LOG_ID_MIGRATION_LIMIT;
  else if (migration_cause_code(migration->cause) != 0)
    entry.id = (enum log_id)migration->cause;
  return entry;
}

static void add_migration(struct collector *collector, const struct change *change, uint32_t at) {
  const struct vm_migration *migration =
      &cluster_vm(collector->cluster, change->subject)->migration;
  static const enum log_id after_success[] = {LOG_ID_MIGRATION_BROWNOUT, LOG_ID_MIGRATION_BLACKOUT,
                                              LOG_ID_MIGRATION_SUMMARY, LOG_ID_MIGRATION_TOOK,
                                              LOG_ID_MIGRATION_DONE};
  bool limited = migration->failure_reason == MIGRATION_REASON_BUSY;
  if (change->after == MIGRATION_FAILURE)
    add(collector, event_log_migration_failure(collector->cluster, change->subject).id,
        change->subject, migration->source, migration->destination, at);
  if (change->after == MIGRATION_FAILURE && !limited)
    add(collector, LOG_ID_MIGRATION_FAILED_HERE, change->subject, migration->source,
        migration->destination, at);
  if (change->before == MIGRATION_OWNED && change->after == MIGRATION_NONE) /* EVT-028 */
    for (size_t i = 0; i < sizeof after_success / sizeof after_success[0]; i++)
      add(collector, after_success[i], change->subject, migration->source, migration->destination,
          at);
}

/* Of a disk no more is said than of any other resource. */
static void add_witness_failure(struct collector *collector, const struct change *change,
                                uint32_t at) {
  const struct cluster *cluster = collector->cluster;
  enum resource_type type = cluster_resource(cluster, change->subject)->type;
  uint32_t owner = owner_then(collector, cluster_resource(cluster, change->subject)->group, at);
  if (type == TYPE_FILE_SHARE_WITNESS)
    add(collector,
        change->before == RESOURCE_ONLINE ? LOG_ID_SHARE_WITNESS_FAILED
                                          : LOG_ID_SHARE_WITNESS_NOT_ONLINE,
        change->subject, CLUSTER_NONE, CLUSTER_NONE, at);
  else if (type == TYPE_CLOUD_WITNESS)
    add(collector,
        cluster_host(cluster, owner)->witness_access == WITNESS_DENIED ? LOG_ID_CLOUD_WITNESS_DENIED
                                                                       : LOG_ID_CLOUD_WITNESS_LOST,
        change->subject, CLUSTER_NONE, CLUSTER_NONE, at);
}

static void add_change(struct collector *collector, const struct change *change, uint32_t at) {
  switch (change->property) {
  case PROPERTY_RESOURCE_STATE:
    add(collector, LOG_ID_RESOURCE_TRANSITION, change->subject, (uint32_t)change->before,
        (uint32_t)change->after, at);
    if (change->after != RESOURCE_FAILED)
      return;
    if (change->before == RESOURCE_ONLINE &&
        ip_address_is_lost(collector->cluster, change->subject))
      add(collector, LOG_ID_ADDRESS_FAILED, change->subject, CLUSTER_NONE, CLUSTER_NONE, at);
    add(collector, LOG_ID_RESOURCE_FAILED, change->subject, CLUSTER_NONE, CLUSTER_NONE, at);
    if (change->subject == collector->cluster->witness)
      add_witness_failure(collector, change, at);
    return;
  case PROPERTY_RESOURCE_MAINTENANCE:
    if (change->before == 0 || change->after == 0) /* else one mode follows another */
      add(collector, change->after != 0 ? LOG_ID_MAINTENANCE_BEGAN : LOG_ID_MAINTENANCE_ENDED,
          change->subject, CLUSTER_NONE, CLUSTER_NONE, at);
    return;
  case PROPERTY_GROUP_STATE:
    add_group_state(collector, change, at);
    return;
  case PROPERTY_NODE_DRAIN_STATUS:
    if (change->after == DRAIN_FAILED)
      add(collector, LOG_ID_DRAIN_FAILED, change->subject, CLUSTER_NONE, CLUSTER_NONE, at);
    return;
  case PROPERTY_NETWORK_STATE:
    add(collector, change->after != 0 ? LOG_ID_NETWORK_UP : LOG_ID_NETWORK_DOWN, change->subject,
        CLUSTER_NONE, CLUSTER_NONE, at);
    return;
  case PROPERTY_NETWORK_INTERFACES:
    add_interfaces(collector, change, at);
    return;
  case PROPERTY_NETWORK_ALONE:
    add_cut_interfaces(collector, change, LOG_ID_INTERFACE_FAILED, at);
    return;
  case PROPERTY_NETWORK_UNREACHABLE:
    add_cut_interfaces(collector, change, LOG_ID_INTERFACE_UNREACHABLE, at);
    return;
  case PROPERTY_NETWORK_LINK_STATE:
    add_link_state(collector, change, at);
    return;
  case PROPERTY_MIGRATION_PHASE:
    add_migration(collector, change, at);
    return;
  default:
    return;
  }
}

static void add_missed_nodes(struct collector *collector, const struct event *event) {
  uint64_t losers = missed_nodes_losers(collector->effects);
  for (uint32_t i = 0; losers != 0 && i < collector->cluster->count[OBJECT_NODE]; i++) {
    uint64_t writers = missed_nodes_writers(collector->cluster, event, losers, i);
    if (writers == 0 || collector->count == collector->most)
      continue;
    add(collector, LOG_ID_NODE_DOWN, i, CLUSTER_NONE, CLUSTER_NONE, 0);
    collector->entries[collector->count - 1].writers = writers;
  }
}

static void add_event(struct collector *collector, const struct event *event) {
  const struct effects *effects = collector->effects;
  switch (event->kind) {
  case EVENT_CREATE_CLUSTER:
    add(collector, LOG_ID_FORMED, event->subject, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  case EVENT_ADD_NODE:
  case EVENT_NODE_JOINED:
    if (node_takes_part(collector->cluster, event->subject)) /* else it waits */
      add(collector, LOG_ID_JOINED, event->subject, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  case EVENT_NODE_LOST:
  case EVENT_HEARTBEATS_MISSED:
    add_missed_nodes(collector, event);
    return;
  case EVENT_NODE_LEFT:
    add(collector, LOG_ID_STOPPED, event->subject, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  case EVENT_NODE_EVICTED:
    add(collector, LOG_ID_EVICTED, event->subject, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  case EVENT_CREATE_GROUP:
    add(collector, LOG_ID_GROUP_ADDED, effects->created, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  case EVENT_DELETE_GROUP:
    add(collector, LOG_ID_GROUP_REMOVED, event->subject, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  case EVENT_DELETE_RESOURCE:
    add(collector, LOG_ID_RESOURCE_REMOVED, event->subject, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  case EVENT_CREATE_RESOURCE:
    add(collector, LOG_ID_RESOURCE_ADDED, effects->created, CLUSTER_NONE, CLUSTER_NONE, 0);
    return;
  default:
    return;
  }
}

uint32_t event_log_of_step(const struct cluster *cluster, const struct event *event,
                           const struct effects *effects, struct logged *entries, uint32_t most) {
  struct collector collector = {
      .cluster = cluster, .effects = effects, .entries = entries, .most = most};
  uint32_t said = 0;
  assert(effects->log_count <= LOGS_MAX);
  for (uint32_t i = 0; i < effects->change_count; i++)
    if (effects->changes[i].property == PROPERTY_GROUP_OWNER)
      collector.owners_until = i + 1;
  add_event(&collector, event);
  for (uint32_t i = 0; i <= effects->change_count; i++) {
    for (; said < effects->log_count && effects->logs[said].after_changes <= i; said++) {
      const struct logged *log = &effects->logs[said];
      bool drains = log->id == LOG_ID_GROUP_MOVES &&
                    cluster_node(cluster, log->from)->drain == DRAIN_IN_PROGRESS;
      add(&collector, drains ? LOG_ID_GROUP_DRAINS : log->id, log->subject, log->from, log->to, i);
    }
    if (i < effects->change_count)
      add_change(&collector, &effects->changes[i], i);
  }
  return collector.count;
}

/* --- as text --- */

static const char *node_or_none(const struct cluster *cluster, uint32_t node) {
  return node < cluster->count[OBJECT_NODE] ? cluster_name(cluster, OBJECT_NODE, node) : "none";
}

enum { NUMBER_ROOM = 16 };

/* The digits with a point before the last `decimals`: "0.642".  The model has no printf(). */
static const char *put_number(uint32_t value, unsigned decimals, char text[NUMBER_ROOM]) {
  char *p = text + NUMBER_ROOM - 1;
  *p = '\0';
  for (unsigned digits = 0; digits <= decimals || value > 0; digits++, value /= 10) {
    if (digits == decimals && digits > 0)
      *--p = '.';
    *--p = (char)('0' + value % 10);
  }
  return p;
}

/* {from} and {to} are states where the entry is about a transition, {to} is a duration where it
 * tells one, else they are nodes. */
static const char *end_of(const struct cluster *cluster, enum log_id id, uint32_t value,
                          char number[NUMBER_ROOM]) {
  if (event_log_tells_duration(id))
    return put_number(value, 3, number); /* milliseconds, as seconds */
  if (id == LOG_ID_VOTES_MISSING)
    return put_number(value, 0, number);
  if (id == LOG_ID_RESOURCE_TRANSITION)
    return describe_resource_state(value);
  if (id == LOG_ID_GROUP_TRANSITION)
    return describe_group_state(value);
  return node_or_none(cluster, value);
}

static const char *word_for(const struct cluster *cluster, const struct logged *entry,
                            const char *name, size_t length, char number[NUMBER_ROOM]) {
  static const struct {
    const char *name;
    enum object_kind kind;
  } kinds[] = {{"node", OBJECT_NODE},
               {"network", OBJECT_NETWORK},
               {"resource", OBJECT_RESOURCE},
               {"vm", OBJECT_VM}};
  enum object_kind subject = rows[entry->id].subject;
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    if (strlen(kinds[i].name) == length && strncmp(kinds[i].name, name, length) == 0)
      return cluster_name(cluster, kinds[i].kind, entry->subject);
  if (strncmp(name, "count", length) == 0)
    return put_number(entry->from, 0, number);
  if (length == 5)
    return cluster_name(cluster, OBJECT_GROUP,
                        subject == OBJECT_RESOURCE
                            ? cluster_resource(cluster, entry->subject)->group
                            : entry->subject);
  if (strncmp(name, "type", length) == 0)
    return cluster_type_name(cluster, cluster_resource(cluster, entry->subject)->type);
  return end_of(cluster, entry->id, length == 2 ? entry->to : entry->from, number);
}

/* How far it is to this character, or to the end. */
static size_t span_before(const char *text, char end) {
  size_t length = 0;
  while (text[length] != '\0' && text[length] != end)
    length++;
  return length;
}

bool event_log_text(const struct cluster *cluster, const struct logged *entry, char *text,
                    size_t room) {
  const char *p = rows[entry->id].text;
  char number[NUMBER_ROOM];
  size_t used = 0;
  assert((unsigned)entry->id < LOG_ID_COUNT && room > 0);
  while (*p != '\0') {
    const char *piece = p;
    size_t length = span_before(p, '{');
    if (length == 0) {
      size_t inside = span_before(p, '}') - 1;
      piece = word_for(cluster, entry, p + 1, inside, number);
      length = strlen(piece);
      p += inside + 2;
    } else {
      p += length;
    }
    if (used + length + 1 > room) {
      text[used] = '\0';
      return false;
    }
    memcpy(text + used, piece, length);
    used += length;
  }
  text[used] = '\0';
  return true;
}
