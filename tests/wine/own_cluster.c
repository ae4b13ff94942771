/* A test on Windows that is built with nothing but the zip file and an SDK.  It chooses its cluster
 * as the tutorial's does with setenv(), and prints "as documented" if it gets that one. */
#include <wsfcsim.h> /* first, because it must need no other header */

#include <stdio.h>
#include <string.h>

#ifdef __MINGW32__ /* the clusapi.h of mingw-w64 10 does not compile */
void *WINAPI OpenCluster(LPCWSTR name);
void *WINAPI OpenClusterNode(void *cluster, LPCWSTR name);
#else
#include <clusapi.h>
#endif

/* The library gets the value as UTF-8, which is not this program's code page. */
#define SCENARIO L"cluster-\u00e9\u03a9.scn"

static int fail(const char *what) {
  printf("%s: %s\n", what, WsfcsimReason());
  return 1;
}

/* Microsoft's compilers use the UCRT, whose copy of the environment is not the library's. */
static BOOL set_with_ucrt(LPCWSTR name, LPCWSTR value) {
  typedef int __cdecl setter(LPCWSTR, LPCWSTR);
  setter *set = (setter *)(void *)GetProcAddress(LoadLibraryW(L"ucrtbase.dll"), "_wputenv_s");
  return set != NULL && set(name, value) == 0;
}

int main(void) {
  if (!CopyFileW(L"own-cluster.scn", SCENARIO, FALSE) ||
      !SetEnvironmentVariableW(L"WSFCSIM_SCENARIO", SCENARIO) ||
      !set_with_ucrt(L"WSFCSIM_DB", L"own-cluster.db"))
    return fail("preparing");
  if (OpenClusterNode(OpenCluster(NULL), L"HV1") == NULL ||
      WsfcsimRun("check group TestVM OwnerNode HV1") != 0)
    return fail("WSFCSIM_SCENARIO was ignored");
  FILE *database = fopen("own-cluster.db", "rb");
  if (database == NULL)
    return fail("WSFCSIM_DB was ignored");
  (void)fclose(database);
  char *resources = WsfcsimCommand("Get-ClusterResource");
  BOOL has_vm = strstr(resources, "Virtual Machine TestVM") != NULL;
  WsfcsimFree(resources);
  if (!has_vm)
    return fail("WsfcsimCommand() did not list the VM");
  puts("as documented");
  return 0;
}
