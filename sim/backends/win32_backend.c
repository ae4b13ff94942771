/* ClusAPI of a loaded library: on Windows the system's, with the cluster this machine belongs to or
 * can reach.  Nothing is linked against it, so that a function a version of Windows lacks stops
 * nobody who does not call it. */
#include "model/state/status.h"
#include "sim/backends/backend.h"
#include "sim/backends/library_file.h"
#include "sim/backends/loaded_clusapi.h"
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>
#ifndef _WIN32
#include <dlfcn.h>
#endif

#ifdef _WIN32
/* The system's own: by its name alone Windows would take one beside the program first. */
static const char *default_library(void) {
  static char path[MAX_PATH + sizeof "\\clusapi.dll"];
  UINT length = GetSystemDirectoryA(path, MAX_PATH);
  strcpy(path + (length < MAX_PATH ? length : 0), "\\clusapi.dll");
  return path;
}
#define WITHOUT_DEFAULT_LIBRARY ""
#else
#define WITHOUT_DEFAULT_LIBRARY                                                                    \
  "a real cluster needs Windows; elsewhere, name a ClusAPI library with --library FILE. "
static const char *default_library(void) {
  return CLUSAPI_LIBRARY_FILE;
}
#endif

typedef const char *WINAPI version_function(void);
typedef void WINAPI set_error_function(DWORD status);
typedef DWORD WINAPI start_function(const char *scenario);

static struct {
  uv_lib_t library;
  bool open;
  struct clusapi_table table;
  set_error_function *set_last_error; /* sets what table.GetLastError returns; may be NULL */
  const char *version, *file;
} loaded;

/* --- functions the library does not have --- */

static DWORD last_error_of_missing = WIN32_SUCCESS;

static DWORD fail(void) {
  last_error_of_missing = WIN32_CALL_NOT_IMPLEMENTED;
  if (loaded.set_last_error != NULL)
    loaded.set_last_error(WIN32_CALL_NOT_IMPLEMENTED);
  return WIN32_CALL_NOT_IMPLEMENTED;
}

static DWORD WINAPI missing_last_error(void) {
  return last_error_of_missing;
}

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wunused-parameter"
#define FAILED_STATUS(result)  (result) fail()
#define FAILED_WAIT(result)    (result) fail()
#define FAILED_BLOCK(result)   (result) fail()
#define FAILED_HANDLE(result)  (fail(), (result)NULL)
#define FAILED_BOOLEAN(result) (fail(), (result)0)
#define FAILED_COUNT(result)   (fail(), (result)0)
#define FAILED_CLOSE           FAILED_BOOLEAN
#define FAILED_END             FAILED_STATUS
#define FAILED_STATE(result)   (fail(), (result)(-1))
#define FUNCTION(failure, result, name, parameters, arguments)                                     \
  static result WINAPI missing_##name parameters {                                                 \
    return FAILED_##failure(result);                                                               \
  }
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
#pragma GCC diagnostic pop

/* --- loading --- */

static bool find(const char *name, void **address) {
  return uv_dlsym(&loaded.library, name, address) == 0;
}

/* An object pointer becomes one to a function, as dlsym and GetProcAddress mean it. */
static void take(const char *name, void *function, size_t size) {
  void *address = NULL;
  assert(size == sizeof address);
  if (find(name, &address))
    memcpy(function, &address, size);
}

static void fill_table(void) {
  loaded.table.GetLastError = missing_last_error;
#ifdef _WIN32
  loaded.table.GetLastError = GetLastError; /* kernel32's */
  loaded.set_last_error = SetLastError;
#endif
  take("SetLastError", &loaded.set_last_error, sizeof loaded.set_last_error);
  take("GetLastError", &loaded.table.GetLastError, sizeof loaded.table.GetLastError);
#define FUNCTION(failure, result, name, parameters, arguments)                                     \
  loaded.table.name = missing_##name;                                                              \
  take(#name, &loaded.table.name, sizeof loaded.table.name);
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
}

static bool under_wine(void) {
  uv_lib_t kernel;
  void *address = NULL;
  bool found =
      uv_dlopen("ntdll.dll", &kernel) == 0 && uv_dlsym(&kernel, "wine_get_version", &address) == 0;
  uv_dlclose(&kernel);
  return found;
}

static bool use_library(const char *name, struct backend *backend, char *error, size_t room) {
  version_function *version = NULL;
  take("WsfcsimVersion", &version, sizeof version);
  if (version == NULL && under_wine()) {
    snprintf(error, room, "%s is Wine's own, which has no cluster and says yes to everything",
             name);
    return false;
  }
  loaded.open = true;
  loaded.file = name;
  loaded.version = version != NULL ? version() : "ClusAPI";
  fill_table();
  *backend = (struct backend){.api = &loaded.table};
  return true;
}

bool win32_backend_open(const char *file, struct backend *backend, char *error, size_t room) {
  const char *name = file != NULL ? file : default_library();
  assert(!loaded.open && backend != NULL);
  if (uv_dlopen(name, &loaded.library) != 0) {
    snprintf(error, room, "%s%s cannot be loaded: %s", file == NULL ? WITHOUT_DEFAULT_LIBRARY : "",
             name, uv_dlerror(&loaded.library));
    uv_dlclose(&loaded.library);
    return false;
  }
  if (!use_library(name, backend, error, room))
    return false;
  if (getenv("WSFCSIM_SCENARIO") == NULL && getenv("WSFCSIM_DB") == NULL &&
      getenv("WSFCSIM_SERVER") == NULL)
    take("WsfcsimStart", &backend->start, sizeof backend->start);
  return true;
}

/* The reference that this takes keeps the library loaded. */
static bool find_loaded_library(uv_lib_t *library) {
#ifdef _WIN32
  return GetModuleHandleExA(0, CLUSAPI_LIBRARY_FILE, &library->handle) != 0;
#else
  /* The program's own calls go to the first library that has the function, whatever its name. */
  library->handle = dlsym(RTLD_DEFAULT, "OpenCluster") != NULL
                        ? dlopen(NULL, RTLD_LAZY)
                        : dlopen(CLUSAPI_LIBRARY_LOADED_FILE, RTLD_LAZY | RTLD_NOLOAD);
  return library->handle != NULL;
#endif
}

bool win32_backend_find_loaded(struct backend *backend, char *error, size_t room) {
  assert(!loaded.open && backend != NULL);
  if (find_loaded_library(&loaded.library))
    return use_library(CLUSAPI_LIBRARY_FILE, backend, error, room);
  snprintf(error, room,
           "this process has not loaded %s; link it, and call one of its functions in the program",
           CLUSAPI_LIBRARY_FILE);
  return false;
}

const char *win32_backend_version(void) {
  assert(loaded.open);
  return loaded.version;
}

const char *win32_backend_library(void) {
  assert(loaded.open);
  return loaded.file;
}

uint64_t win32_backend_clock(void) {
  return uv_hrtime() / 1000;
}

void win32_backend_rest(uint32_t milliseconds) {
  uv_sleep(milliseconds);
}
