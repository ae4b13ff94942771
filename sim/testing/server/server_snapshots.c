/* The states that a server can return to: what a scenario or a lab builds, and snapshots. */
#include "model/state/status.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/set_up.h"
#include "sim/testing/server/dll_state.h"
#include "sim/training/labs/lab_attempt.h"
#include <stdlib.h>
#include <string.h>

/* --- waiting while nobody is served --- */

static bool is_met_or_exhausted(const struct world *world, void *context) {
  struct server_patience *patience = context;
  patience->exhausted = server_wall_time(patience->server) > patience->wall_deadline;
  return patience->exhausted ||
         (patience->condition != NULL && patience->condition(world, patience->context));
}

static enum world_run wait_alone(void *context, struct world *world, uint64_t deadline,
                                 world_condition *condition, void *condition_context) {
  struct server_patience *patience = context;
  patience->condition = condition;
  patience->context = condition_context;
  enum world_run end = world_run(world, deadline, is_met_or_exhausted, patience);
  return patience->exhausted ? WORLD_STOPPED : end;
}

void server_patience_begin(struct server_patience *patience, const struct server *server) {
  bool clients_wait = server->world != NULL && !server->replaying;
  *patience = (struct server_patience){
      .server = server,
      .wall_deadline = clients_wait
                           ? server_wall_time(server) + SERVER_BUSY_SECONDS_MAX * UINT64_C(1000000)
                           : NEVER,
      .host = {.context = patience, .wait = wait_alone}};
}

/* --- snapshots --- */

void server_snapshot_free(struct server_snapshot *snapshot) {
  if (snapshot == NULL)
    return;
  struct server_origin *origin = snapshot->origin;
  if (origin != NULL && --origin->users == 0) {
    lab_attempt_free(origin->attempt);
    scenario_file_free(&origin->file);
    free(origin);
  }
  world_destroy(snapshot->world);
  entry_chain_drop_from(&snapshot->history.entries, 0);
  free(snapshot->seen);
  free(snapshot);
}

static struct server_snapshot *with_new_origin(void) {
  struct server_snapshot *snapshot = calloc(1, sizeof *snapshot + 1);
  if (snapshot == NULL || (snapshot->origin = calloc(1, sizeof *snapshot->origin)) == NULL) {
    free(snapshot);
    return NULL;
  }
  snapshot->origin->users = 1;
  return snapshot;
}

struct server_snapshot *server_snapshot_of(struct world *world) {
  struct server_snapshot *snapshot = world != NULL ? with_new_origin() : NULL;
  if (snapshot != NULL)
    snapshot->world = world;
  else
    world_destroy(world);
  return snapshot;
}

const struct server_snapshot *server_restored(const struct server *server) {
  return server->base != server->beginning ? server->base : NULL;
}

struct server_snapshot *server_snapshot_now(struct server *server, const char *name) {
  const struct lab_attempt *attempt = server_attempt(server);
  struct server_snapshot *snapshot = calloc(1, sizeof *snapshot + strlen(name) + 1);
  if (snapshot == NULL)
    return NULL;
  memcpy(snapshot->name, name, strlen(name) + 1);
  snapshot->origin = server->base->origin;
  snapshot->origin->users++;
  snapshot->parent = server_restored(server);
  snapshot->history.has_forgotten = !server_knows_work(server);
  if (!snapshot->history.has_forgotten)
    snapshot->history.entries = entry_chain_share(&server->history.entries);
  snapshot->steps = server->base->steps + server->steps;
  snapshot->world = world_copy(server_world(server));
  snapshot->seen = attempt != NULL ? lab_attempt_remember(attempt) : NULL;
  if (snapshot->world != NULL && (attempt == NULL || snapshot->seen != NULL))
    return snapshot;
  server_snapshot_free(snapshot);
  return NULL;
}

/* --- a scenario or a lab --- */

const struct scenario_file *server_origin_file(const struct server_origin *origin, size_t *count) {
  if (origin->attempt == NULL) {
    *count = origin->file.count;
    return &origin->file;
  }
  const struct lab *lab = lab_attempt_lab(origin->attempt);
  *count = (size_t)(lab->setup.items[lab->setup.count - 1] - lab->file.commands) + 1;
  return &lab->file;
}

static void note_loaded_release(const struct scenario_file *file, struct text *warnings) {
  struct text note = {0};
  if (other_release_note_of_file(file, &note))
    text_format(warnings, "the scenario was %s\n", text_get(&note));
  text_free(&note);
}

static bool run_origin_line(const struct server_options *options, struct scenario *scenario,
                            size_t index) {
  size_t excused = scenario->excused_lines;
  bool ok = set_up_run_line(scenario, index);
  if (options->on_invalid_line == NULL)
    return ok;
  ok = ok || scenario_excuse_line(scenario);
  if (scenario->excused_lines > excused)
    options->on_invalid_line(options->context, scenario->file->commands[index].text,
                             scenario->error);
  return ok;
}

/* In a lab, a warning could give the fault away. */
static bool run_commands(const struct server *server, struct scenario *scenario,
                         const struct server_origin *origin, struct remote_answer *answer) {
  size_t count = 0;
  const struct set_up_report report = {.prefix = "",
                                       .warnings =
                                           origin->attempt == NULL ? &answer->line.output : NULL,
                                       .record = &answer->line.typed.gaps};
  scenario->file = server_origin_file(origin, &count);
  note_loaded_release(scenario->file, &answer->line.output);
  for (size_t i = 0; i < count; i++) {
    if (!run_origin_line(&server->options, scenario, i) || scenario->stopped) {
      answer->command = (uint32_t)i + 1;
      return scenario->stopped
                 ? scenario_bad(scenario, 0, "the scenario takes more than %d seconds to load",
                                SERVER_BUSY_SECONDS_MAX)
                 : false;
    }
    set_up_judge_line(scenario, &scenario->file->commands[i], &report);
  }
  return scenario_need_world(scenario);
}

static bool parse(struct server_origin *origin, const char *text, const char *name,
                  char error[LAB_ERROR_SIZE]) {
  if (name == NULL)
    return scenario_file_parse("scenario", text, strlen(text), &origin->file, error,
                               LAB_ERROR_SIZE);
  struct lab *lab = lab_parse(name, text, strlen(text), error);
  origin->attempt = lab != NULL ? lab_attempt_new(lab) : NULL;
  return origin->attempt != NULL;
}

struct server_snapshot *server_build(struct server *server, const char *text, const char *lab,
                                     struct remote_answer *answer) {
  struct server_patience patience;
  const struct scenario_options options = {
      .limits = server->options.limits, .host = &patience.host, .wants_proof = true};
  char error[LAB_ERROR_SIZE] = "out of memory";
  if (lab != NULL &&
      server_dlls_refuse(server, "a lab", "its submission could not be graded without the DLL",
                         answer))
    return NULL;
  struct server_snapshot *built = with_new_origin();
  server_patience_begin(&patience, server);
  struct scenario *scenario =
      built != NULL && parse(built->origin, text, lab, error) ? scenario_new(&options) : NULL;
  cluster_handles_serve(&server->own.handles);
  bool ran = scenario != NULL && run_commands(server, scenario, built->origin, answer);
  bool ok =
      ran && (lab == NULL || lab_attempt_begin(built->origin->attempt, scenario->world, error));
  if (ok) {
    built->world = scenario->world;
    scenario->world = NULL;
  } else {
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s",
                       scenario != NULL && !ran ? scenario->error : error);
    server_snapshot_free(built);
  }
  scenario_free(scenario);
  (void)simulated_clusapi_attach(server->world);
  return ok ? built : NULL;
}
