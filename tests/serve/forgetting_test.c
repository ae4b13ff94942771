/* A server that forgets its oldest changes.  The tests make its limit small. */
#include "tests/serve/server_with_clients.h"

enum { KEPT = 40 };

#define FORGOTTEN    "has forgotten the oldest changes"
#define NEVER_PAUSED "check never node B State Paused"

static void begin_with_limit(const char *scenario, uint64_t bytes) {
  begin(scenario, "virtual");
  server->history_limit = (struct history_span){.marks = KEPT, .bytes = bytes};
}

static void set_notes(int number, int length) {
  struct text text = {0};
  text_format(&text, "Set-VM V -Notes n%0*d", length, number);
  cr_assert_str_empty(line(a, text_get(&text)));
  text_free(&text);
}

static void make_changes(int count) {
  for (int i = 0; i < count; i++)
    set_notes(i, 1);
}

static int undo_all(void) {
  int count = 0;
  while (*line(a, "undo") == '\0')
    count++;
  return count;
}

static size_t entries_kept(void) {
  size_t count = 0;
  for (const struct chained_entry *at = server->history.entries.last; at != NULL; at = at->previous)
    count++;
  return count;
}

static void expect_refusal(const char *text, const char *reason) {
  cr_expect(!a->ok && strstr(text, reason) != NULL, "%s", text);
}

static void expect_saved(const char *part) {
  const char *text = ask(a, REQUEST_SAVE, "");
  cr_expect(a->ok && strstr(text, part) != NULL, "%s", text);
}

Test(forgetting, nothing_is_forgotten_before_the_limit) {
  begin_with_limit(TWO_NODES, UINT64_MAX);
  make_changes(KEPT - 2);
  (void)line(a, NEVER_PAUSED);
  cr_expect(a->ok, "%s", a->text);
  expect_saved("-Notes n0\n");
  cr_expect_eq(undo_all(), KEPT - 2);
  expect_refusal(a->text, "nothing to undo");
  end();
}

Test(forgetting, what_needs_forgotten_changes_is_refused_until_a_reset) {
  begin_with_limit(TWO_NODES, UINT64_MAX);
  (void)line(a, "Suspend-ClusterNode B");
  (void)line(a, "Resume-ClusterNode B");
  make_changes(5 * KEPT);
  expect_refusal(line(a, NEVER_PAUSED), "too long");
  expect_refusal(ask(a, REQUEST_SAVE, ""), FORGOTTEN);
  int undone = undo_all();
  cr_expect(undone >= KEPT / 2 && undone <= KEPT, "%d", undone);
  expect_refusal(a->text, FORGOTTEN);
  cr_expect(server->has_acted);
  expect_refusal(line(a, NEVER_PAUSED), "too long");
  (void)line(a, "reset");
  make_changes(1);
  (void)line(a, NEVER_PAUSED);
  cr_expect(a->ok, "%s", a->text);
  expect_saved("-Notes n0\n");
  end();
}

Test(forgetting, undo_returns_to_each_change_that_is_kept) {
  enum { TURNS = 1500, LIMIT = 600 };
  static const char *const lines[] = {
      "Move-ClusterVirtualMachineRole V B", "advance 3s", "Get-ClusterGroup | Stop-ClusterGroup",
      "Get-ClusterGroup | Start-ClusterGroup", "Move-ClusterVirtualMachineRole V A"};
  static uint64_t before[TURNS];
  size_t count = 0;
  begin_with_limit(TWO_NODES, UINT64_MAX);
  server->history_limit.marks = LIMIT;
  for (uint64_t i = 0, seed = 1; i < TURNS; i++) {
    seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    before[count] = world_digest(server_world(server));
    uint64_t entries = server->entry_count;
    (void)line(a, lines[i % 5]);
    count += server->entry_count > entries;
    size_t undos = i == TURNS - 1 ? count : (seed >> 40) % 50 == 0 ? (seed >> 20) % 30 : 0;
    for (; undos > 0 && count > 0 && *line(a, "undo") == '\0'; undos--)
      cr_assert_eq(world_digest(server_world(server)), before[--count], "turn %d", (int)i);
    cr_assert_leq(entries_kept(), LIMIT + 1);
  }
  expect_refusal(a->text, FORGOTTEN);
  end();
}

Test(forgetting, long_lines_and_lines_with_many_changes_count_by_their_size) {
  enum { BYTES = 8000, LENGTH = 900 };
  begin_with_limit(TWO_NODES, BYTES);
  for (int i = 0; i < KEPT / 2; i++)
    set_notes(i, LENGTH);
  cr_expect_leq(entries_kept(), BYTES / LENGTH);
  (void)line(a, "reset");
  for (int i = 0; i < 10; i++) {
    char text[32];
    snprintf(text, sizeof text, "Add-ClusterGroup G%d", i);
    (void)line(a, text);
  }
  for (int i = 0; i < 4; i++) {
    (void)line(a, "Get-ClusterGroup G* | Start-ClusterGroup");
    (void)line(a, "Get-ClusterGroup G* | Stop-ClusterGroup");
  }
  cr_expect_lt(entries_kept(), 8);
  end();
}

/* A checkpoint keeps the hardware's texts apart from its engine. */
Test(forgetting, undo_and_checks_of_the_history_find_the_texts_of_a_checkpoint) {
  uint64_t before[KEPT];
  begin(TWO_NODES "Set-VM V -Notes first\n", "virtual");
  set_notes(0, 1);
  (void)line(a, "Set-VM V -Notes first");
  (void)line(a, NEVER_PAUSED);
  cr_expect(a->ok, "%s", a->text);
  server->history_limit.marks = KEPT / 2;
  for (int i = 0; i < KEPT; i++) {
    before[i] = world_digest(server_world(server));
    set_notes(i, 1 + i % 4 * 23);
  }
  for (int i = KEPT; i-- > KEPT - KEPT / 4;) {
    cr_assert_str_empty(line(a, "undo"));
    cr_assert_eq(world_digest(server_world(server)), before[i]);
  }
  end();
}

Test(forgetting, undone_changes_and_waits_are_forgotten_too) {
  begin_with_limit(TWO_NODES, UINT64_MAX);
  for (int i = 0; i < 3 * KEPT; i++) {
    (void)line(a, i % 2 == 0 ? "advance 1s" : "Set-VM V -Notes n");
    cr_assert_str_empty(line(a, "undo"));
  }
  cr_expect_leq(entries_kept(), KEPT);
  end();
}

Test(forgetting, a_line_goes_on_after_its_entry_is_forgotten) {
  begin(TWO_NODES, "paused");
  server->history_limit.marks = KEPT;
  send_line(b, "Move-ClusterVirtualMachineRole V B");
  for (int i = 0; i < KEPT; i++) {
    (void)line(a, "Add-ClusterGroup G");
    (void)line(a, "Remove-ClusterGroup G -Force");
  }
  cr_assert(server->history.has_forgotten && !b->answered);
  server_advance(server, 600 * SECOND);
  cr_expect(b->answered && b->ok, "%s", b->text);
  end();
}

Test(forgetting, a_snapshot_shares_the_changes_and_keeps_them) {
  begin_with_limit(TWO_NODES, UINT64_MAX);
  make_changes(KEPT - 5);
  (void)line(a, "snapshot early");
  cr_expect_eq(server->snapshots->history.entries.last, server->history.entries.last);
  (void)line(a, "undo");
  make_changes(2 * KEPT);
  (void)line(a, "snapshot late");
  cr_expect_null(server->snapshots->history.entries.last);
  (void)line(a, "restore early");
  expect_saved("-Notes n0\n");
  expect_saved("-Notes n34\n");
  (void)line(a, "restore late");
  expect_refusal(ask(a, REQUEST_SAVE, ""), FORGOTTEN);
  (void)line(a, NEVER_PAUSED);
  cr_expect(a->ok, "%s", a->text);
  (void)line(a, "snapshot later");
  (void)line(a, "restore later");
  expect_refusal(ask(a, REQUEST_SAVE, ""), FORGOTTEN);
  end();
}

Test(forgetting, a_lab_forgets_nothing) {
  lab_name = "move";
  begin_with_limit(TWO_NODES "task \"Move V.\"\nMove-ClusterVirtualMachineRole V B\n"
                             "check group V OwnerNode B\n",
                   1000);
  for (int i = 0; i < KEPT; i++) {
    (void)line(a, "Suspend-ClusterNode B");
    (void)line(a, "Resume-ClusterNode B");
  }
  cr_expect_eq(undo_all(), 2 * KEPT);
  end();
}
