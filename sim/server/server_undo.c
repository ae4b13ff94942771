#include "sim/server/server_undo.h"
#include "sim/labs/lab_attempt.h"
#include "sim/requests/world_history.h"

void server_begin_undo(struct server *server) {
  struct lab_attempt *attempt = server_attempt(server);
  const struct world_companion checks =
      attempt != NULL ? lab_attempt_companion(attempt) : (struct world_companion){0};
  server_entries_cut(&server->history, 0);
  if (!world_history_begin(server->world, 0, WORLD_CHECKPOINTS_MAX, &checks))
    server_fail(server, "out of memory");
}

void server_mark(struct server *server, uint64_t entry) {
  if (!world_history_mark(server->world, (size_t)entry))
    server_fail(server, "out of memory for the journal");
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

struct journal_entry *server_last_change(const struct server *server) {
  for (size_t i = server->history.count; i-- > 0;)
    if (is_change(server->history.items[i].kind))
      return &server->history.items[i];
  return NULL;
}

bool server_keeps_command(const struct server *server) {
  for (size_t i = 0; i < server->history.count; i++)
    if (is_command(server->history.items[i].kind))
      return true;
  return false;
}

/* PowerShell reports a cmdlet before it makes the change.  A lab must forget both. */
static void forget_report(struct server *server, size_t change) {
  struct journal_entry *entries = server->history.items;
  for (size_t i = change; i-- > 0;) {
    if (entries[i].client != entries[change].client)
      continue;
    if (is_change(entries[i].kind))
      return;
    if (entries[i].kind == ENTRY_READ && entries[i].text[0] == '#') {
      ((char *)entries[i].text)[0] = '\0';
      entries[i].size = 0;
      world_history_erase_note(server->world, (size_t)entries[i].number);
      return;
    }
  }
}

void server_take_back(struct server *server, struct journal_entry *change) {
  size_t index = (size_t)(change - server->history.items);
  assert(server->waits == NULL);
  server_entries_cut(&server->history, index + 1);
  forget_report(server, index);
  change->kind = ENTRY_UNDONE;
  server_go_back(server, change->number);
}
