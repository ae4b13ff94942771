/* Code under test with a time limit of 2 s, for a migration that takes longer.  A server that plays
 * the real cluster still jumps, so the limit must follow the hosts' clock with wsfcsim-real too. */
#include <windows.h>

#include <clusapi.h>
#include <stdio.h>
#include <wsfcsim.h>

enum { LIMIT_MS = 2000, WAIT_MS = 500, NAME_UNITS = 256 };

static void empty_port(HCHANGE port) {
  WCHAR name[NAME_UNITS];
  DWORD change = 0;
  DWORD_PTR key = 0;
  while (GetClusterNotify(port, &key, &change, name, &(DWORD){NAME_UNITS}, 0) == ERROR_SUCCESS)
    continue;
}

int main(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  HRESOURCE vm = OpenClusterResource(cluster, L"Virtual Machine SQL01");
  HCHANGE port =
      CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_RESOURCE_STATE, 0);
  HANDLE event = NULL;
  if (WsfcsimIsSimulated() || GetNotifyEventHandle(port, &event) != ERROR_SUCCESS ||
      ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, L"NODE2",
                             sizeof L"NODE2", NULL, 0, NULL) != ERROR_SUCCESS)
    return 2;
  for (ULONGLONG deadline = GetTickCount64() + LIMIT_MS; GetTickCount64() < deadline;)
    if (WaitForSingleObject(event, WAIT_MS) == WAIT_OBJECT_0)
      empty_port(port);
  puts(WsfcsimRun("check role SQL01 OwnerNode NODE1") == 0 ? "timed out" : WsfcsimReason());
  return 0;
}
