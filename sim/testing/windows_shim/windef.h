#ifndef SIM_TESTING_WINDOWS_SHIM_WINDEF_H
#define SIM_TESTING_WINDOWS_SHIM_WINDEF_H
/* Types, annotations and C headers shared by the Windows headers. */
#include "sim/clusapi/sdk/win32_types.h"
#include "sim/testing/windows_shim/wide_refusals.h"
#include "sim/testing/windows_shim/winerror.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <wchar.h>
#include <wctype.h>

#if __SIZEOF_WCHAR_T__ != 2
#error                                                                                             \
    "wchar_t has 16 bits on Windows: compile with -fshort-wchar, as pkg-config clusapi-win32 says"
#endif

#ifdef __cplusplus
/* libstdc++'s std::to_wstring() passes a long of 64 bits to __to_xstring() with %ld or %lu, which
 * read 32 bits here, as on Windows.  For integers it prefers this overload, which must precede
 * <string>.  A macro would also rename a program's own to_wstring(). */
namespace __gnu_cxx {
template <class String, class Print, class Char, class Integer, class = decltype(Integer() % 2)>
String __to_xstring(Print, size_t, const Char *, Integer number) {
  char digits[sizeof "18446744073709551615"];
  int count = number > 0
                  ? snprintf(digits, sizeof digits, "%llu", static_cast<unsigned long long>(number))
                  : snprintf(digits, sizeof digits, "%lld", static_cast<long long>(number));
  return String(digits, digits + count);
}
} // namespace __gnu_cxx

#include <string>
/* libstdc++.so instantiates std::wstring for a 32-bit wchar_t, so instantiate it again here. */
template class std::basic_string<wchar_t>;
#endif

#include "sim/testing/windows_shim/sal.h"

typedef LONG SCODE;
typedef DWORD LCID;

#define UNREFERENCED_PARAMETER(parameter) ((void)(parameter))
#define FIELD_OFFSET(type, field)         ((LONG)offsetof(type, field))
#define RTL_NUMBER_OF(array)              (sizeof(array) / sizeof((array)[0]))
#define ARRAYSIZE(array)                  RTL_NUMBER_OF(array)
#define _countof(array)                   RTL_NUMBER_OF(array)
#if !defined(__cplusplus) && !defined(NOMINMAX)
#define min(a, b) ((a) < (b) ? (a) : (b))
#define max(a, b) ((a) > (b) ? (a) : (b))
#endif

#endif
