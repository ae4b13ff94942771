/* Property lists read from a key and written there, as a property table describes them (sdk-api
 * resutilgetproperties, resutilgetallproperties, resutilsetpropertytableex). */
#include "model/properties/property_list.h"
#include "model/state/status.h"
#include "sim/testing/resutils/parameter_block.h"
#include <stdlib.h>

enum { NAME_UNITS = RESOURCE_NAME_UNITS_MAX + 1 };

/* A table with a parameter block of its own, because the caller's offsets need not mean anything.
 */
struct own_table {
  RESUTIL_PROPERTY_ITEM *rows;
  struct own_member {
    ULONGLONG value, size;
    WCHAR name[NAME_UNITS]; /* of a value that the caller's table lacks */
  } * block;
  size_t count;
};

static bool begin(struct own_table *own, const RESUTIL_PROPERTY_ITEM *table, size_t more) {
  for (; table->Name != NULL; table++)
    more++;
  *own = (struct own_table){calloc(more + 1, sizeof *own->rows),
                            calloc(more + 1, sizeof *own->block), 0};
  return own->rows != NULL && own->block != NULL;
}

static void add_row(struct own_table *own, const RESUTIL_PROPERTY_ITEM *row) {
  own->rows[own->count] = *row;
  own->rows[own->count].Offset = (DWORD)(own->count * sizeof *own->block);
  own->count++;
}

static void end(struct own_table *own) {
  ResUtilFreeParameterBlock((LPBYTE)own->block, NULL, own->rows);
  free(own->rows);
  free(own->block);
}

/* --- reading --- */

static DWORD format_of(DWORD type) {
  static const DWORD formats[] = {[REG_SZ] = CLUSPROP_FORMAT_SZ,
                                  [REG_EXPAND_SZ] = CLUSPROP_FORMAT_EXPAND_SZ,
                                  [REG_BINARY] = CLUSPROP_FORMAT_BINARY,
                                  [REG_DWORD] = CLUSPROP_FORMAT_DWORD,
                                  [REG_MULTI_SZ] = CLUSPROP_FORMAT_MULTI_SZ,
                                  [REG_QWORD] = CLUSPROP_FORMAT_ULARGE_INTEGER};
  return type < sizeof formats / sizeof formats[0] ? formats[type] : 0;
}

static DWORD add_unknown_rows(struct own_table *own, HKEY key, DWORD value_count) {
  for (DWORD i = 0; i < value_count; i++) {
    char name[NAME_BYTES_MAX];
    RESUTIL_PROPERTY_ITEM row = {.Name = own->block[own->count].name};
    DWORD units = NAME_UNITS, type = 0;
    DWORD status = ClusterRegEnumValue(key, i, row.Name, &units, &type, NULL, NULL);
    if (status != WIN32_SUCCESS)
      return status;
    row.Format = format_of(type);
    if (row.Format != 0 && row.Name[0] != 0 && local_narrow(row.Name, name) &&
        property_table_row(own->rows, name) == NULL)
      add_row(own, &row);
  }
  return WIN32_SUCCESS;
}

static DWORD get(HKEY key, const RESUTIL_PROPERTY_ITEM *table, bool with_unknown, PVOID list,
                 DWORD size, LPDWORD returned, LPDWORD required) {
  struct own_table own;
  DWORD value_count = 0, status = WIN32_SUCCESS;
  if (key == NULL || table == NULL || returned == NULL || required == NULL)
    return WIN32_BAD_ARGUMENTS;
  *returned = *required = 0;
  if (with_unknown)
    status = (DWORD)ClusterRegQueryInfoKey(key, NULL, NULL, &value_count, NULL, NULL, NULL, NULL);
  if (!begin(&own, table, value_count))
    status = WIN32_NOT_ENOUGH_MEMORY;
  for (; status == WIN32_SUCCESS && table->Name != NULL; table++)
    add_row(&own, table);
  if (status == WIN32_SUCCESS)
    status = add_unknown_rows(&own, key, value_count);
  if (status == WIN32_SUCCESS)
    status = ResUtilGetPropertiesToParameterBlock(key, own.rows, (LPBYTE)own.block, 0, NULL);
  if (status == WIN32_SUCCESS)
    status = ResUtilPropertyListFromParameterBlock(own.rows, list, &size, (LPBYTE)own.block,
                                                   returned, required);
  end(&own);
  return status;
}

DWORD WINAPI ResUtilGetProperties(HKEY key, const PRESUTIL_PROPERTY_ITEM table, PVOID list,
                                  DWORD size, LPDWORD returned, LPDWORD required) {
  return get(key, table, false, list, size, returned, required);
}

DWORD WINAPI ResUtilGetAllProperties(HKEY key, const PRESUTIL_PROPERTY_ITEM table, PVOID list,
                                     DWORD size, LPDWORD returned, LPDWORD required) {
  return get(key, table, true, list, size, returned, required);
}

/* --- writing --- */

/* The list has been verified. */
static void add_listed_rows(struct own_table *own, const RESUTIL_PROPERTY_ITEM *table,
                            const void *list, DWORD size) {
  struct property_cursor cursor;
  struct property_item item;
  (void)property_cursor_begin(list, size, &cursor);
  while (cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS) {
    const RESUTIL_PROPERTY_ITEM *row = property_table_row(table, item.name);
    if (row != NULL && property_table_row(own->rows, item.name) == NULL)
      add_row(own, row);
  }
}

static DWORD copy_out(const struct own_table *own, const RESUTIL_PROPERTY_ITEM *table, BYTE *out) {
  DWORD status = WIN32_SUCCESS;
  for (; table->Name != NULL; table++)
    for (size_t i = 0; status == WIN32_SUCCESS && i < own->count; i++)
      if (own->rows[i].Name == table->Name) {
        parameter_free(table, out, NULL);
        status = parameter_store(table, parameter_of(&own->rows[i], (const BYTE *)own->block), out);
      }
  return status;
}

DWORD WINAPI ResUtilSetPropertyTableEx(HKEY key, const PRESUTIL_PROPERTY_ITEM table, PVOID reserved,
                                       BOOL allow_unknown, const PVOID list, DWORD size, BOOL force,
                                       LPBYTE out) {
  struct own_table own;
  if (key == NULL || table == NULL)
    return WIN32_BAD_ARGUMENTS;
  DWORD status = ResUtilVerifyPropertyTable(table, reserved, allow_unknown, list, size, NULL);
  if (!begin(&own, table, 0))
    status = WIN32_NOT_ENOUGH_MEMORY;
  if (status == WIN32_SUCCESS) {
    add_listed_rows(&own, table, list, size);
    status = ResUtilVerifyPropertyTable(own.rows, NULL, 1, list, size, (LPBYTE)own.block);
  }
  if (status == WIN32_SUCCESS)
    status = ResUtilSetPropertyParameterBlockEx(key, own.rows, NULL, (LPBYTE)own.block, list, size,
                                                force, NULL);
  if (status == WIN32_SUCCESS && out != NULL)
    status = copy_out(&own, table, out);
  end(&own);
  return status;
}

DWORD WINAPI ResUtilSetPropertyTable(HKEY key, const PRESUTIL_PROPERTY_ITEM table, PVOID reserved,
                                     BOOL allow_unknown, const PVOID list, DWORD size, LPBYTE out) {
  return ResUtilSetPropertyTableEx(key, table, reserved, allow_unknown, list, size, 0, out);
}
