#ifndef SIM_TEXT_SHARED_LIBRARY_H
#define SIM_TEXT_SHARED_LIBRARY_H
/* Loads a library when it is first needed. Some libraries bring in a cryptographic one, whose
 * start would slow down every run of the program if they were linked. */
#include <stdbool.h>
#include <stddef.h>

struct shared_function {
  const char *name;
  void *pointer; /* the function pointer that receives the address */
};

/* Tries the files in order; NULL ends their list. Returns false if none can be loaded, or if it
 * lacks a function. The library stays loaded. */
bool shared_library_load(const char *const *files, const struct shared_function *functions,
                         size_t count);

#endif
