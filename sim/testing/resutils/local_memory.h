#ifndef SIM_TESTING_RESUTILS_LOCAL_MEMORY_H
#define SIM_TESTING_RESUTILS_LOCAL_MEMORY_H
/* What the resource utilities have in common: memory that LocalFree() takes, and names. */
#include "model/state/object_name.h"
#include "sim/clusapi/sdk/win32_types.h"
#include <stdbool.h>
#include <stddef.h>

void *local_allocate(size_t size);

/* The bytes of a text with its NUL. */
DWORD local_text_size(LPCWSTR text);

/* A name of a property; false where no list can hold it. */
bool local_narrow(LPCWSTR wide, char name[NAME_BYTES_MAX]);

#ifndef _WIN32
HANDLE WINAPI LocalFree(HANDLE memory);
#endif

#endif
