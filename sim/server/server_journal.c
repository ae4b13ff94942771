/* Records what clients do, and does it again. */
#include "model/state/status.h"
#include "sim/server/dll_state.h"
#include "sim/server/server_undo.h"
#include "sim/text/growing_array.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

void server_entries_cut(struct server_entries *entries, size_t count) {
  while (entries->count > count)
    free((char *)entries->items[--entries->count].text);
  if (count > 0)
    return;
  free(entries->items);
  *entries = (struct server_entries){0};
}

static bool add_copy(struct server_entries *entries, struct journal_entry entry) {
  struct journal_entry *grown = array_with_one_more(entries->items, entries->count, sizeof *grown);
  if (grown == NULL)
    return false;
  entries->items = grown;
  char *text = calloc(1, entry.size + 1);
  if (text == NULL)
    return false;
  if (entry.size > 0)
    memcpy(text, entry.text, entry.size);
  entry.text = text;
  entry.lab = NULL;
  entries->items[entries->count++] = entry;
  return true;
}

void server_remember(struct server *server, const struct journal_entry *entry) {
  enum entry_kind kind = entry->kind;
  bool acts =
      kind == ENTRY_CALL || kind == ENTRY_LINE || kind == ENTRY_SLEEP || kind == ENTRY_ABANDON;
  bool is_heard = server_attempt(server) != NULL && (kind == ENTRY_AWAIT || kind == ENTRY_READ);
  if ((acts || is_heard) && !add_copy(&server->history, *entry))
    server_fail(server, "out of memory for the journal");
}

struct journal_entry *server_find_entry(const struct server *server, uint64_t number) {
  size_t i = server->history.count;
  while (i > 0 && server->history.items[i - 1].number > number)
    i--;
  return i > 0 && server->history.items[i - 1].number == number ? &server->history.items[i - 1]
                                                                : NULL;
}

void server_note_end_of_line(struct server *server, uint64_t entry) {
  struct journal_entry *line = server_find_entry(server, entry);
  if (line != NULL)
    line->ended = world_now(server->world);
}

bool server_work(const struct server *server, struct server_entries *work) {
  const struct server_snapshot *base = server->base;
  bool ok = true;
  for (size_t i = 0; ok && i < base->work.count; i++)
    ok = add_copy(work, base->work.items[i]);
  for (size_t i = 0; ok && i < server->history.count; i++) {
    struct journal_entry entry = server->history.items[i];
    entry.steps += base->steps;
    ok = add_copy(work, entry);
  }
  return ok && add_copy(work, (struct journal_entry){.kind = ENTRY_UNDONE,
                                                     .time = world_now(server->world),
                                                     .steps = base->steps + server->steps});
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
                                                        entry.kind == ENTRY_RESET};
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
