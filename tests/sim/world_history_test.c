/* Taking changes back: a world that went back must equal one in which they never happened. */
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/requests/world_history.h"
#include "sim/scenario/default_cluster.h"
#include "sim/scenario/session.h"
#include "sim/scenario/world_line.h"
#include "sim/store/store_state.h"
#include "tests/support/small_limits.h"
#include "tests/support/test.h"
#include "tests/support/world_fingerprint.h"
#include <stdio.h>
#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static const char setup[] = DEFAULT_CLUSTER_SCENARIO "host NODE3 memory=64GiB\n"
                                                     "Add-ClusterNode NODE3\n";

static const char *const lines[] = {
    "Move-ClusterVirtualMachineRole SQL01 -Node NODE2",
    "Move-ClusterVirtualMachineRole SQL01 -Node NODE1 -Wait 0",
    "Suspend-ClusterNode NODE1 -Drain -Wait",
    "Resume-ClusterNode NODE1 -Failback Immediate",
    "Set-VM SQL01 -Notes checked",
    "Set-VMHost -ComputerName NODE1 -VirtualMachineMigrationPerformanceOption Compression",
    "Set-VMHost -ComputerName NODE1 -VirtualMachineMigrationPerformanceOption SMB",
    "Add-ClusterGroup G",
    "Remove-ClusterGroup G -Force -RemoveResources",
    "Start-ClusterGroup SQL01",
    "timing setup=2s",
    "fault host NODE2 crash in 3s for=1min",
    "fault partition NODE1,NODE2 NODE3",
    "Start-ClusterNode NODE3 -ForceQuorum -Wait 60",
    "Add-ClusterGroup Forced -Cluster NODE3",
    "fault none",
    "advance 2min",
    "await quiet within 1min",
    "Get-ClusterGroup"};

/* The script block is refused only after the cmdlet has done its work. */
static const char *const invalid_lines[] = {
    "Move-ClusterVirtualMachineRole SQL01 -Node NODE3 | Where-Object {1}",
    "Add-ClusterGroup Lost | Where-Object {1}", "Stop-ClusterGroup SQL01 | Where-Object {1}",
    "Suspend-ClusterNode NODE2 -Drain -Wait | Where-Object {1}"};

static uint64_t draw(uint64_t *state) {
  *state = *state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
  return *state >> 33;
}

static void remove_database(const char *path) {
  static const char *const suffixes[] = {"", "-wal", "-shm", "-owner"};
  for (size_t i = 0; i < COUNT(suffixes); i++) {
    char name[600];
    snprintf(name, sizeof name, "%s%s", path, suffixes[i]);
    (void)remove(name);
  }
}

static struct session *open_session(const char *database) {
  char error[512] = "", line[128];
  if (database != NULL)
    remove_database(database);
  struct session *session =
      session_open(&(struct scenario_options){.limits = &small_limits, .database = database}, error,
                   sizeof error);
  cr_assert_not_null(session, "%s", error);
  session_hold(session);
  for (const char *at = setup; *at != '\0'; at += strcspn(at, "\n") + 1) {
    snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
    cr_assert(session_run(session, line, false).ok, "%s", line);
  }
  cr_assert(session_keep(session, error, sizeof error), "%s", error);
  world_commit_every(session_observed_world(session), WORLD_ON_COMMIT);
  return session;
}

static void refuse_commits(struct world *world, bool refuses) {
  const char *sql = refuses ? "PRAGMA query_only = ON" : "PRAGMA query_only = OFF";
  cr_assert_eq(sqlite3_exec(world->store->db, sql, NULL, NULL, NULL), SQLITE_OK);
}

static void expect_stored(struct world *world, const char *database) {
  char error[512] = "";
  struct world *stored = world_read(database, error, sizeof error);
  cr_assert_not_null(stored, "%s", error);
  cr_assert_eq(world_fingerprint(stored), world_fingerprint(world));
  world_destroy(stored);
}

/* --- a program that uses ClusAPI and lines, as with the library --- */

struct program {
  struct world *world;
  const struct clusapi_table *api;
  HGROUP group;
  HCHANGE port;
  uint64_t answers; /* a digest of all that it was told */
  uint64_t replayed_steps;
};

static void count_replayed_step(void *context, const struct record *record) {
  struct program *program = context;
  (void)record;
  program->replayed_steps += world_history_replays(program->world);
}

static void read_port(struct program *program, DWORD milliseconds) {
  DWORD_PTR key = 0;
  WCHAR name[64] = {0};
  DWORD type = 0, units = COUNT(name);
  DWORD status =
      program->api->GetClusterNotify(program->port, &key, &type, name, &units, milliseconds);
  program->answers = digest_number(digest_number(program->answers, status), type);
  program->answers = digest_bytes(program->answers, (const uint8_t *)name, sizeof name);
}

static void act(struct program *program, uint64_t choice) {
  struct world_line answer;
  simulated_clusapi_begin_call();
  if (choice % 8 == 0) {
    program->answers += program->api->MoveClusterGroup(program->group, NULL);
  } else if (choice % 8 <= 2) {
    read_port(program, (DWORD)(choice / 8 % 3000));
  } else if (choice % 8 == 3) {
    (void)world_run(program->world, world_now(program->world) + choice % 2000000, NULL, NULL);
  } else {
    world_line_run(program->world, lines[choice / 8 % COUNT(lines)], &answer);
    cr_assert(answer.ok, "%s: %s", lines[choice / 8 % COUNT(lines)], answer.error);
    program->answers = digest_text(program->answers, text_get(&answer.output));
    world_line_free(&answer);
  }
  world_look_from(program->world, CLUSTER_NONE);
  world_line_mark(program->world);
}

static void fail_at_something(struct program *program, uint64_t choice) {
  char error[512] = "";
  struct world_line answer;
  simulated_clusapi_begin_call();
  if (choice % 16 == 0) {
    refuse_commits(program->world, true);
    world_line_run(program->world, "Add-ClusterGroup Refused", &answer);
    (void)world_run(program->world, world_now(program->world) + 1, NULL, NULL);
    cr_assert_not(world_commit(program->world, error, sizeof error));
    refuse_commits(program->world, false);
    cr_assert(world_go_back(program->world, error, sizeof error), "%s", error);
  } else {
    world_line_run(program->world, invalid_lines[choice / 16 % COUNT(invalid_lines)], &answer);
    cr_assert_not(answer.ok);
    cr_assert_not_null(strstr(answer.error, "script block"), "%s", answer.error);
  }
  simulated_clusapi_take_back();
  world_line_free(&answer);
}

/* With a database, the program also runs invalid lines, and some of its commits fail. */
static struct program run_program(uint64_t seed, const char *database) {
  char error[512] = "";
  struct session *session = open_session(database);
  struct program program = {.world = session_observed_world(session),
                            .api = simulated_clusapi_table()};
  world_watch(program.world,
              &(struct world_watcher){.context = &program, .on_record = count_replayed_step});
  HCLUSTER cluster = program.api->OpenCluster(NULL);
  program.group = program.api->OpenClusterGroup(cluster, u"SQL01");
  program.port = program.api->CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster,
                                                      (DWORD)CLUSTER_CHANGE_ALL, 1);
  for (uint64_t i = 0, state = seed; i < 150; i++) {
    uint64_t choice = draw(&state), failure = draw(&state);
    act(&program, choice);
    cr_assert(world_commit(program.world, error, sizeof error), "%s", error);
    if (database != NULL && failure % 4 == 0)
      fail_at_something(&program, failure / 4);
    cr_assert(world_commit(program.world, error, sizeof error), "%s", error);
    program.answers = digest_number(program.answers, world_digest(program.world));
  }
  if (database != NULL)
    expect_stored(program.world, database);
  program.answers = digest_number(program.answers, world_fingerprint(program.world));
  session_close(session);
  return program;
}

Test(world_history, invalid_lines_and_failed_commits_leave_no_trace) {
  static const char database[] = WSFCSIM_WORK "/world_history_program.db";
  for (uint64_t seed = 1; seed <= 2; seed++) {
    struct program plain = run_program(seed, NULL), failing = run_program(seed, database);
    check_row(seed, plain.answers == failing.answers);
    check_row(seed, plain.replayed_steps == 0 && failing.replayed_steps > 0);
  }
  remove_database(database);
}

/* --- marks and checkpoints --- */

enum { MARKS = 20000 };

/* The group alternates between offline and online, so every mark has another digest. */
static void change_something(struct program *program, size_t position) {
  (void)(position % 2 == 0 ? program->api->OfflineClusterGroup(program->group)
                           : program->api->OnlineClusterGroup(program->group, NULL));
  (void)world_run(program->world, world_now(program->world) + 500000, NULL, NULL);
}

Test(world_history, going_back_replays_only_a_part_of_a_long_history) {
  static uint64_t digests[MARKS];
  struct session *session = open_session(NULL);
  struct program program = {.world = session_observed_world(session),
                            .api = simulated_clusapi_table()};
  struct world *world = program.world;
  program.group = program.api->OpenClusterGroup(program.api->OpenCluster(NULL), u"SQL01");
  world_watch(world,
              &(struct world_watcher){.context = &program, .on_record = count_replayed_step});
  cr_assert(world_history_begin(world, 0, WORLD_CHECKPOINTS_MAX, NULL));
  for (size_t i = 0; i < MARKS; i++) {
    digests[i] = world->engine->digest;
    cr_assert(world_history_mark(world, 2 * i + 1));
    change_something(&program, i);
  }
  uint64_t steps = world->engine->records;
  for (size_t i = MARKS, distance = 1; i > distance; distance += distance / 2 + 1) {
    i -= distance;
    program.replayed_steps = 0;
    check_row(i, world_history_go_back(world, 2 * i + 2) == 2 * i + 1);
    check_row(i, world->engine->digest == digests[i]);
    check_row(i, program.replayed_steps <= (distance < 100 ? steps / 16 : steps / 2));
    program.replayed_steps = 0;
    check_row(i, world_history_go_back(world, 2 * i + 1) == 2 * i + 1);
    check_row(i, program.replayed_steps == 0);
  }
  session_close(session);
}

Test(world_history, one_checkpoint_keeps_only_the_recent_log) {
  struct session *session = open_session(NULL);
  struct world *world = session_observed_world(session);
  cr_assert(world_history_begin(world, 0, 1, NULL));
  for (size_t i = 1; i <= MARKS; i++) {
    world_set_sender_limit(world, i);
    cr_assert(world_history_mark(world, i));
  }
  world_set_sender_limit(world, 0);
  cr_assert_eq(world_history_go_back(world, MARKS - 1000), WORLD_NO_POSITION);
  cr_assert_eq(world_history_go_back(world, MARKS), MARKS);
  cr_assert_eq(world->engine->sender_limit, MARKS);
  session_close(session);
}

/* Each half is long enough to fill the list of checkpoints. */
Test(world_history, a_limited_history_returns_to_the_earliest_mark_that_it_keeps) {
  enum { HALF = 6000, LIMIT = 2 * HALF, LAST = 5 * HALF + HALF / 2 };
  const struct history_span limit = {.marks = LIMIT, .bytes = UINT64_MAX};
  struct session *session = open_session(NULL);
  struct world *world = session_observed_world(session);
  size_t earliest = 0;
  cr_assert(world_history_begin(world, 0, WORLD_CHECKPOINTS_MAX, NULL));
  for (size_t i = 1; i <= LAST; i++) {
    world_set_sender_limit(world, i);
    check_row(i, world_history_mark(world, i));
    size_t left = world_history_keep_within(world, limit);
    check_row(i, left == (i % HALF == 0 && i > HALF ? i - HALF : WORLD_NO_POSITION));
    check_row(i, world_history_is_whole(world) == (i < LIMIT));
    earliest = left != WORLD_NO_POSITION ? left : earliest;
  }
  for (size_t i = LAST; i >= earliest; i -= HALF / 4) {
    check_row(i, world_history_go_back(world, i) == i);
    check_row(i, world->engine->sender_limit == i);
  }
  cr_assert_eq(world_history_go_back(world, earliest - 1), WORLD_NO_POSITION);
  session_close(session);
}

/* --- a shell with an observer --- */

struct observed {
  uint64_t seen; /* a digest of the lines and steps, in their order */
  uint64_t at[SESSION_POINTS];
};

static const char *permit(void *context, const char *line) {
  (void)context;
  (void)line;
  return NULL;
}

static void see_line(void *context, const char *line) {
  struct observed *observed = context;
  observed->seen = digest_text(observed->seen, line);
}

static void see_step(void *context) {
  see_line(context, "step");
}

static void remember(void *context, enum session_point point) {
  struct observed *observed = context;
  observed->at[point] = observed->seen;
}

static void recall(void *context, enum session_point point) {
  struct observed *observed = context;
  observed->seen = observed->at[point];
}

static void fail_to_undo(struct session *session) {
  refuse_commits(session_observed_world(session), true);
  cr_assert_not(session_undo(session).ok);
  refuse_commits(session_observed_world(session), false);
}

Test(world_history, a_session_and_its_observer_return_to_every_state) {
  enum { STEPS = 700 };
  static const char database[] = WSFCSIM_WORK "/world_history_session.db";
  static uint64_t states[STEPS + 1];
  struct observed observed = {0};
  struct session *session = open_session(database);
  const struct world *world = session_world(session);
  cr_assert(session_observe(session, &(struct session_observer){&observed, permit, see_line,
                                                                see_step, remember, recall}));
  size_t count = 0;
  states[0] = digest_number(world_digest(world), observed.seen);
  for (uint64_t i = 0, state = 1; i < STEPS; i++) {
    uint64_t choice = draw(&state);
    if (choice % 64 == 0) {
      cr_assert_not(session_run(session, invalid_lines[i % COUNT(invalid_lines)], false).ok);
    } else if (i == STEPS / 4) {
      fail_to_undo(session);
    } else if (count > 0 && choice % 32 == 1) {
      cr_assert(session_undo(session).ok);
      count--;
    } else {
      cr_assert(session_run(session, lines[choice / 64 % COUNT(lines)], false).ok);
      states[++count] = digest_number(world_digest(world), observed.seen);
    }
    check_row(i, digest_number(world_digest(world), observed.seen) == states[count]);
  }
  expect_stored(session_observed_world(session), database);
  session_close(session);
  remove_database(database);
}
