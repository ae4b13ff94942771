/* Resources compared by what ClusterResourceControl answers (sdk-api resutilresourcesequal,
 * resutilresourcetypesequal). */
#include "model/state/object_name.h"
#include "model/state/status.h"
#include "sim/testing/resutils/local_memory.h"
#include "sim/testing/resutils/resapi.h"

static bool read_text(HRESOURCE resource, DWORD code, char text[NAME_BYTES_MAX]) {
  WCHAR wide[RESOURCE_NAME_UNITS_MAX + 1];
  DWORD size = 0;
  return ClusterResourceControl(resource, NULL, code, NULL, 0, wide, sizeof wide, &size) ==
             WIN32_SUCCESS &&
         local_narrow(wide, text);
}

BOOL WINAPI ResUtilResourcesEqual(HRESOURCE self, HRESOURCE resource) {
  char name[NAME_BYTES_MAX], other[NAME_BYTES_MAX];
  return read_text(self, CLUSCTL_RESOURCE_GET_NAME, name) &&
         read_text(resource, CLUSCTL_RESOURCE_GET_NAME, other) && object_name_equal(name, other);
}

BOOL WINAPI ResUtilResourceTypesEqual(LPCWSTR type, HRESOURCE resource) {
  char name[NAME_BYTES_MAX], other[NAME_BYTES_MAX];
  if (type == NULL || !local_narrow(type, name)) {
    SetLastError(WIN32_INVALID_PARAMETER);
    return false;
  }
  return read_text(resource, CLUSCTL_RESOURCE_GET_RESOURCE_TYPE, other) &&
         object_name_equal(name, other);
}
