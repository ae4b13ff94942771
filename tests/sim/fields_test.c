/* Every field of the state goes to the database and comes back: each is given another value that
 * its object can have, by the name of its column. */
#define _POSIX_C_SOURCE 200809L /* unlink */
#include "model/derived.h"
#include "model/hardware/hardware.h"
#include "model/invariant.h"
#include "model/properties/property_list.h"
#include "model/properties/stored_property.h"
#include "model/state/digest.h"
#include "sim/engine/sides.h"
#include "sim/engine/view_blocks.h"
#include "sim/store/store.h"
#include "sim/store/store_rows.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char path[] = "fields_test.db";

static void remove_database(void) {
  static const char *const suffixes[] = {"", "-wal", "-shm", "-owner"};
  for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
    char name[64];
    snprintf(name, sizeof name, "%s%s", path, suffixes[i]);
    (void)unlink(name);
  }
}

static uint32_t must(struct engine *e, enum event_kind kind, uint32_t subject, uint32_t argument,
                     uint64_t value, const char *name) {
  struct effects effects;
  cr_assert(
      engine_apply(
          e,
          &(struct event){
              .kind = kind, .subject = subject, .argument = argument, .value = value, .name = name},
          &effects),
      "%s", event_name(kind));
  return effects.created;
}

/* One or two objects of every kind; the first machine has a role, the second has none. */
static struct engine *everything(void) {
  struct cluster_settings settings = {
      .limits = {4, 2, 4, 8, 4, 16, 4, 4}, .level = LEVEL_WS2022, .seed = 3};
  struct engine *e = engine_create(&settings);
  static const char *const hosts[] = {"N0", "N1", "N2"};
  for (uint32_t i = 0; i < 3; i++)
    must(e, EVENT_DEFINE_HOST, 0, 2, UINT64_C(8) << 30, hosts[i]);
  must(e, EVENT_DEFINE_NETWORK, 0, 0, 1, "W");
  engine_set_bandwidth(e, 0, UINT64_C(1000000000));
  must(e, EVENT_CREATE_CLUSTER, 0, 0, 0, "LAB");
  must(e, EVENT_ADD_NODE, 1, 0, 0, NULL);
  must(e, EVENT_DEFINE_VM, 0, 0, 1 << 30, "A");
  must(e, EVENT_DEFINE_VM, 0, 0, 1 << 30, "B");
  for (uint32_t vm = 0; vm < 2; vm++)
    e->guests[vm] = (struct guest_memory){.used = 1 << 30};
  must(e, EVENT_CREATE_GROUP, 0, GROUP_TYPE_VIRTUAL_MACHINE, 0, "A");
  must(e, EVENT_CREATE_RESOURCE, 0, TYPE_VIRTUAL_MACHINE, 0, "Machine");
  must(e, EVENT_CREATE_RESOURCE, 0, TYPE_VIRTUAL_MACHINE_CONFIGURATION, 0, "Configuration");
  must(e, EVENT_SET_VM_ID, 0, 0, 0, NULL);
  must(e, EVENT_SET_VM_ID, 1, 0, 0, NULL);
  must(e, EVENT_CREATE_GROUP, 0, GROUP_TYPE_UNKNOWN, 0, "Files");
  must(e, EVENT_CREATE_RESOURCE, 1, TYPE_PHYSICAL_DISK, 0, "Disk");
  must(e, EVENT_CREATE_RESOURCE, 1, TYPE_PHYSICAL_DISK, 0, "Other disk");
  must(e, EVENT_CREATE_GROUP_SET, 0, 0, 0, "Set");
  must(e, EVENT_CREATE_GROUP_SET, 0, 0, 0, "Other set");
  must(e, EVENT_CREATE_AFFINITY_RULE, 0, 1, 0, "Rule");
  must(e, EVENT_CREATE_FAULT_DOMAIN, 0, 2, 0, "Rack");
  must(e, EVENT_CREATE_FAULT_DOMAIN, 0, 3, 0, "Site");
  struct effects effects = {0};
  cr_assert(hardware_put(e->cluster, hardware_of_host(0), HW_HOST_PROCESSORS, 8, &effects));
  hardware_set_text(e->cluster, hardware_of_host(0), HW_HOST_VM_PATH, "D:", &effects);
  struct property_holder group = {.object = CONTROL_OBJECT_GROUP, .index = 1};
  cr_assert_neq(stored_property_keep(e->cluster, group, true, "Made up", PROPERTY_SYNTAX_DWORD,
                                     (const uint8_t[]){1, 2, 3, 4}, 4),
                CLUSTER_NONE);
  return e;
}

/* What happens next, and for how many seconds time passes then: in these situations fields say
 * something that say nothing otherwise. */
struct happening {
  enum event_kind kind;
  uint32_t subject, argument, seconds;
};

enum { HAPPENINGS_MAX = 6 };
static const struct happening situations[][HAPPENINGS_MAX] = {
    {{EVENT_PAUSE_NODE, 1, 0, 0}},
    {{EVENT_ONLINE_GROUP, 0, 0, 60}, {EVENT_STOP_NODE, 0, 0, 5}},
    {{EVENT_ONLINE_GROUP, 0, 0, 60}, {EVENT_HOST_CRASHED, 0, 0, 30}},
    {{EVENT_SERVICE_HANGS, 1, 0, 1}},
    {{EVENT_WORKER_HANGS, 0, 0, 0}, {EVENT_ONLINE_GROUP, 0, 0, 60}},
    {{EVENT_ONLINE_GROUP, 0, 0, 60},
     {EVENT_HEARTBEAT_LOST, 0, 0, 0},
     {EVENT_APPLICATION_FAILED, 0, 0, 0}},
    {{EVENT_ONLINE_GROUP, 0, 0, 60}, {EVENT_STORAGE_LOST, 0, 0, 0}},
    {{EVENT_ONLINE_GROUP, 0, 0, 60},
     {EVENT_START_MIGRATION, 0, 1, 4},
     {EVENT_NETWORK_DOWN, 0, 0, 0}},
    {{EVENT_ONLINE_GROUP, 1, 0, 5},
     {EVENT_SET_MAINTENANCE_MODE, 2, 1, 0},
     {EVENT_RESOURCE_FAILED, 3, 0, 0}},
    {{EVENT_JOIN_GROUP_SET, 0, 0, 0},
     {EVENT_JOIN_GROUP_SET, 1, 1, 0},
     {EVENT_ADD_SET_PROVIDER, 1, 0, 0},
     {EVENT_ONLINE_GROUP, 1, 0, 1}},
    {{EVENT_JOIN_GROUP_SET, 0, 0, 0},
     {EVENT_JOIN_GROUP_SET, 1, 1, 0},
     {EVENT_ADD_SET_PROVIDER, 1, 0, 0},
     {EVENT_ONLINE_GROUP, 1, 0, 3600}},
    {{EVENT_DESTROY_GROUP, 1, 0, 0}},
};

static void pass(struct engine *e, uint32_t seconds) {
  uint64_t until = e->now + seconds * UINT64_C(1000000), next = 0;
  while (engine_next_time(e, &next) && next <= until)
    engine_run_next(e);
  engine_advance_clock(e, until);
}

static struct engine *in_situation(const struct happening *happenings) {
  struct engine *e = everything();
  for (size_t i = 0; i < HAPPENINGS_MAX && happenings[i].kind != 0; i++) {
    must(e, happenings[i].kind, happenings[i].subject, happenings[i].argument, 0, NULL);
    pass(e, happenings[i].seconds);
  }
  return e;
}

/* The host of a machine has a view of its own; there are an epoch and a copy to spare. */
static struct engine *with_two_sides(void) {
  struct engine *e = everything();
  uint32_t host = cluster_vm(e->cluster, 1)->host;
  must(e, EVENT_GUEST_START, 1, 0, 0, NULL);
  must(e, EVENT_SERVICE_STOPPED, host, 0, 0, NULL);
  pass(e, 60);
  e->epochs = 1;
  cr_assert(sides_force(e, host));
  engine_look_from(e, CLUSTER_NONE);
  cr_assert_eq(configuration_copies_make(&e->copies, e->cluster, false), 1);
  return e;
}

static uint64_t number_of(const struct engine *e, enum object_kind kind, uint32_t index,
                          const struct state_field *field) {
  return state_field_read(state_object(e->cluster, kind, index, field), field);
}

/* The members of groups follow from the resources, as when a database is opened. */
static void rebuild(struct cluster *c) {
  for (uint32_t i = 0; i < c->count[OBJECT_GROUP]; i++)
    cluster_group(c, i)->resource_count = 0;
  cr_assert(cluster_derive_members(c));
  cluster_derive(c);
}

static bool is_sound(struct engine *e) {
  if (store_rows_check(e) != NULL || view_blocks_find_violation(e) != NULL)
    return false;
  rebuild(e->cluster);
  return store_dependencies_check(e->cluster) == NULL &&
         invariant_find_violation(e->cluster) == NULL;
}

/* A field that only changes together with another one. */
static const struct {
  enum object_kind kind;
  const char *column, *with;
  uint64_t number;
} companions[] = {
    {OBJECT_NODE, "quarantined", "State", NODE_DOWN},
};

static void prepare(struct cluster *c, enum object_kind kind, uint32_t index, const char *column) {
  const struct state_fields *table = state_fields(kind);
  for (size_t i = 0; i < sizeof companions / sizeof companions[0]; i++)
    for (uint32_t k = 0; k < table->count; k++)
      if (companions[i].kind == kind && strcmp(companions[i].column, column) == 0 &&
          table->fields[k].column != NULL &&
          strcmp(companions[i].with, table->fields[k].column) == 0)
        state_field_write(state_object(c, kind, index, &table->fields[k]), &table->fields[k],
                          companions[i].number);
}

/* Gives the field another value that leaves the state sound, in the first object where one does. */
static bool change(struct engine *e, struct engine *scratch, enum object_kind kind,
                   const struct state_field *field) {
  static const uint64_t numbers[] = {1,   0,    2,    3,     5,     7,         20,
                                     130, 1000, 3000, 32768, 32769, UINT32_MAX};
  uint32_t objects = kind == OBJECT_CLUSTER ? 1 : e->cluster->count[kind];
  for (uint32_t index = 0; index < objects; index++)
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
      engine_copy(scratch, e);
      prepare(scratch->cluster, kind, index, field->column);
      void *object = state_object(scratch->cluster, kind, index, field);
      if (numbers[i] > field->most || numbers[i] == state_field_read(object, field))
        continue;
      state_field_write(object, field, numbers[i]);
      if (is_sound(scratch)) {
        engine_copy(e, scratch);
        return true;
      }
    }
  return false;
}

/* A store observes its engine for ever: it gets one of its own. */
static void keep(const struct engine *changed) {
  char error[STORE_ERROR_ROOM] = "";
  uint32_t refusal = 0;
  struct engine *e = everything();
  engine_copy(e, changed);
  remove_database();
  struct store *store = store_create(e, path, false, false, &refusal, error, sizeof error);
  cr_assert_not_null(store, "%s", error);
  cr_assert(store_commit(store, error, sizeof error), "%s", error);
  store_close(store);
  engine_destroy(e);
}

static void compare_with_opened(struct engine *kept) {
  char error[STORE_ERROR_ROOM] = "";
  struct engine *opened = NULL;
  struct store *store = store_open(path, false, &opened, error, sizeof error);
  cr_assert_not_null(store, "%s", error);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    const struct state_fields *table = state_fields((enum object_kind)kind);
    cr_assert_eq(opened->cluster->count[kind], kept->cluster->count[kind]);
    for (uint32_t index = 0; index < kept->cluster->count[kind]; index++)
      for (uint32_t i = 0; i < table->count; i++) {
        const struct state_field *field = &table->fields[i];
        cr_expect_eq(number_of(opened, (enum object_kind)kind, index, field),
                     number_of(kept, (enum object_kind)kind, index, field),
                     "kind %d, object %u: field %u (%s) does not come back", kind, index, i,
                     field->column);
      }
  }
  cr_expect_eq(engine_state_digest(opened), engine_state_digest(kept));
  store_close(store);
  engine_destroy(opened);
}

enum { FIELDS_MAX = 64 };

static bool says_something(const struct engine *e, enum object_kind kind,
                           const struct state_field *field) {
  uint32_t objects = kind == OBJECT_CLUSTER ? 1 : e->cluster->count[kind];
  for (uint32_t i = 0; i < objects; i++)
    if (number_of(e, kind, i, field) != field->initial)
      return true;
  return false;
}

/* Changes what is not done, as far as it goes together, and marks what then says something. */
static void change_some(struct engine *e, bool done[OBJECT_KIND_COUNT][FIELDS_MAX]) {
  struct engine *scratch = everything();
  for (int k = 0; k < OBJECT_KIND_COUNT; k++) {
    enum object_kind kind = (enum object_kind)k;
    const struct state_fields *table = state_fields(kind);
    cr_assert_leq(table->count, FIELDS_MAX);
    for (uint32_t i = 0; i < table->count; i++) {
      const struct state_field *field = &table->fields[i];
      done[k][i] = done[k][i] || field->column == NULL || field->derived ||
                   says_something(e, kind, field) || change(e, scratch, kind, field);
    }
  }
  engine_destroy(scratch);
}

Test(fields, come_back_from_the_database, .timeout = 300) {
  bool done[OBJECT_KIND_COUNT][FIELDS_MAX] = {{false}};
  const size_t count = sizeof situations / sizeof situations[0];
  for (size_t i = 0; i <= count; i++) {
    struct engine *e = i < count ? in_situation(situations[i]) : with_two_sides();
    cr_assert(is_sound(e));
    change_some(e, done);
    keep(e);
    compare_with_opened(e);
    engine_destroy(e);
  }
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
    for (uint32_t i = 0; i < state_fields((enum object_kind)kind)->count; i++)
      cr_expect(done[kind][i], "kind %d: %s never says anything: it wants a situation", kind,
                state_fields((enum object_kind)kind)->fields[i].column);
  remove_database();
}
