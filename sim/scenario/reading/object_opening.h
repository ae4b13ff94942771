#ifndef SIM_SCENARIO_READING_OBJECT_OPENING_H
#define SIM_SCENARIO_READING_OBJECT_OPENING_H
/* Opens objects with whatever access the account has.  OpenClusterGroup and its siblings ask for
 * GENERIC_ALL (sdk-api nf-clusapi-openclustergroupex), which an account that may only read lacks.
 */
#include "sim/backends/backend.h"

/* Each returns NULL and leaves the reason in api->GetLastError() on failure. */
HNODE object_open_node(const struct clusapi_table *api, HCLUSTER cluster, const WCHAR *name);
HGROUP object_open_group(const struct clusapi_table *api, HCLUSTER cluster, const WCHAR *name);
HRESOURCE object_open_resource(const struct clusapi_table *api, HCLUSTER cluster,
                               const WCHAR *name);
HNETWORK object_open_network(const struct clusapi_table *api, HCLUSTER cluster, const WCHAR *name);
HNETINTERFACE object_open_interface(const struct clusapi_table *api, HCLUSTER cluster,
                                    const WCHAR *name);

#endif
