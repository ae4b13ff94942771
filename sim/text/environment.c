#include "sim/text/environment.h"
#include <stdlib.h>

#ifdef _WIN32
#include <string.h>
#include <uv.h>

/* Callers keep the pointers, so each distinct value stays for the life of the process. */
struct kept_value {
  struct kept_value *next;
  char text[];
};

static const char *keep_value(const char *text) {
  static struct kept_value *values;
  for (const struct kept_value *value = values; value != NULL; value = value->next)
    if (strcmp(value->text, text) == 0)
      return value->text;
  struct kept_value *added = malloc(sizeof *added + strlen(text) + 1);
  if (added == NULL)
    abort(); /* NULL would mean "not set", and a test would get the wrong cluster */
  strcpy(added->text, text);
  added->next = values;
  values = added;
  return added->text;
}

const char *environment_value(const char *name) {
  static SRWLOCK lock = SRWLOCK_INIT;
  static char text[3 * 32768]; /* a value has at most 32,767 units of UTF-16 */
  size_t size = sizeof text;
  AcquireSRWLockExclusive(&lock);
  DWORD error = GetLastError(); /* it may be the result of the ClusAPI call that is ending */
  const char *value = uv_os_getenv(name, text, &size) == 0 ? keep_value(text) : NULL;
  SetLastError(error);
  ReleaseSRWLockExclusive(&lock);
  return value;
}
#else
const char *environment_value(const char *name) {
  return getenv(name);
}
#endif
