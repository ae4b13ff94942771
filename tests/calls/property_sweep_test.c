/* Sets every DWORD property of every object to the boundaries of its type.  A list is accepted or
 * refused as a whole, and validating it gives the same answer. */
#include "model/state/digest.h"
#include "tests/support/settings_lab.h"
#include <string.h>

enum { LIST_SIZE = 65536, REPEATS = 127 }; /* a list has at most 256 items */
enum form { ALONE, IN_THE_READ_LIST, REPEATED, FORM_COUNT };

struct sweep {
  struct world *start, *world;
  struct property_holder holder;
  bool is_private;
  size_t accepted, refused;
};

static struct property_cursor read_list(const struct sweep *sweep, struct world *world,
                                        void *list) {
  struct request_control control = {.object = sweep->holder, .out = list, .out_room = LIST_SIZE};
  struct property_cursor cursor = {0};
  uint32_t code = sweep->is_private ? CLUSCTL_CLUSTER_GET_PRIVATE_PROPERTIES
                                    : CLUSCTL_CLUSTER_GET_COMMON_PROPERTIES;
  if (settings_lab_control(world, code, &control) == WIN32_SUCCESS)
    cr_assert_eq(property_cursor_begin(list, control.returned, &cursor), WIN32_SUCCESS);
  return cursor;
}

static bool next_item(struct property_cursor *cursor, struct property_item *item) {
  return cursor->left > 0 && property_cursor_next(cursor, item) == WIN32_SUCCESS;
}

static size_t write_list(struct property_cursor read, const char *name, uint32_t value,
                         enum form form, uint8_t *list) {
  struct property_writer writer = property_writer_begin(list, LIST_SIZE);
  for (struct property_item item; next_item(&read, &item);) {
    bool is_changed = strcmp(item.name, name) == 0;
    for (size_t i = 0; is_changed && form == REPEATED && i < REPEATS; i++) {
      property_writer_dword(&writer, name, value);
      property_writer_value(&writer, name, item.syntax, item.data, item.size);
    }
    if (is_changed)
      property_writer_dword(&writer, name, value);
    else if (form == IN_THE_READ_LIST)
      property_writer_value(&writer, item.name, item.syntax, item.data, item.size);
  }
  if (!property_writer_end(&writer))
    cr_assert_fail("%s: the list is too long", name);
  return writer.needed;
}

/* The two exceptions are known limits: they can be set, but read as before. */
static bool reads_back(const struct sweep *sweep, const char *name, uint32_t value) {
  static uint8_t list[LIST_SIZE];
  struct property_cursor cursor = read_list(sweep, sweep->world, list);
  uint32_t found = ~value;
  for (struct property_item item; next_item(&cursor, &item);)
    if (strcmp(item.name, name) == 0)
      (void)property_item_dword(&item, &found);
  bool is_empty_group =
      sweep->holder.object == CONTROL_OBJECT_GROUP &&
      cluster_group(world_cluster(sweep->world), sweep->holder.index)->resource_count == 0;
  return found == value || strcmp(name, "DiskSignature") == 0 ||
         (is_empty_group && strcmp(name, "PersistentState") == 0);
}

/* Returns what is wrong, or NULL. */
static const char *try_value(struct sweep *sweep, struct property_cursor read, const char *name,
                             uint32_t value, enum form form) {
  static uint8_t list[LIST_SIZE];
  struct request_control control = {
      .object = sweep->holder, .in = list, .in_size = write_list(read, name, value, form, list)};
  if (!world_restore(sweep->world, sweep->start))
    return "out of memory";
  uint32_t verdict =
      settings_lab_control(sweep->world,
                           sweep->is_private ? CLUSCTL_CLUSTER_VALIDATE_PRIVATE_PROPERTIES
                                             : CLUSCTL_CLUSTER_VALIDATE_COMMON_PROPERTIES,
                           &control);
  uint32_t status = settings_lab_control(sweep->world,
                                         sweep->is_private ? CLUSCTL_CLUSTER_SET_PRIVATE_PROPERTIES
                                                           : CLUSCTL_CLUSTER_SET_COMMON_PROPERTIES,
                                         &control);
  world_check(sweep->world);
  status = status == WIN32_RESOURCE_PROPERTIES_STORED ? (uint32_t)WIN32_SUCCESS : status;
  bool can_validate = sweep->holder.object != CONTROL_OBJECT_GROUPSET &&
                      sweep->holder.object != CONTROL_OBJECT_AFFINITYRULE;
  if (can_validate && verdict != status)
    return "validating and setting disagree";
  if (status == WIN32_SUCCESS) {
    sweep->accepted++;
    return form != ALONE || reads_back(sweep, name, value) ? NULL : "another value is read back";
  }
  sweep->refused++;
  return digest_cluster(world_cluster(sweep->world)) == digest_cluster(world_cluster(sweep->start))
             ? NULL
             : "the refusal has changed the cluster";
}

static void sweep_list(struct sweep *sweep) {
  static const uint32_t values[] = {0, 1, 0x7FFFFFFF, 0xFFFFFFFF};
  static uint8_t list[LIST_SIZE];
  struct property_cursor read = read_list(sweep, sweep->start, list), rest = read;
  for (struct property_item item; next_item(&rest, &item);)
    for (size_t i = 0; item.syntax == PROPERTY_SYNTAX_DWORD && i < sizeof values / sizeof *values;
         i++)
      for (enum form form = ALONE; form < FORM_COUNT; form++) {
        const char *problem = try_value(sweep, read, item.name, values[i], form);
        if (problem != NULL)
          cr_expect_fail("object %u of kind %d, %s = %u in form %d: %s", sweep->holder.index,
                         sweep->holder.object, item.name, values[i], form, problem);
      }
}

/* `lines` ends with NULL. */
static void sweep_after(const char *const *lines) {
  struct scenario *scenario = settings_lab_open("2025", NULL);
  (void)settings_lab_run(scenario, "disk 2 size=1GiB");
  (void)settings_lab_run(scenario, "Get-ClusterAvailableDisk | Add-ClusterDisk");
  (void)settings_lab_run(scenario, "Set-ClusterQuorum -DiskWitness 'Cluster Disk 2'");
  for (; !scenario->refused && *lines != NULL; lines++)
    (void)settings_lab_run(scenario, "%s", *lines);
  cr_assert_not(scenario->refused);
  struct sweep sweep = {.start = scenario->world, .world = world_copy(scenario->world)};
  struct property_holder holders[SETTINGS_LAB_HOLDERS_MAX];
  size_t count = settings_lab_holders(world_cluster(sweep.start), holders);
  for (size_t i = 0; i < 2 * count; i++) {
    sweep.holder = holders[i / 2];
    sweep.is_private = i % 2 != 0;
    sweep_list(&sweep);
  }
  cr_expect(sweep.accepted > 3000 && sweep.refused > 1000, "%zu, %zu", sweep.accepted,
            sweep.refused);
  world_destroy(sweep.world);
  scenario_free(scenario);
}

Test(property_sweep, of_a_healthy_cluster) {
  sweep_after((const char *[]){NULL});
}

Test(property_sweep, during_faults_and_a_migration) {
  sweep_after((const char *[]){"Move-ClusterVirtualMachineRole WEB -Node B -Wait 0", "advance 1s",
                               "fault heartbeat DB lost", "fault resource Spooler fail",
                               "fault storage A lost", NULL});
}
