/* Any bytes as the requests of two clients of a server.  The input is a series of frames; the
 * highest byte of each length chooses the client. */
#include "sim/scenario/default_cluster.h"
#include "sim/testing/protocol/remote_functions.h"
#include "sim/testing/server/server_link.h"
#include "tests/support/small_limits.h"
#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

/* Every look at the clock takes a while, so that long waits end their slice soon. */
static uint64_t wall_time(void *context) {
  uint64_t *wall = context;
  return *wall += 2000;
}

static bool ignore_entry(void *context, const struct journal_line *line) {
  (void)context;
  return line->json[0] == '{';
}

static void ignore_frame(void *context, const struct text *frame) {
  (void)context;
  assert(frame->used >= FRAME_HEADER_SIZE);
}

static void greet(struct server_link *link, struct server *server, uint8_t id) {
  struct text frame = {0};
  *link = (struct server_link){.server = server, .token = "token", .send = ignore_frame};
  frame_begin(&frame);
  frame_put_u32(&frame, REQUEST_GREETING);
  frame_put_u32(&frame, REMOTE_MAGIC);
  frame_put_u32(&frame, remote_version());
  frame_put_bytes(&frame, (uint8_t[REMOTE_CLIENT_ID_SIZE]){id}, REMOTE_CLIENT_ID_SIZE);
  frame_put_string(&frame, "token");
  frame_end(&frame);
  bool greeted = server_link_receive(link, frame.bytes, frame.used);
  assert(greeted);
  text_free(&frame);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  uint64_t wall = 0;
  struct remote_answer answer;
  struct server_link links[2];
  struct text frame = {0};
  struct server *server = server_open(&(struct server_options){.scenario = DEFAULT_CLUSTER_SCENARIO,
                                                               .limits = &small_limits,
                                                               .clock.jumps = true,
                                                               .context = &wall,
                                                               .wall_time = wall_time,
                                                               .journal = ignore_entry},
                                      &answer);
  assert(server != NULL);
  remote_answer_free(&answer);
  links[0] = (struct server_link){.server = server, .token = "token", .send = ignore_frame};
  (void)server_link_receive(&links[0], bytes, size); /* as a greeting */
  server_link_close(&links[0]);
  greet(&links[0], server, 0);
  greet(&links[1], server, 1);
  for (size_t at = 0, length = 0; at + FRAME_HEADER_SIZE <= size; at += length) {
    uint8_t id = bytes[at + 3] & 1;
    length = bytes[at] | (size_t)bytes[at + 1] << 8;
    at += FRAME_HEADER_SIZE;
    length = length < size - at ? length : size - at;
    text_clear(&frame);
    frame_put_bytes(&frame, bytes + at, length);
    if (!server_link_receive(&links[id], frame.bytes, frame.used)) {
      server_link_close(&links[id]);
      greet(&links[id], server, id);
    }
    (void)server_run(server);
  }
  assert(server_failure(server) == NULL);
  server_link_close(&links[0]);
  server_link_close(&links[1]);
  server_close(server);
  text_free(&frame);
  return 0;
}
