/* A check of the history looks only at the objects that a step has touched.  This reads every
 * property of every group, resource and VM after every step, and fails if another one has changed.
 * Usage: touched_values SCENARIO...
 * Its sample is one scenario in sixteen. */
#include "model/machines/guest_boot.h"
#include "model/state/digest.h"
#include "sim/engine/engine.h"
#include "sim/requests/touched_objects.h"
#include "sim/scenario/reading/reading_sources.h"
#include "tests/support/sample.h"
#include "tests/sweeps/sweep_run.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { READINGS_MAX = 400, OBJECTS_MAX = 64 };

/* Stands for all that `check downtime` reads of a VM. */
static const char downtime[] = "downtime";

struct reading {
  char property[80];
  struct touch_watch watch;
  uint64_t values[OBJECTS_MAX]; /* digests; 0 for an object that does not exist */
};

struct sweep {
  struct scenario *reader;
  const char *path, *command;
  struct reading readings[READINGS_MAX];
  size_t count;
  unsigned long changes, narrow_changes, violations;
};

static uint64_t digest_of_guest(const struct cluster *side, uint32_t vm) {
  struct guest_standing young = {.counts = false}, old = {.counts = true};
  uint64_t digest = digest_number(DIGEST_START, cluster_vm(side, vm)->executing != 0);
  digest = digest_number(digest, guest_has_outage(side, vm, &young));
  digest = digest_number(digest, guest_has_outage(side, vm, &old));
  return digest_number(digest, (uint64_t)young.counts << 1 | young.in_first_start);
}

static uint64_t digest_of_value(const struct sweep *sweep, const struct reading *reading,
                                uint32_t index) {
  const struct cluster *cluster = world_view(sweep->reader->world, 0);
  enum object_kind kind = reading->watch.kind;
  if (index >= cluster->count[kind] || cluster_is_deleted(cluster, kind, index))
    return 0;
  if (strcmp(reading->property, downtime) == 0)
    return digest_of_guest(world_view_of_machine(sweep->reader->world, index), index);
  const struct property_reading now = {
      .scenario = sweep->reader, .kind = kind, .index = index, .property = reading->property};
  return digest_text(digest_text(DIGEST_START, cluster_name(cluster, kind, index)),
                     property_reading_word(&now));
}

static bool is_touched(const struct touched_objects *touched, uint32_t index) {
  for (uint32_t place = 0, at = 0; touched_objects_next(touched, OBJECTS_MAX, &place, &at);)
    if (at == index)
      return true;
  return false;
}

static void compare_values(struct sweep *sweep, struct reading *reading) {
  struct touched_objects touched;
  touched_objects_clear(&touched);
  touched_objects_add(&touched, sweep->reader->world, &reading->watch);
  for (uint32_t i = 0; i < OBJECTS_MAX; i++) {
    uint64_t value = digest_of_value(sweep, reading, i);
    if (value == reading->values[i])
      continue;
    reading->values[i] = value;
    sweep->changes++;
    sweep->narrow_changes += !touched.is_all;
    if (is_touched(&touched, i))
      continue;
    printf("%s: %s: %s of %s %u has changed unseen\n", sweep->path, sweep->command,
           reading->property, property_reading_kind_word(reading->watch.kind), (unsigned)i);
    sweep->violations++;
  }
}

static void add_reading(struct sweep *sweep, enum object_kind kind, const char *property) {
  for (size_t i = 0; i < sweep->count; i++)
    if (sweep->readings[i].watch.kind == kind && strcmp(sweep->readings[i].property, property) == 0)
      return;
  if (sweep->count == READINGS_MAX)
    abort();
  struct reading *reading = &sweep->readings[sweep->count++];
  *reading = (struct reading){.watch.kind = kind};
  if (property != downtime)
    reading->watch.depends_on =
        reading_sources(&(struct property_reading){.kind = kind, .property = property});
  (void)snprintf(reading->property, sizeof reading->property, "%s", property);
}

/* Each type of resource brings further properties. */
static void add_readings_of(struct sweep *sweep, enum object_kind kind, uint32_t index) {
  const struct cluster *cluster = world_view(sweep->reader->world, 0);
  struct text list = {.bytes = NULL};
  property_reading_list(cluster, kind, cluster_name(cluster, kind, index), &list);
  char *rest = list.bytes;
  for (const char *property = NULL; (property = string_list_cut(&rest)) != NULL;)
    add_reading(sweep, kind, property + (property[0] == ' '));
  text_free(&list);
}

static void on_record(void *context, const struct record *record) {
  struct sweep *sweep = context;
  enum object_kind created = record->effects->created_kind;
  if (record->legal && record->view == 0 &&
      (created == OBJECT_GROUP || created == OBJECT_RESOURCE || created == OBJECT_VM))
    add_readings_of(sweep, created, record->effects->created);
  for (size_t i = 0; i < sweep->count; i++)
    compare_values(sweep, &sweep->readings[i]);
}

static void on_world(void *context, struct world *world) {
  struct sweep *sweep = context;
  sweep->reader->world = world;
  sweep->count = 0;
  add_reading(sweep, OBJECT_VM, downtime);
  world_watch(world, &(struct world_watcher){.context = sweep, .on_record = on_record});
}

static void on_command(void *context, uint64_t now, const char *command) {
  struct sweep *sweep = context;
  (void)now;
  sweep->command = command;
}

int main(int count, char **arguments) {
  static const struct scenario_options in_memory = {.database = NULL};
  static struct sweep sweep;
  const struct scenario_options options = {.limits = &sweep_lab_limits,
                                           .on_world = on_world,
                                           .on_command = on_command,
                                           .context = &sweep};
  sweep.reader = scenario_new(&in_memory);
  for (int i = 1; i < count; i++) {
    if (!is_sampled((uint64_t)i, one_in(16)))
      continue;
    struct scenario_file file;
    sweep.path = arguments[i];
    sweep_read(arguments[i], &file);
    struct scenario_result result = scenario_run(arguments[i], &file, &options);
    if (result.end != SCENARIO_AS_EXPECTED)
      (void)fputs(text_get(&result.report), stdout);
    sweep.violations += result.end != SCENARIO_AS_EXPECTED;
    scenario_result_free(&result);
    scenario_file_free(&file);
  }
  sweep.reader->world = NULL;
  scenario_free(sweep.reader);
  printf("%lu changes, %lu of them in steps that touched only some objects, %lu violations\n",
         sweep.changes, sweep.narrow_changes, sweep.violations);
  return sweep.narrow_changes > sweep.changes / 2 && sweep.violations == 0 ? 0 : 1;
}
