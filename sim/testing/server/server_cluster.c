/* Requests that act on the cluster as a whole: load, snapshot, restore, reset and undo. */
#include "model/state/status.h"
#include "sim/testing/server/dll_state.h"
#include "sim/testing/server/server_undo.h"
#include "sim/training/dashboard/dashboard.h"
#include "sim/training/labs/lab_attempt.h"
#include <string.h>

enum { SNAPSHOTS_MAX = 64 };

static void disconnect_clients(struct server *server) {
  server_end_all_waits(server);
  for (struct server_client *client = server->clients; client != NULL; client = client->next) {
    server_close_handles(server, &client->handles);
    client->lease = server->next_lease++;
    transcript_free(&client->script);
    client->lines_without_task = 0;
  }
}

/* Call this after the world has returned to an earlier state. */
static void begin_generation(struct server *server, uint64_t steps, bool has_acted) {
  server->steps = steps;
  server->generation++;
  server->shared = (struct shared_cluster){.users = USERS_NONE};
  server->busy_period++;
  server->period_has_change = false;
  server->has_acted = has_acted;
  server->changes_before = world_change_count(server->world);
  server->uncommitted = true;
  server_anchor_clock(server);
}

static void go_to(struct server *server, const struct server_snapshot *snapshot) {
  server_record_unmet_faults(server, snapshot);
  server->is_no_test = false;
  disconnect_clients(server);
  server_leave_lab(server);
  if (!world_restore(server->world, snapshot->world))
    server_fail(server, "out of memory");
  world_look_from(server->world, CLUSTER_NONE);
  server->base = snapshot;
  if (snapshot->seen != NULL)
    lab_attempt_recall(server_attempt(server), snapshot->seen);
  begin_generation(server, 0, false);
}

/* A snapshot need not lie on the way that the dashboard has recorded. */
static void begin_history(struct server *server) {
  server_begin_undo(server);
  if (server->dashboard == NULL)
    return;
  dashboard_forget(server->dashboard);
  dashboard_start_timeline(server->dashboard);
}

void server_begin(struct server *server) {
  server->base = server->beginning;
  server->changes_before = world_change_count(server->world);
  server_begin_lab(server);
  begin_history(server);
}

/* Lines that waited at the moment before the change are not resumed. */
static void undo(struct server *server) {
  disconnect_clients(server);
  uint64_t steps = server_last_change(server)->steps;
  server_take_back(server);
  begin_generation(server, steps, server->command_count > 0);
}

/* --- snapshots --- */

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
  struct server_snapshot *snapshot = server_snapshot_now(server, name);
  if (snapshot == NULL) {
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory: there is no snapshot");
    return;
  }
  snapshot->next = server->snapshots;
  server->snapshots = snapshot;
}

/* --- requests --- */

static void load(struct server *server, struct server_snapshot *loaded,
                 struct remote_answer *answer) {
  if (server->options.leaves_database_at_load && server_keep(server) == WIN32_SUCCESS)
    world_close_database(server->world);
  go_to(server, loaded);
  server_snapshot_free(server->beginning);
  server->beginning = loaded;
  server->loads++;
  server_begin(server);
  if (server_attempt(server) != NULL)
    lab_attempt_tasks(server_attempt(server), &answer->line.output);
}

void server_change_cluster(struct server *server, const struct server_client *client,
                           const struct journal_entry *request, struct remote_answer *answer) {
  enum entry_kind kind = request->kind;
  const char *text = request->text;
  size_t count = 0;
  if ((kind == ENTRY_UNDO || kind == ENTRY_RESTORE) &&
      server_dlls_refuse(server, journal_kind_name(kind),
                         "a resource DLL cannot go back; 'reset' starts new hosts", answer))
    return;
  const struct journal_entry *change = kind == ENTRY_UNDO ? server_last_change(server) : NULL;
  const struct server_snapshot *snapshot =
      kind == ENTRY_RESTORE ? find_snapshot(server, text, &count) : NULL;
  struct server_snapshot *loaded =
      kind == ENTRY_LOAD ? server_build(server, text, request->lab, answer) : NULL;
  if (kind == ENTRY_SNAPSHOT)
    take_snapshot(server, text, answer);
  else if (kind == ENTRY_RESTORE && snapshot == NULL)
    remote_answer_fail(answer, WIN32_SUCCESS, "there is no snapshot '%s'", text);
  else if (kind == ENTRY_UNDO && change == NULL && server->history.has_forgotten)
    server_refuse_forgotten("undo", "; 'reset' and 'restore' still work", answer);
  else if (kind == ENTRY_UNDO && change == NULL)
    remote_answer_fail(answer, WIN32_SUCCESS,
                       "nothing to undo since the cluster was loaded, reset or restored");
  else if (kind == ENTRY_UNDO && !server->replaying && change->client != client->number)
    remote_answer_fail(
        answer, WIN32_SUCCESS,
        "the last change was made by another client, and cannot be undone from here");
  if (!answer->line.ok)
    return;
  (void)server_record(server, client, *request);
  if (kind != ENTRY_SNAPSHOT)
    live_story_end(server->story);
  if (loaded != NULL) {
    load(server, loaded, answer);
  } else if (kind == ENTRY_RESET || snapshot != NULL) {
    snapshot = snapshot != NULL ? snapshot : server->beginning;
    server->loads += snapshot->origin != server->base->origin;
    go_to(server, snapshot);
    begin_history(server);
  } else if (kind == ENTRY_UNDO) {
    undo(server);
  }
  if ((kind == ENTRY_LOAD || kind == ENTRY_RESET) && server->options.empty_host_folder != NULL)
    server->options.empty_host_folder(server->options.context);
  if (kind == ENTRY_SNAPSHOT)
    return;
  world_notice_range(server->world, &(uint64_t){0}, &server->first_own_notice);
  live_story_begin(server->story, NULL, journal_kind_name(kind),
                   lab_attempt_hides_notes(server_attempt(server)));
}
