/* Follows a live migration on a port, in one of several arrangements of threads.
 * Usage: listening_threads alone | joined | infinite | timed | lines */
#include <clusapi.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <wsfcsim.h>

static HRESOURCE vm;
static HCHANGE port;
static DWORD milliseconds = INFINITE;
static atomic_bool has_heard;

static DWORD await_change(void) {
  WCHAR name[256];
  DWORD units = 256;
  DWORD change = 0;
  DWORD_PTR key = 0;
  return GetClusterNotify(port, &key, &change, name, &units, milliseconds);
}

static bool has_arrived(void) {
  WCHAR owner[64] = {0};
  DWORD units = 64;
  return GetClusterResourceState(vm, owner, &units, NULL, NULL) == ClusterResourceOnline &&
         memcmp(owner, u"NODE2", sizeof u"NODE2") == 0;
}

static void *await_arrival(void *nothing) {
  while (!has_arrived() && await_change() == ERROR_SUCCESS)
    continue;
  return nothing;
}

static void *listen_until_closed(void *nothing) {
  for (DWORD status = 0; status == ERROR_SUCCESS || status == WAIT_TIMEOUT;) {
    status = await_change();
    has_heard = true;
  }
  return nothing;
}

static void poll_beside_listener(void) {
  do
    nanosleep(&(struct timespec){.tv_nsec = 20000000}, NULL);
  while (!has_heard || !has_arrived());
  nanosleep(&(struct timespec){.tv_nsec = 100000000}, NULL);
  (void)has_arrived();
  CloseClusterNotifyPort(port);
}

/* The listener still waits when the program ends, so this thread makes no call of ClusAPI. */
static int check_beside_listener(void) {
  do
    nanosleep(&(struct timespec){.tv_nsec = 20000000}, NULL);
  while (!has_heard || WsfcsimRun("check role SQL01 OwnerNode NODE2") != 0);
  nanosleep(&(struct timespec){.tv_nsec = 100000000}, NULL);
  return (int)WsfcsimRun("check role SQL01 OwnerNode NODE2");
}

int main(int argc, char **argv) {
  WsfcsimDriveClock(TRUE); /* or the migration would take real time */
  HCLUSTER cluster = OpenCluster(NULL);
  pthread_t thread;
  vm = OpenClusterResource(cluster, u"Virtual Machine SQL01");
  port = CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_RESOURCE_STATE, 0);
  if (argc != 2 || ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, u"NODE2",
                                          sizeof u"NODE2", NULL, 0, NULL) != ERROR_SUCCESS)
    return 2;
  bool is_joined = strcmp(argv[1], "joined") == 0;
  milliseconds = strcmp(argv[1], "timed") == 0 ? 1000 : INFINITE;
  if (strcmp(argv[1], "alone") == 0) {
    (void)await_arrival(NULL);
  } else {
    if (pthread_create(&thread, NULL, is_joined ? await_arrival : listen_until_closed, NULL) != 0)
      return 2;
    if (strcmp(argv[1], "lines") == 0)
      _Exit(check_beside_listener());
    if (!is_joined)
      poll_beside_listener();
    pthread_join(thread, NULL);
  }
  return has_arrived() ? 0 : 1;
}
