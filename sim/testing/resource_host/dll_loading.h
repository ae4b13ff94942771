#ifndef SIM_TESTING_RESOURCE_HOST_DLL_LOADING_H
#define SIM_TESTING_RESOURCE_HOST_DLL_LOADING_H
/* Loads resource DLLs, and gets their function tables. */
#include "model/state/object_name.h"
#include "sim/testing/resutils/resapi.h"
#include "sim/text/text.h"

struct loaded_dll {
  char type[NAME_BYTES_MAX];
  WCHAR wide_type[RESOURCE_NAME_UNITS_MAX + 1];
  CLRES_V1_FUNCTIONS functions;
};

/* Calls DllMain if the library is new, and then Startup.  Returns false and sets `error` on
 * failure. */
bool dll_load(const char *type, const char *path, struct text *error);

/* In the order of loading.  Returns NULL after the last. */
const struct loaded_dll *dll_at(uint32_t position);

/* Tells the libraries that the process is ending. */
void dll_detach_all(void);

#endif
