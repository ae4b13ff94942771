/* The store: whatever instant is committed, a run that goes on from it ends in the same digest. */
#define _POSIX_C_SOURCE 200809L /* unlink */
#include "sim/requests/requests.h"
#include "sim/requests/world_state.h"
#include "sim/store/old_defaults.h"
#include "sim/store/store_state.h"
#include "tests/support/sample.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { SECOND = 1000000, ERROR_ROOM = 512 };

/* Tests run side by side: a file each. */
static char path[64];

static void use_database(const char *name) {
  snprintf(path, sizeof path, "store_test_%s.db", name);
}

static void remove_database(void) {
  static const char *const suffixes[] = {"", "-wal", "-shm", "-owner", "-journal"};
  for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
    char name[96];
    snprintf(name, sizeof name, "%s%s", path, suffixes[i]);
    (void)unlink(name);
  }
}

static void make(struct world *world) {
  world_define_host(world, &(struct world_host){"A", UINT64_C(64) << 30, 0});
  world_define_host(world, &(struct world_host){"B", UINT64_C(64) << 30, 0});
  world_define_host(world, &(struct world_host){"C", UINT64_C(64) << 30, 0});
  world_define_network(world, &(struct world_network){"W", UINT64_C(10000000000), 1, false});
  for (uint32_t i = 0; i < 3; i++) {
    const char *names[] = {"V0", "V1", "V2"};
    world_define_vm(world,
                    &(struct world_vm){.name = names[i],
                                       .node = 0,
                                       .memory = (uint64_t)(2 + i) << 30,
                                       .running = true,
                                       .noise = INT64_C(1) << 28,
                                       .point_count = 2,
                                       .points = {{SECOND, 100 << 20}, {5 * SECOND, 300 << 20}}});
  }
}

static uint32_t do_event(struct world *world, enum event_kind kind, uint32_t subject,
                         uint32_t argument) {
  return world_happens(world,
                       &(struct event){.kind = kind, .subject = subject, .argument = argument});
}

static uint32_t again(struct world *world, enum event_kind kind, uint32_t subject,
                      const struct world_recurrence *recurrence) {
  return world_happens_again(world, &(struct event){.kind = kind, .subject = subject}, recurrence);
}

enum { CORE_RESOURCES = 2 }; /* they come before those of the roles */

/* Three machines on A, each a role. */
static struct world *fresh(void) {
  struct world_settings settings = {
      .level = LEVEL_WS2022, .seed = 5, .limits = {3, 1, 5, CORE_RESOURCES + 6, 3, 16, 2, 2}};
  struct world *world = world_create(&settings);
  struct session session = {.world = world, .node = 0, .all_access = true};
  const char *nodes[] = {"A", "B", "C"};
  static const char *const names[][3] = {
      {"G0", "R0", "C0"}, {"G1", "R1", "C1"}, {"G2", "R2", "C2"}};
  make(world);
  cr_assert_eq(
      request_create_cluster(
          &session, &(struct request_cluster){.name = "L", .node_count = 3, .nodes = nodes}),
      0);
  for (uint32_t i = 0; i < 3; i++) {
    uint32_t group = 0, machine = 0, configuration = 0;
    cr_assert_eq(request_create_group(&session, names[i][0], GROUP_TYPE_VIRTUAL_MACHINE, &group),
                 0);
    cr_assert_eq(request_create_resource(&session, group, names[i][1], "Virtual Machine", &machine),
                 0);
    cr_assert_eq(request_create_resource(&session, group, names[i][2],
                                         "Virtual Machine Configuration", &configuration),
                 0);
    do_event(world, EVENT_SET_VM_ID, machine, i);
    do_event(world, EVENT_SET_VM_ID, configuration, i);
    cr_assert_eq(request_online_group(&session, group, CLUSTER_NONE, 0), 0);
  }
  return world;
}

/* What happens in this history, some of it while machines migrate over one link. */
static void act(struct world *world, unsigned step) {
  switch (step) {
  case 0:
    do_event(world, EVENT_START_MIGRATION, 0, 1);
    do_event(world, EVENT_START_MIGRATION, 1, 2);
    /* Both slots of the host are taken: it waits in the move queue, and then is saved there. */
    (void)world_happens(
        world,
        &(struct event){.kind = EVENT_MOVE_GROUP_LIVE, .subject = 4, .argument = 1, .value = 4});
    break;
  case 2:
    do_event(world, EVENT_GUEST_SAVE, 2, 0);
    world_happens_in_phase(world, 1, MIGRATION_STOPPED, 1000,
                           &(struct event){.kind = EVENT_NETWORK_DOWN});
    break;
  case 12:
    do_event(world, EVENT_NETWORK_UP, 0, 0);
    do_event(world, EVENT_START_MIGRATION, 1, 2);
    break;
  case 16:
    world_happens_after(world, SECOND / 3, &(struct event){.kind = EVENT_HOST_CRASHED});
    break;
  /* Faults that come again, every so often and at random. */
  case 20:
    cr_assert_eq(again(world, EVENT_INTERFACE_DOWN, 0,
                       &(struct world_recurrence){.every = SECOND, .lasts = SECOND / 4}),
                 0);
    cr_assert_eq(again(world, EVENT_HOST_CRASHED, 2,
                       &(struct world_recurrence){.mean = 4 * SECOND, .lasts = SECOND}),
                 0);
    break;
  case 25:
    world_happens_after(world, 2 * SECOND,
                        &(struct event){.kind = EVENT_RESOURCE_FAILED, .subject = CORE_RESOURCES});
    break;
  case 50:
    world_end_recurrence(world);
    break;
  default:
    break;
  }
}

enum { STEPS = 60 };

static uint64_t end_of(unsigned step) {
  return (uint64_t)(step + 1) * SECOND * 7 / 10;
}

static void history(struct world *world, unsigned from, unsigned to) {
  for (unsigned step = from; step < to; step++) {
    act(world, step);
    (void)world_run(world, end_of(step), NULL, NULL);
  }
}

/* The process is killed, and another one goes on with what is kept. */
static struct world *cut_off(struct world *world) {
  char error[ERROR_ROOM];
  world_destroy(world);
  world = world_open(path, false, error, sizeof error);
  cr_assert_not_null(world, "%s", error);
  world_commit_every(world, 0);
  return world;
}

/* Only macOS acts on this setting, but every SQLite reports it. */
Test(store, only_a_durable_commit_empties_the_cache_of_the_drive) {
  use_database("durable");
  for (int durable = 0; durable <= 1; durable++) {
    char error[ERROR_ROOM];
    uint32_t refusal = 0;
    sqlite3_stmt *query = NULL;
    struct store *store = store_connect(path, true, durable, &refusal, error, sizeof error);
    cr_assert_not_null(store, "%s", error);
    cr_assert_eq(sqlite3_prepare_v2(store->db, "PRAGMA fullfsync", -1, &query, NULL), SQLITE_OK);
    cr_assert_eq(sqlite3_step(query), SQLITE_ROW);
    cr_assert_eq(sqlite3_column_int(query, 0), durable);
    (void)sqlite3_finalize(query);
    store_close(store);
    remove_database();
  }
}

/* Holds after one more instant. */
static bool one_more(const struct world *world, void *context) {
  unsigned *looks = context;
  (void)world;
  return (*looks)++ > 0;
}

/* Every instant is committed, and the last thing its process does. */
Test(store, goes_on_from_every_commit) {
  use_database("goes_on");
  char error[ERROR_ROOM];
  unsigned cuts = 0;
  remove_database();
  struct world *whole = fresh(), *world = fresh();
  cr_assert(world_save_in(world, path, false, false, error, sizeof error), "%s", error);
  for (unsigned step = 0; step < STEPS; step++) {
    history(whole, step, step + 1);
    act(world, step);
    world_set_bookmark(world, "step", step);
    cr_assert(world_commit(world, error, sizeof error), "%s", error);
    for (; world_now(world) < end_of(step); cuts++) {
      unsigned looks = 0;
      world = cut_off(world);
      check_row(step, world_bookmark(world, "step") == step);
      (void)world_run(world, end_of(step), one_more, &looks);
    }
    (void)world_run(world, end_of(step), NULL, NULL); /* what comes at the same time */
    check_row(step, world_digest(world) == world_digest(whole));
  }
  cr_assert_gt(cuts, 2 * STEPS);
  world_destroy(world);
  world_destroy(whole);
  remove_database();
}

/* Nothing else commits: what a world has done since is not in the database. */
Test(store, holds_what_was_committed) {
  use_database("committed");
  char error[ERROR_ROOM];
  remove_database();
  struct world *world = fresh();
  cr_assert(world_save_in(world, path, false, false, error, sizeof error), "%s", error);
  world_commit_every(world, WORLD_ON_COMMIT);
  history(world, 0, 20);
  uint64_t want = world_digest(world);
  cr_assert(world_commit(world, error, sizeof error), "%s", error);
  history(world, 20, STEPS);
  world = cut_off(world);
  cr_assert_eq(world_digest(world), want);
  world_destroy(world);
  remove_database();
}

/* Format 1 was not told when a machine lost its resources: its row stayed as it was. */
Test(store, a_machine_that_lost_its_resources_untold) {
  use_database("untold");
  char error[ERROR_ROOM];
  remove_database();
  struct world *world = fresh();
  struct session session = {.world = world, .node = 0, .all_access = true};
  cr_assert(world_save_in(world, path, false, false, error, sizeof error), "%s", error);
  (void)request_offline_group(&session, 2, 0);
  (void)world_run(world, 600 * (uint64_t)SECOND, NULL, NULL);
  cr_assert(world_commit(world, error, sizeof error), "%s", error);
  cr_assert_eq(request_delete_resource(&session, CORE_RESOURCES), 0);
  cr_assert_eq(request_delete_resource(&session, CORE_RESOURCES + 1), 0);
  store_find_changes(world->store);
  touch_list_clear(&world->store->touched[TABLE_vm]);
  cr_assert(world_commit(world, error, sizeof error), "%s", error);
  uint32_t row = 0;
  cr_assert_str_eq(store_find_stale(world->store, &row), "vm");
  uint64_t want = world_digest(world);
  for (unsigned i = 0; i < 2; i++) { /* the first one to open it writes the row */
    world = cut_off(world);
    check_row(i, world_digest(world) == want);
    check_row(i, i == 0 || store_find_stale(world->store, &row) == NULL);
    cr_assert(world_commit(world, error, sizeof error), "%s", error);
  }
  world_destroy(world);
  remove_database();
}

/* A byte changed anywhere is noticed or changes nothing that counts. */
Test(store, damaged_anywhere) {
  use_database("damaged");
  char error[ERROR_ROOM];
  static unsigned char bytes[1 << 20];
  remove_database();
  struct world *world = fresh();
  cr_assert(world_save_in(world, path, false, false, error, sizeof error));
  history(world, 0, 8);
  cr_assert(world_commit(world, error, sizeof error));
  uint64_t want = world_digest(world);
  world_destroy(world);
  FILE *file = fopen(path, "rb");
  size_t size = fread(bytes, 1, sizeof bytes, file);
  fclose(file);
  unsigned refused = 0, accepted = 0;
  size_t parts = one_in(5), part = sample_number() % parts;
  for (size_t at = 331 * part; at < size; at += 331 * parts) {
    file = fopen(path, "r+b");
    fseek(file, (long)at, SEEK_SET);
    fputc(bytes[at] ^ 0x5A, file);
    fclose(file);
    world = world_open(path, false, error, sizeof error);
    refused += world == NULL;
    accepted += world != NULL;
    check_row(at, world == NULL || world_digest(world) == want);
    check_row(at, world != NULL || strlen(error) > 10);
    world_destroy(world);
    file = fopen(path, "wb");
    fwrite(bytes, 1, size, file);
    fclose(file);
    char name[96];
    snprintf(name, sizeof name, "%s-wal", path);
    (void)unlink(name);
    snprintf(name, sizeof name, "%s-shm", path);
    (void)unlink(name);
  }
  cr_assert(refused > 10, "%u refused, %u accepted", refused, accepted);
  remove_database();
}

Test(store, one_owner) {
  use_database("owner");
  char error[ERROR_ROOM];
  remove_database();
  struct world *world = fresh(), *other = fresh();
  cr_assert(world_save_in(world, path, false, false, error, sizeof error));
  cr_assert(world_commit(world, error, sizeof error));
  cr_assert(!world_save_in(other, path, true, false, error, sizeof error));
  cr_assert_not_null(strstr(error, "in use by another process"));
  world_destroy(world);
  cr_assert(!world_save_in(other, path, false, false, error, sizeof error));
  cr_assert_not_null(strstr(error, "already contains a cluster"));
  cr_assert(world_save_in(other, path, true, true, error, sizeof error), "%s", error);
  cr_assert(world_commit(other, error, sizeof error));
  world_destroy(other);
  remove_database();
}

/* No request gives such a name.  It stands for a writer that forgets its check. */
Test(store, commits_no_name_that_it_could_not_read) {
  use_database("unreadable-name");
  char error[ERROR_ROOM];
  remove_database();
  struct world *world = fresh();
  cr_assert(world_save_in(world, path, false, false, error, sizeof error), "%s", error);
  world_commit_every(world, WORLD_ON_COMMIT);
  cr_assert(world_commit(world, error, sizeof error), "%s", error);
  uint64_t want = world_digest(world);
  cr_assert_eq(
      request_rename(&(struct session){.world = world, .all_access = true}, OBJECT_GROUP, 2, "New"),
      0);
  cluster_rename((struct cluster *)world_cluster(world), OBJECT_GROUP, 2, "a\tb");
  cr_assert_not(world_commit(world, error, sizeof error));
  cr_assert_not_null(strstr(error, "could not be read again"), "%s", error);
  world = cut_off(world);
  cr_assert_eq(world_digest(world), want);
  world_destroy(world);
  remove_database();
}

/* An authorizer stands for a system that refuses to read: it denies what has this name. */
static const char *denied;

static int deny(void *context, int action, const char *name, const char *column,
                const char *database, const char *view) {
  (void)context, (void)action, (void)column, (void)database, (void)view;
  return name != NULL && strcmp(name, denied) == 0 ? SQLITE_DENY : SQLITE_OK;
}

static int install_denial(sqlite3 *db, char **error, const sqlite3_api_routines *routines) {
  (void)error, (void)routines;
  return sqlite3_set_authorizer(db, deny, NULL);
}

Test(store, does_not_call_a_file_damaged_that_it_may_not_read) {
  use_database("refused");
  char error[ERROR_ROOM];
  remove_database();
  struct world *world = fresh();
  cr_assert(world_save_in(world, path, false, false, error, sizeof error), "%s", error);
  cr_assert(world_commit(world, error, sizeof error), "%s", error);
  world_destroy(world);
  cr_assert_eq(sqlite3_auto_extension((void (*)(void))install_denial), SQLITE_OK);
  denied = "application_id";
  cr_assert_eq(store_look(path), STORE_UNREADABLE);
  denied = "quick_check";
  cr_assert_null(world_open(path, false, error, sizeof error));
  cr_assert_not_null(strstr(error, "not authorized"), "%s", error);
  sqlite3_reset_auto_extension();
  remove_database();
}

Test(store, does_not_take_a_failed_count_of_old_defaults_for_zero) {
  sqlite3 *db = NULL;
  int64_t room = 0;
  cr_assert_eq(sqlite3_open(":memory:", &db), SQLITE_OK);
  cr_assert_not(old_defaults_room(db, 1, &room));
  cr_assert_not_null(strstr(sqlite3_errmsg(db), "no such table"));
  cr_assert_eq(sqlite3_close(db), SQLITE_OK);
}
