#include "sim/testing/winrm/tls_library.h"
#include "sim/text/shared_library.h"
#include <string.h>

struct tls_library tls;

bool tls_library_load(void) {
  static const char *const files[] = {"libgnutls.so.30", WSFCSIM_GNUTLS_FOLDER "/libgnutls.so.30",
                                      NULL};
  static bool is_loaded;
#define FIND(name) {"gnutls_" #name, &tls.name},
  const struct shared_function functions[] = {TLS_LIBRARY_FUNCTIONS(FIND)};
#undef FIND
  if (!is_loaded)
    is_loaded = shared_library_load(files, functions, sizeof functions / sizeof functions[0]);
  return is_loaded;
}

void tls_base64_encode(const char *bytes, size_t size, struct text *out) {
  gnutls_datum_t plain = {(unsigned char *)bytes, (unsigned)size}, encoded;
  if (!tls_library_load() || tls.base64_encode2(&plain, &encoded) != 0) {
    out->failed = true;
    return;
  }
  text_add_n(out, (const char *)encoded.data, encoded.size);
  (*tls.free)(encoded.data);
}

/* GnuTLS reports success if it stops at a character such as '-', or drops a single last digit. So
 * the size of its result must account for every character that is not white space or padding. */
bool tls_base64_decode(const char *encoded, struct text *out) {
  gnutls_datum_t given = {(unsigned char *)encoded, 0}, plain;
  size_t digits = 0;
  for (; encoded[given.size] != '\0'; given.size++)
    digits += strchr(" \t\r\n=", encoded[given.size]) == NULL;
  if (given.size == 0) /* older versions of GnuTLS refuse it */
    return true;
  if (!tls_library_load() || tls.base64_decode2(&given, &plain) != 0)
    return false;
  bool is_whole = digits % 4 != 1 && plain.size == digits * 3 / 4;
  if (is_whole)
    text_add_n(out, (const char *)plain.data, plain.size);
  (*tls.free)(plain.data);
  return is_whole;
}
