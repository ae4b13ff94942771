/* Old versions of functions, for programs linked before a structure grew. Symbol versioning selects
 * them (packaging/clusapi_library.cmake). */
#include "sim/clusapi/sdk/clusapi.h"
#include <stddef.h>
#include <string.h>

#ifdef __ELF__
HCLUSTER create_cluster_1(const void *config, PCLUSTER_SETUP_PROGRESS_CALLBACK callback,
                          PVOID context);

/* The structure ended with fEmptyCluster. */
HCLUSTER create_cluster_1(const void *config, PCLUSTER_SETUP_PROGRESS_CALLBACK callback,
                          PVOID context) {
  CREATE_CLUSTER_CONFIG whole = {.dwVersion = 0};
  if (config != NULL)
    memcpy(&whole, config, offsetof(CREATE_CLUSTER_CONFIG, managementPointType));
  return CreateCluster(config != NULL ? &whole : NULL, callback, context);
}
__asm__(".symver create_cluster_1, CreateCluster@CLUSAPI_1");
#endif
