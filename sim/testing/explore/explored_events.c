#include "sim/testing/explore/explored_events.h"
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/placement/balancer.h"
#include "model/properties/property_number.h"
#include "model/resources/witness_access.h"
#include "model/step.h"
#include "model/storage/pool_repair.h"
#include "sim/scenario/language/words.h"
#include "sim/text/growing_array.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* As Move-ClusterVirtualMachineRole asks for it. */
enum {
  MOVES_AS_CMDLET =
      MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR | MOVE_QUEUE_ENABLED | MOVE_HIGH_PRIORITY_START
};

/* --- the words --- */

static const struct {
  const char *word;
  bool by_default;
} words[] = {
#define HAPPENING(word, by_default) {word, by_default},
#include "sim/testing/explore/explored_event.def"
};

enum { WORD_COUNT = sizeof words / sizeof words[0] };

/* Of which objects there is an event. */
enum each {
  EACH_NODE,
  EACH_WITNESS,
  EACH_VM,
  EACH_ROLE_AND_NODE,
  EACH_NETWORK,
  EACH_TWO_NODES,
  EACH_POOL_NODE
};

static const struct explored {
  const char *word;
  enum each each;
  enum event_kind kind;
  uint64_t value;
  const char *command;
} explored[] = {
#define EXPLORED(word, each, event, value, command)                                                \
  {word, EACH_##each, EVENT_##event, value, command},
#include "sim/testing/explore/explored_event.def"
};

enum { EXPLORED_COUNT = sizeof explored / sizeof explored[0] };

static bool has_object(const struct cluster *cluster, enum each each) {
  switch (each) {
  case EACH_NODE:
  case EACH_TWO_NODES:
    return cluster->created;
  case EACH_POOL_NODE:
    return pool_exists(cluster);
  case EACH_WITNESS:
    return cluster->witness != CLUSTER_NONE;
  case EACH_VM:
    return cluster->count[OBJECT_VM] > 0;
  case EACH_ROLE_AND_NODE:
    for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
      if (cluster_vm(cluster, i)->group != CLUSTER_NONE)
        return true;
    return false;
  case EACH_NETWORK:
    return cluster->count[OBJECT_NETWORK] > 0;
  }
  assert(false && "a kind of object");
  return false;
}

static const char *object_missing(enum each each) {
  return each == EACH_NODE || each == EACH_TWO_NODES ? "there is no cluster"
         : each == EACH_POOL_NODE                    ? "the cluster has no storage pool"
         : each == EACH_WITNESS                      ? "the cluster has no witness"
         : each == EACH_VM                           ? "there is no virtual machine"
         : each == EACH_ROLE_AND_NODE                ? "no virtual machine is clustered"
                                                     : "there is no network";
}

static enum each each_of_word(size_t word) {
  size_t row = 0;
  while (strcmp(explored[row].word, words[word].word) != 0) {
    row++;
    assert(row < EXPLORED_COUNT);
  }
  return explored[row].each;
}

happenings happenings_usual(const struct cluster *cluster) {
  happenings which = 0;
  for (size_t i = 0; i < WORD_COUNT; i++)
    if (words[i].by_default && has_object(cluster, each_of_word(i)))
      which |= (happenings)1 << i;
  return which;
}

happenings happenings_all(void) {
  return ((happenings)1 << WORD_COUNT) - 1;
}

void happenings_write(happenings which, struct text *text) {
  const char *between = "";
  for (size_t i = 0; i < WORD_COUNT; i++)
    if (((which >> i) & 1) != 0) {
      text_format(text, "%s%s", between, words[i].word);
      between = ",";
    }
}

static bool no_word(const char *word, size_t length, char *error, size_t room) {
  struct text all = {0};
  happenings_write(happenings_all(), &all);
  snprintf(error, room, "'%.*s': expected one or more of %s", (int)length, word, text_get(&all));
  text_free(&all);
  return false;
}

bool happenings_read(const char *text, const struct cluster *cluster, happenings *which,
                     char *error, size_t room) {
  *which = 0;
  for (const char *at = text;; at++) {
    size_t length = strcspn(at, ","), word = 0;
    while (word < WORD_COUNT &&
           (strlen(words[word].word) != length || strncmp(words[word].word, at, length) != 0))
      word++;
    if (word == WORD_COUNT)
      return no_word(at, length, error, room);
    if (!has_object(cluster, each_of_word(word))) {
      snprintf(error, room, "'%s': %s", words[word].word, object_missing(each_of_word(word)));
      return false;
    }
    *which |= (happenings)1 << word;
    at += length;
    if (*at == '\0')
      return true;
  }
}

bool happenings_lack_migrations(happenings which, const struct cluster *cluster) {
  for (size_t word = 0; word < WORD_COUNT; word++)
    if ((which >> word & 1) != 0 && strcmp(words[word].word, "migration") == 0)
      return !functional_level(cluster->level)->moves_with_context;
  return false;
}

/* --- the timers, and when they run --- */

typedef bool condition(const struct cluster *cluster, uint32_t subject);

#define ANY NULL

/* A node that waits for quorum restarts when the cluster forms, not by a timer. */
static bool service_starts_again(const struct cluster *cluster, uint32_t node) {
  return !cluster_node(cluster, node)->awaits_quorum;
}

static bool node_is_stopping(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->stops;
}

/* A disk, a share or an account comes online where its host reaches it. */
static bool resource_can_start(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  return resource->state == RESOURCE_ONLINE_PENDING &&
         witness_access_of(cluster, index, cluster_group(cluster, resource->group)->owner);
}

static bool resource_cannot_start(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  return resource->state == RESOURCE_ONLINE_PENDING && !resource_can_start(cluster, index);
}

static bool restarts_are_counted(const struct cluster *cluster, uint32_t resource) {
  return cluster_resource(cluster, resource)->failures > 0;
}

static bool failovers_are_counted(const struct cluster *cluster, uint32_t group) {
  return cluster_group(cluster, group)->failovers > 0;
}

static bool has_failback_window(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group->failback_start != UINT32_MAX && group->failback_end != UINT32_MAX;
}

static bool repair_runs(const struct cluster *cluster, uint32_t resource) {
  struct pool_volume volume;
  if (!pool_volume_of(cluster, resource, &volume))
    return false;
  struct pool_survey survey = pool_survey(cluster);
  return pool_repair_nodes(cluster, &volume, &survey) != 0;
}

static bool balance_is_due(const struct cluster *cluster, uint32_t subject) {
  (void)subject;
  return balancer_is_due(cluster);
}

static const struct {
  enum event_kind kind;
  condition *runs;
} timers[] = {
#define TIMER(event, condition) {EVENT_##event, condition},
#include "sim/testing/explore/explored_timer.def"
#undef TIMER
};

enum { TIMER_COUNT = sizeof timers / sizeof timers[0] };

/* --- the list: rows of `explored`, then those of `timers` --- */

static bool add(struct explored_events *events, size_t row, struct event event) {
  struct event *grown = array_with_one_more(events->events, events->count, sizeof *grown);
  events->events = grown != NULL ? grown : events->events;
  uint16_t *rows = array_with_one_more(events->rows, events->count, sizeof *rows);
  events->rows = rows != NULL ? rows : events->rows;
  if (grown == NULL || rows == NULL)
    return false;
  events->events[events->count] = event;
  events->rows[events->count++] = (uint16_t)row;
  return true;
}

static bool is_member(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->state != NODE_NONE;
}

static bool add_moves(const struct cluster *cluster, size_t row, uint32_t vm,
                      struct explored_events *events) {
  uint32_t group = cluster_vm(cluster, vm)->group;
  bool ok = true;
  for (uint32_t node = 0; ok && group != CLUSTER_NONE && node < cluster->count[OBJECT_NODE]; node++)
    if (is_member(cluster, node))
      ok = add(events, row,
               (struct event){.kind = explored[row].kind,
                              .subject = group,
                              .argument = node,
                              .value = explored[row].value});
  return ok;
}

/* Adds each pair of members once. */
static bool add_links(const struct cluster *cluster, size_t row, uint32_t node,
                      struct explored_events *events) {
  bool ok = true;
  for (uint32_t other = node + 1; ok && other < cluster->count[OBJECT_NODE]; other++)
    if (is_member(cluster, node) && is_member(cluster, other))
      ok = add(events, row,
               (struct event){.kind = explored[row].kind, .subject = node, .argument = other});
  return ok;
}

static bool add_explored(const struct cluster *cluster, size_t row,
                         struct explored_events *events) {
  static const enum object_kind kinds[] = {
      [EACH_NODE] = OBJECT_NODE,       [EACH_WITNESS] = OBJECT_CLUSTER,
      [EACH_VM] = OBJECT_VM,           [EACH_ROLE_AND_NODE] = OBJECT_VM,
      [EACH_NETWORK] = OBJECT_NETWORK, [EACH_TWO_NODES] = OBJECT_NODE,
      [EACH_POOL_NODE] = OBJECT_NODE};
  enum each each = explored[row].each;
  bool ok = true;
  if (!has_object(cluster, each))
    return true;
  for (uint32_t i = 0; ok && i < cluster->count[kinds[each]]; i++) {
    struct event event = {.kind = explored[row].kind,
                          .subject = each == EACH_WITNESS ? cluster->witness : i,
                          .value = explored[row].value};
    if (event.kind == EVENT_DRAIN_NODE) /* to the best node for each group */
      event.argument = CLUSTER_NONE;
    if (each == EACH_ROLE_AND_NODE)
      ok = add_moves(cluster, row, i, events);
    else if (each == EACH_TWO_NODES)
      ok = add_links(cluster, row, i, events);
    else if (kinds[each] != OBJECT_NODE || is_member(cluster, i))
      ok = add(events, row, event);
  }
  return ok;
}

/* Whether a missed node skips isolation; the engine uses the same properties (RSL-003, RSL-004). */
static uint64_t is_lost_at_once(const struct cluster *cluster) {
  return property_configured_of_cluster(cluster, SCHEMA_CLUSTER_RESILIENCY_LEVEL) !=
             RESILIENCY_ALWAYS_ISOLATE ||
         property_configured_of_cluster(cluster, SCHEMA_CLUSTER_RESILIENCY_DEFAULT_PERIOD) == 0;
}

static bool add_timer(const struct cluster *cluster, size_t timer, struct explored_events *events) {
  enum event_kind kind = timers[timer].kind;
  uint64_t value = kind == EVENT_NODE_LOST ? is_lost_at_once(cluster) : 0;
  bool ok = true;
  for (uint32_t i = 0; ok && i < cluster->count[event_subject(kind)]; i++)
    ok = add(events, EXPLORED_COUNT + timer,
             (struct event){.kind = kind, .subject = i, .value = value});
  return ok;
}

bool explored_events_list(const struct cluster *cluster, happenings which,
                          struct explored_events *events) {
  bool ok = true;
  *events = (struct explored_events){0};
  for (size_t word = 0; word < WORD_COUNT; word++)
    for (size_t row = 0; ok && ((which >> word) & 1) != 0 && row < EXPLORED_COUNT; row++)
      if (strcmp(explored[row].word, words[word].word) == 0)
        ok = add_explored(cluster, row, events);
  for (size_t timer = 0; ok && timer < TIMER_COUNT; timer++)
    ok = add_timer(cluster, timer, events);
  return ok;
}

void explored_events_free(struct explored_events *events) {
  free(events->events);
  free(events->rows);
  *events = (struct explored_events){0};
}

bool explored_event_is_timer(const struct explored_events *events, uint32_t event) {
  assert(event < events->count);
  return events->rows[event] >= EXPLORED_COUNT;
}

bool explored_events_offer(const struct explored_events *events, const struct cluster *cluster,
                           uint32_t event) {
  if (!explored_event_is_timer(events, event))
    return true;
  condition *runs = timers[events->rows[event] - EXPLORED_COUNT].runs;
  return runs == NULL || runs(cluster, events->events[event].subject);
}

/* --- as text --- */

static void put_name(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                     bool bare, struct text *text) {
  const char *name = cluster_name(cluster, kind, index);
  text_add(text, bare ? name : AS_NAME(name));
}

/* With `bare`, no name gets quotes. */
static void write_event(const struct explored_events *events, const struct cluster *cluster,
                        uint32_t index, bool bare, struct text *text) {
  const struct event *event = &events->events[index];
  enum object_kind subject = event_subject(event->kind);
  if (explored_event_is_timer(events, index)) {
    text_add(text, event_name(event->kind));
    if (subject == OBJECT_CLUSTER)
      return;
    text_add(text, " ");
    put_name(cluster, subject, event->subject, bare, text);
    return;
  }
  const char *command = explored[events->rows[index]].command;
  size_t length = strcspn(command, "%");
  text_add_n(text, command, length);
  put_name(cluster, subject, event->subject, bare, text);
  command += length + 1;
  length = strcspn(command, "%");
  text_add_n(text, command, length);
  if (command[length] == '\0')
    return;
  put_name(cluster, OBJECT_NODE, event->argument, bare, text);
  text_add(text, command + length + 1);
}

void explored_event_write(const struct explored_events *events, const struct cluster *cluster,
                          uint32_t index, struct text *text) {
  write_event(events, cluster, index, false, text);
}

/* Finds the longest event description at `at` that ends at ";" or the end. Names may contain
 * ";", and need no quotes: earlier releases printed more names without them. */
static uint32_t find_event(const struct explored_events *events, const struct cluster *cluster,
                           const char *at, size_t *length) {
  uint32_t found = CLUSTER_NONE;
  struct text text = {0};
  for (uint32_t i = 0; i < 2 * events->count; i++) {
    text_clear(&text);
    write_event(events, cluster, i / 2, i % 2 == 1, &text);
    const char *end = at + text.used;
    if (text.used > 0 && strncmp(at, text_get(&text), text.used) == 0 &&
        (*end == ';' || *end == '\0') && (found == CLUSTER_NONE || text.used > *length)) {
      found = i / 2;
      *length = text.used;
    }
  }
  text_free(&text);
  return found;
}

bool explored_events_read_path(const struct explored_events *events, const struct cluster *cluster,
                               const char *texts, uint32_t **path, uint32_t *path_length,
                               char *error, size_t room) {
  *path = malloc((strlen(texts) + 1) * sizeof **path);
  *path_length = 0;
  if (*path == NULL) {
    snprintf(error, room, "out of memory");
    return false;
  }
  for (const char *at = texts + strspn(texts, " "); *at != '\0'; at += strspn(at, " ;")) {
    size_t length = 0;
    uint32_t event = find_event(events, cluster, at, &length);
    if (event == CLUSTER_NONE) {
      snprintf(error, room, "'%.*s': expected an event in the form that explore prints",
               (int)strcspn(at, ";"), at);
      return false;
    }
    (*path)[(*path_length)++] = event;
    at += length;
  }
  return true;
}
