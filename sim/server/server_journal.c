/* Records what clients do, and does it again. */
#include "model/state/status.h"
#include "sim/server/server_state.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

void server_forget_history(struct server *server, size_t from) {
  while (server->history_count > from)
    free((char *)server->history[--server->history_count].text);
}

static bool grow_history(struct server *server) {
  size_t capacity = server->history_capacity == 0 ? 64 : 2 * server->history_capacity;
  struct journal_entry *grown = realloc(server->history, capacity * sizeof *grown);
  if (grown == NULL)
    return false;
  server->history = grown;
  server->history_capacity = capacity;
  return true;
}

void server_remember(struct server *server, const struct journal_entry *entry) {
  if (entry->kind != ENTRY_CALL && entry->kind != ENTRY_LINE && entry->kind != ENTRY_SLEEP &&
      entry->kind != ENTRY_ABANDON)
    return;
  char *text = calloc(1, entry->size + 1);
  if (text == NULL ||
      (server->history_count == server->history_capacity && !grow_history(server))) {
    free(text);
    server_fail(server, "out of memory for the journal");
    return;
  }
  if (entry->size > 0)
    memcpy(text, entry->text, entry->size);
  server->history[server->history_count] = *entry;
  server->history[server->history_count++].text = text;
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
                       " us; the journal was changed, or written by another version",
                       entry->steps, entry->time);
    return false;
  }
  switch (entry->kind) {
  case ENTRY_CALL:
    if (!server_replay_call(server, entry))
      remote_answer_fail(answer, WIN32_INVALID_DATA, "the record of the call is malformed");
    break;
  case ENTRY_LINE:
    server_line(server, &server->own, REQUEST_SCRIPT, entry->text, entry->number, NULL);
    break;
  case ENTRY_ABANDON:
    abandon(server, entry->value);
    break;
  case ENTRY_END:
  case ENTRY_UNDONE:
    server_end_all_waits(server);
    break;
  case ENTRY_BEGIN:
  case ENTRY_SLEEP: /* the time that it let pass is in the following entries */
  case ENTRY_AWAIT:
    break;
  default:
    server_change_cluster(server, &server->own, entry->kind, entry->text, answer);
  }
  if (server_failure(server) != NULL)
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s", server->failure);
  return answer->line.ok;
}
