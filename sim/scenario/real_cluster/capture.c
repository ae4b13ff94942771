#include "sim/scenario/real_cluster/capture.h"
#include "model/groups/group.h"
#include "model/reports/describe.h"
#include "model/resources/resource.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/unread.h"
#include "sim/scenario/real_cluster/capture_state.h"
#include "sim/scenario/real_cluster/real_cluster.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- lines --- */

void capture_quote(struct text *line, const char *value) {
  text_add(line, "\"");
  for (; *value != '\0'; value++)
    text_add_n(line, *value == '"' ? "\"\"" : value, *value == '"' ? 2 : 1);
  text_add(line, "\"");
}

static void write_down(struct capture *capture, const char *line) {
  const char *output = text_get(&capture->twin.output);
  if (capture->twin.refused) {
    text_format(capture->text, "# refused: %s\n#   %.*s\n", line, (int)strcspn(output, "\n"),
                output);
    return;
  }
  text_format(capture->text, "%s\n", line);
  if (output[0] != '\0')
    text_format(capture->text, "----\n%s\n", output);
}

void capture_line(struct capture *capture, const char *format, ...) {
  static char line[WORDS_TEXT_MAX];
  struct scenario *twin = &capture->twin;
  va_list arguments;
  if (capture->failed)
    return;
  va_start(arguments, format);
  int length = vsnprintf(line, sizeof line, format, arguments);
  va_end(arguments);
  text_clear(&twin->output);
  twin->issued = false;
  twin->started_at = twin->world == NULL ? 0 : world_now(twin->world);
  if (length < 0 || length > WORDS_TEXT_MAX / 2)
    text_format(capture->text, "# left out, because it is too long for a line: %.60s...\n", line);
  else if (!scenario_execute(twin, line))
    capture->failed = true;
  else
    write_down(capture, line);
}

void capture_each(struct capture *capture, DWORD kind, reader_visit *put) {
  if (!capture->failed)
    reader_each(&capture->real, capture->cluster, kind, put, capture);
}

bool capture_add_name(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  struct text *text = context;
  (void)scenario;
  (void)cluster;
  text_format(text, "%s%s", text->used > 0 ? "," : "", name);
  return true;
}

/* --- nodes, networks, machines --- */

static bool put_host(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct capture *capture = context;
  char quoted[WORDS_QUOTED_ROOM];
  (void)scenario;
  (void)cluster;
  capture_line(capture, "host %s memory=%s", words_quoted(name, quoted),
               capture->assumed->host_memory);
  return !capture->failed;
}

static bool put_network(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct capture *capture = context;
  const struct object_name network = {CONTROL_OBJECT_NETWORK, name};
  char quoted[WORDS_QUOTED_ROOM];
  uint64_t metric = 0;
  if (object_number(scenario, cluster, &network, false, "Metric", &metric) == WIN32_SUCCESS)
    capture_line(capture, "network %s bandwidth=%s metric=%llu", words_quoted(name, quoted),
                 capture->assumed->bandwidth, (unsigned long long)metric);
  else
    capture_line(capture, "network %s bandwidth=%s", words_quoted(name, quoted),
                 capture->assumed->bandwidth);
  return !capture->failed;
}

static bool put_machine(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct capture *capture = context;
  char resource[NAME_BYTES_MAX], quoted[WORDS_QUOTED_ROOM], host[WORDS_QUOTED_ROOM];
  struct resource_reading machine;
  if (!reader_vm_resource(scenario, cluster, name, resource) ||
      reader_resource(scenario, cluster, resource, &machine) != WIN32_SUCCESS)
    return true;
  capture_line(
      capture, "vm %s on %s memory=%s%s", words_quoted(name, quoted),
      words_quoted(machine.owner, host), capture->assumed->machine_memory,
      machine.state == RESOURCE_ONLINE || machine.state == RESOURCE_ONLINE_PENDING ? "" : " off");
  return !capture->failed;
}

/* --- the cluster --- */

static bool has_name(const struct capture *capture) {
  const struct clusapi_table *api = capture->real.backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  HRESOURCE name =
      scenario_wide("Cluster Name", wide) ? api->OpenClusterResource(capture->cluster, wide) : NULL;
  if (name == NULL)
    return api->GetLastError() != WIN32_RESOURCE_NOT_FOUND;
  (void)api->CloseClusterResource(name);
  return true;
}

/* Clusters before 2012 R2 have a name on the network in any case. */
static const char *access_point_of(struct capture *capture) {
  const struct object_name cluster = {CONTROL_OBJECT_CLUSTER, NULL};
  uint64_t type = 0;
  if (capture->real.level < LEVEL_WS2012R2)
    return "";
  if (!has_name(capture))
    return " -AdministrativeAccessPoint None";
  bool dns = object_number(&capture->real, capture->cluster, &cluster, false, "AdminAccessPoint",
                           &type) == WIN32_SUCCESS &&
             type == CLUSTER_MGMT_POINT_TYPE_DNS_ONLY;
  return dns ? " -AdministrativeAccessPoint Dns" : "";
}

static void put_cluster(struct capture *capture) {
  const struct clusapi_table *api = capture->real.backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  char name[NAME_BYTES_MAX] = "LAB", quoted[WORDS_QUOTED_ROOM];
  struct text nodes = {0};
  if (unread_status(&capture->real,
                    api->GetClusterInformation(capture->cluster, wide, &units, NULL),
                    "name of the cluster", NULL) == WIN32_SUCCESS)
    scenario_narrow(wide, name);
  reader_each(&capture->real, capture->cluster, CLUSTER_ENUM_NODE, capture_add_name, &nodes);
  capture_line(capture, "New-Cluster -Name %s -Node %s%s", words_quoted(name, quoted),
               text_get(&nodes), access_point_of(capture));
  text_free(&nodes);
}

/* --- the whole --- */

static void put_all(struct capture *capture) {
  uint32_t status = WIN32_SUCCESS;
  capture_line(capture, "level %s", functional_level(capture->real.level)->name);
  capture_each(capture, CLUSTER_ENUM_NODE, put_host);
  capture_each(capture, CLUSTER_ENUM_NETWORK, put_network);
  capture_each(capture, CLUSTER_ENUM_GROUP, put_machine);
  put_cluster(capture);
  capture_roles(capture);
  capture->twin_cluster = capture->failed ? NULL : reader_open(&capture->twin, &status);
  if (capture->twin_cluster == NULL)
    return;
  capture_resource_types(capture);
  capture_groups(capture);
  capture_group_sets(capture);
  capture_settings(capture);
  capture_witness(capture);
  capture_states(capture);
  capture_shared_volumes(capture); /* disks that are online now */
  capture_affinity_rules(capture); /* last: they do not move what runs, and refuse moves */
  (void)capture->twin.backend.api->CloseCluster(capture->twin_cluster);
}

static bool run(struct capture *capture, const struct backend *real, char *error, size_t room) {
  uint32_t status = WIN32_SUCCESS;
  capture->real_options.elsewhere = real;
  capture->real.options = &capture->real_options;
  capture->real.backend = *real;
  capture->real.reads_listed = true;
  capture->twin.options = &capture->twin_options;
  capture->twin.seed = 1;
  capture->real.level = capture->twin.level = LEVEL_WS2022;
  capture->cluster = reader_open(&capture->real, &status);
  if (capture->cluster == NULL) {
    snprintf(error, room, "the cluster cannot be opened: %s (%u)", win32_status_name(status),
             status);
    return false;
  }
  if (!real_cluster_take_level(&capture->real, capture->cluster))
    unread_note(&capture->real, "a functional level that is known here: %s is assumed",
                functional_level(capture->real.level)->name);
  put_all(capture);
  (void)real->api->CloseCluster(capture->cluster);
  if (capture->failed)
    snprintf(error, room, "%s", capture->twin.error);
  return !capture->failed;
}

/* What is missing stands above everything else. */
static enum capture_outcome put_together(struct capture *capture, struct text *text) {
  bool partial = capture->real.unread.used > 0 || capture->real.unread.failed;
  text_add(
      text,
      "# A running cluster, captured through ClusAPI. The memory of hosts and virtual machines\n# "
      "and the bandwidth of networks are assumed, because ClusAPI does not report them.\n");
  if (partial)
    text_add(text, "# This capture is incomplete. These items could not be read:\n");
  unread_print(&capture->real, "#   ", text);
  text_add(text, text_get(capture->text));
  text->failed = text->failed || capture->text->failed;
  return partial ? CAPTURE_PARTIAL : CAPTURE_WHOLE;
}

enum capture_outcome capture_cluster(const struct backend *real,
                                     const struct capture_assumptions *assumed, struct text *text,
                                     char *error, size_t room) {
  struct capture *capture = calloc(1, sizeof *capture);
  struct text lines = {0};
  if (capture == NULL) {
    snprintf(error, room, "out of memory");
    return CAPTURE_FAILED;
  }
  capture->assumed = assumed;
  capture->text = &lines;
  enum capture_outcome outcome =
      run(capture, real, error, room) ? put_together(capture, text) : CAPTURE_FAILED;
  if (capture->twin.world != NULL) {
    sim_backend_close(&capture->twin.backend);
    world_destroy(capture->twin.world);
  }
  text_free(&lines);
  text_free(&capture->twin.output);
  text_free(&capture->real.output);
  text_free(&capture->real.unread);
  free(capture);
  return outcome;
}
