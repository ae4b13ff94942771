/* Requests that act on the cluster as a whole: load, snapshot, restore, reset and undo. */
#include "model/state/status.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/server/server_state.h"
#include <stdlib.h>
#include <string.h>

/* Nobody is served while a scenario loads, so its waits may take only so many seconds of work. */
enum { LOAD_SECONDS_MAX = 60, SNAPSHOTS_MAX = 64 };

/* --- a scenario --- */

struct load {
  const struct server *server;
  uint64_t wall_deadline;
  world_condition *condition;
  void *context;
  bool too_long;
};

static bool is_met_or_too_long(const struct world *world, void *context) {
  struct load *load = context;
  load->too_long = server_wall_time(load->server) > load->wall_deadline;
  return load->too_long || (load->condition != NULL && load->condition(world, load->context));
}

static enum world_run wait_while_loading(void *context, struct world *world, uint64_t deadline,
                                         world_condition *condition, void *condition_context) {
  struct load *load = context;
  load->condition = condition;
  load->context = condition_context;
  enum world_run end = world_run(world, deadline, is_met_or_too_long, load);
  return load->too_long ? WORLD_STOPPED : end;
}

static const char *line_of_file(const void *from, size_t index) {
  const struct scenario_file *file = from;
  return file->commands[index].text;
}

/* Commands that the cluster refuses become warnings, unless the scenario expects that output. */
static bool run_commands(struct scenario *scenario, const struct scenario_file *file,
                         struct remote_answer *answer) {
  for (size_t i = 0; i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    text_clear(&scenario->output);
    scenario->course = (struct scenario_course){line_of_file, file, i, NULL};
    scenario->issued = false;
    scenario->started_at = scenario->world == NULL ? 0 : world_now(scenario->world);
    if (!scenario_execute(scenario, command->text) || scenario->stopped) {
      answer->command = (uint32_t)i + 1;
      return scenario->stopped
                 ? scenario_bad(scenario, 0, "the scenario takes more than %d seconds to load",
                                LOAD_SECONDS_MAX)
                 : false;
    }
    const char *output = text_get(&scenario->output);
    if (scenario->refused && strcmp(output, command->expected) != 0)
      text_format(&answer->line.output, "%s: %.*s\n", command->text, (int)strcspn(output, "\n"),
                  output);
  }
  return scenario_need_world(scenario);
}

struct world *server_build(struct server *server, const char *text, struct remote_answer *answer) {
  struct load load = {.server = server,
                      .wall_deadline =
                          server->world == NULL || server->replaying
                              ? NEVER
                              : server_wall_time(server) + LOAD_SECONDS_MAX * UINT64_C(1000000)};
  const struct scenario_host host = {.context = &load, .wait = wait_while_loading};
  const struct scenario_options options = {.limits = server->options.limits, .host = &host};
  struct scenario_file file;
  struct world *world = NULL;
  char error[sizeof answer->line.error] = "out of memory";
  bool parsed = scenario_file_parse("scenario", text, strlen(text), &file, error, sizeof error);
  struct scenario *scenario = parsed ? scenario_new(&options) : NULL;
  cluster_handles_serve(&server->own.handles);
  if (scenario != NULL && run_commands(scenario, &file, answer)) {
    world = scenario->world;
    scenario->world = NULL;
  } else {
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s",
                       scenario != NULL ? scenario->error : error);
  }
  scenario_free(scenario);
  scenario_file_free(&file);
  (void)simulated_clusapi_attach(server->world);
  return world;
}

/* --- going back --- */

static void disconnect_clients(struct server *server) {
  server_end_all_waits(server);
  for (struct server_client *client = server->clients; client != NULL; client = client->next) {
    server_close_handles(server, &client->handles);
    client->lease = server->next_lease++;
    transcript_free(&client->script);
  }
}

static void go_to(struct server *server, const struct world *world) {
  disconnect_clients(server);
  if (!world_restore(server->world, world))
    server_fail(server, "out of memory");
  world_look_from(server->world, CLUSTER_NONE);
  server->history_base = world;
  server->steps = 0;
  server->generation++;
  server->busy_period++;
  server->uncommitted = true;
  server_anchor_clock(server);
}

static void replace(struct server *server, const struct world *world) {
  go_to(server, world);
  server_forget_history(server, 0);
}

/* Returns false if there is no change since the cluster was replaced. */
static bool find_last_change(const struct server *server, size_t *index) {
  for (*index = server->history_count; (*index)-- > 0;) {
    enum entry_kind kind = server->history[*index].kind;
    if (kind == ENTRY_CALL || kind == ENTRY_LINE || kind == ENTRY_SLEEP)
      return true;
  }
  return false;
}

/* Replays the history up to the moment before the change. */
static void undo(struct server *server, size_t change) {
  struct remote_answer answer = {0};
  bool was_replaying = server->replaying, ok = true;
  go_to(server, server->history_base);
  server_forget_history(server, change + 1);
  server->history[change].kind = ENTRY_UNDONE;
  server->replaying = true;
  for (size_t i = 0; ok && i <= change; i++)
    ok = server_apply(server, &server->history[i], &answer);
  server->replaying = was_replaying;
  if (!ok)
    server_fail(server, answer.line.error);
  remote_answer_free(&answer);
  server_anchor_clock(server);
}

static struct server_snapshot *find_snapshot(const struct server *server, const char *name,
                                             size_t *count) {
  struct server_snapshot *snapshot = server->snapshots;
  for (*count = 0; snapshot != NULL && strcmp(snapshot->name, name) != 0; ++*count)
    snapshot = snapshot->next;
  return snapshot;
}

static void take_snapshot(struct server *server, const char *name, struct remote_answer *answer) {
  size_t count = 0;
  if (find_snapshot(server, name, &count) != NULL) {
    remote_answer_fail(answer, WIN32_SUCCESS, "the snapshot '%s' already exists", name);
    return;
  }
  if (count == SNAPSHOTS_MAX) {
    remote_answer_fail(answer, WIN32_SUCCESS, "a server keeps at most %d snapshots", SNAPSHOTS_MAX);
    return;
  }
  struct server_snapshot *snapshot = calloc(1, sizeof *snapshot + strlen(name) + 1);
  if (snapshot == NULL || (snapshot->world = world_copy(server_world(server))) == NULL) {
    free(snapshot);
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory: there is no snapshot");
    return;
  }
  memcpy(snapshot->name, name, strlen(name) + 1);
  snapshot->next = server->snapshots;
  server->snapshots = snapshot;
}

void server_change_cluster(struct server *server, const struct server_client *client,
                           enum entry_kind kind, const char *text, struct remote_answer *answer) {
  size_t change = 0, count = 0;
  const struct server_snapshot *snapshot =
      kind == ENTRY_RESTORE ? find_snapshot(server, text, &count) : NULL;
  struct world *loaded = kind == ENTRY_LOAD ? server_build(server, text, answer) : NULL;
  if (kind == ENTRY_SNAPSHOT)
    take_snapshot(server, text, answer);
  else if (kind == ENTRY_RESTORE && snapshot == NULL)
    remote_answer_fail(answer, WIN32_SUCCESS, "there is no snapshot '%s'", text);
  else if (kind == ENTRY_UNDO && !find_last_change(server, &change))
    remote_answer_fail(answer, WIN32_SUCCESS,
                       "nothing to undo since the cluster was loaded, reset or restored");
  else if (kind == ENTRY_UNDO && !server->replaying &&
           server->history[change].client != client->number)
    remote_answer_fail(
        answer, WIN32_SUCCESS,
        "the last change was made by another client, and cannot be undone from here");
  if (!answer->line.ok)
    return;
  (void)server_record(server, client, (struct journal_entry){.kind = kind, .text = text});
  if (kind == ENTRY_LOAD) {
    replace(server, loaded);
    world_destroy(server->beginning);
    server->beginning = loaded;
  } else if (kind == ENTRY_RESET || snapshot != NULL) {
    replace(server, snapshot != NULL ? snapshot->world : server->beginning);
  } else if (kind == ENTRY_UNDO) {
    undo(server, change);
  }
  if (kind != ENTRY_SNAPSHOT)
    world_notice_range(server->world, &(uint64_t){0}, &server->first_own_notice);
}
