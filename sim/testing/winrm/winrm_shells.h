#ifndef SIM_TESTING_WINRM_WINRM_SHELLS_H
#define SIM_TESTING_WINRM_WINRM_SHELLS_H
/* The shells of all hosts, and their commands. Nothing here waits: the caller repeats a request
 * that cannot be answered yet. */
#include "sim/testing/protocol/remote_host.h"
#include "sim/testing/winrm/winrm_process.h"
#include "sim/testing/winrm/wsman_request.h"

enum winrm_outcome {
  WINRM_REPLY,
  WINRM_FAULT,
  WINRM_WAIT,   /* nothing has changed, and the reply is still empty */
  WINRM_SILENCE /* the host has stopped, so the connection must be closed */
};

struct winrm_shells;

/* Returns NULL if memory runs out. `launcher` must outlive the loop. */
struct winrm_shells *winrm_shells_open(const struct winrm_launcher *launcher);
void winrm_shells_close(struct winrm_shells *shells);

enum winrm_outcome winrm_shells_answer(struct winrm_shells *shells, const struct remote_host *host,
                                       const struct wsman_request *request, struct text *reply);

/* The client of a waiting request has left. Its command ends, unless the client returns soon. */
void winrm_shells_abandon(struct winrm_shells *shells, const struct wsman_request *request);

/* Ends abandoned commands and idle shells. Call it at least once a second. */
void winrm_shells_expire(struct winrm_shells *shells);

#endif
