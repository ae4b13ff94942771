/* What the library must leave to its process.  Usage: guest LIBRARY unload | unload-at-exit | gap |
 * signal | unset-bytes.  It loads the library itself, so that it can also unload it. */
#include "sim/clusapi/sdk/clusapi.h"
#include <dlfcn.h>
#include <malloc.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void *library;

#define CALL(name, ...) ((__typeof__(name) *)find(#name))(__VA_ARGS__)

static void (*find(const char *name))(void) {
  void (*function)(void) = NULL;
  void *address = dlsym(library, name);
  memcpy(&function, &address, sizeof function);
  return function;
}

static HCHANGE open_port(HCLUSTER cluster) {
  return CALL(CreateClusterNotifyPort, INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_NODE_ADDED, 0);
}

/* Creating the group fails in a cluster that has it already.  The event starts a thread. */
static void *use_new_cluster(void *name) {
  HANDLE event = NULL;
  HCLUSTER cluster = CALL(OpenCluster, NULL);
  if (CALL(CreateClusterGroup, cluster, name) == NULL ||
      CALL(GetNotifyEventHandle, open_port(cluster), &event) != ERROR_SUCCESS)
    exit(1);
  return NULL;
}

static size_t allocated_bytes(void) {
  struct mallinfo2 heap = mallinfo2();
  return heap.uordblks + heap.hblkhd;
}

static int load_and_unload(const char *path) {
  for (int round = 0; round < 3; round++) {
    pthread_t thread;
    library = dlopen(path, RTLD_NOW);
    use_new_cluster(u"First");
    if (pthread_create(&thread, NULL, use_new_cluster, u"Second") != 0)
      return 2;
    pthread_join(thread, NULL);
    size_t loaded = allocated_bytes();
    dlclose(library);
    if (allocated_bytes() > loaded / 10)
      return printf("%zu of %zu bytes are still allocated\n", allocated_bytes(), loaded), 1;
  }
  return 0;
}

static void unload(void) {
  dlclose(library);
}

/* The handler is older than the library's own, so it runs when the exit has been noticed. */
static int unload_at_exit(void) {
  return atexit(unload) != 0 || CALL(OpenCluster, NULL) == NULL;
}

static void *listen_for_ever(void *port) {
  for (;;) {
    WCHAR name[256];
    DWORD units = 256, change = 0;
    DWORD_PTR key = 0;
    CALL(GetClusterNotify, port, &key, &change, name, &units, 1000);
  }
  return NULL;
}

static int meet_gap_beside_listener(void) {
  pthread_t thread;
  HCLUSTER cluster = CALL(OpenCluster, NULL);
  CALL(BackupClusterDatabase, cluster, u"C:\\Backup");
  return pthread_create(&thread, NULL, listen_for_ever, open_port(cluster));
}

static HCHANGE global_port;

static void close_global_port(void) {
  if (!CALL(CloseClusterNotifyPort, global_port))
    _Exit(1);
}

static void exit_by_signal(int number) {
  exit(number != SIGTERM); /* NOLINT(bugprone-signal-handler): many programs do so */
}

static int wait_for_signal(void) {
  WCHAR name[256];
  DWORD units = 256, change = 0;
  DWORD_PTR key = 0;
  (void)atexit(close_global_port);
  (void)signal(SIGTERM, exit_by_signal);
  global_port = open_port(CALL(OpenCluster, NULL));
  (void)fputs("waiting\n", stderr);
  CALL(GetClusterNotify, global_port, &key, &change, name, &units, INFINITE);
  return 1;
}

/* The padding of a filter, the size of no buffer, and the end of an input are not set. */
static int pass_unset_bytes(void) {
  NOTIFY_FILTER_AND_TYPE filter;
  WCHAR node[64];
  DWORD units, type;
  filter.dwObjectType = CLUSTER_OBJECT_TYPE_GROUP;
  filter.FilterFlags = CLUSTER_CHANGE_GROUP_STATE_V2;
  memcpy(node, u"NODE2", sizeof u"NODE2");
  HCLUSTER cluster = CALL(OpenCluster, NULL);
  if (CALL(CreateClusterNotifyPortV2, INVALID_HANDLE_VALUE, cluster, &filter, 1, 0) == NULL)
    return 1;
  HRESOURCE vm = CALL(OpenClusterResource, cluster, u"Virtual Machine SQL01");
  HCLUSENUM nodes = CALL(ClusterOpenEnum, cluster, CLUSTER_ENUM_NODE);
  return CALL(ClusterEnum, nodes, 0, &type, NULL, &units) != ERROR_SUCCESS ||
         CALL(ClusterResourceControl, vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, node,
              sizeof node, NULL, 0, NULL) != ERROR_SUCCESS;
}

int main(int count, char **arguments) {
  if (count != 3)
    return 2;
  if (strcmp(arguments[2], "unload") == 0)
    return load_and_unload(arguments[1]);
  library = dlopen(arguments[1], RTLD_NOW);
  if (strcmp(arguments[2], "unload-at-exit") == 0)
    return unload_at_exit();
  if (strcmp(arguments[2], "gap") == 0)
    return meet_gap_beside_listener();
  if (strcmp(arguments[2], "signal") == 0)
    return wait_for_signal();
  return pass_unset_bytes();
}
