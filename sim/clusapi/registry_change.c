#include "sim/clusapi/registry_change.h"
#include "model/properties/property_list.h"
#include <stdio.h>
#include <string.h>

bool registry_read_name(LPCWSTR wide, char name[NAME_BYTES_MAX]) {
  name[0] = '\0';
  return wide == NULL || wide[0] == 0 ||
         clusapi_utf8_text(wide, CLUSAPI_TEXT_UNITS_MAX, name, NAME_BYTES_MAX);
}

/* --- keys --- */

/* Checks that there is room for a missing key, and for a key for each part of the path after it. */
static DWORD check_room_for_keys(const char *rest) {
  uint32_t count = 1;
  for (; *rest != '\0'; rest++)
    count += *rest == '\\';
  return count == 1 ? WIN32_SUCCESS : request_room_for_values(&clusapi_session, count);
}

DWORD registry_create(const struct registry_key *base, const char *path, struct registry_key *key) {
  char part[NAME_BYTES_MAX];
  DWORD status = WIN32_FILE_NOT_FOUND;
  for (size_t length = 0; status == WIN32_SUCCESS || length == 0 || path[length] != '\0';) {
    length += path[length] == '\\';
    length += strcspn(path + length, "\\");
    memcpy(part, path, length);
    part[length] = '\0';
    status = registry_open(base, part, key);
    if (status == WIN32_FILE_NOT_FOUND && key->place != REGISTRY_MADE)
      return WIN32_ACCESS_DENIED; /* objects are made by functions of their own */
    if (status == WIN32_FILE_NOT_FOUND) {
      status = check_room_for_keys(path + length);
      if (status == WIN32_SUCCESS)
        status =
            request_write_registry(&clusapi_session, REGISTRY_CREATE_KEY, key->path, 0, NULL, 0);
    }
    if (status != WIN32_SUCCESS || path[length] == '\0')
      return status;
  }
  return status;
}

DWORD registry_delete_key(const struct registry_key *key) {
  return key->place == REGISTRY_MADE
             ? request_write_registry(&clusapi_session, REGISTRY_DELETE_KEY, key->path, 0, NULL, 0)
             : (DWORD)WIN32_ACCESS_DENIED;
}

/* Follows first subkeys down to a key that has none. */
static DWORD first_leaf(const struct registry_key *key, struct registry_key *leaf) {
  char name[NAME_BYTES_MAX];
  DWORD status = WIN32_SUCCESS;
  *leaf = *key;
  while (status == WIN32_SUCCESS && registry_subkey(leaf, 0, name) == WIN32_SUCCESS) {
    struct registry_key above = *leaf;
    status = registry_open(&above, name, leaf);
  }
  return status;
}

DWORD registry_delete_tree(const struct registry_key *key) {
  struct registry_key leaf;
  DWORD status = key->place == REGISTRY_MADE ? WIN32_SUCCESS : WIN32_ACCESS_DENIED;
  for (bool is_last = false; status == WIN32_SUCCESS && !is_last;) {
    status = first_leaf(key, &leaf);
    is_last = strcmp(leaf.path, key->path) == 0;
    if (status == WIN32_SUCCESS)
      status = registry_delete_key(&leaf);
  }
  return status;
}

/* --- values --- */

/* A property of the key's object takes its value as the object's own control codes do. */
static DWORD set_property(const struct registry_key *key, const char *name, DWORD type,
                          const BYTE *data, DWORD size) {
  static uint8_t list[16384];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  uint32_t syntax = registry_syntax_of(type);
  if (syntax == 0 || size > PROPERTY_VALUE_MAX)
    return WIN32_INVALID_DATA;
  property_writer_value(&writer, name, syntax, data, size);
  if (!property_writer_end(&writer))
    return WIN32_NOT_ENOUGH_MEMORY;
  return request_set_properties(&clusapi_session, key->holder, key->place == REGISTRY_PARAMETERS,
                                list, writer.needed);
}

static bool made_path(const struct registry_key *key, const char *name, char path[NAME_BYTES_MAX]) {
  int length = snprintf(path, NAME_BYTES_MAX, "%s%s%s", key->path, REGISTRY_VALUE_MARK, name);
  return length > 0 && length < NAME_BYTES_MAX;
}

DWORD registry_set_value(const struct registry_key *key, const char *name, DWORD type,
                         const void *data, DWORD size) {
  struct registry_value value;
  char path[NAME_BYTES_MAX];
  if ((data == NULL && size > 0) || !made_path(key, name, path))
    return WIN32_INVALID_PARAMETER;
  bool made =
      key->place == REGISTRY_MADE || registry_find(clusapi_cluster(), false, path) != CLUSTER_NONE;
  if (!made && (key->place == REGISTRY_PARAMETERS ||
                registry_value_named(key, name, &value) == WIN32_SUCCESS))
    return set_property(key, name, type, data, size);
  return request_write_registry(&clusapi_session, REGISTRY_SET_VALUE, path, type, data, size);
}

DWORD registry_delete_value(const struct registry_key *key, const char *name) {
  struct registry_value value;
  char path[NAME_BYTES_MAX];
  if (!made_path(key, name, path))
    return WIN32_FILE_NOT_FOUND;
  if (registry_find(clusapi_cluster(), false, path) != CLUSTER_NONE)
    return request_write_registry(&clusapi_session, REGISTRY_DELETE_VALUE, path, 0, NULL, 0);
  DWORD status = registry_value_named(key, name, &value);
  return status == WIN32_SUCCESS ? (DWORD)WIN32_ACCESS_DENIED : status;
}
