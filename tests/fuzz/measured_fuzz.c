#define _POSIX_C_SOURCE 200809L /* mkstemp, unlink */
/* Any bytes as a file of measured migrations: it is read, or refused with a reason. */
#include "sim/planning/calibrate/measured_file.h"
#include <stdlib.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  char path[] = "/tmp/wsfcsim-fuzz-XXXXXX", error[1024] = "";
  struct measurements measurements = {0};
  int file = mkstemp(path);
  if (file < 0 || write(file, bytes, size) != (ssize_t)size || close(file) != 0)
    abort();
  if (!measured_file_read(path, &measurements, error, sizeof error) && error[0] == '\0')
    abort();
  measurements_free(&measurements);
  (void)unlink(path);
  return 0;
}
