#ifndef SIM_CLUSAPI_REGISTRY_CHANGE_H
#define SIM_CLUSAPI_REGISTRY_CHANGE_H
/* Changes single keys and values of the cluster registry (sim/clusapi/registry_view.h). The
 * functions return 0 or a Win32 error. */
#include "sim/clusapi/registry_view.h"

/* Resolves a key handle. Fails if the handle is invalid or the key was deleted. */
DWORD clusapi_key(HKEY handle, struct registry_key *key);

/* Converts a path or name to UTF-8; NULL becomes "". Returns false if it is too long or invalid. */
bool registry_read_name(LPCWSTR wide, char name[NAME_BYTES_MAX]);

/* Creates a key and any missing parents. */
DWORD registry_create(const struct registry_key *base, const char *path, struct registry_key *key);

/* The first deletes a key without subkeys; the second also deletes subkeys. */
DWORD registry_delete_key(const struct registry_key *key);
DWORD registry_delete_tree(const struct registry_key *key);

/* A value that is a property is validated as by the object's control codes. */
DWORD registry_set_value(const struct registry_key *key, const char *name, DWORD type,
                         const void *data, DWORD size);

/* Returns ERROR_ACCESS_DENIED for a value that is a property. */
DWORD registry_delete_value(const struct registry_key *key, const char *name);

/* Opens a handle to a key, in the current session. */
DWORD clusapi_open_key(const struct registry_key *key, DWORD access, HKEY *handle);

#endif
