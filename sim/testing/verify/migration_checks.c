/* Live migration of the test VM: with the control codes of its resource, or, on a cluster that does
 * not support them, with MoveClusterGroupEx and CancelClusterGroupOperation. */
#include "model/groups/group.h"
#include "model/groups/move_queue.h"
#include "sim/backends/interruption.h"
#include "sim/scenario/cmdlets/cluster/group_moving.h"
#include "sim/scenario/real_cluster/change_undoing.h"
#include "sim/scenario/real_cluster/cluster_rest.h"
#include "sim/testing/verify/kit.h"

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

/* Anti-affinity, possible owners or a backup's lock say nothing about the rule that is checked. */
static uint32_t skip_if_restricted(struct kit *kit, uint32_t status) {
  if (status == WIN32_NODE_CANT_HOST_RESOURCE || status == WIN32_HOST_NODE_NOT_GROUP_OWNER ||
      status == WIN32_CLUSTER_RESOURCE_LOCKED_STATUS)
    (void)kit_skip(kit, "the test VM may not migrate: %s (%u)", win32_status_name(status), status);
  return status;
}

/* `host` may be NULL. */
static uint32_t start_migration(struct kit *kit, const struct kit_object *host,
                                const char *destination) {
  uint8_t name[2 * SCENARIO_NAME_UNITS];
  size_t size = object_name_to_utf16le(destination, name, sizeof name);
  return skip_if_restricted(kit,
                            kit_control(kit, &kit->vm, host != NULL ? host->handle : NULL,
                                        CLUSCTL_RESOURCE_VM_START_MIGRATION,
                                        &(struct object_buffers){.in = name, .in_size = size}));
}

static uint32_t move_group(struct kit *kit, const char *destination) {
  return skip_if_restricted(
      kit, group_moving_ask_live(kit->scenario, kit->cluster, kit->vm_role.name, destination, 0));
}

static uint32_t request(struct kit *kit, const char *destination) {
  return kit->migration.by_group_move ? move_group(kit, destination)
                                      : start_migration(kit, NULL, destination);
}

static const char *request_name(const struct kit *kit) {
  return kit->migration.by_group_move ? "MoveClusterGroupEx" : "START_MIGRATION";
}

static uint32_t cancel(struct kit *kit) {
  return kit->migration.by_group_move
             ? kit->api->CancelClusterGroupOperation(kit->vm_role.handle, 0)
             : kit_control(kit, &kit->vm, NULL, CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION,
                           &(struct object_buffers){0});
}

static const char *cancel_name(const struct kit *kit) {
  return kit->migration.by_group_move ? "CancelClusterGroupOperation" : "CANCEL_MIGRATION";
}

static bool has_group_moves(struct kit *kit) {
  return kit->scenario->level >= LEVEL_WS2012 || kit_skip(kit, "it needs Windows Server 2012");
}

static bool can_request(struct kit *kit) {
  return !kit->migration.by_group_move || has_group_moves(kit);
}

static bool can_migrate(struct kit *kit) {
  return kit_has_destination(kit) && can_request(kit);
}

/* For checks of arguments that MoveClusterGroupEx does not have. */
static bool has_codes(struct kit *kit) {
  return !kit->migration.by_group_move ||
         kit_skip(kit, "the cluster does not support START_MIGRATION");
}

/* --- hosts that are busy with other migrations --- */

static bool skip_as_busy(struct kit *kit) {
  return kit_skip(kit, "the hosts were busy with other live migrations for ten minutes");
}

static bool never(struct kit *kit, void *unused) {
  (void)kit;
  (void)unused;
  return false;
}

/* A control code has no queue, so it is repeated. Returns false after skipping the check. */
static bool request_when_free(struct kit *kit, uint32_t *status) {
  for (uint64_t waited = 0; waited < MIGRATION_WITHIN; waited += BEGINS_WITHIN) {
    *status = request(kit, kit->destination->name);
    if (kit->migration.by_group_move || (*status != WIN32_BUSY && !move_queue_waits_for(*status)))
      return true;
    (void)kit_wait(kit, BEGINS_WITHIN, never, NULL);
    if (kit->lost != 0 || interruption_seen())
      break;
  }
  return skip_as_busy(kit);
}

static bool is_not_queued(struct kit *kit, void *unused) {
  struct role role;
  (void)unused;
  return reader_group(kit->scenario, kit->cluster, kit->vm_role.name, &role) != WIN32_SUCCESS ||
         (role.status_information & GROUP_WAITING_IN_QUEUE_FOR_MOVE) == 0;
}

static bool leaves_queue(struct kit *kit) {
  if (kit_wait(kit, MIGRATION_WITHIN, is_not_queued, NULL))
    return true;
  (void)kit->api->CancelClusterGroupOperation(kit->vm_role.handle, 0);
  return skip_as_busy(kit);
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

/* A move that does not begin at once may be waiting in the queue. Returns false after
 * skipping the check. */
static bool await_beginning(struct kit *kit, struct course *course) {
  if (kit_wait(kit, BEGINS_WITHIN, has_begun, course))
    return true;
  if (!leaves_queue(kit))
    return false;
  (void)kit_wait(kit, BEGINS_WITHIN, has_begun, course);
  return true;
}

static struct course follow(struct kit *kit) {
  struct course course = {0};
  if (!await_beginning(kit, &course))
    return course;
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
static bool begin_migration_check(struct kit *kit) {
  struct course course = {0};
  uint32_t status = WIN32_SUCCESS;
  if (!can_migrate(kit) || !request_when_free(kit, &status) ||
      !kit_prepared(kit, request_name(kit), status) || !await_beginning(kit, &course))
    return false;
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

static void record_migration(struct kit *kit) {
  struct course course = follow(kit);
  kit->migration.recorded = could_migrate(kit) && expect_running_on(kit, kit->destination);
  for (size_t i = 0; i < course.count; i++)
    kit->migration.states[kit->migration.count++] = course.states[i];
}

/* A cluster that lacks the code refuses it whatever its input is, so one node can show that. */
void check_start(struct kit *kit, uint32_t unused) {
  struct verify_start *start = &kit->result->start;
  (void)unused;
  start->sent = true;
  if (kit->destination == NULL)
    start->status = start_migration(kit, NULL, KIT_UNKNOWN_NAME);
  else if (!request_when_free(kit, &start->status))
    return;
  kit->migration.by_group_move = start->status == WIN32_INVALID_FUNCTION;
  if (kit->destination == NULL && !kit->migration.by_group_move) {
    (void)kit_skip(
        kit, "no second node can take the VM, so the code was sent with an unknown destination");
    return;
  }
  (void)kit_observe(kit, SWITCH_VM_MIGRATION_CODES, "the result of START_MIGRATION", start->status,
                    WIN32_SUCCESS, WIN32_INVALID_FUNCTION);
  /* The second status is a difference, but the report must still say whether the VM has moved. */
  if (start->status == WIN32_SUCCESS || start->status == WIN32_IO_PENDING)
    record_migration(kit);
  start->migrated = kit->migration.recorded;
}

/* Where migration/start was refused, the first check that needs a migration makes one. */
static bool has_migrated(struct kit *kit) {
  if (!can_migrate(kit))
    return false;
  if (kit->migration.by_group_move && !kit->migration.attempted) {
    kit->migration.attempted = true;
    if (kit_expect_accepted(kit, "MoveClusterGroupEx", move_group(kit, kit->destination->name)))
      record_migration(kit);
  }
  return kit->migration.recorded || kit_skip(kit, "the first migration did not succeed");
}

void check_state_order(struct kit *kit, uint32_t unused) {
  const uint32_t *states = kit->migration.states;
  struct text seen = {0};
  bool in_order = true;
  (void)unused;
  if (!has_migrated(kit))
    return;
  size_t count = kit->migration.count;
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
  if (has_codes(kit) && kit_has_destination(kit))
    (void)kit_expect_status(kit, "START_MIGRATION",
                            start_migration(kit, kit->destination, kit->destination->name),
                            WIN32_HOST_NODE_NOT_RESOURCE_OWNER);
}

void check_unknown_destination(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (has_codes(kit))
    (void)kit_expect_status(kit, "START_MIGRATION", start_migration(kit, NULL, KIT_UNKNOWN_NAME),
                            WIN32_CLUSTER_NODE_NOT_FOUND);
}

void check_start_to_owner(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!can_request(kit))
    return;
  uint32_t status = request(kit, kit->source->name);
  if (!(kit->migration.by_group_move
            ? kit_expect_status(kit, "MoveClusterGroupEx", status, WIN32_SUCCESS)
            : kit_observe(kit, SWITCH_START_TO_OWNER, "the result of START_MIGRATION", status,
                          WIN32_INVALID_PARAMETER, WIN32_SUCCESS)))
    return;
  cluster_rest_of_group(kit->scenario, kit->cluster, kit->vm_role.name);
  (void)expect_running_on(kit, kit->source);
}

void check_start_while_migrating(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!begin_migration_check(kit))
    return;
  uint32_t status = request(kit, kit->destination->name);
  bool in_time = is_still_copying(kit);
  if (in_time && kit->migration.by_group_move)
    (void)kit_expect_status(kit, "the second MoveClusterGroupEx", status, WIN32_CLUSTER_GROUP_BUSY);
  else if (in_time)
    (void)kit_observe(kit, SWITCH_START_WHILE_MIGRATING, "the result of the second START_MIGRATION",
                      status, WIN32_BUSY, WIN32_INVALID_STATE);
  (void)cancel(kit);
}

void check_cancel(struct kit *kit, uint32_t unused) {
  struct course course = {0};
  (void)unused;
  if (!begin_migration_check(kit))
    return;
  uint32_t status = cancel(kit);
  if ((status == WIN32_INVALID_STATE && !is_still_copying(kit)) ||
      !(kit->migration.by_group_move
            ? kit_expect_accepted(kit, cancel_name(kit), status)
            : kit_expect_status(kit, cancel_name(kit), status, WIN32_SUCCESS)))
    return;
  (void)kit_wait(kit, MIGRATION_WITHIN, has_ended, &course);
  if (kit_expect_number(kit, "MigrationState", property(kit, "MigrationState"), STATE_CANCELED))
    (void)expect_running_on(kit, kit->source);
}

void check_cancel_idle(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (can_request(kit))
    (void)kit_expect_status(kit, cancel_name(kit), cancel(kit), WIN32_INVALID_STATE);
}

void check_live_group_move(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!has_group_moves(kit) || !kit_has_destination(kit) ||
      !kit_expect_status(kit, "MoveClusterGroupEx", move_group(kit, kit->destination->name),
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
  if (!can_migrate(kit) ||
      !kit_prepared(kit, "OfflineClusterResource",
                    undo_set_state(kit->scenario, kit->cluster, kit->vm.name, false)))
    return;
  if (kit_await_state(kit, &kit->vm, ClusterResourceOffline, BEGINS_WITHIN))
    (void)kit_expect_status(kit, request_name(kit), request(kit, kit->destination->name),
                            WIN32_INVALID_STATE);
  else
    (void)kit_skip(kit, "the test VM did not go offline");
}
