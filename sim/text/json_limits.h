#ifndef SIM_TEXT_JSON_LIMITS_H
#define SIM_TEXT_JSON_LIMITS_H
/* Counts the values of a JSON text before jansson builds them.  A limit of bytes cannot bound the
 * memory, because the two bytes of an empty object become 200.  Syntax errors are left to jansson.
 */
#include "sim/text/text.h"

enum {
  JSON_FILE_VALUES_MAX = 5000000, /* 8,000 VMs on 64 nodes have 1.8 million, without their events */
  JSON_CONTAINERS_MAX = 2000000,  /* objects and arrays */
  JSON_MESSAGE_VALUES_MAX = 1000,
  JSON_ARRAY_ITEMS_MAX = 1 << 20,
  JSON_OBJECT_MEMBERS_MAX = 1 << 14,
  JSON_DEPTH_MAX = 256 /* ConvertTo-Json allows 100 */
};

/* For a file.  If it is past a limit, returns false and adds "FILE:3: ..." to `error`. */
bool json_limits_admit_file(const char *path, const char *bytes, size_t size, struct text *error);

/* For an entry of a journal, or the body of a request.  Returns an error message, or NULL. */
const char *json_limits_problem_of_message(const char *bytes, size_t size);

#endif
