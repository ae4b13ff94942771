/* Starts the live migration of SQL01 and cancels it, while a second thread listens for changes. */
#include <clusapi.h>
#include <pthread.h>
#include <stdio.h>
#include <time.h>

enum { NAME_UNITS = 256, PAUSE_NANOSECONDS = 100000000 };

/* The wait fails when the port is closed. */
static void *count_changes(void *port) {
  unsigned count = 0;
  for (;; count++) {
    WCHAR name[NAME_UNITS];
    DWORD units = NAME_UNITS;
    DWORD change = 0;
    DWORD_PTR key = 0;
    if (GetClusterNotify(port, &key, &change, name, &units, INFINITE) != ERROR_SUCCESS)
      break;
  }
  printf("the listener has heard of %u changes\n", count);
  return NULL;
}

int main(void) {
  WCHAR node[] = u"NODE2";
  HCLUSTER cluster = OpenCluster(NULL);
  HRESOURCE vm = OpenClusterResource(cluster, u"Virtual Machine SQL01");
  HCHANGE port =
      CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_RESOURCE_PROPERTY, 0);
  pthread_t listener;
  if (vm == NULL || port == NULL || pthread_create(&listener, NULL, count_changes, port) != 0)
    return 2;

  DWORD status = ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, node,
                                        sizeof node, NULL, 0, NULL);
  printf("start: status %u\n", (unsigned)status);
  nanosleep(&(struct timespec){.tv_nsec = PAUSE_NANOSECONDS}, NULL);
  status = ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION, NULL, 0, NULL, 0,
                                  NULL);
  printf("cancel: status %u\n", (unsigned)status);

  CloseClusterNotifyPort(port);
  pthread_join(listener, NULL);
  return status == ERROR_SUCCESS ? 0 : 1;
}
