/* A library that keeps the last error, as kernel32 does, and has no function of ClusAPI. */
#include "sim/clusapi/sdk/clusapi.h"

static DWORD last_error;

DWORD WINAPI GetLastError(void) {
  return last_error;
}

void WINAPI SetLastError(DWORD status) {
  last_error = status;
}
