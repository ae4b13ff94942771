#ifndef SIM_TESTING_WINDOWS_SHIM_STRINGAPISET_H
#define SIM_TESTING_WINDOWS_SHIM_STRINGAPISET_H
/* String functions of kernel32 and Windows' C library. Every code page is treated as UTF-8. */
#include "sim/testing/windows_shim/windef.h"

#ifdef __cplusplus
extern "C" {
#endif

#define CP_ACP               0
#define CP_UTF8              65001
#define MB_PRECOMPOSED       1
#define MB_ERR_INVALID_CHARS 8
int WINAPI MultiByteToWideChar(UINT CodePage, DWORD dwFlags, LPCSTR lpMultiByteStr, int cbMultiByte,
                               LPWSTR lpWideCharStr, int cchWideChar);
int WINAPI WideCharToMultiByte(UINT CodePage, DWORD dwFlags, LPCWSTR lpWideCharStr, int cchWideChar,
                               LPSTR lpMultiByteStr, int cbMultiByte, LPCSTR lpDefaultChar,
                               LPBOOL lpUsedDefaultChar);

/* Compares code units, whatever the locale. */
#define LOCALE_INVARIANT      0x007F
#define LOCALE_USER_DEFAULT   0x0400
#define LOCALE_SYSTEM_DEFAULT 0x0800
#define NORM_IGNORECASE       1
#define CSTR_LESS_THAN        1
#define CSTR_EQUAL            2
#define CSTR_GREATER_THAN     3
int WINAPI CompareStringW(LCID Locale, DWORD dwCmpFlags, LPCWSTR lpString1, int cchCount1,
                          LPCWSTR lpString2, int cchCount2);
#define CompareString         CompareStringW

#define lstrlenW(text)        ((int)wcslen(text))
#define lstrcmpW(one, other)  wcscmp((one), (other))
#define lstrcmpiW(one, other) _wcsicmp((one), (other))
#define lstrcpyW(to, from)    wcscpy((to), (from))
#define lstrcatW(to, from)    wcscat((to), (from))
#define lstrlen               lstrlenW
#define lstrcmp               lstrcmpW
#define lstrcmpi              lstrcmpiW
#define lstrcpy               lstrcpyW
#define lstrcat               lstrcatW
#define wsprintf              wsprintfW
#define strcmpi               strcasecmp
#define _stricmp              strcasecmp
#define _strnicmp             strncasecmp
int _wcsicmp(const wchar_t *one, const wchar_t *other);
int _wcsnicmp(const wchar_t *one, const wchar_t *other, size_t count);
wchar_t *_wcsdup(const wchar_t *text);
int _wtoi(const wchar_t *text);
long _wtol(const wchar_t *text);
int wsprintfW(LPWSTR text, LPCWSTR format, ...);
int _snwprintf(wchar_t *text, size_t room, const wchar_t *format, ...);
int _putws(const wchar_t *text);

#ifdef __cplusplus
}
#endif

#endif
