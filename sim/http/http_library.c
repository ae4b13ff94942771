#include "sim/http/http_library.h"
#include <string.h>
#include <uv.h>

#ifdef __APPLE__
#define LIBRARY_NAME "libmicrohttpd.12.dylib"
#else
#define LIBRARY_NAME "libmicrohttpd.so.12"
#endif

static bool open_library(const char *name, uv_lib_t *library) {
  if (uv_dlopen(name, library) == 0)
    return true;
  uv_dlclose(library);
  return false;
}

/* An object pointer becomes one to a function, as dlsym() means it. */
static bool find(uv_lib_t *library, const char *name, void *function) {
  void *address = NULL;
  bool found = uv_dlsym(library, name, &address) == 0;
  memcpy(function, &address, sizeof address);
  return found;
}

bool http_library_load(struct http_library *functions) {
  static uv_lib_t library;
  bool ok = open_library(LIBRARY_NAME, &library) ||
            open_library(WSFCSIM_MICROHTTPD_FOLDER "/" LIBRARY_NAME, &library);
#define FIND(name) ok = ok && find(&library, "MHD_" #name, &functions->name);
  HTTP_LIBRARY_FUNCTIONS(FIND)
#undef FIND
  return ok;
}
