/* A page has no environment variables.  wasi-libc's getenv() would ask the page for them. */
#include <stdlib.h>

char *getenv(const char *name) {
  (void)name;
  return NULL;
}
