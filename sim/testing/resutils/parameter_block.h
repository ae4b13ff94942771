#ifndef SIM_TESTING_RESUTILS_PARAMETER_BLOCK_H
#define SIM_TESTING_RESUTILS_PARAMETER_BLOCK_H
/* Parameter blocks: a program's structures, described by its property table
 * (mscs/parameter-blocks). Numbers are stored inline; strings and binary data are pointers. A
 * MULTI_SZ or binary pointer is followed by its size. */
#include "sim/testing/resutils/local_memory.h"
#include "sim/testing/resutils/resapi.h"

/* The size of a numeric format, or 0 if the member is a pointer. */
DWORD parameter_number_size(DWORD format);

/* Whether the row's format is supported. */
bool parameter_has_format(const RESUTIL_PROPERTY_ITEM *row);

/* A reference to a member's value. `data` is NULL if the member is a NULL pointer. */
struct parameter {
  const void *data;
  DWORD size;
};
struct parameter parameter_of(const RESUTIL_PROPERTY_ITEM *row, const BYTE *block);

/* The property's default value. */
struct parameter parameter_default(const RESUTIL_PROPERTY_ITEM *row);

/* Sets a member, copying strings and binary data. Does not free the old value. Returns 0 or
 * ERROR_NOT_ENOUGH_MEMORY. */
DWORD parameter_store(const RESUTIL_PROPERTY_ITEM *row, struct parameter value, BYTE *block);

/* Frees a member's data, unless the block `other` (which may be NULL) shares it. */
void parameter_free(const RESUTIL_PROPERTY_ITEM *row, BYTE *block, const BYTE *other);

/* The row of a property by its name in any case (property_table.c); NULL if there is none. */
const RESUTIL_PROPERTY_ITEM *property_table_row(const RESUTIL_PROPERTY_ITEM *table,
                                                const char *wanted);

#endif
