#include "sim/scenario/language/program_version.h"

const char *program_version(void) {
  return WSFCSIM_VERSION;
}

const char *program_release(void) {
  return WSFCSIM_RELEASE;
}
