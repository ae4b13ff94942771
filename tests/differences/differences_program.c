/* A ClusAPI program that meets differences from Windows, and prints its record of gaps. */
#include <clusapi.h>
#include <stdio.h>
#include <wsfcsim.h>

static DWORD set_site_assignment(HCLUSTER cluster, DWORD value) {
  HKEY root = GetClusterKey(cluster, KEY_ALL_ACCESS);
  DWORD status = ClusterRegSetValue(root, u"AutoAssignNodeSite", REG_DWORD, (const BYTE *)&value,
                                    sizeof value);
  (void)ClusterRegCloseKey(root);
  return status;
}

static void create_second_cluster(void) {
  LPCWSTR node = u"OTHER1";
  CLUSTER_IP_ENTRY address = {.lpszIpAddress = u"2001:db8::1", .dwPrefixLength = 64};
  CREATE_CLUSTER_CONFIG config = {.dwVersion = CLUSAPI_VERSION_WINDOWSBLUE,
                                  .lpszClusterName = u"OTHER",
                                  .cNodes = 1,
                                  .ppszNodeNames = &node,
                                  .cIpEntries = 1,
                                  .pIpEntries = &address,
                                  .managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO};
  WsfcsimFree(WsfcsimCommand("host OTHER1 memory=8GiB"));
  if (CreateCluster(&config, NULL, NULL) == NULL)
    printf("CreateCluster: %u\n", (unsigned)GetLastError());
}

int main(void) {
  DWORD state = 0;
  HCLUSTER local = OpenCluster(NULL), remote = OpenCluster(u"NODE1");
  HGROUP group = OpenClusterGroup(local, u"Cluster Group");
  HNODE node = OpenClusterNode(remote, u"NODE1");
  HRESOURCE name = OpenClusterResource(local, u"Cluster Name");
  /* Only the second of these writes is a gap. */
  if (set_site_assignment(local, 0) != ERROR_SUCCESS ||
      set_site_assignment(local, 1) != ERROR_SUCCESS ||
      set_site_assignment(local, 1) != ERROR_SUCCESS)
    return 2;
  (void)SetClusterGroupNodeList(group, 1, &node);
  (void)GetNodeClusterState(u"NOBODY", &state);
  (void)SetClusterQuorumResource(name, u"Q:\\Cluster", CLUS_NODE_MAJORITY_QUORUM);
  HREGBATCH batch = NULL;
  (void)ClusterRegCreateBatch(GetClusterKey(local, KEY_ALL_ACCESS), &batch);
  (void)ClusterRegBatchAddCommand(batch, CLUSREG_CONDITION_NOT_EXISTS, u"Leader", 0, NULL, 0);
  create_second_cluster();
  (void)SetClusterName(local, u"RENAMED");
  WsfcsimFree(WsfcsimCommand("Suspend-ClusterNode NODE1"));
  WsfcsimFree(WsfcsimCommand("undo")); /* on a server, this replays the calls */
  char *gaps = WsfcsimGaps();
  puts(gaps != NULL ? gaps : "");
  WsfcsimFree(gaps);
  return 0;
}
