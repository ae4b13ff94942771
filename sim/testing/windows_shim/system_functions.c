/* Functions of Windows' kernel32 that programs around ClusAPI call: memory, code pages, messages.
 */
#include "sim/testing/windows_shim/strsafe.h"
#include "sim/testing/windows_shim/wide_text.h"

/* --- memory --- */

HANDLE WINAPI LocalAlloc(UINT flags, SIZE_T size) {
  return (flags & LMEM_ZEROINIT) != 0 ? calloc(1, size) : malloc(size);
}

HANDLE WINAPI GetProcessHeap(void) {
  static char heap;
  return &heap;
}

LPVOID WINAPI HeapAlloc(HANDLE heap, DWORD flags, SIZE_T size) {
  (void)heap;
  return (flags & HEAP_ZERO_MEMORY) != 0 ? calloc(1, size) : malloc(size);
}

LPVOID WINAPI HeapReAlloc(HANDLE heap, DWORD flags, LPVOID memory, SIZE_T size) {
  (void)heap;
  (void)flags;
  return realloc(memory, size);
}

BOOL WINAPI HeapFree(HANDLE heap, DWORD flags, LPVOID memory) {
  (void)heap;
  (void)flags;
  free(memory);
  return TRUE;
}

/* --- code pages --- */

/* Returns the converted length, or 0 with the last error set if it does not fit. A `room` of 0 only
 * measures. */
static int converted(size_t count, int room) {
  if (room == 0 || count <= (size_t)room)
    return (int)count;
  SetLastError(ERROR_INSUFFICIENT_BUFFER);
  return 0;
}

int WINAPI MultiByteToWideChar(UINT page, DWORD flags, LPCSTR text, int size, LPWSTR wide,
                               int room) {
  (void)page;
  (void)flags;
  size_t count = size < 0 ? strlen(text) + 1 : (size_t)size; /* the NUL is a part of it */
  return converted(wide_from_utf8(text, count, wide, (size_t)room), room);
}

int WINAPI WideCharToMultiByte(UINT page, DWORD flags, LPCWSTR wide, int count, LPSTR text,
                               int room, LPCSTR otherwise, LPBOOL used) {
  (void)page;
  (void)flags;
  (void)otherwise;
  if (used != NULL)
    *used = FALSE;
  size_t units = count < 0 ? wcslen(wide) + 1 : (size_t)count;
  return converted(wide_to_utf8(wide, units, text, (size_t)room), room);
}

/* --- messages --- */

DWORD WINAPI FormatMessageW(DWORD flags, LPCVOID source, DWORD message, DWORD language,
                            LPWSTR buffer, DWORD room, va_list *arguments) {
  enum { LENGTH_MAX = 32 };
  (void)source;
  (void)language;
  (void)arguments;
  if ((flags & FORMAT_MESSAGE_FROM_SYSTEM) == 0) {
    SetLastError(ERROR_CALL_NOT_IMPLEMENTED);
    return 0;
  }
  if ((flags & FORMAT_MESSAGE_ALLOCATE_BUFFER) != 0) {
    room = LENGTH_MAX;
    LPWSTR allocated = LocalAlloc(LPTR, room * sizeof *buffer);
    memcpy(buffer, &allocated, sizeof allocated); /* it is where the pointer goes */
    buffer = allocated;
  }
  if (buffer == NULL || StringCchPrintfW(buffer, room, L"Error %lu.\r\n", message) != S_OK) {
    SetLastError(ERROR_INSUFFICIENT_BUFFER);
    return 0;
  }
  return (DWORD)wcslen(buffer);
}
