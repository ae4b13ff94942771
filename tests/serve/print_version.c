/* Prints the version that a greeting must carry, for tests that write frames themselves. */
#include "sim/testing/protocol/remote_functions.h"
#include <stdio.h>

int main(void) {
  printf("%u\n", remote_version());
  return 0;
}
