/* On a server with the clock `virtual`, polling ends while the cluster waits for a restart, or has
 * yet to detect a crash. */
#include <clusapi.h>
#include <stdio.h>
#include <wsfcsim.h>

enum { POLLS_MAX = 5000 }; /* each takes 1 ms */

int main(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  HRESOURCE vm = OpenClusterResource(cluster, u"Virtual Machine SQL01");
  HNODE node = OpenClusterNode(cluster, u"NODE2");
  int restart = 0, detection = 0;
  (void)FailClusterResource(vm);
  while (restart < POLLS_MAX &&
         GetClusterResourceState(vm, NULL, NULL, NULL, NULL) != ClusterResourceOnline)
    restart++;
  (void)WsfcsimRun("advance 1h\nfault host NODE2 crash\nadvance 19s");
  while (detection < POLLS_MAX && GetClusterNodeState(node) == ClusterNodeUp)
    detection++;
  printf("%d polls until the restart, and %d until the detection\n", restart, detection);
  return restart > 0 && restart < POLLS_MAX && detection > 0 && detection < POLLS_MAX ? 0 : 1;
}
