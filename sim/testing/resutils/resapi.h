#ifndef SIM_TESTING_RESUTILS_RESAPI_H
#define SIM_TESTING_RESUTILS_RESAPI_H
/* The resource utilities: names, numbers, structures and prototypes of the Windows SDK's ResApi.h
 * (learn.microsoft.com, sdk-api, resapi.h), for C11 and C++17. */
#include "sim/testing/resutils/resapi_pointers.h"
#include "sim/testing/resutils/resource_dll.h"
#include "sim/testing/resutils/resource_utilities.h"

#endif
