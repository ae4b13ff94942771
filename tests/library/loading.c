/* Loads libraries as Python and .NET do, and passes a handle of ClusAPI to ResUtils.
 * Usage: loading FILE...  Each function comes from the first file that has it. */
#include "sim/testing/resutils/resapi.h"
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void find(char **files, const char *name, void *function) {
  for (; *files != NULL; files++) {
    void *library = dlopen(*files, RTLD_NOW | RTLD_LOCAL);
    if (library == NULL)
      break;
    void *address = dlsym(library, name);
    memcpy(function, &address, sizeof address);
    if (address != NULL)
      return;
  }
  printf("%s: %s\n", name, dlerror());
  exit(1);
}

int main(int count, char **arguments) {
  HCLUSTER (*open_cluster)(LPCWSTR) = NULL;
  HRESOURCE (*open_resource)(HCLUSTER, LPCWSTR) = NULL;
  BOOL (*has_type)(LPCWSTR, HRESOURCE) = NULL;
  DWORD (*last_error)(void) = NULL;
  if (count < 2)
    return 2;
  find(arguments + 1, "ResUtilResourceTypesEqual", &has_type);
  find(arguments + 1, "OpenCluster", &open_cluster);
  find(arguments + 1, "GetLastError", &last_error);
  find(arguments + count - 1, "OpenClusterResource", &open_resource); /* of the last file */
  HRESOURCE vm = open_resource(open_cluster(NULL), u"Virtual Machine SQL01");
  return !has_type(u"Virtual Machine", vm) || has_type(NULL, vm) ||
         last_error() != ERROR_INVALID_PARAMETER;
}
