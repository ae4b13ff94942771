/* Get-ClusterLog: a file a node, with what the node's Cluster service logged. */
#include "model/nodes/node.h"
#include "model/reports/event_log.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/calendar.h"
#include "sim/text/output_file.h"
#include <stdio.h>
#include <string.h>

enum { LINE_ROOM = 768, PATH_ROOM = 4096 };

static const struct output_kind log_output = {.name = "a cluster log of wsfcsim",
                                              .prefix = "\xFF\xFE[=== Cluster Logs ===]\n"};

/* UTF-16, the low byte first, as the cmdlet writes it. */
static void put(struct text *file, const char *text) {
  WCHAR wide[LINE_ROOM];
  if (!scenario_wide_text(text, wide, LINE_ROOM))
    file->failed = true;
  for (size_t i = 0; !file->failed && wide[i] != 0; i++) {
    const unsigned char bytes[] = {(unsigned char)(wide[i] & 0xFF), (unsigned char)(wide[i] >> 8)};
    text_add_n(file, (const char *)bytes, sizeof bytes);
  }
}

/* The part of the Cluster service that speaks of such an object. */
static const char *component(enum object_kind kind) {
  return kind == OBJECT_NODE ? "NODE" : kind == OBJECT_NETWORK ? "NM" : "RCM";
}

static const char *level_word(enum log_level level) {
  return level == LOG_INFORMATION ? "INFO" : level == LOG_WARNING ? "WARN" : "ERR ";
}

static void put_line(struct text *file, const struct cluster *cluster,
                     const struct world_log_line *line) {
  char message[LINE_ROOM / 2], text[LINE_ROOM];
  struct calendar_time time = calendar_time(line->at);
  enum log_id id = line->logged.id;
  (void)event_log_text(cluster, &line->logged, message, sizeof message);
  snprintf(text, sizeof text,
           "00001000.00001004::%04u/%02u/%02u-%02u:%02u:%02u.%03u %s  [%s] %s\r\n", time.year,
           time.month, time.day, time.hour, time.minute, time.second, time.millisecond,
           level_word(event_log_level(id)), component(event_log_subject(id)), message);
  put(file, text);
}

/* What Hyper-V logs stands in its own logs. */
static bool is_of_cluster(enum log_id id) {
  return event_log_channel(id) == LOG_SYSTEM || event_log_channel(id) == LOG_OPERATIONAL;
}

static void put_log(struct text *file, const struct world *world, uint32_t node, uint64_t since) {
  uint64_t begin = 0, end = 0;
  put(file, "\xEF\xBB\xBF[=== Cluster Logs ===]\r\n");
  world_log_range(world, &begin, &end);
  for (uint64_t i = begin; i < end; i++) {
    struct world_log_line line = world_log_line(world, i);
    if (line.at >= since && ((line.logged.writers >> node) & 1) != 0 &&
        is_of_cluster(line.logged.id))
      put_line(file, world_cluster(world), &line);
  }
}

/* As PowerShell lists files. */
static void print_file(struct scenario *scenario, const char *name, uint64_t size) {
  struct text *out = &scenario->output;
  struct calendar_time now = calendar_time(world_now(scenario->world));
  char date[16], time[16], written[40];
  if (out->used == 0)
    text_format(out, "%-7s %25s %14s %s\n%-7s %25s %14s %s\n", "Mode", "LastWriteTime", "Length",
                "Name", "----", "-------------", "------", "----");
  snprintf(date, sizeof date, "%u/%u/%u", now.month, now.day, now.year);
  snprintf(time, sizeof time, "%u:%02u %s", now.hour % 12 == 0 ? 12 : now.hour % 12, now.minute,
           now.hour < 12 ? "AM" : "PM");
  snprintf(written, sizeof written, "%10s  %8s", date, time);
  text_format(out, "%-7s %25s %14llu %s\n", "-a----", written, (unsigned long long)size, name);
}

static void print_write_error(struct cmdlet *cmdlet, const char *path, const char *reason) {
  int initial = reason[0] >= 'a' && reason[0] <= 'z' ? reason[0] - 'a' + 'A' : reason[0];
  cmdlet_error(cmdlet, WIN32_SUCCESS, "The file '%s' could not be written: %c%s.", path, initial,
               reason + 1);
}

static void write_file(struct cmdlet *cmdlet, uint32_t node, uint64_t since) {
  const struct world *world = cmdlet->scenario->world;
  const char *folder = cmdlet_value(cmdlet, "Destination");
  const char *name = cluster_name(world_cluster(world), OBJECT_NODE, node);
  char path[PATH_ROOM], file_name[NAME_BYTES_MAX + 16];
  if (!cluster_host(world_cluster(world), node)->powered) {
    cmdlet_error(cmdlet, WIN32_RPC_S_SERVER_UNAVAILABLE, "The log of node '%s' cannot be read.",
                 name);
    return;
  }
  snprintf(file_name, sizeof file_name, "%s_cluster.log", name);
  int length = snprintf(path, sizeof path, "%s/%s", folder, file_name);
  struct text file = {0};
  char error[OUTPUT_ERROR_SIZE];
  put_log(&file, world, node, since);
  bool written = length < (int)sizeof path && strpbrk(name, "/\\") == NULL
                     ? output_write(path, &log_output, &file, error)
                     : output_fail(path, "invalid file name", error);
  if (written)
    print_file(cmdlet->scenario, file_name, file.used);
  else
    print_write_error(cmdlet, path, output_error_reason(error));
  text_free(&file);
}

void cmdlet_get_cluster_log(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *nodes = cmdlet_argument(cmdlet, "Node");
  const struct cmdlet_parameter *span = cmdlet_argument(cmdlet, "TimeSpan");
  uint64_t now = world_now(cmdlet->scenario->world), since = 0;
  if (span != NULL && span->number <= now / 60000000)
    since = now - span->number * 60000000;
  for (size_t i = 0; nodes != NULL && i < nodes->value_count; i++) {
    uint32_t node = cluster_find(cluster, OBJECT_NODE, nodes->values[i]);
    if (node == CLUSTER_NONE || cluster_node(cluster, node)->state == NODE_NONE)
      cmdlet_error(cmdlet, WIN32_CLUSTER_NODE_NOT_FOUND, "The node '%s' could not be read.",
                   nodes->values[i]);
    else
      write_file(cmdlet, node, since);
  }
  for (uint32_t i = 0; nodes == NULL && i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state != NODE_NONE)
      write_file(cmdlet, i, since);
}
