#include "sim/testing/server/server_undo.h"
#include "model/state/status.h"
#include "sim/training/labs/lab_attempt.h"

void server_begin_undo(struct server *server) {
  struct lab_attempt *attempt = server_attempt(server);
  const struct world_companion checks =
      attempt != NULL ? lab_attempt_companion(attempt) : (struct world_companion){0};
  entry_chain_drop_from(&server->history.entries, 0);
  server->history.has_forgotten = false;
  server->command_count = 0;
  if (!world_history_begin(server->world, 0, WORLD_CHECKPOINTS_MAX, &checks))
    server_fail(server, "out of memory");
}

/* A lab forgets nothing, because its submission has every entry. */
static bool keep_within_limit(struct server *server) {
  struct server_history *history = &server->history;
  if (server_attempt(server) != NULL)
    return true;
  size_t earliest = world_history_keep_within(server->world, server->history_limit);
  if (earliest == WORLD_NO_POSITION || entry_chain_find(&history->entries, earliest - 1) == NULL)
    return true;
  history->has_forgotten = true;
  return entry_chain_drop_before(&history->entries, earliest);
}

void server_mark(struct server *server, uint64_t entry) {
  if (!world_history_mark(server->world, (size_t)entry) || !keep_within_limit(server))
    server_fail(server, "out of memory for the journal");
}

void server_refuse_forgotten(const char *command, const char *advice,
                             struct remote_answer *answer) {
  remote_answer_fail(
      answer, WIN32_SUCCESS,
      "%s: the server has forgotten the oldest changes, because it keeps at most %d, "
      "or %d MiB of them%s",
      command, SERVER_KEPT_ENTRIES, SERVER_KEPT_BYTES >> 20, advice);
}

void server_go_back(struct server *server, uint64_t entry) {
  if (world_history_go_back(server->world, (size_t)entry) != entry)
    server_fail(server, "out of memory; a change could not be taken back");
  server->uncommitted = true;
}

static bool is_command(enum entry_kind kind) {
  return kind == ENTRY_CALL || kind == ENTRY_LINE;
}

static bool is_change(enum entry_kind kind) {
  return is_command(kind) || kind == ENTRY_SLEEP;
}

void server_remember(struct server *server, const struct journal_entry *entry) {
  enum entry_kind kind = entry->kind;
  bool is_heard = server_attempt(server) != NULL && (kind == ENTRY_AWAIT || kind == ENTRY_READ);
  if (!is_change(kind) && kind != ENTRY_ABANDON && !is_heard)
    return;
  if (!entry_chain_add(&server->history.entries, entry))
    server_fail(server, "out of memory for the journal");
  server->command_count += is_command(kind);
  world_history_count_bytes(server->world, entry->size);
}

const struct journal_entry *server_last_change(const struct server *server) {
  for (const struct chained_entry *at = server->history.entries.last; at != NULL; at = at->previous)
    if (is_change(at->entry.kind))
      return &at->entry;
  return NULL;
}

/* PowerShell reports a cmdlet before it makes the change.  A lab must forget both.  Returns false
 * if memory runs out. */
static bool forget_report(struct server *server, uint64_t client) {
  struct entry_chain *entries = &server->history.entries;
  for (const struct chained_entry *at = entries->last; at != NULL; at = at->previous) {
    if (at->entry.client != client)
      continue;
    if (is_change(at->entry.kind))
      break;
    if (at->entry.kind != ENTRY_READ || at->text[0] != '#')
      continue;
    struct chained_entry *report = entry_chain_own(entries, at->entry.number);
    if (report == NULL)
      return false;
    report->text[0] = '\0';
    report->entry.size = 0;
    world_history_erase_note(server->world, (size_t)report->entry.number);
    break;
  }
  return true;
}

void server_take_back(struct server *server) {
  struct journal_entry change = *server_last_change(server);
  assert(server->waits == NULL);
  entry_chain_drop_from(&server->history.entries, change.number);
  server->command_count -= is_command(change.kind);
  change.kind = ENTRY_UNDONE;
  change.size = 0;
  if (!forget_report(server, change.client) || !entry_chain_add(&server->history.entries, &change))
    server_fail(server, "out of memory for the journal");
  server_go_back(server, change.number);
}
