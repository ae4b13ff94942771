/* Live migration of the test VM. */
#include "sim/scenario/cmdlets/cluster/group_moving.h"
#include "sim/scenario/real_cluster/change_undoing.h"
#include "sim/scenario/real_cluster/cluster_rest.h"
#include "sim/verify/kit.h"

#define MIGRATION_WITHIN (600 * KIT_SECOND)
#define BEGINS_WITHIN    (5 * KIT_SECOND)

/* The values of MigrationState (mscs/virtual-machines-migrationstate). */
enum { STATE_NONE, STATE_SETUP, STATE_TRANSFER, STATE_MOVE, STATE_CANCELED, STATE_FAILED };

static uint64_t property(struct kit *kit, const char *name) {
  return kit_number(kit, &kit->vm, true, name);
}

static bool is_under_way(uint64_t state) {
  return state >= STATE_SETUP && state <= STATE_MOVE;
}

/* `host` may be NULL. */
static uint32_t start(struct kit *kit, const struct kit_object *host, const char *destination) {
  uint8_t name[2 * SCENARIO_NAME_UNITS];
  size_t size = object_name_to_utf16le(destination, name, sizeof name);
  return kit_control(kit, &kit->vm, host != NULL ? host->handle : NULL,
                     CLUSCTL_RESOURCE_VM_START_MIGRATION,
                     &(struct object_buffers){.in = name, .in_size = size});
}

static uint32_t cancel(struct kit *kit) {
  return kit_control(kit, &kit->vm, NULL, CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION,
                     &(struct object_buffers){0});
}

static bool has_codes(struct kit *kit) {
  return kit_has_destination(kit) &&
         (!kit->migration.unsupported ||
          kit_skip(kit, "the cluster does not support START_MIGRATION"));
}

static bool expect_running_on(struct kit *kit, const struct kit_object *node) {
  return kit_expect_owner(kit, &kit->vm_role, node->name) &&
         kit_expect_state(kit, &kit->vm, ClusterResourceOnline) &&
         kit_expect_number(kit, "VmState", property(kit, "VmState"), VM_ENABLED);
}

/* --- following a migration --- */

struct course {
  uint32_t states[KIT_STATES_MAX]; /* from the first that is under way, without repetitions */
  size_t count;
  bool pending, online; /* the states of the group during the data transfer */
};

static uint64_t look(struct kit *kit, struct course *course) {
  uint64_t state = property(kit, "MigrationState");
  bool is_new =
      course->count == 0 ? is_under_way(state) : state != course->states[course->count - 1];
  if (is_new && state != UINT64_MAX && course->count < KIT_STATES_MAX)
    course->states[course->count++] = (uint32_t)state;
  if (state == STATE_TRANSFER) {
    int64_t group = kit_state(kit, &kit->vm_role, NULL);
    if (property(kit, "MigrationState") == STATE_TRANSFER) {
      course->pending = course->pending || group == ClusterGroupPending;
      course->online = course->online || group == ClusterGroupOnline;
    }
  }
  return state;
}

static bool has_begun(struct kit *kit, void *course) {
  char owner[NAME_BYTES_MAX];
  return is_under_way(look(kit, course)) ||
         (kit_state(kit, &kit->vm_role, owner) != -1 && !object_name_is(owner, kit->source->name));
}

static bool has_ended(struct kit *kit, void *course) {
  uint64_t state = look(kit, course);
  return state != UINT64_MAX && !is_under_way(state) &&
         kit_state(kit, &kit->vm_role, NULL) != ClusterGroupPending;
}

static struct course follow(struct kit *kit) {
  struct course course = {0};
  (void)kit_wait(kit, BEGINS_WITHIN, has_begun, &course);
  if (!kit_wait(kit, MIGRATION_WITHIN, has_ended, &course))
    (void)kit_skip(kit, "the migration took more than ten minutes; use a smaller VM");
  return course;
}

/* A VM that cannot migrate, for example for lack of memory, says nothing about the rules. */
static bool could_migrate(struct kit *kit) {
  uint64_t reason = property(kit, "MigrationFailureReason");
  return property(kit, "MigrationState") != STATE_FAILED ||
         kit_skip(kit,
                  "the test VM cannot migrate to %s: MigrationFailureReason is 0x%08X; see the "
                  "event log",
                  kit->destination->name, (unsigned)reason);
}

/* Starts a migration for a check that needs one in state 1 or 2. */
static bool begin(struct kit *kit) {
  struct course course = {0};
  if (!has_codes(kit) ||
      !kit_prepared(kit, "START_MIGRATION", start(kit, NULL, kit->destination->name)))
    return false;
  (void)kit_wait(kit, BEGINS_WITHIN, has_begun, &course);
  return course.count > 0 ||
         (could_migrate(kit) && kit_skip(kit, "no migration was seen under way"));
}

static bool is_still_copying(struct kit *kit) {
  uint64_t state = property(kit, "MigrationState");
  return state == STATE_SETUP || state == STATE_TRANSFER ||
         kit_skip(kit, "the migration ended too soon; use a VM with more memory");
}

/* --- the checks --- */

void check_vm_properties(struct kit *kit, uint32_t unused) {
  uint64_t state = property(kit, "MigrationState"), progress = property(kit, "MigrationProgress");
  (void)unused;
  (void)kit_expect_number(kit, "VmState", property(kit, "VmState"), VM_ENABLED);
  (void)kit_expect(kit, state <= STATE_FAILED, "MigrationState is missing or above 5");
  (void)kit_expect(kit, progress <= 100, "MigrationProgress is missing or above 100");
}

void check_start(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!kit_has_destination(kit))
    return;
  uint32_t status = start(kit, NULL, kit->destination->name);
  kit->migration.unsupported = status == WIN32_INVALID_FUNCTION;
  if (!kit_observe(kit, SWITCH_VM_MIGRATION_CODES, "the result of START_MIGRATION", status,
                   WIN32_SUCCESS, WIN32_INVALID_FUNCTION) ||
      kit->migration.unsupported)
    return;
  struct course course = follow(kit);
  kit->migration.recorded = could_migrate(kit) && expect_running_on(kit, kit->destination);
  for (size_t i = 0; i < course.count; i++)
    kit->migration.states[kit->migration.count++] = course.states[i];
}

static bool has_migrated(struct kit *kit) {
  return has_codes(kit) &&
         (kit->migration.recorded || kit_skip(kit, "it needs the migration of migration/start"));
}

void check_state_order(struct kit *kit, uint32_t unused) {
  const uint32_t *states = kit->migration.states;
  size_t count = kit->migration.count;
  struct text seen = {0};
  bool in_order = true;
  (void)unused;
  if (!has_migrated(kit))
    return;
  for (size_t i = 0; i < count; i++) {
    text_format(&seen, "%s%u", i > 0 ? ", " : "", states[i]);
    in_order = in_order &&
               (i + 1 == count ? states[i] == STATE_NONE
                               : is_under_way(states[i]) && (i == 0 || states[i] > states[i - 1]));
  }
  (void)kit_expect(kit, count > 0, "MigrationState was never 1, 2 or 3 during the migration");
  (void)kit_expect(kit, in_order, "MigrationState was %s", text_get(&seen));
  text_free(&seen);
}

void check_after_success(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (has_migrated(kit) &&
      kit_expect_number(kit, "MigrationFailureReason", property(kit, "MigrationFailureReason"), 0))
    (void)kit_observe(kit, SWITCH_PROGRESS_AFTER_SUCCESS, "MigrationProgress",
                      property(kit, "MigrationProgress"), 0, 100);
}

void check_wrong_node(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (has_codes(kit))
    (void)kit_expect_status(kit, "START_MIGRATION",
                            start(kit, kit->destination, kit->destination->name),
                            WIN32_HOST_NODE_NOT_RESOURCE_OWNER);
}

void check_unknown_destination(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (has_codes(kit))
    (void)kit_expect_status(kit, "START_MIGRATION", start(kit, NULL, KIT_UNKNOWN_NAME),
                            WIN32_CLUSTER_NODE_NOT_FOUND);
}

void check_start_to_owner(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!has_codes(kit) ||
      !kit_observe(kit, SWITCH_START_TO_OWNER, "the result of START_MIGRATION",
                   start(kit, NULL, kit->source->name), WIN32_INVALID_PARAMETER, WIN32_SUCCESS))
    return;
  cluster_rest_of_group(kit->scenario, kit->cluster, kit->vm_role.name);
  (void)expect_running_on(kit, kit->source);
}

void check_start_while_migrating(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!begin(kit))
    return;
  uint32_t status = start(kit, NULL, kit->destination->name);
  if (is_still_copying(kit))
    (void)kit_observe(kit, SWITCH_START_WHILE_MIGRATING, "the result of the second START_MIGRATION",
                      status, WIN32_BUSY, WIN32_INVALID_STATE);
  (void)cancel(kit);
}

void check_cancel(struct kit *kit, uint32_t unused) {
  struct course course = {0};
  (void)unused;
  if (!begin(kit))
    return;
  uint32_t status = cancel(kit);
  if ((status == WIN32_INVALID_STATE && !is_still_copying(kit)) ||
      !kit_expect_status(kit, "CANCEL_MIGRATION", status, WIN32_SUCCESS))
    return;
  (void)kit_wait(kit, MIGRATION_WITHIN, has_ended, &course);
  if (kit_expect_number(kit, "MigrationState", property(kit, "MigrationState"), STATE_CANCELED))
    (void)expect_running_on(kit, kit->source);
}

void check_cancel_idle(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (has_codes(kit))
    (void)kit_expect_status(kit, "CANCEL_MIGRATION", cancel(kit), WIN32_INVALID_STATE);
}

void check_live_group_move(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (kit->scenario->level < LEVEL_WS2012) {
    (void)kit_skip(kit, "it needs Windows Server 2012");
    return;
  }
  if (!kit_has_destination(kit) ||
      !kit_expect_status(kit, "MoveClusterGroupEx",
                         group_moving_ask(kit->scenario, kit->cluster, kit->vm_role.name,
                                          kit->destination->name, 0, MOVE_CONTEXT_LIVE),
                         WIN32_IO_PENDING))
    return;
  struct course course = follow(kit);
  if (could_migrate(kit) && expect_running_on(kit, kit->destination) &&
      (course.pending || course.online))
    (void)kit_observe(kit, SWITCH_GROUP_MOVE_SHOWS_PENDING, "whether the group was Pending",
                      course.pending, true, false);
}

/* The VM's own OfflineAction decides whether it is saved, shut down or turned off. */
void check_start_when_off(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!has_codes(kit) ||
      !kit_prepared(kit, "OfflineClusterResource",
                    undo_set_state(kit->scenario, kit->cluster, kit->vm.name, false)))
    return;
  if (kit_await_state(kit, &kit->vm, ClusterResourceOffline, BEGINS_WITHIN))
    (void)kit_expect_status(kit, "START_MIGRATION", start(kit, NULL, kit->destination->name),
                            WIN32_INVALID_STATE);
  else
    (void)kit_skip(kit, "the test VM did not go offline");
}
