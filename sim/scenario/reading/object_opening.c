#include "sim/scenario/reading/object_opening.h"
#include "model/state/status.h"

/* Older versions of Windows have only the function without Ex. */
#define OPEN(type, function, open)                                                                 \
  type function(const struct clusapi_table *api, HCLUSTER cluster, const WCHAR *name) {            \
    DWORD granted = 0;                                                                             \
    type handle = api->open##Ex(cluster, name, MAXIMUM_ALLOWED, &granted);                         \
    if (handle == NULL && api->GetLastError() == WIN32_CALL_NOT_IMPLEMENTED)                       \
      handle = api->open(cluster, name);                                                           \
    return handle;                                                                                 \
  }
OPEN(HNODE, object_open_node, OpenClusterNode)
OPEN(HGROUP, object_open_group, OpenClusterGroup)
OPEN(HRESOURCE, object_open_resource, OpenClusterResource)
OPEN(HNETWORK, object_open_network, OpenClusterNetwork)
OPEN(HNETINTERFACE, object_open_interface, OpenClusterNetInterface)
