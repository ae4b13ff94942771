#ifndef SIM_TESTING_WINDOWS_SHIM_STRSAFE_H
#define SIM_TESTING_WINDOWS_SHIM_STRSAFE_H
/* <strsafe.h>. On overflow the functions truncate and return STRSAFE_E_INSUFFICIENT_BUFFER
 * (sdk-api, strsafe.h). Cch sizes are in characters, Cb sizes in bytes. */
#include "sim/testing/windows_shim/windows.h"

#define STRSAFE_MAX_CCH               2147483647
#define STRSAFE_E_INSUFFICIENT_BUFFER ((HRESULT)0x8007007A)
#define STRSAFE_E_INVALID_PARAMETER   ((HRESULT)0x80070057)

#ifdef __cplusplus
extern "C" {
#endif

HRESULT StringCchCopyW(LPWSTR pszDest, size_t cchDest, LPCWSTR pszSrc);
HRESULT StringCchCopyNW(LPWSTR pszDest, size_t cchDest, LPCWSTR pszSrc, size_t cchToCopy);
HRESULT StringCchCatW(LPWSTR pszDest, size_t cchDest, LPCWSTR pszSrc);
HRESULT StringCchLengthW(LPCWSTR psz, size_t cchMax, size_t *pcchLength);
HRESULT StringCchPrintfW(LPWSTR pszDest, size_t cchDest, LPCWSTR pszFormat, ...);
HRESULT StringCchVPrintfW(LPWSTR pszDest, size_t cchDest, LPCWSTR pszFormat, va_list argList);

#ifdef __cplusplus
}
#endif

#define StringCbCopyW(to, size, from)  StringCchCopyW((to), (size) / sizeof(WCHAR), (from))
#define StringCbCatW(to, size, from)   StringCchCatW((to), (size) / sizeof(WCHAR), (from))
#define StringCbPrintfW(to, size, ...) StringCchPrintfW((to), (size) / sizeof(WCHAR), __VA_ARGS__)
#define StringCchCopy                  StringCchCopyW
#define StringCchCopyN                 StringCchCopyNW
#define StringCchCat                   StringCchCatW
#define StringCchLength                StringCchLengthW
#define StringCchPrintf                StringCchPrintfW
#define StringCchVPrintf               StringCchVPrintfW
#define StringCbCopy                   StringCbCopyW
#define StringCbCat                    StringCbCatW
#define StringCbPrintf                 StringCbPrintfW

#endif
