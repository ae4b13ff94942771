/* Starts a live migration and waits.  The test kills the server, starts it again and sends a line.
 */
#include <clusapi.h>
#include <stdio.h>
#include <wsfcsim.h>

static DWORD wait_for_change(HCHANGE port) {
  WCHAR name[256];
  DWORD_PTR key = 0;
  DWORD filter = 0, units = 256;
  return GetClusterNotify(port, &key, &filter, name, &units, INFINITE);
}

int main(void) {
  WCHAR owner[64] = u"NODE2";
  DWORD units = 64;
  HCLUSTER cluster = OpenCluster(NULL);
  HRESOURCE vm = OpenClusterResource(cluster, u"Virtual Machine SQL01");
  (void)ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, owner,
                               sizeof u"NODE2", NULL, 0, NULL);
  HCHANGE port =
      CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_NODE_STATE, 0);
  puts("migrating");
  (void)fflush(stdout);
  DWORD waited = wait_for_change(port);
  (void)getchar();
  HGROUP group = OpenClusterGroup(OpenCluster(NULL), u"SQL01");
  DWORD old = OpenClusterGroup(cluster, u"SQL01") == NULL ? GetLastError() : 0;
  WsfcsimFree(WsfcsimCommand("await quiet within 2h"));
  if (GetClusterGroupState(group, owner, &units) != ClusterGroupOnline || !CloseCluster(cluster))
    return 1;
  printf("the wait gave %u, the old handle %u, and SQL01 is on NODE%c\n", waited, old,
         (char)owner[4]);
  return 0;
}
