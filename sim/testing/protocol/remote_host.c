#include "sim/testing/protocol/remote_host.h"
#include "sim/testing/protocol/remote_lines.h"
#include <inttypes.h>
#include <stdio.h>

void remote_host_put(struct text *output, const struct remote_host *host) {
  frame_put_string(output, host->name);
  frame_put_string(output, host->folder);
  frame_put_u32(output, host->answers);
  frame_put_u64(output, host->booted_at);
  frame_put_u64(output, host->generation);
}

static void get_string(struct frame_reader *reader, char *string, size_t string_size) {
  size_t size = 0;
  const char *bytes = frame_get_bytes(reader, &size);
  snprintf(string, string_size, "%.*s", (int)size, size > 0 ? bytes : "");
}

static bool finish(struct remote_answer *answer, const struct frame_reader *reader,
                   char error[REMOTE_ERROR_SIZE]) {
  bool ok = answer->line.ok && frame_is_consumed(reader);
  snprintf(error, REMOTE_ERROR_SIZE, "%.500s",
           answer->line.ok ? "the server's answer is malformed" : answer->line.error);
  remote_answer_free(answer);
  return ok;
}

bool remote_host_find(const char *name, struct remote_host *host, char error[REMOTE_ERROR_SIZE]) {
  struct remote_answer answer;
  remote_request(REQUEST_HOST, 0, name, &answer);
  struct frame_reader reader =
      frame_reader_of(text_get(&answer.line.output), answer.line.output.used);
  get_string(&reader, host->name, sizeof host->name);
  get_string(&reader, host->folder, sizeof host->folder);
  host->answers = frame_get_u32(&reader) != 0;
  host->booted_at = frame_get_u64(&reader);
  host->generation = frame_get_u64(&reader);
  return finish(&answer, &reader, error);
}

bool remote_host_names(struct string_list *names, char error[REMOTE_ERROR_SIZE]) {
  struct remote_answer answer;
  remote_request(REQUEST_HOST_NAMES, 0, "", &answer);
  struct frame_reader reader =
      frame_reader_of(text_get(&answer.line.output), answer.line.output.used);
  while (reader.left > 0 && !reader.failed) {
    char name[NAME_BYTES_MAX];
    get_string(&reader, name, sizeof name);
    string_list_add(names, name);
  }
  return finish(&answer, &reader, error);
}

void remote_host_await_stop(const struct remote_host *host) {
  struct remote_answer answer;
  char request[NAME_BYTES_MAX + 64];
  snprintf(request, sizeof request, "%" PRIu64 " %" PRIu64 " %s", host->generation, host->booted_at,
           host->name);
  remote_request(REQUEST_HOST_STOP, 0, request, &answer);
  remote_answer_free(&answer);
}
