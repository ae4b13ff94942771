/* A function that the loaded library lacks sets the last error. Usage: missing_function LIBRARY */
#include "sim/backends/backend.h"
#include <stdio.h>

int main(int count, char **arguments) {
  struct backend backend;
  char error[512] = "expected the path of a library";
  if (count != 2 || !win32_backend_open(arguments[1], &backend, error, sizeof error)) {
    puts(error);
    return 2;
  }
  return backend.api->OpenCluster(NULL) != NULL ||
         backend.api->GetLastError() != ERROR_CALL_NOT_IMPLEMENTED;
}
