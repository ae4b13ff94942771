#include "sim/testing/resutils/parameter_block.h"
#include "model/properties/property_list.h"
#include "model/state/status.h"
#include <string.h>

/* --- members --- */

DWORD parameter_number_size(DWORD format) {
  switch (format) {
  case CLUSPROP_FORMAT_WORD:
    return sizeof(WORD);
  case CLUSPROP_FORMAT_DWORD:
  case CLUSPROP_FORMAT_LONG:
    return sizeof(DWORD);
  case CLUSPROP_FORMAT_ULARGE_INTEGER:
  case CLUSPROP_FORMAT_LARGE_INTEGER:
  case CLUSPROP_FORMAT_FILETIME:
    return sizeof(ULONGLONG);
  default:
    return 0;
  }
}

static bool has_size(DWORD format) {
  return format == CLUSPROP_FORMAT_MULTI_SZ || format == CLUSPROP_FORMAT_BINARY ||
         format == CLUSPROP_FORMAT_SECURITY_DESCRIPTOR;
}

static bool is_text(DWORD format) {
  return format == CLUSPROP_FORMAT_SZ || format == CLUSPROP_FORMAT_EXPAND_SZ;
}

bool parameter_has_format(const RESUTIL_PROPERTY_ITEM *row) {
  return parameter_number_size(row->Format) > 0 || has_size(row->Format) || is_text(row->Format);
}

struct parameter parameter_of(const RESUTIL_PROPERTY_ITEM *row, const BYTE *block) {
  const BYTE *place = block + row->Offset;
  struct parameter value = {place, parameter_number_size(row->Format)};
  if (value.size > 0)
    return value;
  memcpy(&value.data, place, sizeof value.data);
  if (value.data != NULL && has_size(row->Format))
    memcpy(&value.size, place + sizeof value.data, sizeof value.size);
  else if (value.data != NULL)
    value.size = local_text_size(value.data);
  return value;
}

/* A 64-bit default is stored through lpDefault. For MULTI_SZ and binary data, Minimum is the
 * size. */
struct parameter parameter_default(const RESUTIL_PROPERTY_ITEM *row) {
  static const ULONGLONG none = 0;
  DWORD size = parameter_number_size(row->Format);
  if (size == sizeof none)
    return (struct parameter){row->lpDefault == NULL ? &none : row->lpDefault, size};
  if (size > 0)
    return (struct parameter){&row->Default, size};
  if (row->lpDefault == NULL)
    return (struct parameter){NULL, 0};
  return (struct parameter){row->lpDefault,
                            is_text(row->Format) ? local_text_size(row->lpDefault) : row->Minimum};
}

DWORD parameter_store(const RESUTIL_PROPERTY_ITEM *row, struct parameter value, BYTE *block) {
  BYTE *place = block + row->Offset;
  void *copy = NULL;
  if (parameter_number_size(row->Format) > 0) {
    memcpy(place, value.data, value.size);
    return WIN32_SUCCESS;
  }
  if (value.data != NULL) {
    /* A client's string may have an odd size, and may lack the one or two NULs at its end. */
    size_t padding = 3 * sizeof(WCHAR);
    copy = local_allocate(value.size + padding);
    if (copy == NULL)
      return WIN32_NOT_ENOUGH_MEMORY;
    memcpy(copy, value.data, value.size);
    memset((BYTE *)copy + value.size, 0, padding);
  }
  memcpy(place, &copy, sizeof copy);
  if (has_size(row->Format))
    memcpy(place + sizeof copy, &value.size, sizeof value.size);
  return WIN32_SUCCESS;
}

static void *pointer_of(const RESUTIL_PROPERTY_ITEM *row, const BYTE *block) {
  void *pointer = NULL;
  if (block != NULL && parameter_number_size(row->Format) == 0)
    memcpy(&pointer, block + row->Offset, sizeof pointer);
  return pointer;
}

void parameter_free(const RESUTIL_PROPERTY_ITEM *row, BYTE *block, const BYTE *other) {
  void *const none = NULL, *pointer = pointer_of(row, block);
  if (pointer == NULL || pointer == pointer_of(row, other))
    return;
  (void)LocalFree(pointer);
  memcpy(block + row->Offset, &none, sizeof none);
}

/* --- whole blocks --- */

static bool has_formats(const RESUTIL_PROPERTY_ITEM *table) {
  while (table->Name != NULL && parameter_has_format(table))
    table++;
  return table->Name == NULL;
}

/* The output block can be freed safely even after an allocation failure. */
DWORD WINAPI ResUtilDupParameterBlock(LPBYTE out, const LPBYTE in,
                                      const PRESUTIL_PROPERTY_ITEM table) {
  if (out == NULL || in == NULL || table == NULL)
    return WIN32_BAD_ARGUMENTS;
  if (!has_formats(table))
    return WIN32_INVALID_PARAMETER;
  for (const RESUTIL_PROPERTY_ITEM *row = table; row->Name != NULL; row++)
    if (parameter_number_size(row->Format) == 0)
      (void)parameter_store(row, (struct parameter){NULL, 0}, out);
  DWORD status = WIN32_SUCCESS;
  for (const RESUTIL_PROPERTY_ITEM *row = table; row->Name != NULL && status == WIN32_SUCCESS;
       row++)
    status = parameter_store(row, parameter_of(row, in), out);
  return status;
}

void WINAPI ResUtilFreeParameterBlock(LPBYTE out, const LPBYTE in,
                                      const PRESUTIL_PROPERTY_ITEM table) {
  for (const RESUTIL_PROPERTY_ITEM *row = table; out != NULL && row != NULL && row->Name != NULL;
       row++)
    parameter_free(row, out, in);
}

/* A NULL pointer becomes a property without a value. */
DWORD WINAPI ResUtilPropertyListFromParameterBlock(const PRESUTIL_PROPERTY_ITEM table, PVOID list,
                                                   LPDWORD size, const LPBYTE block,
                                                   LPDWORD returned, LPDWORD required) {
  static const WCHAR nothing[2] = {0, 0};
  char name[NAME_BYTES_MAX];
  if (table == NULL || size == NULL || block == NULL || returned == NULL || required == NULL ||
      (list == NULL && *size > 0))
    return WIN32_BAD_ARGUMENTS;
  *returned = *required = 0;
  if (!has_formats(table))
    return WIN32_INVALID_PARAMETER;
  struct property_writer writer = property_writer_begin(list, *size);
  for (const RESUTIL_PROPERTY_ITEM *row = table; row->Name != NULL; row++) {
    struct parameter value = parameter_of(row, block);
    if (!local_narrow(row->Name, name))
      return WIN32_INVALID_PARAMETER;
    if (value.data == NULL && (is_text(row->Format) || row->Format == CLUSPROP_FORMAT_MULTI_SZ))
      value = (struct parameter){nothing, sizeof nothing[0]};
    property_writer_value(&writer, name, (uint32_t)CLUSPROP_TYPE_LIST_VALUE << 16 | row->Format,
                          value.data == NULL ? nothing : value.data, value.size);
  }
  if (!property_writer_end(&writer)) {
    *required = (DWORD)writer.needed;
    return WIN32_MORE_DATA;
  }
  *returned = (DWORD)writer.needed;
  return WIN32_SUCCESS;
}
