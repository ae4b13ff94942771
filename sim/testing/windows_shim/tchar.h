#ifndef SIM_TESTING_WINDOWS_SHIM_TCHAR_H
#define SIM_TESTING_WINDOWS_SHIM_TCHAR_H
/* <tchar.h>, always in its Unicode form. */
#include "sim/testing/windows_shim/windows.h"

#define _T(quote)    L##quote
#define _TEXT(quote) L##quote
#define _tmain       wmain
#define _tprintf     wprintf
#define _ftprintf    fwprintf
#define _tcslen      wcslen
#define _tcscmp      wcscmp
#define _tcsicmp     _wcsicmp
#define _tcsnicmp    _wcsnicmp
#define _tcscpy      wcscpy
#define _tcscpy_s    wcscpy_s
#define _tcscat      wcscat
#define _tcschr      wcschr
#define _tcsrchr     wcsrchr
#define _tcsstr      wcsstr
#define _tcsdup      _wcsdup
#define _tcsncpy     wcsncpy
#define _tcscat_s    wcscat_s
#define _tcsncpy_s   wcsncpy_s
#define _tcstok      wcstok
#define _tcstok_s    wcstok_s
#define _tcstol      wcstol
#define _stprintf_s  swprintf_s
#define _tprintf_s   wprintf_s
#define _puttchar    putwchar
#define _putts       _putws
#define _tcstoul     wcstoul
#define _ttoi        _wtoi

#endif
