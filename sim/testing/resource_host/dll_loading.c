#include <uv.h> /* on Windows it must precede the other headers of the system */

#include "sim/testing/resource_host/dll_loading.h"
#include "sim/testing/resource_host/open_resources.h"
#include "sim/text/growing_array.h"
#include <string.h>
#ifndef _WIN32
#include <dlfcn.h>
#endif

enum { PROCESS_DETACH = 0, PROCESS_ATTACH = 1, REVISION_MISMATCH = 1306 };

typedef BOOL WINAPI dll_main(void *module, DWORD reason, void *reserved);

static struct library {
  struct loaded_dll dll;
  uv_lib_t file;
  dll_main *main; /* NULL if there is none, or if an earlier type has the same library */
} * libraries;
static uint32_t library_count;

const struct loaded_dll *dll_at(uint32_t position) {
  return position < library_count ? &libraries[position].dll : NULL;
}

/* `pointer` is that of a function pointer, and the list of names ends with NULL. */
static bool find_function(uv_lib_t *file, const char *const *names, void *pointer) {
  void *address = NULL;
  while (*names != NULL && uv_dlsym(file, *names, &address) != 0)
    names++;
  memcpy(pointer, &address, sizeof address);
  return *names != NULL;
}

/* Windows finds all imports of a library when it loads it, whereas uv_dlopen() leaves each for its
 * first call. */
static int open_and_bind(const char *path, uv_lib_t *file, struct text *error) {
  const char *problem = NULL;
#ifndef _WIN32
  if (dlopen(path, RTLD_NOW) == NULL)
    problem = dlerror();
#endif
  if (problem == NULL && uv_dlopen(path, file) != 0)
    problem = uv_dlerror(file);
  if (problem != NULL)
    text_format(error, "it cannot be loaded as a library: %.*s", (int)strcspn(problem, "\r\n"),
                problem);
  return problem != NULL ? UV_EINVAL : 0;
}

/* A path without a folder must not be searched for. */
static bool open_file(const char *path, uv_lib_t *file, struct text *error) {
  uv_fs_t request;
  int result = uv_fs_realpath(NULL, &request, path, NULL);
  if (result != 0)
    text_add(error, uv_strerror(result));
  else
    result = open_and_bind(request.ptr, file, error);
  uv_fs_req_cleanup(&request);
  return result == 0;
}

/* Windows calls DllMain itself.  Elsewhere a .def file does not undo the mangling of C++. */
static bool attach(struct library *library, struct text *error) {
#ifndef _WIN32
  static const char *const names[] = {"DllMain", "_Z7DllMainP11HINSTANCE__jPv", NULL};
  for (const struct library *earlier = libraries; earlier < library; earlier++)
    if (earlier->file.handle == library->file.handle)
      return true;
  if (find_function(&library->file, names, &library->main) &&
      !library->main(library->file.handle, PROCESS_ATTACH, NULL)) {
    text_add(error, "DllMain returned FALSE");
    return false;
  }
#endif
  (void)library;
  (void)error;
  return true;
}

void dll_detach_all(void) {
  for (uint32_t i = library_count; i-- > 0;)
    if (libraries[i].main != NULL)
      (void)libraries[i].main(libraries[i].file.handle, PROCESS_DETACH, NULL);
}

static const char *missing_function(const CLRES_V1_FUNCTIONS *functions) {
  return functions->Open == NULL         ? "Open"
         : functions->Close == NULL      ? "Close"
         : functions->Online == NULL     ? "Online"
         : functions->Offline == NULL    ? "Offline"
         : functions->Terminate == NULL  ? "Terminate"
         : functions->LooksAlive == NULL ? "LooksAlive"
         : functions->IsAlive == NULL    ? "IsAlive"
                                         : NULL;
}

#define ONLY_VERSION_1 "only version 1 of the function table is supported"

static bool take_table(struct loaded_dll *dll, const CLRES_FUNCTION_TABLE *table,
                       struct text *error) {
  if (table == NULL)
    text_add(error, "Startup returned no function table");
  else if (table->Version != CLRES_VERSION_V1_00)
    text_format(error, "Startup returned the version 0x%X, but " ONLY_VERSION_1,
                (unsigned)table->Version);
  else if (table->TableSize < CLRES_V1_FUNCTION_SIZE)
    text_format(error, "the function table has the TableSize %u; expected CLRES_V1_FUNCTION_SIZE",
                (unsigned)table->TableSize);
  else if (missing_function(&table->V1Functions) != NULL)
    text_format(error, "the function table has NULL for %s", missing_function(&table->V1Functions));
  else
    dll->functions = table->V1Functions;
  return dll->functions.Open != NULL;
}

static bool start_up(struct library *library, struct text *error) {
  /* C++ sources have a WCHAR of the type wchar_t or char16_t. */
  static const char *const names[] = {
      STARTUP_ROUTINE,
      "_Z7StartupPKwjjPFjPvP15RESOURCE_STATUSEPFvS1_9LOG_LEVELS0_zEPP20CLRES_FUNCTION_TABLE",
      "_Z7StartupPKDsjjPFjPvP15RESOURCE_STATUSEPFvS1_9LOG_LEVELS0_zEPP20CLRES_FUNCTION_TABLE",
      NULL};
  static const char *const later_names[] = {STARTUP_EX_ROUTINE, NULL};
  PSTARTUP_ROUTINE startup = NULL;
  PCLRES_FUNCTION_TABLE table = NULL;
  if (!find_function(&library->file, names, &startup)) {
    text_add(error, find_function(&library->file, later_names, &startup)
                        ? "it exports only StartupEx, but " ONLY_VERSION_1
                        : "it does not export the function Startup");
    return false;
  }
  DWORD status = startup(library->dll.wide_type, CLRES_VERSION_V1_00, CLRES_VERSION_V1_00,
                         host_set_resource_status, host_log_event, &table);
  if (status == 0)
    return take_table(&library->dll, table, error);
  text_format(error, "Startup returned %u for the type '%s'%s", (unsigned)status, library->dll.type,
              status == REVISION_MISMATCH ? "; " ONLY_VERSION_1 : "");
  return false;
}

bool dll_load(const char *type, const char *path, struct text *error) {
  struct library *grown = array_with_one_more(libraries, library_count, sizeof *grown);
  if (grown == NULL) {
    text_add(error, "out of memory");
    return false;
  }
  libraries = grown;
  struct library *library = memset(&libraries[library_count], 0, sizeof *library);
  snprintf(library->dll.type, sizeof library->dll.type, "%s", type);
  (void)object_name_to_utf16le(type, (uint8_t *)library->dll.wide_type,
                               sizeof library->dll.wide_type);
  bool ok =
      open_file(path, &library->file, error) && attach(library, error) && start_up(library, error);
  library_count += ok;
  return ok;
}
