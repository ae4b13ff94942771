/* Records what clients do, and does it again. */
#include "model/state/status.h"
#include "sim/testing/server/dll_state.h"
#include "sim/testing/server/server_undo.h"
#include "sim/text/growing_array.h"
#include <inttypes.h>

const struct journal_entry *server_find_entry(const struct server *server, uint64_t number) {
  const struct chained_entry *found = entry_chain_find(&server->history.entries, number);
  return found != NULL && found->entry.number == number ? &found->entry : NULL;
}

void server_note_end_of_line(struct server *server, uint64_t entry) {
  if (server_find_entry(server, entry) == NULL)
    return;
  struct chained_entry *line = entry_chain_own(&server->history.entries, entry);
  if (line != NULL)
    line->entry.ended = world_now(server->world);
  else
    server_fail(server, "out of memory for the journal");
}

bool server_knows_work(const struct server *server) {
  return !server->history.has_forgotten && !server->base->history.has_forgotten;
}

static bool add_to_work(struct server_entries *work, struct journal_entry entry) {
  struct journal_entry *grown = array_with_one_more(work->items, work->count, sizeof *grown);
  if (grown == NULL)
    return false;
  work->items = grown;
  work->items[work->count++] = entry;
  return true;
}

/* Adds what has led from `base` to the world and its steps, with the latest entry first. */
static bool add_backwards(struct server_entries *work, const struct server_snapshot *base,
                          const struct server_history *history, const struct world *world,
                          uint64_t steps) {
  bool ok = add_to_work(
      work, (struct journal_entry){
                .kind = ENTRY_UNDONE, .text = "", .time = world_now(world), .steps = steps});
  for (const struct chained_entry *at = history->entries.last; ok && at != NULL;
       at = at->previous) {
    struct journal_entry entry = at->entry;
    entry.steps += base != NULL ? base->steps : 0;
    ok = add_to_work(work, entry);
  }
  return ok;
}

bool server_work(const struct server *server, struct server_entries *work) {
  assert(server_knows_work(server));
  bool ok = add_backwards(work, server->base, &server->history, server->world,
                          server->base->steps + server->steps);
  for (const struct server_snapshot *at = server_restored(server); ok && at != NULL;
       at = at->parent)
    ok = add_backwards(work, at->parent, &at->history, at->world, at->steps);
  for (size_t i = 0; i < work->count / 2; i++) {
    struct journal_entry later = work->items[i];
    work->items[i] = work->items[work->count - 1 - i];
    work->items[work->count - 1 - i] = later;
  }
  return ok;
}

uint64_t server_record(struct server *server, const struct server_client *client,
                       struct journal_entry entry) {
  struct text json = {0};
  if (server->replaying)
    return 0;
  entry.number = server->entry_count++;
  entry.client = client->number;
  entry.time = world_now(server->world);
  entry.steps = server->steps;
  server_remember(server, &entry);
  if (server->options.journal == NULL)
    return entry.number;
  journal_entry_json(&entry, &json);
  const struct journal_line line = {.number = entry.number,
                                    .json = text_get(&json),
                                    .replaces_cluster = entry.kind == ENTRY_LOAD ||
                                                        entry.kind == ENTRY_RESTORE ||
                                                        entry.kind == ENTRY_RESET,
                                    .is_of_lab = server_has_lab(server)};
  if (json.failed || !server->options.journal(server->options.context, &line))
    server_fail(server, "the journal could not be written");
  text_free(&json);
  return entry.number;
}

/* Lines that only wait are not replayed, so there may be nothing to abandon. */
static void abandon(struct server *server, uint64_t entry) {
  struct server_wait *wait = server->waits;
  while (wait != NULL && wait->entry != entry)
    wait = wait->next;
  if (wait == NULL)
    return;
  server_end_wait(server, wait, WAIT_CLIENT_GONE);
  server_settle(server, true);
}

bool server_apply(struct server *server, const struct journal_entry *entry,
                  struct remote_answer *answer) {
  assert(server->replaying);
  answer->line.ok = true;
  if (!server_run_to(server, entry->time, entry->steps)) {
    remote_answer_fail(answer, WIN32_INVALID_DATA,
                       "the cluster does not reach step %" PRIu64 " at %" PRIu64
                       " us; the journal was changed, or written by another build",
                       entry->steps, entry->time);
    return false;
  }
  server_mark(server, entry->number);
  switch (entry->kind) {
  case ENTRY_CALL:
    if (!server_replay_call(server, entry))
      remote_answer_fail(answer, WIN32_INVALID_DATA, "the record of the call is malformed");
    break;
  case ENTRY_LINE:
    server_line(server, &server->own, REQUEST_SCRIPT, entry->text, entry->number, NULL);
    break;
  case ENTRY_DLL:
    if (!server_apply_dll_answer(server, entry))
      remote_answer_fail(
          answer, WIN32_INVALID_DATA,
          "expected a node, a resource of a registered type, and a delay that a cluster can reach");
    break;
  case ENTRY_ABANDON:
    abandon(server, entry->value);
    break;
  case ENTRY_END:
  case ENTRY_UNDONE:
    server_end_all_waits(server);
    break;
  case ENTRY_BEGIN:
    break;
  case ENTRY_SLEEP: /* the time that it let pass is in the following entries */
  case ENTRY_AWAIT:
  case ENTRY_READ:
    server_lab_hear(server, entry->text);
    break;
  default:
    server_change_cluster(server, &server->own, entry, answer);
  }
  if (server_failure(server) != NULL)
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s", server->failure);
  return answer->line.ok;
}
