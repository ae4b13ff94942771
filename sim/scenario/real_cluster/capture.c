#include "sim/scenario/real_cluster/capture.h"
#include "model/groups/group.h"
#include "model/reports/describe.h"
#include "model/resources/resource.h"
#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/core_objects.h"
#include "sim/scenario/reading/unread.h"
#include "sim/scenario/real_cluster/capture_state.h"
#include "sim/scenario/real_cluster/real_cluster.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- lines --- */

void capture_line(struct capture *capture, const char *format, ...) {
  static char line[WORDS_TEXT_MAX];
  va_list arguments;
  if (capture->failed)
    return;
  va_start(arguments, format);
  (void)vsnprintf(line, sizeof line, format, arguments);
  va_end(arguments);
  capture->failed = twin_line(&capture->twin, line, capture->text) == TWIN_INVALID;
}

/* --- lists --- */

static bool note_volume(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct capture *capture = context;
  struct resource_reading volume;
  if (reader_resource(scenario, cluster, name, &volume) == WIN32_SUCCESS) {
    string_list_add(&capture->volumes, name);
    string_list_add(&capture->volume_groups, volume.group);
  }
  return true;
}

struct visiting {
  struct capture *capture;
  reader_visit *put;
  const struct string_list *skipped;
};

static bool visit_unless_skipped(struct scenario *scenario, HCLUSTER cluster, const char *name,
                                 void *context) {
  const struct visiting *visiting = context;
  for (const char *one = NULL; (one = string_list_next(visiting->skipped, one)) != NULL;)
    if (object_name_equal(one, name))
      return true;
  return visiting->put(scenario, cluster, name, visiting->capture);
}

/* ClusterEnum may or may not list shared volumes among the groups and resources.  They are always
 * visited last, so that the capture is the same in both cases. */
void capture_each(struct capture *capture, DWORD kind, reader_visit *put) {
  static const struct string_list none = {0};
  struct visiting visiting = {capture, put,
                              kind == CLUSTER_ENUM_GROUP      ? &capture->volume_groups
                              : kind == CLUSTER_ENUM_RESOURCE ? &capture->volumes
                                                              : &none};
  if (!capture->failed)
    reader_each(&capture->real, capture->cluster, kind, visit_unless_skipped, &visiting);
  for (const char *one = NULL;
       !capture->failed && (one = string_list_next(visiting.skipped, one)) != NULL;)
    (void)put(&capture->real, capture->cluster, one, capture);
}

bool capture_add_node(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  struct capture_nodes *nodes = context;
  (void)cluster;
  text_format(&nodes->names, "%s%s", nodes->names.used > 0 ? "," : "",
              scenario == &nodes->capture->real ? TWIN_NAME(nodes->capture, NODE, name) : name);
  return true;
}

/* --- nodes, networks, machines --- */

static bool put_host(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct capture *capture = context;
  (void)scenario;
  (void)cluster;
  capture_line(capture, "host %s memory=%s", TWIN_WORD(capture, NODE, name),
               capture->assumed->host_memory);
  return !capture->failed;
}

static bool put_network(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct capture *capture = context;
  const struct object_name network = {CONTROL_OBJECT_NETWORK, name};
  uint64_t metric = 0;
  if (object_number(scenario, cluster, &network, false, "Metric", &metric) == WIN32_SUCCESS)
    capture_line(capture, "network %s bandwidth=%s metric=%llu", TWIN_WORD(capture, NETWORK, name),
                 capture->assumed->bandwidth, (unsigned long long)metric);
  else
    capture_line(capture, "network %s bandwidth=%s", TWIN_WORD(capture, NETWORK, name),
                 capture->assumed->bandwidth);
  return !capture->failed;
}

static bool put_machine(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct capture *capture = context;
  char resource[NAME_BYTES_MAX];
  struct resource_reading machine;
  if (!reader_vm_resource(scenario, cluster, name, resource) ||
      reader_resource(scenario, cluster, resource, &machine) != WIN32_SUCCESS)
    return true;
  capture_line(
      capture, "vm %s on %s memory=%s%s", TWIN_WORD(capture, GROUP, name),
      TWIN_WORD(capture, NODE, machine.owner), capture->assumed->machine_memory,
      machine.state == RESOURCE_ONLINE || machine.state == RESOURCE_ONLINE_PENDING ? "" : " off");
  return !capture->failed;
}

/* --- the cluster --- */

static void find_core_group(struct capture *capture) {
  char name[NAME_BYTES_MAX];
  (void)core_objects_group(&capture->real, capture->cluster, GROUP_TYPE_CORE_CLUSTER, name);
  if (reader_is_core_group(&capture->real, capture->cluster, name))
    memcpy(capture->core_group, name, sizeof name);
}

/* Clusters before 2012 R2 have a name on the network in any case. */
static const char *access_point_of(struct capture *capture) {
  const struct object_name cluster = {CONTROL_OBJECT_CLUSTER, NULL};
  uint64_t type = 0;
  if (capture->real.level < LEVEL_WS2012R2)
    return "";
  if (!capture_has_access_point(capture))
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
  char name[NAME_BYTES_MAX] = "LAB";
  struct capture_nodes nodes = {.capture = capture};
  if (unread_status(&capture->real,
                    api->GetClusterInformation(capture->cluster, wide, &units, NULL),
                    "name of the cluster", NULL) == WIN32_SUCCESS)
    scenario_narrow(wide, name);
  reader_each(&capture->real, capture->cluster, CLUSTER_ENUM_NODE, capture_add_node, &nodes);
  capture_line(capture, "New-Cluster -Name %s -Node %s%s", TWIN_WORD(capture, CLUSTER, name),
               text_get(&nodes.names), access_point_of(capture));
  text_free(&nodes.names);
}

/* --- the whole --- */

static void put_all(struct capture *capture) {
  uint32_t status = WIN32_SUCCESS;
  capture_line(capture, "level %s", functional_level(capture->real.level)->name);
  capture_each(capture, CLUSTER_ENUM_NODE, put_host);
  capture_each(capture, CLUSTER_ENUM_NETWORK, put_network);
  capture_each(capture, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE, note_volume);
  capture_each(capture, CLUSTER_ENUM_GROUP, put_machine);
  find_core_group(capture);
  put_cluster(capture);
  capture->twin_cluster = capture->failed ? NULL : reader_open(&capture->twin, &status);
  if (capture->twin_cluster != NULL)
    capture_core_names(capture);
  capture_roles(capture);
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
  capture->real_options.elsewhere = real;
  capture->real.options = &capture->real_options;
  capture->real.backend = *real;
  capture->real.reads_listed = true;
  capture->twin.options = &capture->twin_options;
  capture->twin.seed = 1;
  capture->real.level = capture->twin.level = LEVEL_WS2022;
  capture->cluster = real_cluster_open(&capture->real);
  if (capture->cluster == NULL) {
    snprintf(error, room, "%s", capture->real.error);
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

/* The notes on what could not be read contain names, so an anonymized capture only counts them. */
static void put_unread(struct capture *capture, struct text *text) {
  size_t count = 0;
  if (!capture->aliases.wanted) {
    unread_print(&capture->real, "#   ", text);
    return;
  }
  for (const char *at = text_get(&capture->real.unread); *at != '\0'; at++)
    count += *at == '\n';
  text_format(text, "#   %zu in all; a capture without --anonymize names them\n", count);
}

static void put_cautions(const struct capture *capture, bool partial, struct text *text) {
  text_add(text, CAUTIONS_COMMENT);
  caution_write_doubt(
      "the memory of the hosts and VMs is assumed, because ClusAPI does not report it", "", text);
  caution_write_doubt("the capture has no processors, switches or local files", "memory", text);
  if (partial)
    caution_write_doubt("only a part of the cluster could be read", "", text);
  if (capture->lost_state.used > 0)
    caution_write_doubt(text_get(&capture->lost_state), "", text);
  text_add(text, "\n");
  text->failed = text->failed || capture->lost_state.failed;
}

/* What is missing stands above everything else. */
static enum capture_outcome put_together(struct capture *capture, struct text *text) {
  bool partial = capture->real.unread.used > 0 || capture->real.unread.failed;
  saved_lines_name_writer(text);
  text_add(
      text,
      "# A running cluster, captured through ClusAPI. The memory of hosts and virtual machines\n# "
      "and the bandwidth of networks are assumed, because ClusAPI does not report them.\n");
  text_add(text, "# Not captured: sites, racks and chassis, and the volume that holds each VM.\n"
                 "# Export-WsfcsimInventory.ps1 reads these, and the hardware.\n");
  text_add(
      text,
      capture->aliases.wanted
          ? "# Anonymized: names are replaced, and properties with texts are left out.\n"
      : capture->assumed->with_secrets
          ? "# This file contains names, paths and command lines, which can include passwords.\n"
          : "# This file has names, addresses and paths, but no keys, command lines or "
            "descriptions.\n");
  if (partial) {
    text_add(text, "# This capture is incomplete. These items could not be read:\n");
    put_unread(capture, text);
  }
  text_add(text, text_get(capture->text));
  put_cautions(capture, partial, text);
  text->failed = text->failed || capture->text->failed || capture->aliases.failed ||
                 capture->volumes.items.failed || capture->volume_groups.items.failed;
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
  capture->aliases.wanted = assumed->anonymize;
  capture->text = &lines;
  enum capture_outcome outcome =
      run(capture, real, error, room) ? put_together(capture, text) : CAPTURE_FAILED;
  scenario_release(&capture->twin);
  scenario_release(&capture->real);
  text_free(&lines);
  text_free(&capture->lost_state);
  capture_aliases_free(&capture->aliases);
  string_list_free(&capture->volumes);
  string_list_free(&capture->volume_groups);
  free(capture);
  return outcome;
}
