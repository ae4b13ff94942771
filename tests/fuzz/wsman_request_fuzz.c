/* Any bytes as the body of a WinRM request: its limits hold, its input survives base64, and a fault
 * that quotes it is well-formed. */
#include "sim/testing/winrm/tls_library.h"
#include "sim/testing/winrm/wsman_reply.h"
#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct wsman_request request, echo;
  struct text reply = {.bytes = NULL}, encoded = {.bytes = NULL}, decoded = {.bytes = NULL};
  bool is_valid = wsman_request_read((const char *)bytes, size, &request);
  assert(!is_valid || request.envelope_limit >= WSMAN_ENVELOPE_MIN);
  assert(request.input.used <= size);
  tls_base64_encode(request.input.bytes, request.input.used, &encoded);
  bool is_decoded = tls_base64_decode(text_get(&encoded), &decoded);
  assert(is_decoded && decoded.used == request.input.used);
  assert(memcmp(text_get(&decoded), text_get(&request.input), decoded.used) == 0);
  wsman_reply_fault(&reply, &request, WSMAN_MALFORMED,
                    is_valid ? wsman_field(&request, WSMAN_ACTION) : request.error);
  bool is_well_formed = wsman_request_read(reply.bytes, reply.used, &echo);
  assert(is_well_formed);
  wsman_request_free(&request);
  wsman_request_free(&echo);
  text_free(&reply);
  text_free(&encoded);
  text_free(&decoded);
  return 0;
}
