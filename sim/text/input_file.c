#include "sim/text/input_file.h"
#ifdef _WIN32
#include "sim/text/file_identity.h"
#include <uv.h>
#endif

FILE *input_file_open(const char *path) {
#ifdef _WIN32
  wchar_t wide[FILE_PATH_SIZE];
  if (MultiByteToWideChar(CP_UTF8, MB_ERR_INVALID_CHARS, path, -1, wide, FILE_PATH_SIZE) > 0)
    return _wfopen(wide, L"rb");
#endif
  return fopen(path, "rb");
}
