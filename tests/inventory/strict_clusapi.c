/* The simulator's library with two restrictions that a real cluster may have: the Open functions
 * without Ex are denied, and ClusterEnum lists the shared volumes of stretched.scn only when
 * it is asked for shared volumes. */
#include "sim/clusapi/sdk/clusapi.h"
#include <dlfcn.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#define DENIED(type, function)                                                                     \
  type function(HCLUSTER cluster, LPCWSTR name) {                                                  \
    (void)cluster;                                                                                 \
    (void)name;                                                                                    \
    SetLastError(ERROR_ACCESS_DENIED);                                                             \
    return NULL;                                                                                   \
  }
DENIED(HGROUP, OpenClusterGroup)
DENIED(HRESOURCE, OpenClusterResource)
DENIED(HNODE, OpenClusterNode)
DENIED(HNETWORK, OpenClusterNetwork)

static bool is_volume(DWORD type, LPCWSTR name) {
  static const WCHAR gold[] = u"Corp Gold", silver[] = u"Corp Silver";
  return (type == CLUSTER_ENUM_GROUP || type == CLUSTER_ENUM_RESOURCE) &&
         (memcmp(name, gold, sizeof gold) == 0 || memcmp(name, silver, sizeof silver) == 0);
}

DWORD ClusterEnum(HCLUSENUM list, DWORD index, LPDWORD type, LPWSTR name, LPDWORD units) {
  static DWORD (*real)(HCLUSENUM, DWORD, LPDWORD, LPWSTR, LPDWORD);
  const DWORD room = *units;
  if (real == NULL) {
    void *address = dlsym(dlopen("libclusapi.so.0", RTLD_LAZY), "ClusterEnum");
    if (address == NULL)
      abort();
    memcpy(&real, &address, sizeof address);
  }
  for (DWORD i = 0;; i++) {
    *units = room;
    DWORD status = real(list, i, type, name, units);
    if (status != ERROR_SUCCESS || (!is_volume(*type, name) && index-- == 0))
      return status;
  }
}
