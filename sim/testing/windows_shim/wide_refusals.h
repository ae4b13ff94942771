#ifndef SIM_TESTING_WINDOWS_SHIM_WIDE_REFUSALS_H
#define SIM_TESTING_WINDOWS_SHIM_WIDE_REFUSALS_H
/* Makes it a compile error to call a wide function of glibc that libclusapi-win32.a does not
 * replace.  Such a function expects a wchar_t of 32 bits, and would give wrong results. */
#pragma GCC system_header
#include <inttypes.h>
#include <stdlib.h>
#include <wchar.h>

/* clang-format off */
#define WIDE_ERROR __attribute__((error("clusapi-win32 lacks this function for a 16-bit wchar_t")))
#ifdef __clang__ /* it takes that attribute only on a first declaration, such as an overload */
#define WIDE_REFUSED __attribute__((overloadable, enable_if(1, ""))) WIDE_ERROR
#else
#define WIDE_REFUSED WIDE_ERROR
#endif
#define WIDE_REFUSE(name) __typeof__(name) name WIDE_REFUSED;

/* std::stof() and std::stold() call these through pointers, which only the linker can refuse.  With
 * "...", clang's overloads leave such a pointer unambiguous. */
#ifdef __clang__
#pragma redefine_extname wcstof clusapi_win32_lacks_wcstof
#pragma redefine_extname wcstold clusapi_win32_lacks_wcstold
float wcstof(const wchar_t *, wchar_t **, ...) WIDE_REFUSED;
long double wcstold(const wchar_t *, wchar_t **, ...) WIDE_REFUSED;
#else
__typeof__(wcstof) wcstof __asm__("clusapi_win32_lacks_wcstof") WIDE_REFUSED;
__typeof__(wcstold) wcstold __asm__("clusapi_win32_lacks_wcstold") WIDE_REFUSED;
#endif

WIDE_REFUSE(fwscanf) WIDE_REFUSE(swscanf) WIDE_REFUSE(wscanf) WIDE_REFUSE(fgetws)
WIDE_REFUSE(vfwscanf) WIDE_REFUSE(vswscanf) WIDE_REFUSE(vwscanf)
WIDE_REFUSE(mbtowc) WIDE_REFUSE(mbrtowc) WIDE_REFUSE(mbsrtowcs) WIDE_REFUSE(wcsrtombs)
WIDE_REFUSE(wcstoimax) WIDE_REFUSE(wcstoumax) WIDE_REFUSE(wcsftime) WIDE_REFUSE(wcsxfrm)
/* After these, glibc drops the bytes that printf() and wprintf() write to the same stream. */
WIDE_REFUSE(fputwc) WIDE_REFUSE(putwc) WIDE_REFUSE(putwchar) WIDE_REFUSE(fwide)
#ifdef __cplusplus /* <cstdlib> and <cinttypes> may have come before clang's overloads */
namespace std { using ::mbtowc; using ::wcstoimax; using ::wcstoumax; }
#endif

#ifdef __USE_XOPEN2K8
WIDE_REFUSE(wcscasecmp) WIDE_REFUSE(wcsncasecmp) WIDE_REFUSE(wcpcpy) WIDE_REFUSE(wcpncpy)
WIDE_REFUSE(wcscasecmp_l) WIDE_REFUSE(wcsncasecmp_l) WIDE_REFUSE(wcscoll_l) WIDE_REFUSE(wcsxfrm_l)
WIDE_REFUSE(mbsnrtowcs) WIDE_REFUSE(wcsnrtombs) WIDE_REFUSE(open_wmemstream)
#endif
#ifdef __USE_XOPEN
WIDE_REFUSE(wcswidth)
#define wcswcs wcsstr /* its older name; in C++, it has overloads */
#endif
#if defined __USE_MISC && __GLIBC_MINOR__ >= 38
WIDE_REFUSE(wcslcpy) WIDE_REFUSE(wcslcat)
#endif
#ifdef __USE_GNU
WIDE_REFUSE(wcschrnul) WIDE_REFUSE(wmempcpy) WIDE_REFUSE(wcsftime_l)
WIDE_REFUSE(wcstoq) WIDE_REFUSE(wcstouq) WIDE_REFUSE(wcstol_l) WIDE_REFUSE(wcstoul_l)
WIDE_REFUSE(wcstoll_l) WIDE_REFUSE(wcstoull_l)
WIDE_REFUSE(wcstof_l) WIDE_REFUSE(wcstod_l) WIDE_REFUSE(wcstold_l)
WIDE_REFUSE(fgetws_unlocked) WIDE_REFUSE(fputws_unlocked)
WIDE_REFUSE(fputwc_unlocked) WIDE_REFUSE(putwc_unlocked) WIDE_REFUSE(putwchar_unlocked)
WIDE_REFUSE(wcstof32) WIDE_REFUSE(wcstof32_l) WIDE_REFUSE(wcstof32x) WIDE_REFUSE(wcstof32x_l)
WIDE_REFUSE(wcstof64) WIDE_REFUSE(wcstof64_l)
#if __HAVE_FLOAT64X
WIDE_REFUSE(wcstof64x) WIDE_REFUSE(wcstof64x_l)
#endif
#if __HAVE_FLOAT128
WIDE_REFUSE(wcstof128) WIDE_REFUSE(wcstof128_l)
#endif
#endif
/* clang-format on */

#endif
