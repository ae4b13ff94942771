#ifndef SIM_TESTING_WINRM_WSMAN_REPLY_H
#define SIM_TESTING_WINRM_WSMAN_REPLY_H
/* Writes SOAP envelopes. Their prefixes are s, a, x, w and rsp, as in [MS-WSMV]. */
#include "sim/testing/winrm/wsman_request.h"

enum { WSMAN_ID_SIZE = 37 };

enum wsman_fault {
  WSMAN_MALFORMED,
  WSMAN_NOT_SUPPORTED,
  WSMAN_NOT_FOUND,
  WSMAN_QUOTA,
  WSMAN_TIMED_OUT,
  WSMAN_INTERNAL
};

/* Makes a random GUID. Returns false if the system has no random numbers. */
bool wsman_new_id(char id[WSMAN_ID_SIZE]);

/* The content of the body goes between these two calls. */
void wsman_reply_begin(struct text *reply, const struct wsman_request *request, const char *action);
void wsman_reply_end(struct text *reply);

/* Replaces `reply` with a whole envelope. */
void wsman_reply_fault(struct text *reply, const struct wsman_request *request,
                       enum wsman_fault fault, const char *message);

#endif
