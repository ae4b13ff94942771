/* Calls every function of glibc that clusapi-win32 replaces, as C or C++; see
 * replaced_functions.sh. With N arguments, the Nth call that fills a buffer exceeds it by one
 * character. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wchar.h>

#define EXPECT(condition)    ((condition) ? 0 : puts("wrong: " #condition))
#define WITH_LIST(condition) (va_start(list, unused), EXPECT(condition), va_end(list))

/* Volatile values keep the compiler from computing the results, and from removing the checks. */
static const wchar_t *volatile abc = L"abc", *volatile number = L"300z",
                               *volatile wide_format = L"%ws";
static const char *volatile format = "%ws";
static volatile int calls_until_overflow;
static wchar_t wide[4];
static char narrow[4];

/* Both clear the buffers, and return an argument that fills one exactly, or exceeds it. */
static size_t full_count(void) {
  memset(wide, 0, sizeof wide);
  memset(narrow, 0, sizeof narrow);
  calls_until_overflow = calls_until_overflow - 1;
  return calls_until_overflow == 0 ? 5 : 4;
}

static const wchar_t *full_text(void) {
  return full_count() == 4 ? abc : L"abcd";
}

static int is_abc(const wchar_t *text) {
  return memcmp(text, abc, sizeof wide) == 0;
}

static void check_copies(void) {
  EXPECT(is_abc(wmemcpy(wide, abc, full_count())));
  EXPECT(is_abc(wmemmove(wide, abc, full_count())));
  EXPECT(wmemset(wide, L'x', full_count())[3] == L'x');
  EXPECT(is_abc(wcscpy(wide, full_text())));
  EXPECT(is_abc(wcsncpy(wide, abc, full_count())));
  EXPECT(is_abc(wcscat(wide, full_text())));
  size_t rest = full_count() - 2;
  wide[0] = L'a';
  EXPECT(is_abc(wcsncat(wide, L"bcde", rest)));
  EXPECT(wcstombs(narrow, abc, full_count()) == 3 && strcmp(narrow, "abc") == 0);
  EXPECT(mbstowcs(wide, "abc", full_count()) == 3 && is_abc(wide));
  EXPECT(wcstombs(NULL, abc, 0) == 3 && mbstowcs(NULL, "abc", 0) == 3);
  wchar_t *next = NULL;
  EXPECT(wcstok(wide, L"b", &next) == wide && next == wide + 2);
#ifdef _POSIX_C_SOURCE
  wchar_t *copy = wcsdup(abc);
  EXPECT(is_abc(copy) && wcsnlen(abc, 9) == 3);
  free(copy);
#endif
}

static void check_reading(void) {
  wchar_t *end = NULL;
  EXPECT(wcslen(abc) == 3 && wcsspn(abc, L"ba") == 2 && wcscspn(abc, L"c") == 2);
  EXPECT(wcscmp(abc, L"ba") < 0 && wcscoll(abc, L"ba") < 0);
  EXPECT(wcsncmp(abc, L"abd", 2) == 0 && wmemcmp(abc, L"abd", 2) == 0);
  EXPECT(wcschr(abc, L'b') == abc + 1 && wcsrchr(abc, L'b') == abc + 1);
  EXPECT(wmemchr(abc, L'b', 3) == abc + 1);
  EXPECT(wcsstr(abc, L"bc") == abc + 1 && wcspbrk(abc, L"cb") == abc + 1);
  EXPECT(wcstol(number, &end, 10) == 300 && *end == L'z');
  EXPECT(wcstoul(number, NULL, 16) == 0x300);
  EXPECT(wcstoll(number, NULL, 8) == 0300);
  EXPECT(wcstoull(number, NULL, 0) == 300);
  EXPECT(wcstod(number, NULL) == 300);
  EXPECT(wcstol(L"0b1", NULL, 0) == 0);
}

/* The variable argument is a result of full_text(). */
static void check_formats(int unused, ...) {
  va_list list;
  char *volatile of_unknown_size = narrow;
  WITH_LIST(vsprintf(narrow, format, list) == 3 && strcmp(narrow, "abc") == 0);
  WITH_LIST(vsnprintf(narrow, full_count(), format, list) == 3 && strcmp(narrow, "abc") == 0);
  WITH_LIST(vswprintf(wide, full_count(), wide_format, list) == 3 && is_abc(wide));
  EXPECT(sprintf(narrow, format, full_text()) == 3 && strcmp(narrow, "abc") == 0);
  EXPECT(sprintf(of_unknown_size, format, L"xy") == 2 && strcmp(narrow, "xy") == 0);
  EXPECT(sprintf(narrow, "%.1Lf", 2.5L) == 3 && strcmp(narrow, "2.5") == 0);
  EXPECT(snprintf(narrow, full_count(), format, number) == 4 && strcmp(narrow, "300") == 0);
  EXPECT(swprintf(wide, full_count(), wide_format, abc) == 3 && is_abc(wide));

  WITH_LIST(vprintf(format, list) == 3);
  WITH_LIST(vwprintf(wide_format, list) == 3);
  WITH_LIST(vfprintf(stdout, format, list) == 3);
  WITH_LIST(vfwprintf(stdout, wide_format, list) == 3);
  EXPECT(printf(format, abc) == 3 && wprintf(wide_format, abc) == 3);
  EXPECT(fprintf(stdout, format, abc) == 3 && fwprintf(stdout, wide_format, abc) == 3);
  EXPECT(fputws(abc, stdout) >= 0);
}

int main(int count, char **arguments) {
  (void)arguments;
  calls_until_overflow = count - 1;
  check_copies();
  check_reading();
  check_formats(0, full_text());
  return 0;
}
