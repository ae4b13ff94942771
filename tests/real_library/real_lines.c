/* Gives each line of stdin to WsfcsimRun(), and prints "STATUS<tab>LINE<tab>REASON".  It calls no
 * function of ClusAPI.  An argument names a library to load first. */
#include <dlfcn.h>
#include <stdio.h>
#include <string.h>
#include <wsfcsim.h>

int main(int argc, char **argv) {
  static char line[65536];
  if (argc > 1 && dlopen(argv[1], RTLD_NOW | RTLD_LOCAL) == NULL)
    return 2;
  while (fgets(line, sizeof line, stdin) != NULL) {
    line[strcspn(line, "\n")] = '\0';
    DWORD status = WsfcsimRun(line);
    const char *reason = WsfcsimReason();
    printf("%u\t%s\t%.*s\n", (unsigned)status, line, (int)strcspn(reason, "\n"), reason);
  }
  return 0;
}
