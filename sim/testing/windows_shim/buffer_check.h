#ifndef SIM_TESTING_WINDOWS_SHIM_BUFFER_CHECK_H
#define SIM_TESTING_WINDOWS_SHIM_BUFFER_CHECK_H
/* The check of _FORTIFY_SOURCE. The compiler supplies a buffer's capacity, in characters. */
#include <stdio.h>
#include <stdlib.h>

static inline void buffer_check(size_t needed, size_t capacity) {
  if (needed <= capacity)
    return;
  fputs("clusapi-win32: buffer overflow detected\n", stderr);
  abort();
}

#endif
