#include "sim/testing/server/server_link.h"
#include "model/state/status.h"
#include "sim/testing/protocol/remote_functions.h"
#include "sim/testing/server/server_state.h"
#include <string.h>

/* Larger buffers are freed after use, so that idle connections stay small. */
enum { KEPT_BUFFER_MAX = 16384 };

static void recycle(struct text *buffer) {
  if (buffer->room > KEPT_BUFFER_MAX)
    text_free(buffer);
  text_clear(buffer);
}

bool server_token_matches(const char *token, const char *given) {
  size_t length = strlen(token);
  unsigned difference = 0;
  if (strlen(given) != length)
    return false;
  for (size_t i = 0; i < length; i++)
    difference |= (unsigned)(token[i] ^ given[i]);
  return difference == 0;
}

static void send_kept_frame(struct server_link *link) {
  link->send(link->context, &link->answer);
  recycle(&link->answer);
}

static void send_answer(void *context, const struct remote_answer *answer) {
  struct server_link *link = context;
  frame_begin(&link->answer);
  remote_answer_put(&link->answer, answer);
  frame_end(&link->answer);
  if (!link->awaits_reply)
    send_kept_frame(link);
}

static void send_progress(void *context, const char *progress) {
  struct server_link *link = context;
  frame_begin(&link->answer);
  frame_put_u32(&link->answer, FRAME_PROGRESS);
  frame_put_string(&link->answer, progress);
  frame_end(&link->answer);
  link->awaits_reply = true;
  send_kept_frame(link);
}

static bool take_reply_to_progress(struct server_link *link, struct frame_reader *reply) {
  bool waits_on = frame_get_u32(reply) != 0;
  link->awaits_reply = false;
  if (link->receiver.wait == NULL) {
    send_kept_frame(link);
  } else if (waits_on) {
    server_wait_on(link->server, &link->receiver);
  } else {
    struct remote_answer answer = {0};
    server_abandon(link->server, &link->receiver);
    remote_answer_fail(&answer, WIN32_SUCCESS, LINE_ABANDONED);
    server_answer(link->server, &link->receiver, &answer);
  }
  return frame_is_consumed(reply);
}

static void send_call_answer(void *context, const struct text *frame) {
  struct server_link *link = context;
  link->send(link->context, frame);
}

static bool answer_greeting(struct server_link *link, uint32_t status, const char *message) {
  frame_begin(&link->answer);
  frame_put_u32(&link->answer, status);
  frame_put_string(&link->answer, message);
  frame_end(&link->answer);
  link->send(link->context, &link->answer);
  return status == WIN32_SUCCESS;
}

/* The greeting up to its version, and its answer, must keep their form in every release. */
static bool greet(struct server_link *link, struct frame_reader *request) {
  struct text token = {0};
  size_t size = 0;
  if (frame_get_u32(request) != REMOTE_MAGIC)
    return false;
  if (frame_get_u32(request) != remote_version())
    return answer_greeting(link, WIN32_RPC_S_SERVER_UNAVAILABLE,
                           "it is another version of wsfcsim than this client");
  const uint8_t *id = frame_get_bytes(request, &size);
  frame_get_string(request, &token);
  bool allowed = link->token == NULL || server_token_matches(link->token, text_get(&token));
  text_free(&token);
  if (!frame_is_consumed(request) || size != REMOTE_CLIENT_ID_SIZE)
    return false;
  if (!allowed)
    return answer_greeting(link, WIN32_ACCESS_DENIED, "WSFCSIM_TOKEN is missing or wrong");
  link->client = server_client_open(link->server, id);
  link->receiver = (struct server_receiver){.context = link,
                                            .on_answer = send_answer,
                                            .on_call_answer = send_call_answer,
                                            .on_progress = send_progress};
  return link->client != NULL && answer_greeting(link, WIN32_SUCCESS, "");
}

static bool handle(struct server_link *link, struct frame_reader *request) {
  struct text text = {0};
  uint32_t kind = frame_get_u32(request);
  if (link->client == NULL)
    return kind == REQUEST_GREETING && greet(link, request);
  if (link->awaits_reply)
    return kind == FRAME_PROGRESS && take_reply_to_progress(link, request);
  if (kind == REQUEST_CALL)
    return server_call(link->server, link->client, request, &link->receiver);
  uint32_t flags = frame_get_u32(request);
  frame_get_string(request, &text);
  bool valid = frame_is_consumed(request) && kind >= REQUEST_LINE && kind < REQUEST_KIND_END;
  if (valid)
    server_request(link->server, link->client, (enum remote_request)kind, flags, text_get(&text),
                   &link->receiver);
  text_free(&text);
  return valid;
}

/* A client must wait for each answer, so that none can pile up work or answers. */
bool server_link_receive(struct server_link *link, const void *bytes, size_t size) {
  if (link->receiver.wait != NULL && !link->awaits_reply)
    return false;
  text_add_n(&link->received, bytes, size);
  struct frame_reader request = frame_reader_of(link->received.bytes, link->received.used);
  size_t length = frame_get_u32(&request);
  if (link->received.failed ||
      length > (link->client == NULL ? FRAME_GREETING_MAX : FRAME_REQUEST_MAX))
    return false;
  if (request.failed || request.left < length)
    return true;
  bool ok = request.left == length && handle(link, &request);
  recycle(&link->received);
  return ok;
}

void server_link_close(struct server_link *link) {
  server_abandon(link->server, &link->receiver);
  if (link->client != NULL)
    server_client_close(link->server, link->client);
  link->client = NULL;
  text_free(&link->received);
  text_free(&link->answer);
}
