/* main() for programs that define wmain(). The linker uses it only if the program has no main().
 * C++ mangles wmain(), so each signature is declared. */
#include "sim/testing/windows_shim/wide_text.h"
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef int begins(int count, wchar_t **arguments);
begins wmain __attribute__((weak));
begins wmain_plain __asm__("_Z5wmainiPPw") __attribute__((weak));
begins wmain_constant __asm__("_Z5wmainiPPKw") __attribute__((weak));
begins wmain_none __asm__("_Z5wmainv") __attribute__((weak));

static wchar_t *widen(const char *narrow) {
  size_t size = strlen(narrow) + 1;
  wchar_t *wide = calloc(size, sizeof *wide);
  if (wide != NULL)
    wide_from_utf8(narrow, size, wide, size);
  return wide;
}

static begins *find_wmain(void) {
  begins *const all[] = {wmain, wmain_plain, wmain_constant, wmain_none};
  for (size_t i = 0; i < sizeof all / sizeof *all; i++)
    if (all[i] != NULL)
      return all[i];
  return NULL;
}

/* This file's main() hides that of a test framework which is linked later.  That one is still in
 * the process only if it is in a shared library of which the program uses something else. */
static int run_hidden_main(int count, char **arguments, char **environment) {
  int (*hidden)(int, char **, char **) = NULL;
  void *found = dlsym(RTLD_NEXT, "main");
  memcpy(&hidden, &found, sizeof hidden);
  if (hidden != NULL)
    return hidden(count, arguments, environment);
  fputs("the program has neither main() nor wmain(). If main() is in a library, such as "
        "gtest_main, link that library before clusapi-win32\n",
        stderr);
  return 127;
}

int main(int count, char **arguments, char **environment) {
  begins *begin = find_wmain();
  if (begin == NULL)
    return run_hidden_main(count, arguments, environment);
  wchar_t **wide = calloc((size_t)count + 1, sizeof *wide);
  if (wide == NULL)
    return 127;
  for (int i = 0; i < count; i++)
    wide[i] = widen(arguments[i]);
  int result = begin(count, wide);
  for (int i = 0; i < count; i++)
    free(wide[i]);
  free(wide);
  return result;
}
