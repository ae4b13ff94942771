/* Any bytes as the parts of an HTTP request that we read ourselves: seven lines for the method, the
 * path and the headers, then the body. */
#include "sim/testing/http/http_request.h"
#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct text body = {0}, lines[7] = {0};
  const char *parts[7];
  struct http_request request;
  text_add_n(&body, size > 0 ? (const char *)bytes : "", size);
  for (size_t i = 0; i < 7; i++) {
    size_t length = strcspn(body.bytes, "\n");
    text_add_n(&lines[i], body.bytes, length);
    text_skip(&body, length < body.used ? length + 1 : length);
    parts[i] = length > 0 || i < 2 ? lines[i].bytes : NULL;
  }
  const struct http_head head = {
      parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], {parts[6], NULL, NULL, parts[6]}};
  http_request_check(&head, &(struct http_policy){"secret", "viewer", "127.0.0.1:80"}, &request);
  if (request.status == 0 && request.route->access != HTTP_ANYBODY)
    assert(strstr(head.authorization, "secret") != NULL ||
           (strstr(head.authorization, "viewer") != NULL && strcmp(head.method, "GET") == 0));
  if (request.status == 0 && request.route->body_limit > 0)
    http_request_read_body(&request, &body);
  for (size_t i = 0; i < 7; i++)
    text_free(&lines[i]);
  text_free(&body);
  http_request_free(&request);
  return 0;
}
