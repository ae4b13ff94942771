/* In the locale "C", the iconv() of Debian 12's wasi-libc reports success and loses letters. */
#include <locale.h>

__attribute__((constructor)) static void choose_utf8_locale(void) {
  (void)setlocale(LC_CTYPE, "C.UTF-8");
}
