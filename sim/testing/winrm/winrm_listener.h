#ifndef SIM_TESTING_WINRM_WINRM_LISTENER_H
#define SIM_TESTING_WINRM_WINRM_LISTENER_H
/* The ports on which hosts answer WinRM (docs/testing/remote.md). */
#include "sim/testing/winrm/winrm_process.h"
#include "sim/testing/winrm/winrm_secrets.h"

struct winrm_options {
  struct winrm_launcher launcher; /* the listener sets `on_change` and `context` */
  const struct winrm_secrets *secrets;
  void (*warn)(const char *message);
};

struct winrm_listener;

/* Returns NULL and sets `problem` on failure. */
struct winrm_listener *winrm_listener_open(const struct winrm_options *options,
                                           const char **problem);

/* Listens for one host, whose name must outlive the listener. A port of 0 in `address` is replaced
 * with a free one. Returns NULL, or an error message. */
const char *winrm_listener_add(struct winrm_listener *listener, const char *host, bool has_tls,
                               struct sockaddr_storage *address);

/* Closes the ports and ends all commands. The loop must run afterwards. */
void winrm_listener_close(struct winrm_listener *listener);

#endif
