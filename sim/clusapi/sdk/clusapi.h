#ifndef SIM_CLUSAPI_SDK_CLUSAPI_H
#define SIM_CLUSAPI_SDK_CLUSAPI_H
/* ClusAPI: names, numbers, structures and prototypes of the Windows SDK's ClusApi.h
 * (learn.microsoft.com, sdk-api, clusapi.h), for C11 and C++17.  Behind the functions is whoever
 * the program is linked with: libclusapi.so, a simulated cluster, or on Windows a clusapi.dll.
 * Texts are UTF-16 with their NUL, sizes of texts are in characters, of buffers in bytes. */
#include "sim/clusapi/sdk/clusapi_functions.h"
#include "sim/clusapi/sdk/clusapi_pointers.h"
#include "sim/clusapi/sdk/cluster_control_codes.h"
#include "sim/clusapi/sdk/cluster_notifications.h"
#include "sim/clusapi/sdk/cluster_objects.h"
#include "sim/clusapi/sdk/cluster_property_lists.h"
#include "sim/clusapi/sdk/cluster_property_names.h"
#include "sim/clusapi/sdk/cluster_setup.h"
#include "sim/clusapi/sdk/cluster_storage.h"

#endif
