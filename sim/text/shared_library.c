#include "sim/text/shared_library.h"
#include <string.h>
#include <uv.h>

static bool find_all(uv_lib_t *library, const struct shared_function *functions, size_t count) {
  for (size_t i = 0; i < count; i++) {
    void *address = NULL;
    if (uv_dlsym(library, functions[i].name, &address) != 0)
      return false;
    /* C has no cast from an object pointer to a function pointer. */
    memcpy(functions[i].pointer, &address, sizeof address);
  }
  return true;
}

bool shared_library_load(const char *const *files, const struct shared_function *functions,
                         size_t count) {
  for (; *files != NULL; files++) {
    uv_lib_t library;
    if (uv_dlopen(*files, &library) == 0 && find_all(&library, functions, count))
      return true;
    uv_dlclose(&library);
  }
  return false;
}
