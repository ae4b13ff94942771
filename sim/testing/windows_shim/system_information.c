/* The computer's name, and dates.  FILETIME counts 100 ns from 1601 on. */
#include "sim/clusapi/sdk/clusapi.h"
#include "sim/testing/windows_shim/windows.h"
#include <stdbool.h>
#include <time.h>

/* --- the computer's name --- */

/* libclusapi.so knows it, whether a cluster answers or not. */
DWORD WINAPI WsfcsimComputerName(LPWSTR name, DWORD units);

static BOOL give_name(bool is_domain, LPWSTR buffer, LPDWORD units, DWORD too_small) {
  WCHAR name[MAX_PATH] = L""; /* there is no domain */
  DWORD status = is_domain || WsfcsimComputerName(name, MAX_PATH) == ERROR_SUCCESS
                     ? ERROR_SUCCESS
                     : ERROR_INVALID_NAME;
  DWORD length = (DWORD)wcslen(name), room = *units;
  if (status == ERROR_SUCCESS && room <= length)
    status = too_small;
  *units = status == too_small ? length + 1 : length;
  if (status != ERROR_SUCCESS) {
    SetLastError(status);
    return FALSE;
  }
  wcscpy(buffer, name);
  return TRUE;
}

BOOL WINAPI GetComputerNameW(LPWSTR buffer, LPDWORD units) {
  return give_name(false, buffer, units, ERROR_BUFFER_OVERFLOW);
}

BOOL WINAPI GetComputerNameExW(COMPUTER_NAME_FORMAT format, LPWSTR buffer, LPDWORD units) {
  bool is_domain = format == ComputerNameDnsDomain || format == ComputerNamePhysicalDnsDomain;
  return give_name(is_domain, buffer, units, ERROR_MORE_DATA);
}

/* --- dates --- */

#define UNITS_A_SECOND  INT64_C(10000000)
#define SECONDS_TO_1970 INT64_C(11644473600)

static FILETIME of_units(int64_t units) {
  return (FILETIME){(DWORD)units, (DWORD)(units >> 32)};
}

static int64_t units_of(const FILETIME *time) {
  return (int64_t)time->dwHighDateTime << 32 | time->dwLowDateTime;
}

static SYSTEMTIME of_date(const struct tm *date, int64_t units) {
  return (SYSTEMTIME){.wYear = (WORD)(date->tm_year + 1900),
                      .wMonth = (WORD)(date->tm_mon + 1),
                      .wDayOfWeek = (WORD)date->tm_wday,
                      .wDay = (WORD)date->tm_mday,
                      .wHour = (WORD)date->tm_hour,
                      .wMinute = (WORD)date->tm_min,
                      .wSecond = (WORD)date->tm_sec,
                      .wMilliseconds = (WORD)(units % UNITS_A_SECOND / 10000)};
}

/* Of libclusapi.so: the microseconds by which the hosts' clock is ahead of the real one. */
ULONGLONG WINAPI WsfcsimClockLead(void);

static int64_t units_on_hosts(clockid_t clock) {
  int64_t lead = (int64_t)WsfcsimClockLead();
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * UNITS_A_SECOND + now.tv_nsec / 100 + lead * 10;
}

BOOL WINAPI QueryPerformanceCounter(LARGE_INTEGER *count) {
  count->QuadPart = units_on_hosts(CLOCK_MONOTONIC);
  return TRUE;
}

BOOL WINAPI QueryPerformanceFrequency(LARGE_INTEGER *frequency) {
  frequency->QuadPart = UNITS_A_SECOND;
  return TRUE;
}

void WINAPI GetSystemTimeAsFileTime(LPFILETIME time) {
  *time = of_units(SECONDS_TO_1970 * UNITS_A_SECOND + units_on_hosts(CLOCK_REALTIME));
}

BOOL WINAPI FileTimeToSystemTime(const FILETIME *time, LPSYSTEMTIME date) {
  int64_t units = units_of(time);
  time_t seconds = units / UNITS_A_SECOND - SECONDS_TO_1970;
  struct tm parts;
  if (units < 0 || gmtime_r(&seconds, &parts) == NULL) {
    SetLastError(ERROR_INVALID_PARAMETER);
    return FALSE;
  }
  *date = of_date(&parts, units);
  return TRUE;
}

BOOL WINAPI SystemTimeToFileTime(const SYSTEMTIME *date, LPFILETIME time) {
  struct tm parts = {.tm_year = date->wYear - 1900,
                     .tm_mon = date->wMonth - 1,
                     .tm_mday = date->wDay,
                     .tm_hour = date->wHour,
                     .tm_min = date->wMinute,
                     .tm_sec = date->wSecond};
  struct tm same = parts;
  int64_t seconds = timegm(&same) + SECONDS_TO_1970;
  if (seconds < 0 || same.tm_mon != parts.tm_mon || same.tm_mday != parts.tm_mday) {
    SetLastError(ERROR_INVALID_PARAMETER);
    return FALSE;
  }
  *time = of_units(seconds * UNITS_A_SECOND + date->wMilliseconds * INT64_C(10000));
  return TRUE;
}

BOOL WINAPI FileTimeToLocalFileTime(const FILETIME *time, LPFILETIME local) {
  time_t seconds = units_of(time) / UNITS_A_SECOND - SECONDS_TO_1970;
  struct tm parts;
  if (localtime_r(&seconds, &parts) == NULL) {
    SetLastError(ERROR_INVALID_PARAMETER);
    return FALSE;
  }
  *local = of_units(units_of(time) + parts.tm_gmtoff * UNITS_A_SECOND);
  return TRUE;
}

void WINAPI GetSystemTime(LPSYSTEMTIME date) {
  FILETIME now;
  GetSystemTimeAsFileTime(&now);
  FileTimeToSystemTime(&now, date);
}

void WINAPI GetLocalTime(LPSYSTEMTIME date) {
  FILETIME now;
  GetSystemTimeAsFileTime(&now);
  FileTimeToLocalFileTime(&now, &now);
  FileTimeToSystemTime(&now, date);
}
