#ifndef SIM_TESTING_WINRM_TLS_LIBRARY_H
#define SIM_TESTING_WINRM_TLS_LIBRARY_H
/* GnuTLS, for cryptography and base64. It is loaded when it is first needed, for the reason that
 * http_library.h gives. */
#include "sim/text/text.h"
#include <gnutls/x509.h>

#define TLS_LIBRARY_FUNCTIONS(FUNCTION)                                                            \
  FUNCTION(base64_decode2)                                                                         \
  FUNCTION(base64_encode2)                                                                         \
  FUNCTION(free) /* a variable that points to the function */                                      \
  FUNCTION(memcmp)                                                                                 \
  FUNCTION(x509_crt_deinit)                                                                        \
  FUNCTION(x509_crt_export)                                                                        \
  FUNCTION(x509_crt_init)                                                                          \
  FUNCTION(x509_crt_set_activation_time)                                                           \
  FUNCTION(x509_crt_set_basic_constraints)                                                         \
  FUNCTION(x509_crt_set_dn)                                                                        \
  FUNCTION(x509_crt_set_expiration_time)                                                           \
  FUNCTION(x509_crt_set_key)                                                                       \
  FUNCTION(x509_crt_set_key_purpose_oid)                                                           \
  FUNCTION(x509_crt_set_serial)                                                                    \
  FUNCTION(x509_crt_set_subject_alt_name)                                                          \
  FUNCTION(x509_crt_set_version)                                                                   \
  FUNCTION(x509_crt_sign2)                                                                         \
  FUNCTION(x509_privkey_deinit)                                                                    \
  FUNCTION(x509_privkey_export)                                                                    \
  FUNCTION(x509_privkey_generate)                                                                  \
  FUNCTION(x509_privkey_init)

struct tls_library {
#define TLS_LIBRARY_MEMBER(name) __typeof__(gnutls_##name) *name;
  TLS_LIBRARY_FUNCTIONS(TLS_LIBRARY_MEMBER)
#undef TLS_LIBRARY_MEMBER
};

extern struct tls_library tls;

/* Fills `tls`. Returns false if the library is not installed. */
bool tls_library_load(void);

/* Both functions append to `out`. Decoding skips white space, and returns false without appending
 * anything if `encoded` is malformed. */
void tls_base64_encode(const char *bytes, size_t size, struct text *out);
bool tls_base64_decode(const char *encoded, struct text *out);

#endif
