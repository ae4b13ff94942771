/* The server's life, its clients, and the way of a request to its handler. */
#include "model/quorum/quorum.h"
#include "model/state/status.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/requests/world_history.h"
#include "sim/scenario/commands/course.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/database_origin.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/protocol/remote_completion.h"
#include "sim/testing/server/dll_state.h"
#include "sim/training/dashboard/dashboard.h"
#include "sim/training/labs/lab_attempt.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- answers --- */

void server_fail(struct server *server, const char *message) {
  if (server->failure[0] == '\0')
    snprintf(server->failure, sizeof server->failure, "%.*s", (int)sizeof server->failure - 1,
             message);
}

const char *server_failure(const struct server *server) {
  return server->failure[0] != '\0' ? server->failure : NULL;
}

/* Going back to the last commit would also take back what other clients have seen and wait for, so
 * a database that refuses stops the server. */
uint32_t server_keep(struct server *server) {
  char error[sizeof server->failure];
  if (server->uncommitted && server_failure(server) == NULL) {
    world_look_from(server->world, CLUSTER_NONE);
    if (!world_commit(server->world, error, sizeof error))
      server_fail(server, error);
  }
  server->uncommitted = false;
  return server_failure(server) == NULL ? (uint32_t)WIN32_SUCCESS
                                        : (uint32_t)WIN32_RPC_S_SERVER_UNAVAILABLE;
}

const struct world *server_world(struct server *server) {
  world_look_from(server->world, CLUSTER_NONE);
  return server->world;
}

uint64_t server_generation(const struct server *server) {
  return server->generation;
}

uint64_t server_first_own_notice(const struct server *server) {
  return server->first_own_notice;
}

const struct gap_record *server_gaps(const struct server *server) {
  return &server->gaps;
}

bool server_is_rehearsal(const struct server *server) {
  return server->options.jump_limit != NULL;
}

bool server_has_lab(const struct server *server) {
  return server_attempt(server) != NULL;
}

static void record_gaps_of_answer(struct server *server, const struct server_receiver *receiver,
                                  const struct text *gaps) {
  struct gap_record met = {.gaps = NULL};
  struct text lines = {0};
  gap_record_read(&met, text_get(gaps));
  if (receiver->judges_gaps)
    gap_record_excuse(&met);
  gap_record_write(&met, &lines);
  server->gaps.unlisted += lines.failed;
  gap_record_read(&server->gaps, text_get(&lines));
  text_free(&lines);
  gap_record_clear(&met);
}

uint32_t server_warnings(struct server *server) {
  return quorum_lacks_witness(world_cluster(server_world(server))) ? ANSWER_NO_WITNESS : 0;
}

void server_answer(struct server *server, struct server_receiver *receiver,
                   struct remote_answer *answer) {
  if (receiver != NULL) {
    uint32_t status = server_keep(server);
    if (status != WIN32_SUCCESS)
      remote_answer_fail(answer, status, "the server stops: %s", server->failure);
    answer->time = world_now(server->world);
    answer->loads = server->loads;
    answer->flags = server_warnings(server);
    if (!receiver->reports_gaps && answer->line.typed.gaps.used > 0)
      record_gaps_of_answer(server, receiver, &answer->line.typed.gaps);
    if (dll_hold_answer(server, receiver, answer, NULL))
      return;
    receiver->on_answer(receiver->context, answer);
  }
  remote_answer_free(answer);
}

/* --- clients --- */

void server_enter(struct clusapi_client *handles) {
  cluster_handles_serve(handles);
  simulated_clusapi_begin_call();
}

void server_close_handles(struct server *server, struct clusapi_client *handles) {
  server_enter(handles);
  simulated_clusapi_close_client();
  server_enter(&server->own.handles);
}

struct server_client *server_client_open(struct server *server,
                                         const uint8_t id[REMOTE_CLIENT_ID_SIZE]) {
  struct server_client *client = server->clients;
  while (client != NULL && memcmp(client->id, id, sizeof client->id) != 0)
    client = client->next;
  if (client == NULL) {
    client = malloc(sizeof *client);
    if (client == NULL)
      return NULL;
    *client = (struct server_client){.next = server->clients,
                                     .number = ++server->client_count,
                                     .lease = server->next_lease++,
                                     .first_lead = server->lead};
    memcpy(client->id, id, sizeof client->id);
    client->handles.node = server_dll_node_of(server, id);
    client->handles.has_node = client->handles.node != CLUSTER_NONE;
    server->clients = client;
  }
  client->connections++;
  return client;
}

void server_client_close(struct server *server, struct server_client *client) {
  struct server_client **link = &server->clients;
  if (--client->connections > 0)
    return;
  assert(client->waits == 0);
  while (*link != client)
    link = &(*link)->next;
  *link = client->next;
  server_close_handles(server, &client->handles);
  transcript_free(&client->script);
  free(client);
  server->plan.is_current = false; /* it may have held the clock */
}

enum server_client_state server_client_state(const struct server *server, uint64_t number) {
  for (const struct server_client *client = server->clients; client != NULL; client = client->next)
    if (client->number == number)
      return client->waits > 0 ? SERVER_CLIENT_WAITS : SERVER_CLIENT_WORKS;
  return SERVER_CLIENT_GONE;
}

/* --- requests --- */

void server_tell_owner(const struct server *server, const struct server_client *client,
                       const char *line) {
  if (server->options.hear != NULL)
    server->options.hear(server->options.context, client->number, line);
}

/* Returns false unless the line is one of the server's own. */
static bool run_own_word(struct server *server, const struct server_client *client,
                         const char *line, struct remote_answer *answer) {
  static const enum entry_kind kinds[] = {ENTRY_SNAPSHOT, ENTRY_RESTORE, ENTRY_RESET, ENTRY_UNDO};
  struct words words;
  size_t column = 0;
  if (words_split(line, &words, &column) != NULL)
    return false;
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
    if (!words_is(&words, 0, journal_kind_name(kinds[i])))
      continue;
    bool has_name = journal_text_name(kinds[i]) != NULL;
    if (words.count != (has_name ? 2 : 1))
      remote_answer_fail(answer, WIN32_SUCCESS, "%s: %s", words.word[0].text,
                         has_name ? "expected the snapshot's name" : "unexpected argument");
    else
      server_change_cluster(
          server, client,
          &(struct journal_entry){.kind = kinds[i], .text = has_name ? words.word[1].text : ""},
          answer);
    return true;
  }
  return false;
}

/* A scenario has none of these words, but it cannot get round the rules of a lab either. */
static bool answers_itself(struct server *server, const struct server_client *client,
                           uint32_t flags, const char *line, struct remote_answer *answer) {
  if (server->options.answer != NULL &&
      server->options.answer(server->options.context, client->number, line, &answer->line.output))
    return true;
  if (gap_command_run(line, &server->gaps, &answer->line.output, &answer->line.typed))
    return true;
  if ((flags & REQUEST_SCRIPT) != 0)
    return server_attempt(server) != NULL && server_lab_answers(server, flags, line, answer);
  return run_own_word(server, client, line, answer) ||
         server_lab_answers(server, flags, line, answer);
}

static void start_lab(struct server *server, const struct server_client *client, const char *text,
                      struct remote_answer *answer) {
  char name[NAME_BYTES_MAX];
  size_t length = strcspn(text, "\n");
  snprintf(name, sizeof name, "%.*s", (int)length, text);
  if (length == 0 || length >= sizeof name || text[length] == '\0' || strpbrk(name, "/\\") != NULL)
    remote_answer_fail(
        answer, WIN32_INVALID_PARAMETER,
        "expected the lab's name, of at most %zu bytes and without a slash, and its text",
        sizeof name - 1);
  else
    server_change_cluster(
        server, client,
        &(struct journal_entry){.kind = ENTRY_LOAD, .text = text + length + 1, .lab = name},
        answer);
}

static void set_clock(struct server *server, const char *name, struct remote_answer *answer) {
  if (!server_clock_parse(name, &server->clock))
    remote_answer_fail(answer, WIN32_INVALID_PARAMETER, "the clock: expected " SERVER_CLOCK_NAMES);
  server->plan.is_current = false;
  server_anchor_clock(server);
}

static void name_computer(struct server *server, const struct server_client *client,
                          struct remote_answer *answer) {
  uint32_t node = client->handles.has_node ? client->handles.node : 0;
  const struct cluster *cluster = world_cluster(server_world(server));
  if (node >= cluster->count[OBJECT_NODE])
    remote_answer_fail(answer, WIN32_CLUSTER_NODE_NOT_FOUND, "there is no host");
  else
    text_add(&answer->line.output, cluster_name(cluster, OBJECT_NODE, node));
}

static void run_other_request(struct server *server, const struct server_client *client,
                              enum remote_request kind, const char *text,
                              struct remote_answer *answer) {
  if (kind == REQUEST_LOAD)
    server_change_cluster(server, client, &(struct journal_entry){.kind = ENTRY_LOAD, .text = text},
                          answer);
  else if (kind == REQUEST_LAB)
    start_lab(server, client, text, answer);
  else if (kind == REQUEST_STANDING)
    server_lab_standing(server, &answer->line.output);
  else if (kind == REQUEST_CLOCK)
    set_clock(server, text, answer);
  else if (kind == REQUEST_STEP)
    server_step(server);
  else if (kind == REQUEST_SAVE)
    server_save(server, answer);
  else if (kind == REQUEST_SUBMIT)
    server_submit(server, text, answer);
  else if (kind == REQUEST_ADD_GAPS)
    gap_record_read(&server->gaps, text);
  else if (kind == REQUEST_HOST)
    server_find_host(server, text, answer);
  else if (kind == REQUEST_HOST_NAMES)
    server_list_hosts(server, answer);
  else if (kind == REQUEST_COMPLETE)
    remote_completion_answer(text, world_cluster(server_world(server)), &answer->line.output);
  else
    name_computer(server, client, answer);
  if (answer->line.output.failed)
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory");
}

void server_request(struct server *server, struct server_client *client, enum remote_request kind,
                    uint32_t flags, const char *text, struct server_receiver *receiver) {
  struct remote_answer answer = {.line.ok = true};
  assert(receiver->wait == NULL);
  if (kind == REQUEST_CLOCK_LEAD) { /* neither a rehearsal nor a lab counts it as a request */
    server_note_drive(server, client, flags);
    server_tell_lead(server, client, receiver);
    return;
  }
  receiver->reports_gaps = (flags & REQUEST_PROGRAM) != 0;
  receiver->judges_gaps = (flags & (REQUEST_SCRIPT | REQUEST_DESCRIBES)) != 0;
  server->is_no_test =
      server->is_no_test || (kind == REQUEST_LINE && (flags & REQUEST_NO_TEST) != 0);
  server_tell_owner(server, client, kind == REQUEST_LINE ? text : "");
  if (kind == REQUEST_LINE && (flags & REQUEST_OF_MODULES) == 0)
    course_note_line(server->world, text);
  else if (kind == REQUEST_LOAD || kind == REQUEST_LAB || kind == REQUEST_STEP)
    world_history_set_unwatched(server->world, false);
  server_follow_wall_clock(server);
  dll_note_request(server, client, receiver);
  if (server_failure(server) != NULL) {
    /* server_answer() says why. */
  } else if (!object_text_is_utf8(text)) {
    remote_answer_fail(&answer, WIN32_SUCCESS, "expected well-formed UTF-8");
  } else if (kind == REQUEST_HOST_STOP) {
    server_await_host_stop(server, client, text, receiver);
    return;
  } else if (kind != REQUEST_LINE) {
    run_other_request(server, client, kind, text, &answer);
  } else if ((flags & REQUEST_DIGEST) != 0) {
    answer.digest = world_digest(server_world(server));
  } else if (!answers_itself(server, client, flags, text, &answer)) {
    server_note_user(server, client, flags);
    server_line(server, client, flags, text, 0, receiver);
    return;
  }
  server_answer(server, receiver, &answer);
}

/* --- beginning and end --- */

static bool continue_world(struct server *server, struct remote_answer *answer) {
  char error[sizeof server->failure] = "out of memory";
  const char *path = server->options.database;
  if (server->options.world != NULL)
    server->world = world_copy(server->options.world);
  else if (server->options.reads_database)
    server->world = world_read(path, error, sizeof error);
  else
    server->world = world_open(path, false, error, sizeof error);
  const struct server_options *options = &server->options;
  bool fits = server->world != NULL &&
              (options->file == NULL || database_origin_is(server->world, path, options->file_path,
                                                           options->file, error, sizeof error));
  server->beginning = fits ? server_snapshot_of(world_copy(server->world)) : NULL;
  if (server->beginning == NULL)
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s", error);
  else
    world_history_set_unwatched(server->world, path != NULL && !server->options.reads_database);
  return server->beginning != NULL;
}

/* The scenario has run before a database is created, which therefore never holds half of it. */
static bool begin_with_scenario(struct server *server, struct remote_answer *answer) {
  char error[sizeof server->failure] = "out of memory";
  const char *path = server->options.database;
  server->beginning = server_build(server, server->options.scenario, server->options.lab, answer);
  if (server->beginning == NULL)
    return false;
  gap_record_read(&server->gaps, text_get(&answer->line.typed.gaps));
  const struct cluster *cluster = world_cluster(server->beginning->world);
  server->world =
      world_create(&(struct world_settings){.level = cluster->level, .limits = cluster->limits});
  bool ok =
      server->world != NULL &&
      (path == NULL || world_save_in(server->world, path, false, false, error, sizeof error)) &&
      world_restore(server->world, server->beginning->world);
  const struct scenario_file *file = server_origin_file(server->beginning->origin, &(size_t){0});
  if (ok)
    world_set_bookmark(server->world, ORIGIN_BOOKMARK, (int64_t)file->digest);
  else
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s", error);
  return ok;
}

struct server *server_open(const struct server_options *options, struct remote_answer *answer) {
  *answer = (struct remote_answer){.line.ok = true};
  struct server *server = malloc(sizeof *server);
  if (server == NULL) {
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory");
    return NULL;
  }
  *server = (struct server){.options = *options,
                            .clock = options->clock,
                            .next_lease = (options->first_lease >> 1) + 1,
                            .busy_period = 1,
                            .history_limit = {SERVER_KEPT_ENTRIES, SERVER_KEPT_BYTES},
                            .uncommitted = true};
  cluster_handles_serve(&server->own.handles);
  bool continues =
      options->world != NULL || (options->database != NULL &&
                                 (options->reads_database || world_is_saved_in(options->database)));
  if (!(continues ? continue_world(server, answer) : begin_with_scenario(server, answer))) {
    server_close(server);
    return NULL;
  }
  cluster_handles_serve(NULL); /* the scenario's handles leave no trace in the clients' numbers */
  (void)simulated_clusapi_attach(server->world);
  cluster_handles_serve(&server->own.handles);
  world_commit_every(server->world, WORLD_ON_COMMIT);
  world_set_bookmark(server->world, "scenario", 0); /* no run can be continued from here */
  world_set_bookmark(server->world, "started", 0);
  if (options->records_dashboard && (server->dashboard = dashboard_new()) == NULL)
    server_fail(server, "out of memory");
  if (!server_dlls_open(server))
    server_fail(server, "out of memory");
  if (server->dashboard != NULL)
    dashboard_watch(server->dashboard, server->world);
  if (options->watch != NULL)
    options->watch(options->context, server->world);
  server_begin(server);
  if (options->explains && (server->story = live_story_new()) == NULL)
    server_fail(server, "out of memory");
  live_story_be_brief(server->story);
  live_story_begin(server->story, server->world, "the set-up",
                   lab_attempt_hides_notes(server_attempt(server)));
  server_anchor_clock(server);
  (void)server_record(
      server, &server->own,
      (struct journal_entry){.kind = ENTRY_BEGIN,
                             .text = continues ? "" : options->scenario,
                             .lab = continues || options->lab == NULL
                                        ? NULL
                                        : lab_attempt_lab(server_attempt(server))->name,
                             .value = world_digest(server_world(server))});
  if (server_keep(server) == WIN32_SUCCESS)
    return server;
  remote_answer_fail(answer, WIN32_INVALID_DATA, "%s", server->failure);
  server_close(server);
  return NULL;
}

void server_finish(struct server *server) {
  server_record_unmet_faults(server, NULL);
  server_end_all_waits(server);
  server->uncommitted = true; /* the clock, at least */
  if (server_keep(server) == WIN32_SUCCESS)
    (void)server_record(
        server, &server->own,
        (struct journal_entry){.kind = ENTRY_END, .value = world_digest(server_world(server))});
}

void server_close(struct server *server) {
  if (server == NULL)
    return;
  assert(server->clients == NULL);
  server_end_all_waits(server);
  server_dlls_close(server);
  cluster_handles_serve(NULL);
  (void)simulated_clusapi_attach(NULL);
  while (server->snapshots != NULL) {
    struct server_snapshot *next = server->snapshots->next;
    server_snapshot_free(server->snapshots);
    server->snapshots = next;
  }
  entry_chain_drop_from(&server->history.entries, 0);
  server_snapshot_free(server->beginning);
  live_story_free(server->story);
  world_destroy(server->world);
  dashboard_free(server->dashboard);
  gap_record_clear(&server->gaps);
  help_list_free(&server->help);
  free(server);
}
