/* migrate VM NODE: exits with 0 if the VM has been live-migrated to the node. */
#include "migrate.h"
#include <stdio.h>

enum { TIME_LIMIT_SECONDS = 600 };

int main(int argc, char **argv) {
  if (argc != 3) {
    fprintf(stderr, "usage: migrate VM NODE\n");
    return 2;
  }
  DWORD status = migrate(argv[1], argv[2], TIME_LIMIT_SECONDS);
  if (status != ERROR_SUCCESS) {
    fprintf(stderr, "%s was not migrated: error %u\n", argv[1], (unsigned)status);
    return 1;
  }
  printf("%s is on %s\n", argv[1], argv[2]);
  return 0;
}
