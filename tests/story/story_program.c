/* Programs whose stories story.sh reads.  Usage: story_program NAME [ARGUMENT...] */
#include <clusapi.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>
#include <wsfcsim.h>

#define VM u"Virtual Machine SQL01"

static HCLUSTER cluster;

static DWORD start(LPCWSTR resource, const void *node, DWORD size) {
  return ClusterResourceControl(OpenClusterResource(cluster, resource), NULL,
                                CLUSCTL_RESOURCE_VM_START_MIGRATION, (void *)node, size, NULL, 0,
                                NULL);
}

static void migrate(LPCWSTR resource, const void *node, DWORD size) {
  unsigned status = start(resource, node, size);
  int number = errno;
  printf("status %u, last error %u, errno %d\n", status, (unsigned)GetLastError(), number);
  if (WsfcsimRun("await group SQL01 OwnerNode NODE2 within 1min") != 0)
    puts(WsfcsimReason());
}

static long kilobytes_used(void) {
  struct rusage usage;
  return getrusage(RUSAGE_SELF, &usage) == 0 ? usage.ru_maxrss : 0;
}

/* Each round makes five calls, of which one fails.  Returns whether memory has stayed the same. */
static int poll_migration(long rounds) {
  long before = 0;
  (void)start(VM, u"NODE2", 12);
  for (long i = 0; i < rounds; i++) {
    WCHAR owner[16];
    DWORD units = 16;
    HGROUP group = OpenClusterGroup(cluster, u"SQL01");
    (void)GetClusterGroupState(group, owner, &units);
    (void)CloseClusterGroup(group);
    (void)OpenClusterNode(cluster, u"NODE3");
    (void)WsfcsimRun("advance 1ms");
    before = i == rounds / 2 ? kilobytes_used() : before;
  }
  return kilobytes_used() - before < 512;
}

static void drain(void) {
  printf("status %u\n", (unsigned)PauseClusterNodeEx(OpenClusterNode(cluster, u"H1"), 1, 0, NULL));
  for (int i = 0; WsfcsimRun("check node H1 DrainStatus Completed") != 0 && i < 2000; i++) {
    for (int vm = 1; vm <= 400; vm += 9) {
      WCHAR name[] = u"VM000", owner[16];
      DWORD units = 16;
      for (int digit = 4, rest = vm; rest > 0; digit--, rest /= 10)
        name[digit] = (WCHAR)('0' + rest % 10);
      HGROUP group = OpenClusterGroup(cluster, name);
      (void)GetClusterGroupState(group, owner, &units);
      (void)CloseClusterGroup(group);
    }
    (void)WsfcsimRun("advance 10s");
  }
}

static void make_other_mistakes(void) {
  HGROUP group = OpenClusterGroup(cluster, u"SQL01");
  DWORD live = 4, units = 2;
  WCHAR owner[2];
  (void)OpenClusterGroup(cluster, u"a\n\x1B[2Jb");
  (void)OpenClusterGroup(cluster, (LPCWSTR)(const void *)"SQL01\0\0");
  (void)OnlineClusterResource((HRESOURCE)(void *)group);
  (void)GetClusterGroupState(group, owner, &units);
  (void)MoveClusterGroupEx(group, NULL, 0, (BYTE *)&live, sizeof live);
  (void)BackupClusterDatabase(cluster, u"C:\\");
  (void)ClusterGetEnumCount(ClusterOpenEnum(cluster, CLUSTER_ENUM_NODE));
  (void)CloseClusterGroup(group);
  (void)OfflineClusterGroup(group);
  HCHANGE port =
      CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_NODE_STATE, 0);
  (void)GetClusterNotify(port, &(DWORD_PTR){0}, &(DWORD){0}, owner, &units, 200);
}

static bool keep_apart(void) {
  return WsfcsimRun("Stop-ClusterGroup SQL01") == 0 &&
         WsfcsimRun("vm SQL02 on NODE1 memory=1GiB") == 0 &&
         WsfcsimRun("Add-ClusterVirtualMachineRole SQL02") == 0 &&
         WsfcsimRun("(Get-Cluster).ClusterEnforcedAntiAffinity = 1") == 0 &&
         WsfcsimRun("(Get-ClusterGroup SQL01).AntiAffinityClassNames = 'SQL'") == 0 &&
         WsfcsimRun("(Get-ClusterGroup SQL02).AntiAffinityClassNames = 'SQL'") == 0;
}

static void make_mistake(const char *name) {
  if (strcmp(name, "narrow") == 0)
    migrate(VM, "NODE2", sizeof "NODE2");
  else if (strcmp(name, "characters") == 0)
    migrate(VM, u"NODE2", 6);
  else if (strcmp(name, "wchar") == 0)
    migrate(VM, U"NODE2", sizeof U"NODE2");
  else if (strcmp(name, "owner") == 0)
    migrate(VM, u"NODE1", 12);
  else if (strcmp(name, "role") == 0)
    migrate(u"SQL01", u"NODE2", 12);
  else if (strcmp(name, "configuration") == 0)
    migrate(u"Virtual Machine Configuration SQL01", u"NODE2", 12);
  else if (strcmp(name, "full") == 0 && WsfcsimRun("fault memory NODE2 taken=63GiB") == 0)
    migrate(VM, u"NODE2", 12);
  else if (strcmp(name, "others") == 0)
    make_other_mistakes();
  else if (strcmp(name, "apart") == 0 && keep_apart())
    (void)OnlineClusterGroup(OpenClusterGroup(cluster, u"SQL01"), NULL);
  if (strcmp(name, "back") == 0) {
    migrate(VM, u"NODE2", 12);
    migrate(VM, u"NODE1", 12);
  }
}

int main(int count, char **words) {
  const char *name = count > 1 ? words[1] : "";
  cluster = OpenCluster(NULL);
  make_mistake(name);
  if (strcmp(name, "poll") == 0 && count > 2)
    return !poll_migration(strtol(words[2], NULL, 10));
  if (strcmp(name, "drain") == 0)
    drain();
  if (strcmp(name, "exit") == 0) /* as Criterion ends a test that has failed */
    _exit(start(VM, u"NODE2", 12) != ERROR_SUCCESS);
  for (int i = 2; strcmp(name, "lines") == 0 && i < count; i++)
    printf("status %u\n", (unsigned)WsfcsimRun(words[i]));
  char *now = WsfcsimCommand("Get-ClusterGroup");
  puts(now);
  WsfcsimFree(now);
  return 0;
}
