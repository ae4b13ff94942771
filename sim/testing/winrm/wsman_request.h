#ifndef SIM_TESTING_WINRM_WSMAN_REQUEST_H
#define SIM_TESTING_WINRM_WSMAN_REQUEST_H
/* Reads the SOAP requests of the WinRM shell ([MS-WSMV] 3.1.4). */
#include "sim/text/string_list.h"
#include <stdint.h>

#define WSMAN_SOAP       "http://www.w3.org/2003/05/soap-envelope"
#define WSMAN_ADDRESSING "http://schemas.xmlsoap.org/ws/2004/08/addressing"
#define WSMAN_TRANSFER   "http://schemas.xmlsoap.org/ws/2004/09/transfer"
#define WSMAN_MANAGEMENT "http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd"
#define WSMAN_SHELL      "http://schemas.microsoft.com/wbem/wsman/1/windows/shell"

enum { WSMAN_BODY_MAX = 512000, WSMAN_ENVELOPE_MIN = 8192 };

enum wsman_field {
  WSMAN_ACTION,
  WSMAN_RESOURCE,
  WSMAN_MESSAGE_ID,
  WSMAN_SHELL_ID,
  WSMAN_COMMAND_ID,
  WSMAN_LINE,    /* the command and its arguments, joined with spaces */
  WSMAN_STREAMS, /* the names of those that a Receive asks for */
  WSMAN_FOLDER,  /* WorkingDirectory */
  WSMAN_FIELD_COUNT
};

struct wsman_request {
  struct text fields[WSMAN_FIELD_COUNT]; /* empty if absent */
  struct text input;                     /* the decoded bytes of a Send */
  bool ends_input;
  struct string_list variables; /* NAME=VALUE for each of a shell's Environment */
  uint64_t timeout;             /* OperationTimeout, in milliseconds */
  uint64_t envelope_limit;      /* MaxEnvelopeSize, at least WSMAN_ENVELOPE_MIN */
  char error[160];
};

/* Returns false and sets `error` for a malformed request. Free the request in either case. */
bool wsman_request_read(const char *body, size_t size, struct wsman_request *request);
void wsman_request_free(struct wsman_request *request);

static inline const char *wsman_field(const struct wsman_request *request, enum wsman_field field) {
  return text_get(&request->fields[field]);
}

#endif
