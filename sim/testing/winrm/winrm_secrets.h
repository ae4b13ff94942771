#ifndef SIM_TESTING_WINRM_WINRM_SECRETS_H
#define SIM_TESTING_WINRM_WINRM_SECRETS_H
/* The password and the certificate of a listener. */
#include "sim/text/string_list.h"
#include <uv.h>

#define WINRM_USER "Administrator"

enum { WINRM_PASSWORD_DIGITS = 32 };

struct winrm_secrets {
  char password[WINRM_PASSWORD_DIGITS + 1];
  struct text certificate, key; /* as PEM */
};

/* The certificate is self-signed, and valid for the hosts' names, `address` and loopback. Returns
 * NULL, or an error message. Free the secrets in either case. */
const char *winrm_secrets_make(const struct string_list *hosts,
                               const struct sockaddr_storage *address,
                               struct winrm_secrets *secrets);
void winrm_secrets_free(struct winrm_secrets *secrets);

/* `credentials` is what follows "Basic " in the header Authorization. */
bool winrm_secrets_admit(const struct winrm_secrets *secrets, const char *credentials);

#endif
