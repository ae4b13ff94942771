/* Makes the calls that older levels lack, and registers filters.  Each must record exactly the gap
 * that is named here, or none.  Usage: calls_program YEAR, where YEAR is that of the level, and
 * 2013 stands for 2012 R2.  The cluster is that of commands.sh. */
#include <clusapi.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wsfcsim.h>

#define UNSENT "a filter for a notification that is never sent"

static HCLUSTER cluster;
static long year;
static int failures;

/* `name` is NULL if there must be no gap. */
static void expect_gap(const char *call, const char *name) {
  char quoted[256];
  char *gaps = WsfcsimGaps();
  gaps[strcspn(gaps, "]")] = '\0'; /* what follows the list of values repeats them */
  const char *first = strstr(gaps, "\"Kind\":\"");
  (void)snprintf(quoted, sizeof quoted, "\"Name\":\"%s\",\"Count\":1,", name != NULL ? name : "");
  bool is_right = name == NULL ? first == NULL
                               : strstr(gaps, quoted) != NULL && !strstr(first + 1, "\"Kind\":\"");
  if (!is_right) {
    printf("%s: expected %s, got %s\n", call, name != NULL ? name : "no gap", gaps);
    failures++;
  }
  WsfcsimFree(gaps);
  (void)WsfcsimRun("advance 2min");
  (void)WsfcsimRun("clear gaps");
}

#define GAP(call, name)         ((void)(call), expect_gap(#call, name))
#define FROM(first, call, name) GAP(call, year < (first) ? "too new for the level: " name : NULL)

/* --- releases --- */

static HREGREADBATCH new_read_batch(void) {
  HREGREADBATCH batch = NULL;
  (void)ClusterRegCreateReadBatch(GetClusterKey(cluster, KEY_READ), &batch);
  return batch;
}

static void call_plain_functions(HNODE node, HGROUP group, HRESOURCE resource) {
  GAP(PauseClusterNode(node), NULL);
  GAP(ResumeClusterNode(node), NULL);
  GAP(OnlineClusterGroup(group, NULL), NULL);
  GAP(MoveClusterGroup(group, NULL), NULL);
  GAP(OfflineClusterGroup(group), NULL);
  GAP(OnlineClusterResource(resource), NULL);
  GAP(OfflineClusterResource(resource), NULL);
  GAP(ChangeClusterResourceGroup(resource, group), NULL);
  GAP(CreateClusterGroup(cluster, u"Plain"), NULL);
  GAP(ClusterOpenEnumEx(cluster, CLUSTER_ENUM_NODE, NULL), NULL);
}

static void call_functions_of_2012(HNODE node, HGROUP group, HRESOURCE resource) {
  HREGREADBATCHREPLY reply = NULL;
  FROM(2012, PauseClusterNodeEx(node, FALSE, 0, NULL), "PauseClusterNodeEx");
  FROM(2012, ResumeClusterNodeEx(node, DoNotFailbackGroups, 0), "ResumeClusterNodeEx");
  FROM(2012, CreateClusterGroupEx(cluster, u"Ex", NULL), "CreateClusterGroupEx");
  FROM(2012, OnlineClusterGroupEx(group, NULL, 0, NULL, 0), "OnlineClusterGroupEx");
  FROM(2012, RestartClusterResource(resource, 0), "RestartClusterResource");
  FROM(2012, MoveClusterGroupEx(group, NULL, 0, NULL, 0), "MoveClusterGroupEx");
  FROM(2012, CancelClusterGroupOperation(group, 0), "CancelClusterGroupOperation");
  FROM(2012, OfflineClusterGroupEx(group, 0, NULL, 0), "OfflineClusterGroupEx");
  FROM(2012, OnlineClusterResourceEx(resource, 0, NULL, 0), "OnlineClusterResourceEx");
  FROM(2012, OfflineClusterResourceEx(resource, 0, NULL, 0), "OfflineClusterResourceEx");
  FROM(2012, ClusterGroupOpenEnumEx(cluster, NULL, 0, NULL, 0, 0), "ClusterGroupOpenEnumEx");
  FROM(2012, ClusterResourceOpenEnumEx(cluster, NULL, 0, NULL, 0, 0), "ClusterResourceOpenEnumEx");
  FROM(2012, ClusterRegCloseReadBatch(new_read_batch(), &reply), "ClusterRegCloseReadBatch");
  /* The status 120 is the only gap. */
  GAP(MoveClusterGroupEx(group, NULL, CLUSAPI_GROUP_MOVE_QUEUE_ENABLED, NULL, 0),
      year < 2012 ? "MoveClusterGroupEx" : NULL);
}

static void call_functions_of_2016(HGROUP group) {
  HREGREADBATCHREPLY reply = NULL;
  HCHANGE port = NULL;
  FROM(2012, port = CreateClusterNotifyPortV2(INVALID_HANDLE_VALUE, cluster, NULL, 0, 0),
       "CreateClusterNotifyPortV2");
  FROM(2016, RegisterClusterResourceTypeNotifyV2(port, cluster, 2, u"Generic Service", 0),
       "RegisterClusterResourceTypeNotifyV2");
  FROM(2016, ClusterRegCloseReadBatchEx(new_read_batch(), 0, &reply), "ClusterRegCloseReadBatchEx");
  FROM(2016, OpenClusterGroupSet(cluster, u"None"), "OpenClusterGroupSet");
  FROM(2016, ClusterRemoveGroupFromGroupSet(group), "ClusterRemoveGroupFromGroupSet");
  FROM(2016, ClusterGroupSetOpenEnum(cluster), "ClusterGroupSetOpenEnum");
}

static void call_functions_of_2022(HGROUP group, HRESOURCE resource) {
  FROM(2022, ChangeClusterResourceGroupEx(resource, group, 0), "ChangeClusterResourceGroupEx");
  FROM(2022, ClusterRemoveAffinityRule(cluster, u"R"), "ClusterRemoveAffinityRule");
  FROM(2022, ClusterAddGroupToAffinityRule(cluster, u"R", group), "ClusterAddGroupToAffinityRule");
  FROM(2022, ClusterRemoveGroupFromAffinityRule(cluster, u"R", group),
       "ClusterRemoveGroupFromAffinityRule");
  FROM(2022, ClusterAffinityRuleControl(cluster, u"R", NULL, 0x09000039, NULL, 0, NULL, 0, NULL),
       "ClusterAffinityRuleControl");
  FROM(2022, ClusterControl(cluster, NULL, 0x07002DDD, NULL, 0, NULL, 0, NULL),
       "CLUSCTL_CLUSTER_ENUM_AFFINITY_RULE_NAMES");
}

static void use_flags_of_2022(HNODE node, HGROUP group, HRESOURCE resource) {
  FROM(2022, OnlineClusterResourceEx(resource, 0x20, NULL, 0),
       "CLUSAPI_RESOURCE_ONLINE_IGNORE_AFFINITY_RULE");
  FROM(2022, OnlineClusterGroupEx(group, NULL, 8, NULL, 0),
       "CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE");
  FROM(2022, OnlineClusterGroupEx(group, node, 8, NULL, 0),
       "CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE");
  FROM(2022, MoveClusterGroupEx(group, NULL, 0x20, NULL, 0),
       "CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE");
}

static void send_codes_of_live_migration(void) {
  HRESOURCE vm = OpenClusterResource(cluster, u"Virtual Machine WEB");
  WCHAR node[] = u"B";
  GAP(ClusterResourceControl(vm, NULL, 0x01600004, node, sizeof node, NULL, 0, NULL), NULL);
  GAP(ClusterResourceControl(vm, NULL, 0x01600008, NULL, 0, NULL, 0, NULL), NULL);
}

/* --- filters --- */

static void require(bool is_accepted, DWORD type, LONGLONG flags) {
  if (is_accepted)
    return;
  printf("the filter 0x%llX of type %u was refused\n", (long long)flags, (unsigned)type);
  failures++;
}

/* The type 0 is the first interface.  Without a handle, the filter is given to the new port. */
static void watch(DWORD type, LONGLONG flags, HANDLE handle) {
  NOTIFY_FILTER_AND_TYPE filter = {.dwObjectType = type, .FilterFlags = flags};
  HCHANGE port =
      type == 0
          ? CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, handle ? 0 : (DWORD)flags, 0)
          : CreateClusterNotifyPortV2(INVALID_HANDLE_VALUE, cluster, &filter, handle ? 0 : 1, 0);
  DWORD status = handle == NULL ? ERROR_SUCCESS
                 : type == 0    ? RegisterClusterNotify(port, (DWORD)flags, handle, 0)
                                : RegisterClusterNotifyV2(port, filter, handle, 0);
  require(port != NULL && status == ERROR_SUCCESS, type, flags);
  (void)CloseClusterNotifyPort(port);
}

/* Tries each flag of the mask by itself, and then the whole mask. */
static void watch_each_flag(DWORD type, DWORD mask, DWORD unsent) {
  char call[64];
  for (DWORD flag = 1; flag != 0 && flag <= mask; flag <<= 1) {
    (void)snprintf(call, sizeof call, "flag 0x%X of type %u", (unsigned)flag, (unsigned)type);
    watch(type, flag, NULL);
    expect_gap(call, (flag & unsent) != 0 ? UNSENT : NULL);
  }
  GAP(watch(type, mask, NULL), NULL);
}

static void watch_whole_cluster(void) {
  NOTIFY_FILTER_AND_TYPE all[] = {
      {CLUSTER_OBJECT_TYPE_QUORUM, CLUSTER_CHANGE_QUORUM_ALL_V2},
      {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_ALL_V2},
  };
  watch_each_flag(0, CLUSTER_CHANGE_ALL, 0x1F600020);
  watch_each_flag(CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_ALL_V2, 0x1010);
  watch_each_flag(CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_ALL_V2, 0);
  watch_each_flag(CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_ALL_V2, 0x100);
  watch_each_flag(CLUSTER_OBJECT_TYPE_RESOURCE_TYPE, CLUSTER_CHANGE_RESOURCE_TYPE_ALL_V2, 0x38);
  watch_each_flag(CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, CLUSTER_CHANGE_NETINTERFACE_ALL_V2, 0x1F);
  watch_each_flag(CLUSTER_OBJECT_TYPE_NETWORK, CLUSTER_CHANGE_NETWORK_ALL_V2, 1);
  watch_each_flag(CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_ALL_V2, 1);
  watch_each_flag(CLUSTER_OBJECT_TYPE_REGISTRY, CLUSTER_CHANGE_REGISTRY_ALL_V2, 1);
  watch_each_flag(CLUSTER_OBJECT_TYPE_SHARED_VOLUME, CLUSTER_CHANGE_SHARED_VOLUME_ALL_V2, 7);
  watch_each_flag(CLUSTER_OBJECT_TYPE_GROUPSET, CLUSTER_CHANGE_GROUPSET_ALL_V2, 0x1FF);
  GAP(watch(CLUSTER_OBJECT_TYPE_CLUSTER, 0x7FF, NULL), NULL); /* the masks of older SDKs */
  GAP(watch(CLUSTER_OBJECT_TYPE_RESOURCE, 0x3FF, NULL), NULL);
  GAP(watch(CLUSTER_OBJECT_TYPE_RESOURCE_TYPE, 0x1F, NULL), NULL);
  GAP(watch(0, CLUSTER_CHANGE_GROUP_STATE | CLUSTER_CHANGE_QUORUM_STATE, NULL), UNSENT);
  GAP(watch(CLUSTER_OBJECT_TYPE_AFFINITYRULE, 1, NULL), UNSENT);
  GAP(watch(CLUSTER_OBJECT_TYPE_QUORUM, 1, NULL), UNSENT);
  GAP(CreateClusterNotifyPortV2(INVALID_HANDLE_VALUE, cluster, all, 2, 0), NULL);
}

static void watch_handles(void) {
  HNETINTERFACE interface = OpenClusterNetInterface(cluster, u"A - LAN");
  HNETWORK network = OpenClusterNetwork(cluster, u"LAN");
  GAP(watch(0, CLUSTER_CHANGE_NETINTERFACE_STATE, interface), UNSENT);
  GAP(watch(CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, 0x1F, interface), UNSENT);
  GAP(watch(CLUSTER_OBJECT_TYPE_GROUPSET, 8, CreateClusterGroupSet(cluster, u"Set")), UNSENT);
  GAP(watch(0, CLUSTER_CHANGE_NETWORK_DELETED, network), UNSENT);
  GAP(watch(0, 0xB00000, network), NULL); /* all that a network can have */
  GAP(watch(0, 0xF0, GetClusterKey(cluster, KEY_READ)), NULL);
  GAP(watch(CLUSTER_OBJECT_TYPE_RESOURCE_TYPE, 2, cluster), NULL);
  for (DWORD type = CLUSTER_OBJECT_TYPE_QUORUM; type < CLUSTER_OBJECT_TYPE_GROUPSET; type++)
    GAP(watch(type, 1, cluster), UNSENT);
}

int main(int argc, char **argv) {
  year = argc == 2 ? strtol(argv[1], NULL, 10) : 0;
  cluster = OpenCluster(NULL);
  HNODE node = OpenClusterNode(cluster, u"C");
  HGROUP group = OpenClusterGroup(cluster, u"App");
  HRESOURCE resource = OpenClusterResource(cluster, u"Service");
  if (year == 0 || resource == NULL)
    return 2;
  expect_gap("building the cluster", NULL);
  call_plain_functions(node, group, resource);
  send_codes_of_live_migration();
  call_functions_of_2012(node, group, resource);
  call_functions_of_2016(group);
  call_functions_of_2022(group, resource);
  if (year >= 2012) {
    use_flags_of_2022(node, group, resource);
    FROM(2016, watch(CLUSTER_OBJECT_TYPE_GROUPSET, 0x1FF, NULL), "CLUSTER_OBJECT_TYPE_GROUPSET");
    FROM(2016, watch(12, CLUSTER_CHANGE_UPGRADE_ALL, NULL), "CLUSTER_OBJECT_TYPE_UPGRADE");
  }
  if (year == 2022) {
    watch_whole_cluster();
    watch_handles();
  }
  return failures > 0;
}
