#include "sim/planning/tables/xlsx/zip_library.h"
#include "sim/text/shared_library.h"

#if defined(_WIN32) || defined(__wasm__)

bool zip_library_load(struct zip_library *library) {
#define LINK(name) library->zip_##name = zip_##name;
  ZIP_LIBRARY_FUNCTIONS(LINK)
#undef LINK
  return true;
}

#else

bool zip_library_load(struct zip_library *library) {
#ifdef __APPLE__
  static const char *const files[] = {"libzip.5.dylib", WSFCSIM_LIBZIP_FOLDER "/libzip.5.dylib",
                                      NULL};
#else /* Debian 12 and Ubuntu 24.04 give the same interface the number 4. */
  static const char *const files[] = {"libzip.so.5", "libzip.so.4",
                                      WSFCSIM_LIBZIP_FOLDER "/libzip.so", NULL};
#endif
#define FIND(name) {"zip_" #name, &library->zip_##name},
  const struct shared_function functions[] = {ZIP_LIBRARY_FUNCTIONS(FIND)};
#undef FIND
  return shared_library_load(files, functions, sizeof functions / sizeof functions[0]);
}

#endif
