#ifndef SIM_TESTING_RESOURCE_HOST_LOG_INSERTS_H
#define SIM_TESTING_RESOURCE_HOST_LOG_INSERTS_H
/* The format of LogEvent, which is that of FormatMessage: "Error %1!u! for %2.". */
#include "sim/clusapi/sdk/win32_types.h"
#include <stddef.h>
#include <stdint.h>

enum { LOG_INSERTS_MAX = 99, LOG_UNITS_MAX = 500 };

/* object_name_from_utf16le() wants room for four bytes and a NUL at every character. */
enum { LOG_LINE_SIZE = 3 * LOG_UNITS_MAX + 2 };

/* The highest number of an insert. */
size_t log_insert_count(const WCHAR *format);

/* Writes one line of UTF-8, without its end.  An insert that it does not know stays as it is. */
void log_format(const WCHAR *format, const uint64_t inserts[LOG_INSERTS_MAX],
                char line[LOG_LINE_SIZE]);

#endif
