#ifndef SIM_CLUSAPI_SDK_WIN32_TYPES_H
#define SIM_CLUSAPI_SDK_WIN32_TYPES_H
/* Windows' base types, in one place.  On Windows they are Windows' own; elsewhere DWORD and LONG
 * keep their Windows sizes, and WCHAR has 16 bits: it is char16_t, or wchar_t where that has 16
 * bits too
 * (-fshort-wchar). */
#ifdef _WIN32
#ifdef _MSC_VER
#include <windows.h> /* in Microsoft's SDK, only this header defines the target architecture */
#endif
#include <windef.h> /* before the others */

#include <winbase.h>
#include <winreg.h>
#include <winsvc.h>
#define CLUSAPI_TEXT(quote) L##quote
#else
#include "sim/clusapi/sdk/win32_errors.h"
#include <stddef.h>
#include <stdint.h>
#if __SIZEOF_WCHAR_T__ == 2
typedef wchar_t WCHAR;
#define CLUSAPI_TEXT(quote) L##quote
#else
#ifndef __cplusplus
#ifdef __APPLE__ /* its C library has no <uchar.h> */
typedef uint_least16_t char16_t;
#else
#include <uchar.h>
#endif
#endif
typedef char16_t WCHAR;
#define CLUSAPI_TEXT(quote) u##quote
#endif
#define TEXT(quote) CLUSAPI_TEXT(quote) /* winnt.h: a literal of WCHAR */

/* --- numbers --- */

typedef char CHAR;
typedef uint8_t BYTE, UCHAR, BOOLEAN, *PBYTE, *LPBYTE;
typedef int16_t SHORT;
typedef uint16_t WORD, USHORT, *LPWORD;
typedef int32_t INT, LONG, BOOL, HRESULT, *LPLONG, *PLONG, *PBOOL, *LPBOOL;
typedef uint32_t UINT, DWORD, ULONG, *LPDWORD, *PDWORD, *PULONG;
typedef int64_t LONGLONG, INT64;
typedef uint64_t ULONGLONG, DWORDLONG, *PULONGLONG;
typedef intptr_t INT_PTR, LONG_PTR;
typedef uintptr_t UINT_PTR, ULONG_PTR, DWORD_PTR, SIZE_T;

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wpedantic" /* structures without a name */
typedef union _LARGE_INTEGER {
  struct {
    DWORD LowPart;
    LONG HighPart;
  };
  struct {
    DWORD LowPart;
    LONG HighPart;
  } u;
  LONGLONG QuadPart;
} LARGE_INTEGER, *PLARGE_INTEGER;

typedef union _ULARGE_INTEGER {
  struct {
    DWORD LowPart;
    DWORD HighPart;
  };
  struct {
    DWORD LowPart;
    DWORD HighPart;
  } u;
  ULONGLONG QuadPart;
} ULARGE_INTEGER, *PULARGE_INTEGER;
#pragma GCC diagnostic pop

/* --- texts, pointers, handles --- */

typedef CHAR *LPSTR, *PSTR;
typedef const CHAR *LPCSTR, *PCSTR;
typedef WCHAR *LPWSTR, *PWSTR;
typedef const WCHAR *LPCWSTR, *PCWSTR;
typedef WCHAR TCHAR, *LPTSTR; /* programs are Unicode ones */
typedef const WCHAR *LPCTSTR;
typedef void *LPVOID, *PVOID, *HANDLE, **LPHANDLE, **PHANDLE;
typedef const void *LPCVOID;
typedef struct HKEY__ *HKEY, **PHKEY;
typedef struct SC_HANDLE__ *SC_HANDLE, **LPSC_HANDLE;

/* --- structures --- */

typedef struct _GUID {
  uint32_t Data1;
  uint16_t Data2;
  uint16_t Data3;
  uint8_t Data4[8];
} GUID;

typedef struct _FILETIME {
  DWORD dwLowDateTime;
  DWORD dwHighDateTime;
} FILETIME, *PFILETIME, *LPFILETIME;

typedef struct _SYSTEMTIME {
  WORD wYear;
  WORD wMonth;
  WORD wDayOfWeek;
  WORD wDay;
  WORD wHour;
  WORD wMinute;
  WORD wSecond;
  WORD wMilliseconds;
} SYSTEMTIME, *PSYSTEMTIME, *LPSYSTEMTIME;

typedef struct _SECURITY_ATTRIBUTES {
  DWORD nLength;
  LPVOID lpSecurityDescriptor;
  BOOL bInheritHandle;
} SECURITY_ATTRIBUTES, *PSECURITY_ATTRIBUTES, *LPSECURITY_ATTRIBUTES;

typedef struct _SECURITY_DESCRIPTOR_RELATIVE {
  BYTE Revision;
  BYTE Sbz1;
  WORD Control;
  DWORD Owner;
  DWORD Group;
  DWORD Sacl;
  DWORD Dacl;
} SECURITY_DESCRIPTOR_RELATIVE;
typedef PVOID PSECURITY_DESCRIPTOR;
typedef DWORD SECURITY_INFORMATION, *PSECURITY_INFORMATION;

/* --- access --- */

typedef DWORD ACCESS_MASK, REGSAM;
#define READ_CONTROL               0x00020000u
#define WRITE_DAC                  0x00040000u
#define WRITE_OWNER                0x00080000u
#define SYNCHRONIZE                0x00100000u
#define MAXIMUM_ALLOWED            0x02000000u
#define GENERIC_ALL                0x10000000u
#define GENERIC_EXECUTE            0x20000000u
#define GENERIC_WRITE              0x40000000u
#define GENERIC_READ               0x80000000u

#define KEY_QUERY_VALUE            0x1u
#define KEY_SET_VALUE              0x2u
#define KEY_CREATE_SUB_KEY         0x4u
#define KEY_ENUMERATE_SUB_KEYS     0x8u
#define KEY_NOTIFY                 0x10u
#define KEY_CREATE_LINK            0x20u
#define KEY_READ                   0x20019u
#define KEY_EXECUTE                0x20019u
#define KEY_WRITE                  0x20006u
#define KEY_ALL_ACCESS             0xF003Fu

#define OWNER_SECURITY_INFORMATION 0x1u
#define GROUP_SECURITY_INFORMATION 0x2u
#define DACL_SECURITY_INFORMATION  0x4u
#define SACL_SECURITY_INFORMATION  0x8u

/* --- values of a registry --- */

#define REG_NONE                   0u
#define REG_SZ                     1u
#define REG_EXPAND_SZ              2u
#define REG_BINARY                 3u
#define REG_DWORD                  4u
#define REG_MULTI_SZ               7u
#define REG_QWORD                  11u

#define REG_OPTION_NON_VOLATILE    0u
#define REG_OPTION_VOLATILE        1u
#define REG_CREATED_NEW_KEY        1u
#define REG_OPENED_EXISTING_KEY    2u

/* --- the rest --- */

#define WINAPI
#ifndef TRUE
#define TRUE 1
#endif
#ifndef FALSE
#define FALSE 0
#endif
#define MAX_PATH             260
#define INFINITE             0xFFFFFFFFu
#define INVALID_HANDLE_VALUE ((HANDLE)(intptr_t)-1)
#endif

#endif
