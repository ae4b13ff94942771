#ifndef SIM_BACKENDS_LOADED_CLUSAPI_H
#define SIM_BACKENDS_LOADED_CLUSAPI_H
#include "sim/backends/backend.h"

/* Like win32_backend_open(), but takes the ClusAPI that the process has loaded, and loads none. */
bool win32_backend_find_loaded(struct backend *backend, char *error, size_t room);

#endif
