#ifndef TESTS_SERVE_SERVER_WITH_CLIENTS_H
#define TESTS_SERVE_SERVER_WITH_CLIENTS_H
/* A server with six clients, without sockets.  Only the test moves its wall clock. */
#include "sim/requests/world.h"
#include "sim/testing/protocol/caller_side.h"
#include "sim/testing/server/journal_replay.h"
#include "sim/testing/server/server_state.h"
#include "sim/training/labs/lab_attempt.h"
#include "tests/support/small_limits.h"
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#define SECOND UINT64_C(1000000)

static struct server *server;
static uint64_t wall;
static struct text journal;

struct client {
  struct server_client *own;
  struct server_receiver receiver;
  bool answered, ok;
  char text[8192]; /* the output or the error of a line */
  struct remote_function function;
  union remote_value values[REMOTE_ARGUMENTS_MAX];
  struct remote_outcome outcome;
};

static struct client clients[6], *const a = &clients[0], *const b = &clients[1],
                                        *const c = &clients[2];

static uint64_t wall_time(void *context) {
  (void)context;
  return wall;
}

static bool keep(void *context, const struct journal_line *line) {
  (void)context;
  text_format(&journal, "%s\n", line->json);
  return true;
}

static uint32_t to_server(void *context, const void *handle) {
  (void)context;
  return remote_handle_number(handle);
}

static void *from_server(void *context, uint32_t number) {
  (void)context;
  return remote_handle_of(number);
}

static const struct caller_handles same_handles = {NULL, to_server, from_server, NULL};

static void on_answer(void *context, const struct remote_answer *answer) {
  struct client *client = context;
  client->answered = true;
  client->ok = answer->line.ok;
  client->outcome.status = answer->status;
  snprintf(client->text, sizeof client->text, "%s",
           client->ok ? text_get(&answer->line.output) : answer->line.error);
}

static void on_call_answer(void *context, const struct text *frame) {
  struct client *client = context;
  struct frame_reader reader =
      frame_reader_of(frame->bytes + FRAME_HEADER_SIZE, frame->used - FRAME_HEADER_SIZE);
  client->answered = true;
  client->outcome = remote_outcome_get(&reader);
  caller_get_outputs(&reader, &client->function, client->values, &same_handles);
  cr_assert(frame_is_consumed(&reader));
}

static const char *lab_name; /* of the scenario that begin() gets */

static void begin(const char *scenario, const char *clock) {
  struct server_options options = {.scenario = scenario,
                                   .lab = lab_name,
                                   .limits = &small_limits,
                                   .wall_time = wall_time,
                                   .journal = keep};
  struct remote_answer answer;
  cr_assert(server_clock_parse(clock, &options.clock));
  server = server_open(&options, &answer);
  cr_assert_not_null(server, "%s", answer.line.error);
  remote_answer_free(&answer);
  for (uint8_t i = 0; i < 6; i++)
    clients[i] = (struct client){
        .own = server_client_open(server, (uint8_t[REMOTE_CLIENT_ID_SIZE]){i}),
        .receiver = {
            .context = &clients[i], .on_answer = on_answer, .on_call_answer = on_call_answer}};
}

/* One bit for each check that is met. */
static unsigned checks_met(struct server *of) {
  struct lab_grade grade =
      server_lab(of) != NULL ? lab_attempt_grade(server_lab(of)) : (struct lab_grade){0};
  unsigned bits = 0;
  for (size_t i = 0; i < grade.count; i++)
    bits |= (unsigned)grade.checks[i].met << i;
  return bits;
}

/* Every test ends with a replay of its journal, which must give the same digest and grade. */
static void end(void) {
  server_finish(server);
  cr_assert_null(server_failure(server), "%s", server_failure(server));
  uint64_t digest = world_digest(server_world(server));
  unsigned met = checks_met(server);
  for (size_t i = 0; i < 6; i++)
    server_client_close(server, clients[i].own);
  server_close(server);
#ifdef WSFCSIM_JANSSON
  struct journal_replay replay = {.limits = &small_limits};
  for (const char *at = journal.bytes; *at != '\0'; at += strcspn(at, "\n") + 1)
    cr_assert(journal_replay_line(&replay, at, strcspn(at, "\n")), "%s\n%s", replay.error, at);
  cr_assert_eq(world_digest(server_world(replay.server)), digest, "%s", journal.bytes);
  cr_assert_eq(checks_met(replay.server), met, "%s", journal.bytes);
  journal_replay_free(&replay);
#endif
  (void)digest;
  (void)met;
  text_free(&journal);
}

static void send_line(struct client *client, const char *text) {
  client->answered = false;
  server_request(server, client->own, REQUEST_LINE, 0, text, &client->receiver);
}

static void pass(uint64_t duration) {
  wall += duration;
  (void)server_run(server);
}

static inline const char *line(struct client *client, const char *text) {
  send_line(client, text);
  for (int i = 0; i < 100 && !client->answered; i++)
    pass(i == 0 ? 0 : 50000);
  cr_assert(client->answered, "%s", text);
  return client->text;
}

static inline const char *ask(struct client *client, enum remote_request kind, const char *text) {
  server_request(server, client->own, kind, 0, text, &client->receiver);
  return client->text;
}

static inline uint64_t now(void) {
  return world_now(server_world(server));
}

#define TWO_NODES                                                                                  \
  "host A memory=8GiB\nhost B memory=8GiB\nnetwork N bandwidth=1Gbit\n"                            \
  "New-Cluster -Name C -Node A,B\nvm V on A memory=2GiB\nAdd-ClusterVirtualMachineRole -VMName "   \
  "V\n"

#endif
