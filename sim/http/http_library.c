#include "sim/http/http_library.h"
#include "sim/text/shared_library.h"

#ifdef __APPLE__
#define LIBRARY_NAME "libmicrohttpd.12.dylib"
#else
#define LIBRARY_NAME "libmicrohttpd.so.12"
#endif

bool http_library_load(struct http_library *library) {
  static const char *const files[] = {LIBRARY_NAME, WSFCSIM_MICROHTTPD_FOLDER "/" LIBRARY_NAME,
                                      NULL};
#define FIND(name) {"MHD_" #name, &library->name},
  const struct shared_function functions[] = {HTTP_LIBRARY_FUNCTIONS(FIND)};
#undef FIND
  return shared_library_load(files, functions, sizeof functions / sizeof functions[0]);
}
