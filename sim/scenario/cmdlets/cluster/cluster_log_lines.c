#include "sim/scenario/cmdlets/cluster/cluster_log_lines.h"
#include "model/reports/describe.h"
#include "model/reports/event_log.h"
#include "model/state/node_set.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/calendar.h"
#include <stdio.h>
#include <stdlib.h>

enum { MESSAGE_SIZE = 3 * NAME_BYTES_MAX + 256 };

struct log_writer {
  struct text *file;
  const struct cluster *cluster;
  uint64_t at; /* time of the current line */
};

/* UTF-16, the low byte first, as the cmdlet writes it. */
static void put(struct text *file, const char *text) {
  WCHAR wide[MESSAGE_SIZE];
  if (!scenario_wide_text(text, wide, MESSAGE_SIZE))
    file->failed = true;
  for (size_t i = 0; !file->failed && wide[i] != 0; i++) {
    const unsigned char bytes[] = {(unsigned char)(wide[i] & 0xFF), (unsigned char)(wide[i] >> 8)};
    text_add_n(file, (const char *)bytes, sizeof bytes);
  }
}

static void put_line(const struct log_writer *writer, enum log_level level, const char *component,
                     const char *message) {
  static const char *const levels[] = {[LOG_CRITICAL] = "ERR ",
                                       [LOG_ERROR] = "ERR ",
                                       [LOG_WARNING] = "WARN",
                                       [LOG_INFORMATION] = "INFO"};
  struct calendar_time time = calendar_time(writer->at);
  char prefix[128];
  (void)snprintf(prefix, sizeof prefix,
                 "00001000.00001004::%04u/%02u/%02u-%02u:%02u:%02u.%03u %s  [%s] ", time.year,
                 time.month, time.day, time.hour, time.minute, time.second, time.millisecond,
                 levels[level], component);
  put(writer->file, prefix);
  put(writer->file, message);
  put(writer->file, "\r\n");
}

/* --- events and resource states --- */

static void put_transition(const struct log_writer *writer, uint32_t resource, const char *from,
                           const char *to) {
  char message[MESSAGE_SIZE];
  (void)snprintf(message, sizeof message, "TransitionToState(%s) %s-->%s.",
                 cluster_name(writer->cluster, OBJECT_RESOURCE, resource), from, to);
  put_line(writer, LOG_INFORMATION, "RCM", message);
}

/* The internal state while the resource DLL is called; NULL if this change begins with no call. */
static const char *call_state(uint32_t from, uint32_t to) {
  if (from == RESOURCE_ONLINE && to != RESOURCE_FAILED)
    return "OfflineCallIssued";
  if ((from == RESOURCE_OFFLINE || from == RESOURCE_FAILED) && to != RESOURCE_OFFLINE)
    return "OnlineCallIssued";
  return NULL;
}

static void put_event(const struct log_writer *writer, const struct logged *entry) {
  static const char *const components[OBJECT_KIND_COUNT] = {
      [OBJECT_NODE] = "NODE", [OBJECT_NETWORK] = "NM", [OBJECT_VM] = "RES"};
  const char *component = components[event_log_subject(entry->id)];
  char message[MESSAGE_SIZE];
  if (event_log_channel(entry->id) == LOG_VMMS || event_log_channel(entry->id) == LOG_WORKER)
    return; /* of Hyper-V, only the resource DLL writes to the cluster log */
  if (entry->id == LOG_ID_RESOURCE_TRANSITION) {
    const char *from = describe_resource_state(entry->from),
               *call = call_state(entry->from, entry->to);
    if (call != NULL)
      put_transition(writer, entry->subject, from, call);
    put_transition(writer, entry->subject, call != NULL ? call : from,
                   describe_resource_state(entry->to));
  }
  (void)event_log_text(writer->cluster, entry, message, sizeof message);
  put_line(writer, event_log_level(entry->id), component != NULL ? component : "RCM", message);
}

/* --- moves --- */

/* The MoveType of an event that starts a move; NULL for other events. */
static const char *move_type(enum log_id id) {
  static const char *const types[LOG_ID_COUNT] = {[LOG_ID_GROUP_MOVES] = "Manual",
                                                  [LOG_ID_GROUP_DRAINS] = "Drain",
                                                  [LOG_ID_FAILOVER] = "Failover",
                                                  [LOG_ID_NODE_FAILOVER] = "NodeDown",
                                                  [LOG_ID_FAILBACK] = "Failback"};
  return types[id];
}

/* The event log has the start of a move, which may still fail.  A move has succeeded when its
 * destination reports on the group, or turns out to own it. */
struct move {
  struct logged start; /* no move if move_type() is NULL */
  uint64_t line;       /* of the start, counted from the oldest one */
};

/* The group of an entry that only its owner writes; CLUSTER_NONE for other entries. */
static uint32_t reported_group(const struct cluster *cluster, const struct logged *entry) {
  if (entry->id == LOG_ID_RESOURCE_TRANSITION)
    return cluster_resource(cluster, entry->subject)->group;
  return entry->id == LOG_ID_GROUP_TRANSITION ? entry->subject : CLUSTER_NONE;
}

/* A group that is offline moves without further entries, so the time of the start is used. */
static void finish_if_owner(const struct move *move, uint32_t owner, struct logged *finished) {
  if (move_type(move->start.id) != NULL && move->start.to == owner)
    finished[move->line] = move->start;
}

/* Sets finished[i] to the start of the move that succeeds at line i.  `moves` has one per group. */
static void find_moves(const struct world *world, struct move *moves, struct logged *finished) {
  const struct cluster *cluster = world_cluster(world);
  uint64_t begin = 0, end = 0;
  world_log_range(world, &begin, &end);
  for (uint64_t i = 0; i < end - begin; i++) {
    struct logged entry = world_log_line(world, begin + i).logged;
    uint32_t group = reported_group(cluster, &entry);
    if (move_type(entry.id) != NULL) {
      struct move *move = &moves[entry.subject];
      finish_if_owner(move, entry.from, finished);
      if (move->start.id == LOG_ID_FAILBACK && entry.id == LOG_ID_GROUP_MOVES &&
          move->start.to == entry.to)
        entry.id = LOG_ID_FAILBACK; /* a failback logs both events */
      *move = (struct move){entry, i};
    } else if (group != CLUSTER_NONE && moves[group].start.to < NODES_MAX &&
               node_set_has(entry.writers, moves[group].start.to)) {
      finished[i] = moves[group].start;
      moves[group] = (struct move){0};
    }
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    finish_if_owner(&moves[i], cluster_group(cluster, i)->owner, finished);
}

/* The source and the destination log it. */
static void put_move(const struct log_writer *writer, const struct logged *move, uint32_t node) {
  const struct cluster *cluster = writer->cluster;
  char message[MESSAGE_SIZE];
  if (move_type(move->id) == NULL || (move->to != node && !node_set_has(move->writers, node)) ||
      move->from >= cluster->count[OBJECT_NODE] || move->to >= cluster->count[OBJECT_NODE])
    return;
  (void)snprintf(message, sizeof message,
                 "move of group %s from %s(%u) to %s(%u) of type MoveType::%s is about to succeed",
                 cluster_name(cluster, OBJECT_GROUP, move->subject),
                 cluster_name(cluster, OBJECT_NODE, move->from), move->from + 1,
                 cluster_name(cluster, OBJECT_NODE, move->to), move->to + 1, move_type(move->id));
  put_line(writer, LOG_INFORMATION, "RCM", message);
}

void cluster_log_lines(struct text *file, const struct world *world, uint32_t node,
                       uint64_t since) {
  struct log_writer writer = {.file = file, .cluster = world_cluster(world)};
  uint64_t begin = 0, end = 0;
  world_log_range(world, &begin, &end);
  struct move *moves = calloc(writer.cluster->count[OBJECT_GROUP] + 1, sizeof *moves);
  struct logged *finished = calloc((size_t)(end - begin) + 1, sizeof *finished);
  bool allocated = moves != NULL && finished != NULL;
  if (allocated)
    find_moves(world, moves, finished);
  else
    file->failed = true;
  put(file, "\xEF\xBB\xBF[=== Cluster Logs ===]\r\n");
  for (uint64_t i = begin; allocated && i < end; i++) {
    struct world_log_line line = world_log_line(world, i);
    if (line.at < since)
      continue;
    writer.at = line.at;
    put_move(&writer, &finished[i - begin], node);
    if (node_set_has(line.logged.writers, node))
      put_event(&writer, &line.logged);
  }
  free(moves);
  free(finished);
}
