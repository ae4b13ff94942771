/* The fields of version 2 notifications, for clients that read late or with small buffers.
 * tests/specification has the value of each field. */
#include "sim/scenario/world_line.h"
#include "sim/text/text.h"
#include "tests/support/clusapi_lab.h"
#include "tests/support/test.h"
#include <stdlib.h>
#include <string.h>

enum { UNITS = 128, TEXTS = 4, BUFFER_BYTES = 1024 };

struct fields {
  NOTIFY_FILTER_AND_TYPE kind;
  DWORD size;
  WCHAR texts[TEXTS][UNITS];
};

static void run_line(const char *line) {
  struct world_line answer = {.ok = false};
  world_line_run(world, line, &answer);
  cr_assert(answer.ok && !answer.refused, "%s", line);
  world_line_free(&answer);
}

static void open_cluster(void) {
  static const char *const lines[] = {
      "host N1 memory=16GiB",           "host N2 memory=16GiB",           "host N3 memory=16GiB",
      "host N4 memory=16GiB",           "network LAN bandwidth=10Gbit",   "vm V on N1 memory=1GiB",
      "New-Cluster LAB -Node N1,N2,N3", "Add-ClusterVirtualMachineRole V"};
  world = world_create(&(struct world_settings){
      .level = LEVEL_WS2022, .seed = 1, .limits = {4, 2, 32, 32, 4, 64, 4, 4}});
  backend = sim_backend_open(world);
  for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
    run_line(lines[i]);
  cluster = backend.api->OpenCluster(u"N2");
}

/* Changes of every kind, in which groups change their owners and resources their groups. */
static const char *const history[] = {
    "Add-ClusterGroup G",
    "Add-ClusterGroup H",
    "Add-ClusterResource r1 -Group G -ResourceType 'Generic Service'",
    "Add-ClusterResource r2 -Group G -ResourceType 'Generic Service'",
    "Add-ClusterResourceDependency r2 r1",
    "Set-ClusterOwnerNode -Resource r1 -Owners N1,N2,N3",
    "Set-ClusterOwnerNode -Group G -Owners N3,N1",
    "Move-ClusterResource r1 -Group H",
    "Start-ClusterGroup H",
    "Move-ClusterGroup H -Node N3",
    "Move-ClusterVirtualMachineRole V -Node N3",
    "Add-ClusterNode N4",
    "advance 1min",
    "Stop-ClusterNode N2",
    "advance 1min",
    "fault host N3 crash",
    "advance 10min",
    "Stop-ClusterGroup H",
    "Remove-ClusterResource r2 -Force",
    "Remove-ClusterGroup G -Force",
    "Remove-ClusterNode N2 -Force",
};

static HCHANGE open_port_for_everything(void) {
  NOTIFY_FILTER_AND_TYPE filters[] = {
      {CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_ALL_V2},
      {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_ALL_V2},
      {CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_ALL_V2},
      {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_ALL_V2}};
  return backend.api->CreateClusterNotifyPortV2((HCHANGE)INVALID_HANDLE_VALUE, cluster, filters,
                                                sizeof filters / sizeof filters[0], 0);
}

static DWORD read_fields(HCHANGE port, struct fields *fields, BYTE *buffer, DWORD room) {
  DWORD units[TEXTS] = {UNITS, UNITS, UNITS, UNITS};
  DWORD_PTR key = 0;
  *fields = (struct fields){.size = room};
  return backend.api->GetClusterNotifyV2(
      port, &key, &fields->kind, buffer, &fields->size, fields->texts[0], &units[0],
      fields->texts[1], &units[1], fields->texts[2], &units[2], fields->texts[3], &units[3], 0);
}

/* Lists in buffers are the present ones, so they may differ between two readers. */
static bool has_list(NOTIFY_FILTER_AND_TYPE kind) {
  return kind.dwObjectType == CLUSTER_OBJECT_TYPE_RESOURCE &&
         (kind.FilterFlags &
          (CLUSTER_CHANGE_RESOURCE_DEPENDENCIES_V2 | CLUSTER_CHANGE_RESOURCE_DEPENDENTS_V2 |
           CLUSTER_CHANGE_RESOURCE_POSSIBLE_OWNERS_V2)) != 0;
}

/* Adds a line for each notification of the port, and returns their number. */
static unsigned read_all(HCHANGE port, struct text *lines) {
  struct fields fields;
  BYTE buffer[BUFFER_BYTES];
  unsigned count = 0;
  for (; read_fields(port, &fields, buffer, sizeof buffer) == 0; count++) {
    text_format(lines, "%u %llx", (unsigned)fields.kind.dwObjectType,
                (unsigned long long)fields.kind.FilterFlags);
    for (size_t i = 0; i < TEXTS; i++) {
      text_add(lines, " | ");
      for (const WCHAR *unit = fields.texts[i]; *unit != 0; unit++)
        text_format(lines, "%c", (char)*unit);
    }
    for (DWORD i = 0; !has_list(fields.kind) && i < fields.size; i++)
      text_format(lines, " %02x", buffer[i]);
    text_add(lines, "\n");
  }
  return count;
}

Test(notify_fields, a_late_reader_gets_what_a_prompt_one_got, .init = open_cluster,
     .fini = clusapi_lab_close) {
  HCHANGE prompt = open_port_for_everything(), late = open_port_for_everything();
  struct text at_once = {0}, afterwards = {0};
  for (size_t i = 0; i < sizeof history / sizeof history[0]; i++) {
    run_line(history[i]);
    (void)read_all(prompt, &at_once);
  }
  cr_assert_gt(read_all(late, &afterwards), 100);
  cr_assert_str_eq(afterwards.bytes, at_once.bytes);
  cr_assert_not_null(strstr(afterwards.bytes, "\n1 1 |  |  | LAB | \n"), "N2 was the port's node");
  text_free(&at_once);
  text_free(&afterwards);
}

/* NTF-014.  Each buffer is allocated with its exact size, so that ASan sees a write beyond it. */
Test(notify_fields, a_buffer_of_any_smaller_size_is_refused, .init = open_cluster,
     .fini = clusapi_lab_close) {
  HCHANGE port = open_port_for_everything();
  struct fields fields;
  DWORD status = 0, room = 0, largest = 0;
  for (size_t i = 0; i < sizeof history / sizeof history[0]; i++)
    run_line(history[i]);
  while (status != WAIT_TIMEOUT) {
    BYTE *buffer = malloc(room == 0 ? 1 : room);
    status = read_fields(port, &fields, buffer, room);
    free(buffer);
    cr_assert(status == WAIT_TIMEOUT || (status == 0 && fields.size == room) ||
                  (status == ERROR_MORE_DATA && fields.size > room),
              "status %u for %u bytes", (unsigned)status, (unsigned)room);
    largest = room > largest ? room : largest;
    room = status == 0 ? 0 : room + 1;
  }
  cr_assert_geq(largest, 2 * 37, "the ID of a group");
}
