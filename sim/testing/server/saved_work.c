/* `save` on a server: the clients' commands as one scenario.  A scenario runs one command at a
 * time, so the result is run here, and is given out only if it ends with the server's digest. */
#include "model/state/status.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/session_file.h"
#include "sim/testing/server/dll_state.h"
#include "sim/testing/server/server_undo.h"
#include <stdlib.h>
#include <string.h>

#define OTHER_WAYS                                                                                 \
  "use 'wsfcsim capture' for the cluster, or 'wsfcsim serve --journal' for what was done"

static bool run_saved(struct session *session, const char *line) {
  return session_run(session, line, false).ok;
}

static bool advance_to(struct session *session, uint64_t time) {
  struct text line = {0};
  uint64_t now = world_now(session_world(session));
  if (time <= now)
    return true;
  text_add(&line, "advance ");
  quantity_write_duration(&line, time - now);
  bool ok = !line.failed && run_saved(session, line.bytes);
  text_free(&line);
  return ok;
}

/* The time at which a line must give way, if it still waits then. */
static uint64_t turn_ends(const struct server_entries *work, size_t index) {
  const struct journal_entry *line = &work->items[index], *next = line + 1;
  while (next->kind != ENTRY_LINE && next->kind != ENTRY_UNDONE &&
         (next->kind != ENTRY_ABANDON || next->value != line->number))
    next++;
  return next->time;
}

static bool run_entry(struct session *session, const struct journal_entry *entry, uint64_t end) {
  struct text line = {0};
  if (entry->ended > end)
    interrupted_line_write(&line, entry->text, end - entry->time);
  else
    text_add(&line, entry->text);
  bool ok = !line.failed && advance_to(session, entry->time) && run_saved(session, line.bytes);
  text_free(&line);
  return ok;
}

static bool repeat(struct server *server, const struct server_entries *work,
                   struct session *session) {
  size_t count = 0;
  const struct scenario_file *file = server_origin_file(server->base->origin, &count);
  bool ok = true;
  for (size_t i = 0; ok && i < count; i++)
    ok = session_run_of_file(session, file, file->commands[i].text, false).ok;
  ok = ok && session_world(session) != NULL;
  for (size_t i = 0; ok && i < work->count; i++)
    if (work->items[i].kind == ENTRY_LINE)
      ok = run_entry(session, &work->items[i], turn_ends(work, i));
  return ok && advance_to(session, world_now(server->world)) &&
         world_digest(session_world(session)) == world_digest(server_world(server));
}

static void write_scenario(struct server *server, const struct server_entries *work,
                           struct remote_answer *answer) {
  struct server_patience patience;
  char error[sizeof answer->line.error];
  const struct scenario_options options = {.limits = server->options.limits,
                                           .host = &patience.host};
  server_patience_begin(&patience, server);
  server_enter(&server->own.handles);
  struct session *session = session_open(&options, error, sizeof error);
  if (session == NULL)
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "%s", error);
  else if (!repeat(server, work, session))
    remote_answer_fail(
        answer, WIN32_SUCCESS, "save: %s; " OTHER_WAYS,
        patience.exhausted
            ? "repeating the commands takes too long"
            : "the clients' commands overlapped in a way that a scenario cannot repeat");
  else if (!session_save(session, &answer->line.output).ok)
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory");
  session_close(session);
  (void)simulated_clusapi_attach(server->world);
}

static bool fits_a_scenario(const struct journal_entry *entry) {
  const char *rest = entry->text + strcspn(entry->text, "\r\n");
  return entry->kind != ENTRY_CALL &&
         (entry->kind != ENTRY_LINE || rest[strspn(rest, " \t\r\n")] == '\0');
}

void server_save(struct server *server, struct remote_answer *answer) {
  struct server_entries work = {0};
  size_t count = 0, i = 0;
  if (server_dlls_refuse(server, "save",
                         "a scenario cannot contain the answers of a DLL; " OTHER_WAYS, answer))
    return;
  if (!server_knows_work(server)) {
    server_refuse_forgotten("save", "; " OTHER_WAYS, answer);
    return;
  }
  bool ok = server_work(server, &work);
  while (i < work.count && fits_a_scenario(&work.items[i]))
    i++;
  (void)server_origin_file(server->base->origin, &count);
  if (!ok)
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory");
  else if (count == 0)
    remote_answer_fail(answer, WIN32_SUCCESS, "save: no scenario built this cluster; " OTHER_WAYS);
  else if (i < work.count && work.items[i].kind == ENTRY_LINE)
    remote_answer_fail(answer, WIN32_SUCCESS,
                       "save: a command has a line break in it; " OTHER_WAYS);
  else if (i < work.count)
    remote_answer_fail(answer, WIN32_SUCCESS,
                       "save: PowerShell or another program changed the cluster with %s, which a "
                       "scenario cannot contain; " OTHER_WAYS,
                       remote_function(work.items[i].function).name);
  else
    write_scenario(server, &work, answer);
  free(work.items);
}
