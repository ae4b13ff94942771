#ifndef SIM_TESTING_RESUTILS_STORED_VALUES_H
#define SIM_TESTING_RESUTILS_STORED_VALUES_H
/* Values of the cluster database, for the files that read parameters from there. */
#include "sim/testing/resutils/parameter_block.h"

/* Reads a copy of a value; free it with stored_value_forget(). `type` may be NULL. Returns a Win32
 * status. */
DWORD stored_value_read(HKEY key, LPCWSTR name, DWORD *type, struct parameter *value);
void stored_value_forget(struct parameter *value);

#endif
