#ifndef SIM_TESTING_WINDOWS_SHIM_LIBLOADERAPI_H
#define SIM_TESTING_WINDOWS_SHIM_LIBLOADERAPI_H
/* Run-time loading of ClusAPI.dll and ResUtils.dll, which map to libclusapi.so and libresutils.so
 * in any folder. No other DLL can be loaded. */
#include "sim/testing/windows_shim/windef.h"

typedef struct HINSTANCE__ *HINSTANCE, *HMODULE;
typedef INT_PTR(WINAPI *FARPROC)(void);

#define DLL_PROCESS_DETACH           0
#define DLL_PROCESS_ATTACH           1
#define DLL_THREAD_ATTACH            2
#define DLL_THREAD_DETACH            3
#define LOAD_LIBRARY_SEARCH_SYSTEM32 0x800

#ifdef __cplusplus
extern "C" {
#endif

HMODULE WINAPI LoadLibraryA(LPCSTR lpLibFileName);
HMODULE WINAPI LoadLibraryW(LPCWSTR lpLibFileName);
HMODULE WINAPI LoadLibraryExW(LPCWSTR lpLibFileName, HANDLE hFile, DWORD dwFlags);
BOOL WINAPI FreeLibrary(HMODULE hLibModule);
BOOL WINAPI DisableThreadLibraryCalls(HMODULE hLibModule);
FARPROC WINAPI GetProcAddress(HMODULE hModule, LPCSTR lpProcName);
UINT WINAPI GetSystemDirectoryW(LPWSTR lpBuffer, UINT uSize);

#ifdef __cplusplus
}
#endif

#define LoadLibrary        LoadLibraryW
#define LoadLibraryEx      LoadLibraryExW
#define GetSystemDirectory GetSystemDirectoryW

#endif
