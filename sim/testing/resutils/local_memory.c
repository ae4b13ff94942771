#include "sim/testing/resutils/local_memory.h"
#include <stdlib.h>

/* winbase.h: LocalAlloc gives what LocalFree takes. */
void *local_allocate(size_t size) {
#ifdef _WIN32
  return LocalAlloc(LMEM_FIXED, size);
#else
  return malloc(size);
#endif
}

#ifndef _WIN32
HANDLE WINAPI LocalFree(HANDLE memory) {
  free(memory);
  return NULL;
}
#endif

DWORD local_text_size(LPCWSTR text) {
  DWORD units = 0;
  while (text[units] != 0)
    units++;
  return (units + 1) * (DWORD)sizeof *text;
}

bool local_narrow(LPCWSTR wide, char name[NAME_BYTES_MAX]) {
  uint8_t bytes[2 * (RESOURCE_NAME_UNITS_MAX + 1)];
  for (size_t i = 0; i <= RESOURCE_NAME_UNITS_MAX; i++) {
    bytes[2 * i] = (uint8_t)wide[i];
    bytes[2 * i + 1] = (uint8_t)(wide[i] >> 8);
    if (wide[i] == 0)
      return object_name_from_utf16le(bytes, 2 * i + 2, name, NAME_BYTES_MAX);
  }
  return false;
}
