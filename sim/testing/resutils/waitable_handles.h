#ifndef SIM_TESTING_RESUTILS_WAITABLE_HANDLES_H
#define SIM_TESTING_RESUTILS_WAITABLE_HANDLES_H
/* Threads and events that a resource DLL can wait for with its own <windows.h>.  On Linux they come
 * from sim/testing/windows_shim/system_threads.c, whose header needs a wchar_t of 16 bits.  macOS
 * has none. */
#include "sim/testing/resutils/resapi.h"

#if defined(__APPLE__)
#define CreateThread(attributes, stack, start, parameter, flags, id) ((void)(start), NULL)
#define WaitForSingleObject(handle, milliseconds)                    ((void)(milliseconds), (DWORD)WAIT_TIMEOUT)
#define CloseHandle(handle)                                          0
#elif !defined(_WIN32)
HANDLE WINAPI CreateThread(LPSECURITY_ATTRIBUTES attributes, SIZE_T stack,
                           DWORD(WINAPI *start)(LPVOID), LPVOID parameter, DWORD flags, LPDWORD id);
DWORD WINAPI WaitForSingleObject(HANDLE handle, DWORD milliseconds);
BOOL WINAPI CloseHandle(HANDLE handle);
#endif

#endif
