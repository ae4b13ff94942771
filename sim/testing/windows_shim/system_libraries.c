/* Libraries that are loaded by name. */
#include "sim/testing/windows_shim/wide_text.h"
#include "sim/testing/windows_shim/windows.h"
#include <dlfcn.h>

enum { NAME_BYTES = 4 * MAX_PATH };

/* "C:\Windows\system32\clusapi.dll" and "ClusAPI" are the same library. */
HMODULE WINAPI LoadLibraryA(LPCSTR path) {
  static const struct {
    const char *name, *file;
  } libraries[] = {{"clusapi", "libclusapi.so.0"}, {"resutils", "libresutils.so.0"}};
  size_t folder = strlen(path);
  while (folder > 0 && path[folder - 1] != '\\' && path[folder - 1] != '/')
    folder--;
  for (size_t i = 0; i < ARRAYSIZE(libraries); i++) {
    size_t length = strlen(libraries[i].name);
    const char *rest = path + folder + length;
    if (strncasecmp(path + folder, libraries[i].name, length) != 0 ||
        (*rest != '\0' && strcasecmp(rest, ".dll") != 0))
      continue;
    void *library = dlopen(libraries[i].file, RTLD_NOW);
    if (library != NULL)
      return library;
  }
  SetLastError(ERROR_MOD_NOT_FOUND);
  return NULL;
}

HMODULE WINAPI LoadLibraryW(LPCWSTR path) {
  char narrow[NAME_BYTES];
  size_t units = wcslen(path) + 1;
  if (units > MAX_PATH) {
    SetLastError(ERROR_MOD_NOT_FOUND);
    return NULL;
  }
  wide_to_utf8(path, units, narrow, sizeof narrow);
  return LoadLibraryA(narrow);
}

HMODULE WINAPI LoadLibraryExW(LPCWSTR path, HANDLE file, DWORD flags) {
  (void)file;
  (void)flags;
  return LoadLibraryW(path);
}

BOOL WINAPI FreeLibrary(HMODULE module) {
  return dlclose(module) == 0;
}

/* DllMain hears of no thread here in any case. */
BOOL WINAPI DisableThreadLibraryCalls(HMODULE module) {
  (void)module;
  return TRUE;
}

FARPROC WINAPI GetProcAddress(HMODULE module, LPCSTR name) {
  FARPROC function = NULL;
  void *address = dlsym(module, name);
  if (address == NULL)
    SetLastError(ERROR_PROC_NOT_FOUND);
  memcpy(&function, &address, sizeof function);
  return function;
}

UINT WINAPI GetSystemDirectoryW(LPWSTR buffer, UINT room) {
  static const WCHAR folder[] = L"C:\\Windows\\system32";
  if (room < ARRAYSIZE(folder))
    return ARRAYSIZE(folder);
  memcpy(buffer, folder, sizeof folder);
  return ARRAYSIZE(folder) - 1;
}
