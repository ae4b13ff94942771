#ifndef SIM_TESTING_PROTOCOL_DLL_MESSAGE_H
#define SIM_TESTING_PROTOCOL_DLL_MESSAGE_H
/* The frames between a server and a resource host (docs/testing/resource-dlls.md), which travel
 * over the host's standard input and output.  The server sends one request at a time and gets one
 * DLL_ANSWER.  The format is private, like that of remote_frame.h. */
#include "sim/testing/protocol/remote_frame.h"

/* Has a number that the client id of a resource host begins with, so that the server knows the node
 * of its ClusAPI calls. */
#define DLL_TICKET_VARIABLE "WSFCSIM_HOST_TICKET"

enum dll_message_kind {
  DLL_STARTUP, /* text: the type; data: the library's path.  A failure's answer has a text. */
  DLL_OPEN,    /* text: the resource's name */
  DLL_CLOSE,
  DLL_ONLINE,
  DLL_OFFLINE,
  DLL_TERMINATE,
  DLL_LOOKS_ALIVE, /* this and the next are answered with 0 if the resource is healthy */
  DLL_IS_ALIVE,
  DLL_CONTROL,      /* code, data, and the size of the output; answer: data, and the DLL's size */
  DLL_TYPE_CONTROL, /* the same */
  DLL_REPORT,       /* waits `size` milliseconds for SetResourceStatus; answer: enum dll_report */
  DLL_EXIT,         /* the end of the process is the answer */
  /* From the host */
  DLL_ANSWER,    /* code: the status */
  DLL_VIOLATION, /* text; at any time */
  DLL_MESSAGE_KINDS
};

enum dll_report { REPORT_DONE, REPORT_FAILED, REPORT_CHECKPOINT, REPORT_NONE };

struct dll_message {
  enum dll_message_kind kind;
  uint32_t dll;      /* the position of its --resource-dll */
  uint32_t resource; /* a number that the server chose for Open; never 0 */
  uint32_t code, size;
  struct text text, data;
};

/* Names the part of a DLL that a request runs, for messages. */
const char *dll_entry_point(enum dll_message_kind request);

/* Replaces the content of `frame`. */
void dll_message_put(struct text *frame, const struct dll_message *message);

enum dll_reception { DLL_INCOMPLETE, DLL_RECEIVED, DLL_MALFORMED };

/* Removes the first message from the bytes that have arrived.  Its text is well-formed UTF-8.  Call
 * dll_message_free() whatever the result. */
enum dll_reception dll_message_take(struct text *received, struct dll_message *message);
void dll_message_free(struct dll_message *message);

#endif
