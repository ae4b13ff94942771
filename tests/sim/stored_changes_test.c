/* Changes reach the database even if no rule reports them, and undo takes them out again. */
#include "sim/requests/world_state.h"
#include "sim/scenario/session.h"
#include "sim/store/store_state.h"
#include "tests/support/test.h"
#include <stdio.h>

enum { ERROR_SIZE = 512 };

static void run(struct session *session, const char *line) {
  struct session_answer answer = session_run(session, line, false);
  cr_assert(answer.ok && !answer.refused, "%s: %s", line, answer.ok ? answer.output : answer.error);
}

static struct session *open_lab(const char *path) {
  static const struct cluster_limits limits = {4, 2, 8, 16, 4, 32, 2, 2};
  static const char *const lines[] = {"host A memory=8GiB",
                                      "host B memory=8GiB",
                                      "host C memory=8GiB",
                                      "network LAN bandwidth=10Gbit",
                                      "disk 1 size=9GiB",
                                      "vm V on A memory=1GiB",
                                      "vm W on A memory=1GiB",
                                      "New-Cluster -Name L -Node A,B,C -NoStorage",
                                      "Add-ClusterVirtualMachineRole -VMName V",
                                      "Add-ClusterVirtualMachineRole -VMName W",
                                      "New-ClusterGroupSet -Name Set",
                                      "New-ClusterAffinityRule -Name Rule -RuleType SameNode",
                                      "New-ClusterFaultDomain -Name Rack -FaultDomainType Rack"};
  char error[ERROR_SIZE];
  (void)remove(path);
  struct session *session = session_open(
      &(struct scenario_options){.limits = &limits, .database = path}, error, sizeof error);
  cr_assert_not_null(session, "%s", error);
  for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
    run(session, lines[i]);
  return session;
}

static void force_a_side(struct session *session) {
  run(session, "fault partition A,B C");
  run(session, "advance 1min");
  run(session, "Start-ClusterNode C -ForceQuorum -Wait 60");
  cr_assert_eq(world_view_count(session_world(session)), 2);
}

static void commit(struct store *store) {
  char error[ERROR_SIZE];
  cr_assert(store_commit(store, error, sizeof error), "%s", error);
}

static uint64_t stored_digest(const char *path) {
  char error[ERROR_SIZE];
  struct world *world = world_read(path, error, sizeof error);
  cr_assert_not_null(world, "%s", error);
  uint64_t digest = world_digest(world);
  world_destroy(world);
  return digest;
}

/* Changes each column of a row and changes it back, without telling the store. */
static void change_each_column(struct store *store, enum store_table table, uint32_t id) {
  const struct state_field *columns[STORE_COLUMNS_MAX];
  int64_t values[STORE_COLUMNS_MAX];
  uint32_t count = store_table_columns(table, columns), row = 0;
  store_row_read(store->engine, table, id, values);
  for (uint32_t i = 0; i < 2 * count; i++) {
    values[i / 2] ^= 1;
    cr_assert(store_row_write(store->engine, table, id, values));
    commit(store);
    cr_assert_null(store_find_stale(store, &row), "%s.%s", store_table_shape(table)->name,
                   columns[i / 2]->column);
  }
}

Test(stored_changes, every_column_of_every_object) {
  struct session *session = open_lab(WSFCSIM_WORK "/every_column.db");
  struct store *store = session_world(session)->store;
  cr_assert_eq(sqlite3_exec(store->db, "PRAGMA foreign_keys = OFF", NULL, NULL, NULL), SQLITE_OK);
  for (enum store_table table = TABLE_node; store_table_shape(table)->named; table++)
    change_each_column(store, table,
                       store->engine->cluster->count[store_table_shape(table)->kind] - 1);
  session_close(session);
}

Test(stored_changes, a_field_of_another_view) {
  const char *path = WSFCSIM_WORK "/another_view.db";
  struct session *session = open_lab(path);
  const struct world *world = session_world(session);
  force_a_side(session);
  run(session, "Add-ClusterGroup Forced -Cluster C");
  run(session, "(Get-ClusterGroup V -Cluster C).Name = \"Renamed\"");
  cluster_resource(world_view(world, 1), 1)->restart_delay++;
  commit(world->store);
  cr_assert_eq(stored_digest(path), world_digest(world));
  session_close(session);
}

/* Without credit for comparisons, a small cluster is treated like a very large one. */
Test(stored_changes, a_large_cluster) {
  const char *path = WSFCSIM_WORK "/large_cluster.db";
  static const char *const lines[] = {"(Get-ClusterGroup W).Priority = 3000", "Stop-ClusterNode C"};
  struct session *session = open_lab(path);
  const struct world *world = session_world(session);
  const struct cluster *cluster = world_cluster(world);
  struct resource *resource = cluster_resource(cluster, cluster_vm(cluster, 1)->configuration);
  world->store->rows_per_commit = 0;
  for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
    resource->restart_delay++;
    run(session, lines[i]);
    cr_assert_eq(stored_digest(path), world_digest(world), "%s", lines[i]);
  }
  world->store->rows_per_commit = 1;
  resource->restart_delay++;
  commit(world->store);
  uint64_t digest = world_digest(world);
  session_close(session);
  cr_assert_eq(stored_digest(path), digest);
}

Test(stored_changes, retried_and_released_are_cleared_when_a_node_leaves) {
  const char *path = WSFCSIM_WORK "/cleared.db";
  static const char *const cases[][4] = {{"Get-ClusterAvailableDisk | Add-ClusterDisk",
                                          "fault storage * lost", "advance 2h",
                                          "Stop-ClusterNode C"},
                                         {"Test-ClusterResourceFailure \"Cluster IP Address\"",
                                          "Stop-ClusterResource \"Cluster IP Address\" -Wait 0",
                                          "advance 30s", "Remove-ClusterNode A -Force"}};
  for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
    struct session *session = open_lab(path);
    for (size_t k = 0; k < sizeof cases[i] / sizeof cases[i][0]; k++)
      run(session, cases[i][k]);
    check_row(i, stored_digest(path) == world_digest(session_world(session)));
    session_close(session);
  }
}

/* --- undo --- */

struct fingerprint {
  uint64_t digest;
  char history[128]; /* of the tables that no checksum covers */
};

static struct fingerprint fingerprint_of(const struct session *session) {
  const struct world *world = session_world(session);
  struct fingerprint result = {.digest = world_digest(world)};
  sqlite3_stmt *row = NULL;
  cr_assert_eq(stored_digest(world->store->path), result.digest);
  (void)sqlite3_prepare_v2(world->store->db,
                           "SELECT printf('%d %d %d %d %d', count(*), sum(id),"
                           " (SELECT sum(ended_at) FROM migration),"
                           " (SELECT count(*) FROM migration_round),"
                           " (SELECT count(*) FROM dirty_point)) FROM change_log",
                           -1, &row, NULL);
  cr_assert_eq(sqlite3_step(row), SQLITE_ROW);
  snprintf(result.history, sizeof result.history, "%s", (const char *)sqlite3_column_text(row, 0));
  (void)sqlite3_finalize(row);
  return result;
}

static void expect_state(const struct session *session, const struct fingerprint *expected) {
  struct fingerprint found = fingerprint_of(session);
  cr_assert_eq(found.digest, expected->digest);
  cr_assert_str_eq(found.history, expected->history);
}

/* The sessions are long enough to replay from a copy of the world, and to go back beyond it. */
Test(stored_changes, undo_and_restore_in_a_long_session) {
  enum { MOVES = 40 };
  struct fingerprint before[MOVES];
  struct session *session = open_lab(WSFCSIM_WORK "/long_session.db");
  force_a_side(session);
  for (unsigned i = 0; i < MOVES; i++) {
    before[i] = fingerprint_of(session);
    run(session, i % 2 == 0 ? "Move-ClusterVirtualMachineRole V -Node B"
                            : "Move-ClusterVirtualMachineRole V -Node A");
  }
  struct fingerprint moved = fingerprint_of(session);
  cr_assert(session_snapshot(session, "moved").ok);
  run(session, "vm X on A memory=1GiB dirty-rate=1MiB/s");
  cr_assert(session_undo(session).ok);
  expect_state(session, &moved);
  for (unsigned i = MOVES; i-- > 0;) {
    cr_assert(session_undo(session).ok);
    expect_state(session, &before[i]);
  }
  for (unsigned i = 0; i < MOVES; i++)
    run(session, "advance 1s");
  cr_assert(session_undo(session).ok);
  struct fingerprint waited = fingerprint_of(session);
  cr_assert(session_restore(session, "moved").ok);
  expect_state(session, &moved);
  cr_assert(session_undo(session).ok);
  expect_state(session, &waited);
  session_close(session);
}
