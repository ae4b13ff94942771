#include "sim/testing/winrm/wsman_reply.h"
#include <stdio.h>
#include <string.h>
#include <uv.h>

/* Clients act on the numbers of NOT_FOUND and TIMED_OUT. The others are Win32 errors. */
static const struct {
  const char *side, *subcode, *number;
} faults[] = {[WSMAN_MALFORMED] = {"Sender", "w:SchemaValidationError", "13"},
              [WSMAN_NOT_SUPPORTED] = {"Sender", "a:ActionNotSupported", "50"},
              [WSMAN_NOT_FOUND] = {"Sender", "w:InvalidSelectors", "2150858843"},
              [WSMAN_QUOTA] = {"Sender", "w:QuotaLimit", "1816"},
              [WSMAN_TIMED_OUT] = {"Receiver", "w:TimedOut", "2150858793"},
              [WSMAN_INTERNAL] = {"Receiver", "w:InternalError", "1359"}};

bool wsman_new_id(char id[WSMAN_ID_SIZE]) {
  uint16_t parts[8] = {0};
  bool is_random = uv_random(NULL, NULL, parts, sizeof parts, 0, NULL) == 0;
  snprintf(id, WSMAN_ID_SIZE, "%04X%04X-%04X-4%03X-%04X-%04X%04X%04X", parts[0], parts[1], parts[2],
           parts[3] & 0xFFFU, (parts[4] & 0x3FFFU) | 0x8000U, parts[5], parts[6], parts[7]);
  return is_random;
}

static void add_element(struct text *reply, const char *name, const char *attributes,
                        const char *content) {
  text_format(reply, "<%s%s>", name, attributes);
  for (; *content != '\0'; content++)
    if (strchr("<>&", *content) != NULL)
      text_format(reply, "&#%d;", *content);
    else
      text_add_n(reply, content, 1);
  text_format(reply, "</%s>", name);
}

void wsman_reply_begin(struct text *reply, const struct wsman_request *request,
                       const char *action) {
  char id[WSMAN_ID_SIZE];
  (void)wsman_new_id(id); /* nothing refers to a reply's ID */
  text_format(reply,
              "<s:Envelope xmlns:s=\"" WSMAN_SOAP "\" xmlns:a=\"" WSMAN_ADDRESSING
              "\" xmlns:x=\"" WSMAN_TRANSFER "\" xmlns:w=\"" WSMAN_MANAGEMENT
              "\" xmlns:rsp=\"" WSMAN_SHELL "\"><s:Header><a:Action>%s</a:Action>"
              "<a:MessageID>uuid:%s</a:MessageID><a:To>" WSMAN_ADDRESSING "/role/anonymous</a:To>",
              action, id);
  if (request->error[0] == '\0') /* else the ID may have been cut inside a character */
    add_element(reply, "a:RelatesTo", "", wsman_field(request, WSMAN_MESSAGE_ID));
  text_add(reply, "</s:Header><s:Body>");
}

void wsman_reply_end(struct text *reply) {
  text_add(reply, "</s:Body></s:Envelope>");
}

void wsman_reply_fault(struct text *reply, const struct wsman_request *request,
                       enum wsman_fault fault, const char *message) {
  text_clear(reply);
  wsman_reply_begin(reply, request, "http://schemas.dmtf.org/wbem/wsman/1/wsman/fault");
  text_format(reply,
              "<s:Fault><s:Code><s:Value>s:%s</s:Value><s:Subcode><s:Value>%s</s:Value></s:Subcode>"
              "</s:Code><s:Reason>",
              faults[fault].side, faults[fault].subcode);
  add_element(reply, "s:Text", " xml:lang=\"en-US\"", message);
  text_format(reply,
              "</s:Reason><s:Detail><f:WSManFault xmlns:f=\"http://schemas.microsoft.com/wbem/"
              "wsman/1/wsmanfault\" Code=\"%s\" Machine=\"wsfcsim\">",
              faults[fault].number);
  add_element(reply, "f:Message", "", message);
  text_add(reply, "</f:WSManFault></s:Detail></s:Fault>");
  wsman_reply_end(reply);
}
