#include "sim/testing/winrm/winrm_secrets.h"
#include "sim/testing/winrm/tls_library.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

enum { DAY = 24 * 60 * 60, VALID_DAYS = 365, PEM_SIZE = 65536 };

static bool add_name(gnutls_x509_crt_t certificate, gnutls_x509_subject_alt_name_t type,
                     const void *name, size_t size) {
  return tls.x509_crt_set_subject_alt_name(certificate, type, name, (unsigned)size,
                                           GNUTLS_FSAN_APPEND) == 0;
}

static bool add_names(gnutls_x509_crt_t certificate, const struct string_list *hosts,
                      const struct sockaddr_storage *address) {
  static const char dns[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.";
  static const unsigned char loopback4[4] = {127, 0, 0, 1}, loopback6[16] = {[15] = 1};
  bool is_ip6 = address->ss_family == AF_INET6;
  const void *own = is_ip6 ? (const void *)&((const struct sockaddr_in6 *)address)->sin6_addr
                           : (const void *)&((const struct sockaddr_in *)address)->sin_addr;
  bool ok = add_name(certificate, GNUTLS_SAN_DNSNAME, "localhost", strlen("localhost")) &&
            add_name(certificate, GNUTLS_SAN_IPADDRESS, loopback4, sizeof loopback4) &&
            add_name(certificate, GNUTLS_SAN_IPADDRESS, loopback6, sizeof loopback6) &&
            add_name(certificate, GNUTLS_SAN_IPADDRESS, own,
                     is_ip6 ? sizeof loopback6 : sizeof loopback4);
  for (const char *host = NULL; ok && (host = string_list_next(hosts, host)) != NULL;)
    if (host[strspn(host, dns)] == '\0')
      ok = add_name(certificate, GNUTLS_SAN_DNSNAME, host, strlen(host));
  return ok;
}

static bool describe(gnutls_x509_crt_t certificate, gnutls_x509_privkey_t key) {
  unsigned char serial[16] = {1}; /* the first byte keeps it positive */
  time_t now = time(NULL);
  return uv_random(NULL, NULL, serial + 1, sizeof serial - 1, 0, NULL) == 0 &&
         tls.x509_crt_set_version(certificate, 3) == 0 &&
         tls.x509_crt_set_serial(certificate, serial, sizeof serial) == 0 &&
         tls.x509_crt_set_dn(certificate, "CN=wsfcsim winrm", NULL) == 0 &&
         tls.x509_crt_set_activation_time(certificate, now - DAY) == 0 &&
         tls.x509_crt_set_expiration_time(certificate, now + (time_t)VALID_DAYS * DAY) == 0 &&
         tls.x509_crt_set_basic_constraints(certificate, 0, -1) == 0 &&
         tls.x509_crt_set_key_purpose_oid(certificate, GNUTLS_KP_TLS_WWW_SERVER, 0) == 0 &&
         tls.x509_crt_set_key(certificate, key) == 0;
}

static bool export_both(gnutls_x509_crt_t certificate, gnutls_x509_privkey_t key,
                        struct winrm_secrets *secrets) {
  char pem[PEM_SIZE];
  size_t size = sizeof pem;
  if (tls.x509_crt_export(certificate, GNUTLS_X509_FMT_PEM, pem, &size) != 0)
    return false;
  text_add_n(&secrets->certificate, pem, size);
  size = sizeof pem;
  if (tls.x509_privkey_export(key, GNUTLS_X509_FMT_PEM, pem, &size) != 0)
    return false;
  text_add_n(&secrets->key, pem, size);
  return !secrets->certificate.failed && !secrets->key.failed;
}

const char *winrm_secrets_make(const struct string_list *hosts,
                               const struct sockaddr_storage *address,
                               struct winrm_secrets *secrets) {
  gnutls_x509_crt_t certificate = NULL;
  gnutls_x509_privkey_t key = NULL;
  uint64_t random[2];
  *secrets = (struct winrm_secrets){.password = ""};
  if (!tls_library_load())
    return "this computer has no TLS library; install libgnutls30";
  if (uv_random(NULL, NULL, random, sizeof random, 0, NULL) != 0)
    return "the system gives no random numbers for a password";
  snprintf(secrets->password, sizeof secrets->password, "%016" PRIx64 "%016" PRIx64, random[0],
           random[1]);
  bool ok = tls.x509_privkey_init(&key) == 0 && tls.x509_crt_init(&certificate) == 0 &&
            tls.x509_privkey_generate(key, GNUTLS_PK_ECDSA,
                                      GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0) == 0 &&
            describe(certificate, key) && add_names(certificate, hosts, address) &&
            tls.x509_crt_sign2(certificate, certificate, key, GNUTLS_DIG_SHA256, 0) == 0 &&
            export_both(certificate, key, secrets);
  if (certificate != NULL)
    tls.x509_crt_deinit(certificate);
  if (key != NULL)
    tls.x509_privkey_deinit(key);
  return ok ? NULL : "GnuTLS cannot make a certificate";
}

void winrm_secrets_free(struct winrm_secrets *secrets) {
  text_free(&secrets->certificate);
  text_free(&secrets->key);
}

bool winrm_secrets_admit(const struct winrm_secrets *secrets, const char *credentials) {
  const size_t prefix = strlen(WINRM_USER ":");
  struct text given = {0};
  bool admitted = tls_base64_decode(credentials, &given) &&
                  given.used == prefix + WINRM_PASSWORD_DIGITS &&
                  strncasecmp(given.bytes, WINRM_USER ":", prefix) == 0 &&
                  tls.memcmp(given.bytes + prefix, secrets->password, WINRM_PASSWORD_DIGITS) == 0;
  text_free(&given);
  return admitted;
}
