/* Finds a resource on which another one depends, by its type or class (sdk-api
 * resutilgetresourcedependency and its siblings). */
#include "model/state/status.h"
#include "sim/testing/resutils/local_memory.h"
#include "sim/testing/resutils/resapi.h"

struct provider_search {
  HCLUSTER cluster;
  LPCWSTR type; /* if NULL, the class counts */
  const CLUS_RESOURCE_CLASS_INFO *class_info;
  BOOL recurses;
  DWORD access;
};

static bool is_wanted(const struct provider_search *search, HRESOURCE resource) {
  CLUS_RESOURCE_CLASS_INFO info;
  if (search->type != NULL)
    return ResUtilResourceTypesEqual(search->type, resource);
  return search->class_info != NULL &&
         ClusterResourceControl(resource, NULL, CLUSCTL_RESOURCE_GET_CLASS_INFO, NULL, 0, &info,
                                sizeof info, NULL) == WIN32_SUCCESS &&
         info.rc == search->class_info->rc;
}

/* NOLINTNEXTLINE(misc-no-recursion): dependencies have no cycles, and a group is small */
static HRESOURCE find(const struct provider_search *search, HRESOURCE dependent) {
  HRESENUM providers = ClusterResourceOpenEnum(dependent, CLUSTER_RESOURCE_ENUM_DEPENDS);
  HRESOURCE found = NULL;
  if (providers == NULL)
    return NULL;
  for (DWORD i = 0; found == NULL; i++) {
    WCHAR name[RESOURCE_NAME_UNITS_MAX + 1];
    DWORD type = 0, units = sizeof name / sizeof name[0];
    if (ClusterResourceEnum(providers, i, &type, name, &units) != WIN32_SUCCESS)
      break;
    HRESOURCE provider = OpenClusterResourceEx(search->cluster, name, search->access, NULL);
    if (provider == NULL)
      continue;
    found = is_wanted(search, provider) ? provider
            : search->recurses          ? find(search, provider)
                                        : NULL;
    if (found != provider)
      (void)CloseClusterResource(provider);
  }
  (void)ClusterResourceCloseEnum(providers);
  if (found == NULL)
    SetLastError(WIN32_RESOURCE_NOT_FOUND);
  return found;
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByNameEx(HCLUSTER cluster, HANDLE self, LPCWSTR type,
                                                      BOOL recurses, DWORD access) {
  return find(&(struct provider_search){cluster, type, NULL, recurses, access}, self);
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByName(HCLUSTER cluster, HANDLE self, LPCWSTR type,
                                                    BOOL recurses) {
  return ResUtilGetResourceDependencyByNameEx(cluster, self, type, recurses, GENERIC_ALL);
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByClassEx(HCLUSTER cluster, HANDLE self,
                                                       PCLUS_RESOURCE_CLASS_INFO class_info,
                                                       BOOL recurses, DWORD access) {
  return find(&(struct provider_search){cluster, NULL, class_info, recurses, access}, self);
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByClass(HCLUSTER cluster, HANDLE self,
                                                     PCLUS_RESOURCE_CLASS_INFO class_info,
                                                     BOOL recurses) {
  return ResUtilGetResourceDependencyByClassEx(cluster, self, class_info, recurses, GENERIC_ALL);
}

HRESOURCE WINAPI ResUtilGetResourceDependencyEx(HANDLE self, LPCWSTR type, DWORD access) {
  HCLUSTER cluster = GetClusterFromResource(self);
  if (cluster == NULL)
    return NULL;
  HRESOURCE found = ResUtilGetResourceDependencyByNameEx(cluster, self, type, 0, access);
  (void)CloseCluster(cluster);
  if (found == NULL)
    SetLastError(WIN32_RESOURCE_NOT_FOUND);
  return found;
}

HRESOURCE WINAPI ResUtilGetResourceDependency(HANDLE self, LPCWSTR type) {
  return ResUtilGetResourceDependencyEx(self, type, GENERIC_ALL);
}
