/* ClusAPI of the simulated cluster: ClusterReg* over the cluster database (sdk-api
 * clusterregopenkey and its siblings).  What is refused: docs/fidelity.md "registry". */
#include "sim/clusapi/client_pool.h"
#include "sim/clusapi/registry_change.h"
#include "sim/requests/windows_types.h"
#include <stdio.h>
#include <string.h>

enum { OPEN_KEYS_MAX = 512, KEY_WRITES = 0x0006 /* KEY_SET_VALUE, KEY_CREATE_SUB_KEY */ };
static struct client_pool open_keys = {.object_size = sizeof(struct registry_key),
                                       .client_limit = OPEN_KEYS_MAX};

void clusapi_close_keys(void) {
  client_pool_free(&open_keys);
}

/* --- handles --- */

DWORD clusapi_open_key(const struct registry_key *key, DWORD access, HKEY *handle) {
  bool all_access = clusapi_session.all_access;
  uint32_t index = 0;
  struct registry_key *opened = client_pool_take(&open_keys, &index);
  if (opened == NULL)
    return WIN32_NOT_ENOUGH_MEMORY;
  *opened = *key;
  clusapi_session.all_access =
      all_access && (access & (KEY_WRITES | MAXIMUM_ALLOWED | GENERIC_ALL)) != 0;
  *handle = clusapi_open_handle(HANDLE_KEY, index);
  clusapi_session.all_access = all_access;
  if (*handle != NULL)
    return WIN32_SUCCESS;
  client_pool_release(&open_keys, index);
  return WIN32_NOT_ENOUGH_MEMORY;
}

DWORD clusapi_key(HKEY handle, struct registry_key *key) {
  uint32_t index = 0;
  if (!clusapi_resolve(handle, HANDLE_KEY, &index))
    return clusapi_bad_handle();
  *key = *(const struct registry_key *)client_pool_at(&open_keys, index);
  return registry_reopen(key);
}

static HKEY key_of_object(const void *handle, enum handle_kind kind, struct property_holder holder,
                          DWORD access) {
  struct registry_key root = {.path = ""}, key;
  char path[NAME_BYTES_MAX];
  HKEY opened = NULL;
  DWORD status = clusapi_resolve_existing(handle, kind, &holder.index);
  if (status == WIN32_SUCCESS) {
    if (holder.object == CONTROL_OBJECT_CLUSTER)
      holder.index = 0;
    registry_path_of(holder, path);
    status = registry_open(&root, path, &key);
  }
  if (status == WIN32_SUCCESS)
    status = clusapi_open_key(&key, access, &opened);
  clusapi_fail(status);
  return opened;
}

#define KEY_OF(function, TYPE, kind, object)                                                       \
  HKEY WINAPI function(TYPE handle, DWORD access) {                                                \
    return key_of_object(handle, kind, (struct property_holder){object, 0}, access);               \
  }
KEY_OF(simulated_GetClusterKey, HCLUSTER, HANDLE_CLUSTER, CONTROL_OBJECT_CLUSTER)
KEY_OF(simulated_GetClusterNodeKey, HNODE, HANDLE_NODE, CONTROL_OBJECT_NODE)
KEY_OF(simulated_GetClusterGroupKey, HGROUP, HANDLE_GROUP, CONTROL_OBJECT_GROUP)
KEY_OF(simulated_GetClusterResourceKey, HRESOURCE, HANDLE_RESOURCE, CONTROL_OBJECT_RESOURCE)
KEY_OF(simulated_GetClusterNetworkKey, HNETWORK, HANDLE_NETWORK, CONTROL_OBJECT_NETWORK)
KEY_OF(simulated_GetClusterNetInterfaceKey, HNETINTERFACE, HANDLE_NETINTERFACE,
       CONTROL_OBJECT_NETINTERFACE)
#undef KEY_OF

HKEY WINAPI simulated_GetClusterResourceTypeKey(HCLUSTER cluster, LPCWSTR wide, DWORD access) {
  struct registry_key root = {.path = ""}, key;
  char name[NAME_BYTES_MAX], path[NAME_BYTES_MAX];
  uint32_t session = 0;
  HKEY opened = NULL;
  DWORD status = WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session)) {
    status = clusapi_bad_handle();
  } else if (clusapi_utf8(wide, name) &&
             world_meet_type(clusapi_session.world, name) != CLUSTER_NONE) {
    (void)snprintf(path, sizeof path, "ResourceTypes\\%.300s", name);
    if (registry_open(&root, path, &key) == WIN32_SUCCESS && key.place == REGISTRY_OBJECT)
      status = clusapi_open_key(&key, access, &opened);
  }
  clusapi_fail(status);
  return opened;
}

LONG WINAPI simulated_ClusterRegCloseKey(HKEY handle) {
  uint32_t index = 0;
  if (!clusapi_target(handle, HANDLE_KEY, &index))
    return (LONG)clusapi_fail(WIN32_INVALID_HANDLE);
  client_pool_release(&open_keys, index);
  (void)clusapi_close_handle(handle, HANDLE_KEY);
  return WIN32_SUCCESS;
}

/* --- keys --- */

LONG WINAPI simulated_ClusterRegOpenKey(HKEY base_handle, LPCWSTR wide, DWORD access,
                                        HKEY *opened) {
  struct registry_key base, key;
  char path[NAME_BYTES_MAX];
  if (opened == NULL)
    return (LONG)clusapi_fail(WIN32_INVALID_PARAMETER);
  *opened = NULL;
  DWORD status = clusapi_key(base_handle, &base);
  if (status == WIN32_SUCCESS)
    status = registry_read_name(wide, path) ? registry_open(&base, path, &key)
                                            : (DWORD)WIN32_INVALID_PARAMETER;
  if (status == WIN32_SUCCESS)
    status = clusapi_open_key(&key, access, opened);
  return (LONG)clusapi_fail(status);
}

LONG WINAPI simulated_ClusterRegCreateKey(HKEY base_handle, LPCWSTR wide, DWORD options,
                                          DWORD access, LPSECURITY_ATTRIBUTES attributes,
                                          HKEY *opened, LPDWORD disposition) {
  enum { CREATED_NEW_KEY = 1, OPENED_EXISTING_KEY = 2 };
  struct registry_key base, key;
  char path[NAME_BYTES_MAX];
  (void)options;
  (void)attributes;
  if (opened == NULL)
    return (LONG)clusapi_fail(WIN32_INVALID_PARAMETER);
  *opened = NULL;
  DWORD status = clusapi_key(base_handle, &base);
  if (status != WIN32_SUCCESS)
    return (LONG)clusapi_fail(status);
  status = registry_read_name(wide, path) ? registry_open(&base, path, &key)
                                          : (DWORD)WIN32_INVALID_PARAMETER;
  DWORD made = status == WIN32_FILE_NOT_FOUND ? CREATED_NEW_KEY : OPENED_EXISTING_KEY;
  /* The handle comes first, so that no key is created if the client has too many open ones. */
  if (status == WIN32_SUCCESS || made == CREATED_NEW_KEY)
    status = clusapi_open_key(&key, access, opened);
  if (status == WIN32_SUCCESS && made == CREATED_NEW_KEY)
    status = registry_create(&base, path, &key);
  if (status != WIN32_SUCCESS && *opened != NULL) {
    (void)simulated_ClusterRegCloseKey(*opened);
    *opened = NULL;
  }
  if (status == WIN32_SUCCESS && disposition != NULL)
    *disposition = made;
  return (LONG)clusapi_fail(status);
}

LONG WINAPI simulated_ClusterRegDeleteKey(HKEY base_handle, LPCWSTR wide) {
  struct registry_key base, key;
  char path[NAME_BYTES_MAX];
  DWORD status = clusapi_key(base_handle, &base);
  if (status == WIN32_SUCCESS)
    status = wide != NULL && wide[0] != 0 && registry_read_name(wide, path)
                 ? registry_open(&base, path, &key)
                 : (DWORD)WIN32_INVALID_PARAMETER;
  if (status == WIN32_SUCCESS)
    status = registry_delete_key(&key);
  return (LONG)clusapi_fail(status);
}

static void no_time(FILETIME *time) {
  if (time != NULL)
    *time = (FILETIME){0, 0};
}

LONG WINAPI simulated_ClusterRegEnumKey(HKEY handle, DWORD index, LPWSTR name, LPDWORD units,
                                        FILETIME *written) {
  struct registry_key key;
  char text[NAME_BYTES_MAX];
  DWORD status = clusapi_key(handle, &key);
  if (status == WIN32_SUCCESS && (name == NULL || units == NULL))
    status = WIN32_INVALID_PARAMETER;
  if (status == WIN32_SUCCESS)
    status = registry_subkey(&key, index, text);
  if (status == WIN32_SUCCESS)
    status = clusapi_utf16(text, name, units);
  no_time(written);
  return (LONG)clusapi_fail(status);
}

/* --- values --- */

static DWORD put_data(const struct registry_value *value, LPDWORD type, LPBYTE data, LPDWORD size) {
  if (type != NULL)
    *type = value->type;
  if (size == NULL)
    return data == NULL ? (DWORD)WIN32_SUCCESS : (DWORD)WIN32_INVALID_PARAMETER;
  DWORD room = *size;
  *size = value->size;
  if (data == NULL)
    return WIN32_SUCCESS;
  if (room < value->size)
    return WIN32_MORE_DATA;
  if (value->size > 0)
    memcpy(data, value->data, value->size);
  return WIN32_SUCCESS;
}

LONG WINAPI simulated_ClusterRegQueryValue(HKEY handle, LPCWSTR wide, LPDWORD type, LPBYTE data,
                                           LPDWORD size) {
  struct registry_key key;
  struct registry_value value;
  char name[NAME_BYTES_MAX];
  DWORD status = clusapi_key(handle, &key);
  if (status == WIN32_SUCCESS)
    status = registry_read_name(wide, name) ? registry_value_named(&key, name, &value)
                                            : (DWORD)WIN32_FILE_NOT_FOUND;
  if (status == WIN32_SUCCESS)
    status = put_data(&value, type, data, size);
  return (LONG)clusapi_fail(status);
}

DWORD WINAPI simulated_ClusterRegEnumValue(HKEY handle, DWORD index, LPWSTR name, LPDWORD units,
                                           LPDWORD type, LPBYTE data, LPDWORD size) {
  struct registry_key key;
  struct registry_value value;
  DWORD status = clusapi_key(handle, &key);
  if (status == WIN32_SUCCESS && (name == NULL || units == NULL))
    status = WIN32_INVALID_PARAMETER;
  if (status == WIN32_SUCCESS)
    status = registry_value_at(&key, index, &value);
  if (status != WIN32_SUCCESS)
    return clusapi_fail(status);
  status = clusapi_utf16(value.name, name, units);
  DWORD second = put_data(&value, type, data, size);
  return clusapi_fail(status != WIN32_SUCCESS ? status : second);
}

DWORD WINAPI simulated_ClusterRegSetValue(HKEY handle, LPCWSTR wide, DWORD type, const BYTE *data,
                                          DWORD size) {
  struct registry_key key;
  char name[NAME_BYTES_MAX];
  DWORD status = clusapi_key(handle, &key);
  if (status == WIN32_SUCCESS)
    status = registry_read_name(wide, name) ? registry_set_value(&key, name, type, data, size)
                                            : (DWORD)WIN32_INVALID_PARAMETER;
  return clusapi_fail(status);
}

DWORD WINAPI simulated_ClusterRegDeleteValue(HKEY handle, LPCWSTR wide) {
  struct registry_key key;
  char name[NAME_BYTES_MAX];
  DWORD status = clusapi_key(handle, &key);
  if (status == WIN32_SUCCESS)
    status = registry_read_name(wide, name) ? registry_delete_value(&key, name)
                                            : (DWORD)WIN32_FILE_NOT_FOUND;
  return clusapi_fail(status);
}

/* --- how much there is --- */

static void greatest(DWORD *most, size_t units) {
  *most = units > *most ? (DWORD)units : *most;
}

static size_t units_of(const char *text) {
  return object_name_to_utf16le(text, NULL, 0) / 2 - 1;
}

LONG WINAPI simulated_ClusterRegQueryInfoKey(HKEY handle, LPDWORD subkeys, LPDWORD subkey_units,
                                             LPDWORD values, LPDWORD value_units,
                                             LPDWORD value_bytes, LPDWORD descriptor,
                                             FILETIME *written) {
  struct registry_key key;
  struct registry_value value;
  char name[NAME_BYTES_MAX];
  DWORD found[6] = {0};
  LPDWORD const out[6] = {subkeys, subkey_units, values, value_units, value_bytes, descriptor};
  DWORD status = clusapi_key(handle, &key);
  if (status != WIN32_SUCCESS)
    return (LONG)clusapi_fail(status);
  for (; registry_subkey(&key, found[0], name) == WIN32_SUCCESS; found[0]++)
    greatest(&found[1], units_of(name));
  for (; registry_value_at(&key, found[2], &value) == WIN32_SUCCESS; found[2]++) {
    greatest(&found[3], units_of(value.name));
    greatest(&found[4], value.size);
  }
  for (int i = 0; i < 6; i++)
    if (out[i] != NULL)
      *out[i] = found[i];
  no_time(written);
  return WIN32_SUCCESS;
}
