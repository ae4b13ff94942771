/* A function that creates an object creates nothing if the program cannot get a handle for it. */
#include <clusapi.h>
#include <stdio.h>
#include <wsfcsim.h>

enum { KINDS = 4 };

static void *create(int kind, HCLUSTER cluster, HGROUP role) {
  switch (kind) {
  case 0:
    return CreateClusterGroup(cluster, u"New");
  case 1:
    return CreateClusterResource(role, u"New", u"Generic Service", 0);
  case 2:
    return CreateClusterGroupSet(cluster, u"New");
  default:
    return AddClusterNode(cluster, u"NEW", NULL, NULL);
  }
}

int main(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  HGROUP role = OpenClusterGroup(cluster, u"SQL01"), spare[KINDS];
  int failures = WsfcsimRun("host NEW memory=8GiB") != ERROR_SUCCESS;
  for (int kind = 0; kind < KINDS; kind++)
    spare[kind] = OpenClusterGroup(cluster, u"SQL01");
  for (int kind = 0; kind < KINDS; kind++) {
    while (OpenClusterGroup(cluster, u"SQL01") != NULL)
      continue;
    DWORD without = create(kind, cluster, role) == NULL ? GetLastError() : ERROR_SUCCESS;
    (void)CloseClusterGroup(spare[kind]);
    DWORD with = create(kind, cluster, role) == NULL ? GetLastError() : ERROR_SUCCESS;
    printf("kind %d: %u without a free handle, and then %u\n", kind, (unsigned)without,
           (unsigned)with);
    failures += without != ERROR_NOT_ENOUGH_MEMORY || with != ERROR_SUCCESS;
  }
  return failures == 0 ? 0 : 1;
}
