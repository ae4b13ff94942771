/* <wchar.h> for clusapi-win32.  A source file without <windows.h> has its 16-bit wchar_t too. */
#pragma GCC system_header
#include_next <wchar.h>

#include "sim/testing/windows_shim/wide_refusals.h"
