/* Parameter blocks read from a key of the cluster database and written there (sdk-api
 * resutilgetpropertiestoparameterblock, resutilsetpropertyparameterblockex). */
#include "model/properties/property_list.h"
#include "model/state/status.h"
#include "sim/testing/resutils/stored_values.h"
#include <string.h>

static DWORD type_of(DWORD format) {
  switch (format) {
  case CLUSPROP_FORMAT_SZ:
    return REG_SZ;
  case CLUSPROP_FORMAT_EXPAND_SZ:
    return REG_EXPAND_SZ;
  case CLUSPROP_FORMAT_MULTI_SZ:
    return REG_MULTI_SZ;
  default:
    break;
  }
  DWORD size = parameter_number_size(format);
  return size == 0 ? REG_BINARY : size <= sizeof(DWORD) ? REG_DWORD : REG_QWORD;
}

/* --- reading --- */

/* Checks a stored value's type. A WORD is stored as a DWORD, a time may be binary, and a string may
 * lack its NUL. */
static bool fits(const RESUTIL_PROPERTY_ITEM *row, DWORD type, struct parameter *value) {
  DWORD size = parameter_number_size(row->Format);
  if (size == 0) {
    if (type == REG_SZ || type == REG_EXPAND_SZ)
      value->size = local_text_size(value->data);
    return type == type_of(row->Format);
  }
  bool right = value->size == (size < sizeof(DWORD) ? sizeof(DWORD) : size);
  value->size = size;
  return right && (type == type_of(row->Format) || type == REG_BINARY);
}

/* Reads a property. Returns ERROR_FILE_NOT_FOUND if it is missing, or ERROR_INVALID_DATA for
 * another format. */
static DWORD read_stored(HKEY key, const RESUTIL_PROPERTY_ITEM *row, struct parameter *value) {
  HKEY below = NULL;
  DWORD type = 0, status = WIN32_SUCCESS;
  if (row->KeyName != NULL)
    status = (DWORD)ClusterRegOpenKey(key, row->KeyName, GENERIC_READ, &below);
  if (status == WIN32_SUCCESS)
    status = stored_value_read(below == NULL ? key : below, row->Name, &type, value);
  if (below != NULL)
    (void)ClusterRegCloseKey(below);
  if (status != WIN32_SUCCESS || fits(row, type, value))
    return status;
  stored_value_forget(value);
  return WIN32_INVALID_DATA;
}

static DWORD fill(HKEY key, const RESUTIL_PROPERTY_ITEM *row, BOOL required, BYTE *block) {
  struct parameter value = {NULL, 0};
  DWORD status = (row->Flags & RESUTIL_PROPITEM_IN_MEMORY) != 0 ? (DWORD)WIN32_FILE_NOT_FOUND
                                                                : read_stored(key, row, &value);
  if (status == WIN32_SUCCESS) {
    status = parameter_store(row, value, block);
    stored_value_forget(&value);
    return status;
  }
  if (status != WIN32_FILE_NOT_FOUND || (required && (row->Flags & RESUTIL_PROPITEM_REQUIRED) != 0))
    return status;
  return parameter_store(row, parameter_default(row), block);
}

/* Where it fails, the block has no memory to free. */
DWORD WINAPI ResUtilGetPropertiesToParameterBlock(HKEY key, const PRESUTIL_PROPERTY_ITEM table,
                                                  LPBYTE block, BOOL required, LPWSTR *wrong) {
  static const struct parameter none = {NULL, 0};
  DWORD status = WIN32_SUCCESS;
  if (key == NULL || table == NULL || block == NULL)
    return WIN32_BAD_ARGUMENTS;
  for (const RESUTIL_PROPERTY_ITEM *row = table; row->Name != NULL; row++)
    if (!parameter_has_format(row))
      return WIN32_INVALID_PARAMETER;
    else if (parameter_number_size(row->Format) == 0)
      (void)parameter_store(row, none, block);
  const RESUTIL_PROPERTY_ITEM *row = table;
  while (row->Name != NULL && status == WIN32_SUCCESS) {
    status = fill(key, row, required, block);
    if (status != WIN32_SUCCESS && wrong != NULL)
      *wrong = row->Name;
    row++;
  }
  if (status != WIN32_SUCCESS)
    ResUtilFreeParameterBlock(block, NULL, table);
  return status;
}

/* --- writing --- */

static DWORD add(HREGBATCH batch, LPCWSTR name, DWORD format, struct parameter value) {
  BYTE number[sizeof(ULONGLONG)] = {0};
  DWORD size = parameter_number_size(format);
  if (size > 0 && size < sizeof(DWORD) && value.size == size) {
    memcpy(number, value.data, size);
    value = (struct parameter){number, sizeof(DWORD)};
  }
  return (DWORD)ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, name, type_of(format),
                                          value.data, value.size);
}

static bool same(struct parameter a, struct parameter b) {
  return a.size == b.size && (a.size == 0 || memcmp(a.data, b.data, a.size) == 0);
}

/* Skips an unchanged value unless `force` is set. A read-only value must be unchanged. */
static DWORD add_member(HKEY key, HREGBATCH batch, const RESUTIL_PROPERTY_ITEM *row, BOOL force,
                        const BYTE *block) {
  struct parameter value = parameter_of(row, block), stored = {NULL, 0};
  if ((row->Flags & RESUTIL_PROPITEM_IN_MEMORY) != 0 || value.data == NULL)
    return WIN32_SUCCESS;
  DWORD status = read_stored(key, row, &stored);
  bool is_there = status == WIN32_SUCCESS;
  bool equal = same(value, is_there ? stored : parameter_default(row));
  stored_value_forget(&stored);
  if (!is_there && status != WIN32_FILE_NOT_FOUND && status != WIN32_INVALID_DATA)
    return status;
  if ((row->Flags & RESUTIL_PROPITEM_READ_ONLY) != 0)
    return equal ? (DWORD)WIN32_SUCCESS : (DWORD)WIN32_INVALID_PARAMETER;
  if (is_there && equal && !force)
    return WIN32_SUCCESS;
  status = row->KeyName == NULL ? (DWORD)WIN32_SUCCESS
                                : (DWORD)ClusterRegBatchAddCommand(batch, CLUSREG_CREATE_KEY,
                                                                   row->KeyName, 0, NULL, 0);
  return status == WIN32_SUCCESS ? add(batch, row->Name, row->Format, value) : status;
}

/* The members of the key itself, or those of its subkeys. */
static DWORD add_members(HKEY key, HREGBATCH batch, const RESUTIL_PROPERTY_ITEM *table, bool below,
                         BOOL force, const BYTE *block) {
  DWORD status = WIN32_SUCCESS;
  for (const RESUTIL_PROPERTY_ITEM *row = table; row->Name != NULL && status == WIN32_SUCCESS;
       row++)
    if (!parameter_has_format(row))
      status = WIN32_INVALID_PARAMETER;
    else if ((row->KeyName != NULL) == below)
      status = add_member(key, batch, row, force, block);
  return status;
}

/* The properties of a list that the table does not have. */
static DWORD add_unknown(HREGBATCH batch, const RESUTIL_PROPERTY_ITEM *table, const void *list,
                         DWORD size) {
  struct property_cursor cursor;
  struct property_item item;
  DWORD status = property_cursor_begin(list, size, &cursor);
  while (status == WIN32_SUCCESS && cursor.left > 0) {
    WCHAR name[RESOURCE_NAME_UNITS_MAX + 1];
    status = property_cursor_next(&cursor, &item);
    if (status != WIN32_SUCCESS || property_table_row(table, item.name) != NULL)
      continue;
    (void)object_name_to_utf16le(item.name, (uint8_t *)name, sizeof name);
    status = add(batch, name, item.syntax & 0xFFFF, (struct parameter){item.data, item.size});
  }
  return status;
}

static DWORD copy_members(const RESUTIL_PROPERTY_ITEM *table, const BYTE *in, BYTE *out) {
  DWORD status = WIN32_SUCCESS;
  for (const RESUTIL_PROPERTY_ITEM *row = table; row->Name != NULL && status == WIN32_SUCCESS;
       row++) {
    struct parameter value = parameter_of(row, in);
    if (value.data == parameter_of(row, out).data)
      continue;
    parameter_free(row, out, NULL);
    status = parameter_store(row, value, out);
  }
  return status;
}

/* All values are written, or none. */
DWORD WINAPI ResUtilSetPropertyParameterBlockEx(HKEY key, const PRESUTIL_PROPERTY_ITEM table,
                                                PVOID reserved, const LPBYTE in, const PVOID list,
                                                DWORD size, BOOL force, LPBYTE out) {
  HREGBATCH batch = NULL;
  if (key == NULL || table == NULL || reserved != NULL || in == NULL)
    return WIN32_BAD_ARGUMENTS;
  DWORD status = (DWORD)ClusterRegCreateBatch(key, &batch);
  if (status != WIN32_SUCCESS)
    return status;
  status = add_members(key, batch, table, false, force, in);
  if (status == WIN32_SUCCESS && list != NULL)
    status = add_unknown(batch, table, list, size);
  if (status == WIN32_SUCCESS)
    status = add_members(key, batch, table, true, force, in);
  DWORD written = (DWORD)ClusterRegCloseBatch(batch, status == WIN32_SUCCESS, NULL);
  status = status == WIN32_SUCCESS ? written : status;
  return status == WIN32_SUCCESS && out != NULL ? copy_members(table, in, out) : status;
}

DWORD WINAPI ResUtilSetPropertyParameterBlock(HKEY key, const PRESUTIL_PROPERTY_ITEM table,
                                              PVOID reserved, const LPBYTE in, const PVOID list,
                                              DWORD size, LPBYTE out) {
  return ResUtilSetPropertyParameterBlockEx(key, table, reserved, in, list, size, 0, out);
}
