/* Get-ClusterLog: writes each node's Cluster service log to a file. */
#include "model/nodes/node.h"
#include "sim/scenario/cmdlets/cluster/cluster_log_lines.h"
#include "sim/scenario/cmdlets/cluster/cluster_log_output.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/calendar.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/text/output_file.h"
#include <stdio.h>
#include <string.h>

enum { PATH_ROOM = 4096 };

const struct output_kind cluster_log_output = {.name = "a cluster log of wsfcsim",
                                               .prefix = "\xFF\xFE[=== Cluster Logs ===]\n"};

/* As PowerShell lists files. */
static void print_file(struct scenario *scenario, const char *name, const char *full_name,
                       uint64_t size) {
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
  scenario_return(scenario, MEMBERS(member_text("Name", name), member_number("Length", size),
                                    member_text("FullName", full_name)));
}

static void print_write_error(struct cmdlet *cmdlet, const char *path, const char *reason) {
  int initial = reason[0] >= 'a' && reason[0] <= 'z' ? reason[0] - 'a' + 'A' : reason[0];
  cmdlet_error(cmdlet, WIN32_SUCCESS, "The file '%s' could not be written: %c%s.", path, initial,
               reason + 1);
}

/* A server opens no path that a client names. */
static bool write_or_give(const struct scenario *scenario, const char *path,
                          const struct text *file, char error[OUTPUT_ERROR_SIZE]) {
  const struct scenario_host *host = scenario->options->host;
  if (host == NULL || host->is_local)
    return output_write(path, &cluster_log_output, file, error);
  const char *reason = host->give_file != NULL ? host->give_file(host->context, path, file)
                                               : "the server writes no files";
  return reason == NULL || output_fail(path, reason, error);
}

/* Whether the file also leaves the simulation. */
static bool is_exported(const struct scenario *scenario, const char *folder) {
  if (folder == NULL || (scenario->options->host != NULL && !scenario->options->host->is_local))
    return folder != NULL;
#ifndef _WIN32
  if (strchr(folder, '\\') != NULL || (folder[0] != '\0' && folder[1] == ':'))
    return false; /* only a simulated host has such a folder */
#endif
  return true;
}

static void write_file(struct cmdlet *cmdlet, uint32_t node, uint64_t since) {
  const struct world *world = cmdlet->scenario->world;
  const char *folder = cmdlet_value(cmdlet, "Destination");
  const char *name = cluster_name(world_cluster(world), OBJECT_NODE, node);
  const struct scenario_host *host = cmdlet->scenario->options->host;
  char path[PATH_ROOM], full_name[PATH_ROOM], file_name[NAME_BYTES_MAX + 16];
  if (!cluster_host(world_cluster(world), node)->powered) {
    cmdlet_error(cmdlet, WIN32_RPC_S_SERVER_UNAVAILABLE, "The log of node '%s' cannot be read.",
                 name);
    return;
  }
  snprintf(file_name, sizeof file_name, "%s" CLUSTER_LOG_SUFFIX, name);
  int length = snprintf(path, sizeof path, "%s/%s", folder != NULL ? folder : ".", file_name);
  const char *copy = cmdlet_full_path(path, full_name, sizeof full_name);
  struct text file = {0};
  char error[OUTPUT_ERROR_SIZE];
  cluster_log_lines(&file, world, node, since);
  bool exported = is_exported(cmdlet->scenario, folder), written = true;
  if (length >= (int)sizeof path || strpbrk(name, "/\\") != NULL || (copy == NULL && !exported))
    written = output_fail(path, "invalid file name", error);
  else if (host != NULL && host->keep_log != NULL)
    host->keep_log(host->context, &(struct written_log){node, copy, &file, world_now(world)});
  else if (exported)
    written = write_or_give(cmdlet->scenario, path, &file, error);
  if (file.failed && !exported)
    cmdlet->scenario->output.failed = true;
  if (written)
    print_file(cmdlet->scenario, file_name, copy, file.used);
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
