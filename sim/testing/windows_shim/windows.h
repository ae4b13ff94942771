#ifndef SIM_TESTING_WINDOWS_SHIM_WINDOWS_H
#define SIM_TESTING_WINDOWS_SHIM_WINDOWS_H
/* The part of <windows.h> that ClusAPI programs need to compile outside Windows. wchar_t has 16
 * bits (-fshort-wchar), so libclusapi-win32.a replaces glibc's wide string and format functions. It
 * also calls wmain (docs/testing/clusapi.md). */
#include "sim/testing/windows_shim/libloaderapi.h"
#include "sim/testing/windows_shim/secure_crt.h"
#include "sim/testing/windows_shim/stringapiset.h"
#include "sim/testing/windows_shim/synchapi.h"
#include "sim/testing/windows_shim/sysinfoapi.h"
#include "sim/testing/windows_shim/winerror.h"
#ifdef __cplusplus
#include "sim/testing/windows_shim/wide_streams.h"
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* --- errors --- */

#define HRESULT_CODE(status)       ((status)&0xFFFF)
#define HRESULT_FROM_WIN32(status) ((HRESULT)((status) > 0 ? (status) | 0x80070000 : (status)))

DWORD WINAPI GetLastError(void);
void WINAPI SetLastError(DWORD dwErrCode);

/* FormatMessageW writes "Error N." instead of Windows' message text. */
#define FORMAT_MESSAGE_ALLOCATE_BUFFER 0x100
#define FORMAT_MESSAGE_IGNORE_INSERTS  0x200
#define FORMAT_MESSAGE_FROM_SYSTEM     0x1000
#define FORMAT_MESSAGE_ARGUMENT_ARRAY  0x2000
#define LANG_NEUTRAL                   0
#define SUBLANG_DEFAULT                1
#define MAKELANGID(language, sub)      ((WORD)(((WORD)(sub) << 10) | (WORD)(language)))
DWORD WINAPI FormatMessageW(DWORD dwFlags, LPCVOID lpSource, DWORD dwMessageId, DWORD dwLanguageId,
                            LPWSTR lpBuffer, DWORD nSize, va_list *Arguments);
#define FormatMessage FormatMessageW

/* --- memory --- */

#define LMEM_FIXED                   0
#define LMEM_ZEROINIT                0x40
#define LPTR                         LMEM_ZEROINIT
#define HEAP_ZERO_MEMORY             8
#define ZeroMemory(memory, size)     memset((memory), 0, (size))
#define FillMemory(memory, size, by) memset((memory), (by), (size))
#define CopyMemory(to, from, size)   memcpy((to), (from), (size))
#define MoveMemory(to, from, size)   memmove((to), (from), (size))
HANDLE WINAPI LocalAlloc(UINT uFlags, SIZE_T uBytes);
HANDLE WINAPI LocalFree(HANDLE hMem);
#define GPTR        LPTR
#define GlobalAlloc LocalAlloc
#define GlobalFree  LocalFree
HANDLE WINAPI GetProcessHeap(void);
LPVOID WINAPI HeapAlloc(HANDLE hHeap, DWORD dwFlags, SIZE_T dwBytes);
LPVOID WINAPI HeapReAlloc(HANDLE hHeap, DWORD dwFlags, LPVOID lpMem, SIZE_T dwBytes);
BOOL WINAPI HeapFree(HANDLE hHeap, DWORD dwFlags, LPVOID lpMem);

#ifdef __cplusplus
}
#endif

#endif
