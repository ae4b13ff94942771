/* Sides that run beside each other, and the configurations of stopped nodes: what programs see of
 * them, and that copies of a world hold them whole. */
#include "model/derived.h"
#include "model/state/digest.h"
#include "model/state/snapshot.h"
#include "model/views/configuration.h"
#include "sim/engine/engine_scratch.h"
#include "sim/engine/view_blocks.h"
#include "sim/requests/requests.h"
#include "sim/requests/world_state.h"
#include "sim/scenario/world_line.h"
#include "tests/support/clusapi_lab.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool typed(struct world *in, const char *line) {
  struct world_line answer = {.ok = false};
  world_line_run(in, line, &answer);
  bool done = answer.ok && !answer.refused;
  world_line_free(&answer);
  return done;
}

static void must(const char *const *lines) {
  for (; *lines != NULL; lines++)
    cr_assert(typed(world, *lines), "%s", *lines);
}

#define MUST(...) must((const char *const[]){__VA_ARGS__, NULL})

static void open_lab(void) {
  world = world_create(&(struct world_settings){
      .level = LEVEL_WS2022, .seed = 1, .limits = {4, 2, 32, 32, 4, 64, 4, 4}});
  backend = sim_backend_open(world);
  MUST("host N0 memory=16GiB", "host N1 memory=16GiB", "host N2 memory=16GiB",
       "host N3 memory=16GiB", "network LAN bandwidth=1Gbit", "disk 1 size=1TiB",
       "vm V0 on N0 memory=4GiB used=1GiB", "vm V1 on N1 memory=4GiB used=1GiB",
       "vm V2 on N2 memory=4GiB used=1GiB", "vm V3 on N3 memory=4GiB used=1GiB",
       "New-Cluster LAB -Node N0,N1,N2,N3 -NoStorage", "Get-ClusterAvailableDisk | Add-ClusterDisk",
       "Add-ClusterSharedVolume 'Cluster Disk 1'", "volume 'Cluster Disk 1' holds V1",
       "Add-ClusterVirtualMachineRole V0", "Add-ClusterVirtualMachineRole V1",
       "Add-ClusterVirtualMachineRole V2");
}

static void split(void) {
  MUST("fault partition N0,N1 N2,N3", "advance 1min");
}

static void force(void) {
  MUST("Start-ClusterNode N2 -ForceQuorum", "advance 1min");
  cr_assert_eq(world_view_count(world), 2);
}

static void heal(void) {
  MUST("fault partition N0,N1 N2,N3 mended", "advance 3min");
  cr_assert_eq(world_view_count(world), 1);
}

/* --- programs --- */

/* DestroyClusterGroup takes the disk offline and deletes it within one instant. */
Test(sides, a_deleted_disk_is_not_held, .init = open_lab, .fini = clusapi_lab_close) {
  MUST("disk 2 size=1TiB", "Get-ClusterAvailableDisk | Add-ClusterDisk", "Add-ClusterGroup Files",
       "Move-ClusterResource 'Cluster Disk 2' -Group Files", "advance 1min");
  uint32_t files = cluster_find(world_cluster(world), OBJECT_GROUP, "Files");
  uint32_t disk = cluster_find(world_cluster(world), OBJECT_RESOURCE, "Cluster Disk 2");
  split();
  force();
  const struct session on_n0 = {.world = world, .node = 0, .all_access = true};
  cr_assert_eq(request_destroy_group(&on_n0, files), WIN32_SUCCESS);
  MUST("advance 1min");
  heal();
  MUST("advance 2h");
  cr_assert_eq(cluster_resource(world_cluster(world), disk)->state, RESOURCE_ONLINE);
}

/* Whether this is what it tells next; about NULL: that it tells nothing. */
static bool tells(HCHANGE port, DWORD change, const char *about) {
  WCHAR name[64];
  DWORD units = 64, type = 0;
  DWORD_PTR key = 0;
  DWORD status = backend.api->GetClusterNotify(port, &key, &type, name, &units, 0);
  return about == NULL ? status == WAIT_TIMEOUT
                       : status == 0 && type == change &&
                             memcmp(name, wide(about), 2 * (strlen(about) + 1)) == 0;
}

static HCHANGE port_of(HCLUSTER session) {
  return backend.api->CreateClusterNotifyPort(
      (HCHANGE)INVALID_HANDLE_VALUE, session,
      CLUSTER_CHANGE_GROUP_ADDED | CLUSTER_CHANGE_CLUSTER_RECONNECT, 0);
}

Test(sides, a_handle_sees_the_side_of_its_node, .init = open_lab, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  HCLUSTER named = api->OpenCluster(NULL), there = api->OpenCluster(wide("N2"));
  HNODE by_name = api->OpenClusterNode(named, wide("N0")),
        by_node = api->OpenClusterNode(there, wide("N0"));
  HCHANGE port_by_name = port_of(named), port_by_node = port_of(there);
  split();
  cr_assert_eq(api->GetClusterNodeState(by_node), ClusterNodeStateUnknown);
  cr_assert_eq(api->GetLastError(), 1753);
  cr_assert_eq(api->PauseClusterNode(by_node), 1753);
  force();
  cr_assert_eq(api->GetClusterNodeState(by_node), ClusterNodeDown);
  cr_assert_eq(api->GetClusterNodeState(by_name), ClusterNodeUp);
  HGROUP lost = api->CreateClusterGroup(named, wide("Lost")),
         kept = api->CreateClusterGroup(there, wide("Kept"));
  cr_assert(tells(port_by_name, CLUSTER_CHANGE_GROUP_ADDED, "Lost") &&
            tells(port_by_name, 0, NULL));
  cr_assert(tells(port_by_node, CLUSTER_CHANGE_CLUSTER_RECONNECT, "LAB"));
  cr_assert(tells(port_by_node, CLUSTER_CHANGE_GROUP_ADDED, "Kept") &&
            tells(port_by_node, 0, NULL));
  heal();
  cr_assert(tells(port_by_name, CLUSTER_CHANGE_CLUSTER_RECONNECT, "LAB") &&
            tells(port_by_node, 0, NULL));
  cr_assert_eq(api->OnlineClusterGroup(lost, NULL), 5012);
  cr_assert_eq(api->OnlineClusterGroup(kept, NULL), 0);
  MUST("fault host N2 crash", "advance 1min");
  cr_assert_eq(api->GetClusterNodeState(by_node), ClusterNodeUp, "it reconnects");
  MUST("Stop-Cluster");
  cr_assert(api->OpenClusterGroup(named, wide("Kept")) == NULL && api->GetLastError() == 1753);
  cr_assert(api->CloseClusterNode(by_name) && api->CloseClusterNotifyPort(port_by_name));
}

/* --- configurations --- */

Test(sides, nodes_that_missed_the_same_share_a_copy, .init = open_lab, .fini = clusapi_lab_close) {
  static const struct {
    const char *line;
    uint32_t copies;
  } rows[] = {{"Stop-ClusterNode N3", 0},
              {"Stop-ClusterNode N2", 0},
              {"Add-ClusterGroup V0", 0}, /* refused */
              {"Add-ClusterGroup A", 1},
              {"Add-ClusterGroup B", 1},
              {"Stop-ClusterNode N1", 1},
              {"Remove-ClusterGroup A", 2},
              {"Start-ClusterNode N3 -Wait 60", 2},
              {"Remove-ClusterNode N2", 1},
              {"Start-ClusterNode N1 -Wait 60", 0}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    (void)typed(world, rows[i].line);
    cr_assert_eq(world->engine->copies.count, rows[i].copies, "%s", rows[i].line);
  }
}

Test(sides, every_property_with_a_field_is_configuration, .init = open_lab,
     .fini = clusapi_lab_close) {
  MUST("New-ClusterGroupSet S", "New-ClusterAffinityRule R -RuleType SameNode");
  struct cluster *block = engine_scratch_take();
#define OUTLASTS(object, field, type)                                                              \
  for (int value = 0; value < 2; value++) {                                                        \
    cluster_copy(block, world_cluster(world));                                                     \
    (object)->field = (type)value;                                                                 \
    configuration_alone(block);                                                                    \
    cr_assert((object)->field == (type)value, #field);                                             \
  }
#define CLUSTER_FIELD(id, field, type)       OUTLASTS(block, field, type)
#define NETWORK_FIELD(id, field, type)       OUTLASTS(cluster_network(block, 0), field, type)
#define GROUPSET_FIELD(id, field, type)      OUTLASTS(cluster_group_set(block, 0), field, type)
#define AFFINITY_RULE_FIELD(id, field, type) OUTLASTS(cluster_affinity_rule(block, 0), field, type)
#define GROUP_FIELD(id, field, type)         OUTLASTS(cluster_group(block, 0), field, type)
#define RESOURCE_FIELD(id, field, type)      OUTLASTS(cluster_resource(block, 0), field, type)
#include "model/properties/property_field.def"
  engine_scratch_release();
}

Test(sides, a_snapshot_is_read_whole_or_not_at_all, .init = open_lab, .fini = clusapi_lab_close) {
  cr_assert_eq(world_set_switch(world, (enum model_switch)0, 1), 0);
  struct cluster *block = engine_scratch_take();
  size_t size = snapshot_write(world_cluster(world), NULL, 0);
  uint8_t *bytes = malloc(size);
  cr_assert_eq(snapshot_write(world_cluster(world), bytes, size), size);
  cluster_copy(block, world_cluster(world));
  for (size_t i = 0; i < size; i++) {
    cr_assert(!snapshot_read(block, bytes, i), "%zu of %zu bytes", i, size);
    bytes[i] ^= 0xFF;
    (void)snapshot_read(block, bytes, size); /* it stays within the bytes, as the sanitizers see */
    bytes[i] ^= 0xFF;
  }
  cr_assert(snapshot_read(block, bytes, size) && cluster_derive_members(block));
  cr_assert_eq(digest_cluster(block), digest_cluster(world_cluster(world)));
  engine_scratch_release();
  free(bytes);
}

/* --- what always holds --- */

static void violates(struct world *broken, const char *sentence) {
  const char *found = view_blocks_find_violation(broken->engine);
  cr_assert(found != NULL && strstr(found, sentence) != NULL, "%s", sentence);
  cr_assert(world_digest(broken) != world_digest(world), "%s", sentence);
  cr_assert(world_restore(broken, world) && world_digest(broken) == world_digest(world));
}

/* QRM-006 */
Test(sides, what_cannot_be_is_found, .init = open_lab, .fini = clusapi_lab_close) {
  split();
  force();
  struct world *broken = world_copy(world);
  struct cluster *forced = broken->engine->views[1].cluster;
  cr_assert(view_blocks_find_violation(broken->engine) == NULL);
  forced->epoch = 0;
  violates(broken, "only where one was forced");
  cluster_vm(forced, 0)->state = VM_ENABLED;
  violates(broken, "at most one side executes");
  cluster_vm(forced, 0)->reserved = false;
  violates(broken, "has it reserved");
  forced->elsewhere = 0;
  violates(broken, "a host belongs to one view");
  cluster_node(forced, 3)->copy = 9;
  violates(broken, "that a node left with");
  world_destroy(broken);
}

/* --- whatever is done in whatever order --- */

/* Each # becomes a digit from 0 to 3. */
static void random_line(uint64_t *fate, char line[80]) {
  static const char *const forms[] = {
      "Start-ClusterNode N# -ForceQuorum",
      "Start-ClusterNode N# -ForceQuorum",
      "Start-ClusterNode N#",
      "Stop-ClusterNode N# -Wait 0",
      "fault host N# crash for=1#0s",
      "fault service N# crash for=1#0s",
      "fault link N# N# for=1#0s",
      "fault link N# N# mended",
      "fault partition N0,N1 N2,N3",
      "fault partition N0,N1,N2 N3 for=1#0s",
      "fault storage N# lost for=1#s",
      "fault vm V# crash",
      "Move-ClusterVirtualMachineRole V# -Node N# -Wait 0 -Cluster N#",
      "Start-ClusterGroup V# -Wait 0 -Cluster N#",
      "Stop-ClusterGroup V# -Wait 0 -Cluster N#",
      "Add-ClusterGroup G# -Cluster N#",
      "Remove-ClusterGroup G# -Cluster N#",
      "Add-ClusterVirtualMachineRole V3 -Cluster N#",
      "advance 1#s",
      "advance 2#s",
      "advance 1##s",
      "advance 5s"};
  *fate = digest_number(*fate, 1);
  snprintf(line, 80, "%s", forms[*fate % (sizeof forms / sizeof forms[0])]);
  for (char *at = line; (at = strchr(at, '#')) != NULL;) {
    *fate = digest_number(*fate, 2);
    *at = (char)('0' + *fate % 4);
  }
}

static void repair_everything(void) {
  MUST("advance 10min", "fault partition N0,N1 N2,N3 mended", "advance 10min",
       "Start-Cluster -Wait 0", "advance 3h");
  for (uint32_t node = 0; node < 4; node++)
    cr_assert_eq(cluster_node(world_cluster(world), node)->state, NODE_UP);
  cr_assert(world_view_count(world) == 1 && world->engine->copies.count == 0);
}

Test(sides, a_copy_goes_the_same_way_and_all_heals) {
  uint32_t most_views = 0;
  for (uint64_t seed = 1; seed <= 40; seed++) {
    uint64_t fate = seed;
    open_lab();
    split();
    struct world *twin = world_copy(world);
    for (int i = 0; i < 60; i++) {
      char line[80];
      random_line(&fate, line);
      cr_assert(world_restore(twin, world));
      backend = sim_backend_open(twin);
      bool done = typed(twin, line);
      backend = sim_backend_open(world);
      cr_assert(typed(world, line) == done && world_digest(world) == world_digest(twin), "%s",
                line);
      world_check(world);
      most_views = world_view_count(world) > most_views ? world_view_count(world) : most_views;
    }
    repair_everything();
    world_destroy(twin);
    clusapi_lab_close();
  }
  cr_assert(most_views >= 3);
}
