/* No property or setting is accepted in silence.  Each has an effect that a scenario tests, only
 * describes something (both in effects.def), or is a gap (sim/requests/differences.def). */
#include "model/properties/property_field.h"
#include "sim/engine/engine.h"
#include "sim/requests/world_differences.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/language/gap_record.h"
#include "sim/scenario/scenario.h"
#include "tests/support/settings_lab.h"
#include <string.h>

enum nature { NATURE_GAP, NATURE_EFFECT, NATURE_DESCRIBES, NATURE_CONSTANT, NATURE_INTERNAL };

static const struct known {
  enum nature nature;
  enum property_row property;
  enum hardware_item setting;
  uint32_t value; /* one that is a gap; 0: any */
  const char *id, *scenario;
} known[] = {
#define P(id)                  SCHEMA_##id, HW_NOTHING, 0, #id
#define S(id)                  SCHEMA_COUNT, HW_##id, 0, #id
#define EFFECT(what, scenario) {NATURE_EFFECT, what, scenario},
#define DESCRIBES(what)        {NATURE_DESCRIBES, what, NULL},
#define CONSTANT(what)         {NATURE_CONSTANT, what, NULL},
#define INTERNAL(what)         {NATURE_INTERNAL, what, NULL},
#include "tests/differences/effects.def"
#define PROPERTY(id)            {NATURE_GAP, SCHEMA_##id, HW_NOTHING, 0, #id, NULL},
#define VALUES(id, least, most) {NATURE_GAP, SCHEMA_##id, HW_NOTHING, least, #id, NULL},
#define SETTING(id)             {NATURE_GAP, SCHEMA_COUNT, HW_##id, 0, #id, NULL},
#define HIDDEN(id, name)        {NATURE_GAP, SCHEMA_COUNT, HW_##id, 0, #id, NULL},
#include "sim/requests/differences.def"
};

enum { KNOWN_COUNT = sizeof known / sizeof known[0] };

/* The first row is the one for most values. */
static const struct known *find_known(enum property_row property, enum hardware_item setting) {
  for (size_t i = 0; i < KNOWN_COUNT; i++)
    if (known[i].property == property && known[i].setting == setting)
      return &known[i];
  return NULL;
}

static unsigned take_gaps(struct world *world) {
  unsigned count = 0;
  while (world_take_difference(world) != DIFFERENCE_COUNT)
    count++;
  return count;
}

/* --- properties --- */

static bool was_written[SCHEMA_COUNT]; /* in any cluster */
static bool was_tried[SCHEMA_COUNT];   /* in this one */

static uint64_t other_number(const struct cluster *cluster, struct property_holder holder,
                             const struct property_schema *row) {
  uint64_t present = property_number(cluster, holder, property_schema_row(row));
  uint64_t candidates[] = {row->least, row->least + 1, row->most};
  for (size_t i = 0; i < sizeof candidates / sizeof candidates[0]; i++)
    if (candidates[i] != present && candidates[i] != property_default_number(cluster, row))
      return candidates[i];
  return present < row->most || row->most == 0 ? present + 1 : present - 1;
}

/* A property that is no number gets the text "x". */
static uint32_t write_value(struct world *world, struct property_holder holder,
                            const struct property_schema *row, uint64_t number) {
  uint8_t data[8] = {'x', 0, 0, 0, 0, 0, 0, 0};
  struct property_item item = {.syntax = property_schema_syntax(row), .size = 6, .data = data};
  (void)snprintf(item.name, sizeof item.name, "%s", row->name);
  if (row->format == FORMAT_UNKNOWN) {
    item.syntax = PROPERTY_SYNTAX_DWORD;
    item.size = 4;
  } else if (row->format == FORMAT_DWORD || row->format == FORMAT_ULARGE_INTEGER) {
    item.size = row->format == FORMAT_DWORD ? 4 : 8;
    for (uint32_t i = 0; i < item.size; i++)
      data[i] = (uint8_t)(number >> 8 * i);
  }
  return settings_lab_set(world, holder, row->scope == SCOPE_PRIVATE, &item);
}

/* The row of a property that has an effect, except with some values. */
static const struct known *find_values(enum property_row property) {
  for (size_t i = 0; i < KNOWN_COUNT; i++)
    if (known[i].property == property && known[i].value != 0)
      return &known[i];
  return NULL;
}

static void try_property(struct world *world, struct property_holder holder,
                         const struct property_schema *row) {
  const struct known *what = find_known(property_schema_row(row), HW_NOTHING);
  const struct known *values = find_values(property_schema_row(row));
  was_written[property_schema_row(row)] = true;
  cr_expect_not_null(what, "the %s property %s is in neither table", property_set_name(row->set),
                     row->name);
  if (what == NULL)
    return;
  bool is_number = row->format == FORMAT_DWORD || row->format == FORMAT_ULARGE_INTEGER;
  uint64_t number = values != NULL ? values->value
                    : is_number    ? other_number(world_cluster(world), holder, row)
                                   : 0;
  uint32_t status = write_value(world, holder, row, number);
  bool is_gap = what->nature == NATURE_GAP || values != NULL;
  /* A rule may refuse this value.  The scenario has one that it accepts. */
  cr_expect((status != WIN32_SUCCESS) == (what->nature == NATURE_CONSTANT) ||
                (what->nature == NATURE_EFFECT && !is_gap),
            "%s: status %u", what->id, (unsigned)status);
  cr_expect_eq(take_gaps(world), is_gap, "%s", what->id);
  if (values == NULL)
    return;
  cr_expect_eq(write_value(world, holder, row, values->value - 1), WIN32_SUCCESS);
  cr_expect_eq(take_gaps(world), 0, "%s: a modelled value is a gap", what->id);
}

static void try_properties_of(struct world *world, const struct world *before,
                              struct property_holder holder, bool is_private) {
  const struct cluster *cluster = world_cluster(before);
  enum property_set set = property_set_of(cluster, holder, is_private);
  if (set == SCHEMA_SET_COUNT)
    return;
  for (unsigned i = property_set_first(set); i < property_set_end(set); i++) {
    const struct property_schema *row = property_schema_at((enum property_row)i);
    if ((row->scope == SCOPE_PRIVATE) != is_private || !property_schema_exists_in(cluster, row) ||
        (property_schema_is_read_only(cluster, row) &&
         !property_field_exists((enum property_row)i)))
      continue;
    if (was_tried[i])
      continue;
    was_tried[i] = true;
    cr_assert(world_restore(world, before));
    try_property(world, holder, row);
  }
}

static void try_all_properties(struct scenario *scenario) {
  struct property_holder holders[SETTINGS_LAB_HOLDERS_MAX];
  struct world *before = world_copy(scenario->world);
  cr_assert_not_null(before);
  size_t count = settings_lab_holders(world_cluster(before), holders);
  memset(was_tried, 0, sizeof was_tried);
  for (size_t i = 0; i < count; i++) {
    try_properties_of(scenario->world, before, holders[i], false);
    try_properties_of(scenario->world, before, holders[i], true);
  }
  world_destroy(before);
  scenario_free(scenario);
}

Test(differences, every_writable_property_is_accounted_for) {
  static const char *const levels[] = {"\"2008 R2\"", "2012", "\"2012 R2\"", "2016", "2025"};
  for (size_t i = 0; i < sizeof levels / sizeof levels[0]; i++)
    try_all_properties(settings_lab_open(levels[i], NULL));
  struct scenario *with_pool = settings_lab_open("2022", NULL);
  (void)settings_lab_run(with_pool, "Enable-ClusterS2D");
  try_all_properties(with_pool);
  for (size_t i = 0; i < KNOWN_COUNT; i++)
    cr_expect(known[i].setting != HW_NOTHING || was_written[known[i].property],
              "no cluster can write %s", known[i].id);
}

/* --- settings --- */

/* Only rules write a setting that is fixed and has no name. */
static bool can_be_set(const struct item_definition *definition) {
  return definition->type != ITEM_DEVICE &&
         (definition->when != ITEM_FIXED || definition->names[0].scope != NULL);
}

static void add_other_value(struct hardware_edit *edit, uint32_t owner, enum hardware_item item) {
  const struct item_definition *definition = item_definition(item);
  uint64_t value = definition->minimum;
  if (definition->type == ITEM_TEXT) {
    hardware_edit_set_text(edit, owner, item, "other");
    return;
  }
  while (value == definition->initial)
    value++;
  hardware_edit_set(edit, owner, item, value);
}

static uint32_t owner_for(const struct cluster *cluster, enum hardware_item kind, uint32_t vm) {
  return kind == HW_VM     ? hardware_of_vm(vm)
         : kind == HW_HOST ? hardware_of_host(0)
                           : hardware_next_of_kind(cluster, kind, CLUSTER_NONE);
}

static void try_setting(struct world *world, const struct known *what) {
  static struct hardware_edit edit;
  const struct cluster *cluster = world_cluster(world);
  enum hardware_item kind = item_definition(what->setting)->owner;
  uint32_t vm = cluster_find(cluster, OBJECT_VM, "FILES"), owner = owner_for(cluster, kind, vm);
  if (owner == CLUSTER_NONE && what->nature == NATURE_DESCRIBES)
    return; /* the lab has no such device */
  hardware_edit_begin(&edit, kind == HW_VM ? vm : CLUSTER_NONE);
  edit.defines = true;
  add_other_value(&edit, owner, what->setting);
  uint32_t status = world_edit_hardware(world, &edit, NULL);
  cr_expect_eq(status != WIN32_SUCCESS, what->nature == NATURE_CONSTANT, "%s: status %u", what->id,
               (unsigned)status);
  cr_expect_eq(take_gaps(world), what->nature == NATURE_GAP, "%s", what->id);
  cr_expect_eq(differences_in_cluster(cluster).count, what->nature == NATURE_GAP, "%s", what->id);
  (void)world_edit_hardware(world, &edit, NULL);
  cr_expect_eq(take_gaps(world), 0, "%s: the value that it has is a gap", what->id);
}

Test(differences, every_setting_is_accounted_for) {
  struct scenario *scenario = settings_lab_open("2025", NULL);
  struct world *before = world_copy(scenario->world);
  cr_assert_not_null(before);
  for (uint32_t i = 0; i < item_count(); i++) {
    const struct item_definition *definition = item_definition(item_at(i));
    const struct known *what = find_known(SCHEMA_COUNT, item_at(i));
    cr_expect(what != NULL || !can_be_set(definition), "the setting %s is in neither table",
              definition->id);
    if (what == NULL || what->nature == NATURE_EFFECT)
      continue;
    cr_assert(world_restore(scenario->world, before));
    if (what->nature != NATURE_INTERNAL)
      try_setting(scenario->world, what);
    for (const struct item_name *name = definition->names; name->scope != NULL; name++)
      cr_expect(what->nature != NATURE_INTERNAL || strchr(name->scope, '-') == NULL,
                "%s sets %s, so that is not internal", name->scope, what->id);
  }
  world_destroy(before);
  scenario_free(scenario);
}

/* --- the scenarios that test the effects --- */

static struct {
  const struct world *world;
  bool properties[SCHEMA_COUNT], settings[HW_ITEM_LIMIT];
  char gap[2 * GAP_TEXT_ROOM]; /* the name of the first one, of any kind */
} seen;

static void see_properties(const struct cluster *cluster, const struct event *event) {
  static const struct {
    enum event_kind event;
    enum control_object object;
  } setters[] = {{EVENT_SET_CLUSTER_PROPERTIES, CONTROL_OBJECT_CLUSTER},
                 {EVENT_SET_NODE_PROPERTIES, CONTROL_OBJECT_NODE},
                 {EVENT_SET_NETWORK_PROPERTIES, CONTROL_OBJECT_NETWORK},
                 {EVENT_SET_GROUP_PROPERTIES, CONTROL_OBJECT_GROUP},
                 {EVENT_SET_GROUP_SET_PROPERTIES, CONTROL_OBJECT_GROUPSET},
                 {EVENT_SET_AFFINITY_RULE_PROPERTIES, CONTROL_OBJECT_AFFINITYRULE},
                 {EVENT_SET_RESOURCE_PROPERTIES, CONTROL_OBJECT_RESOURCE},
                 {EVENT_SET_TYPE_PROPERTIES, CONTROL_OBJECT_RESOURCE_TYPE}};
  struct property_holder holder = {CONTROL_OBJECT_INVALID, event->subject};
  struct property_cursor cursor;
  struct property_item item;
  for (size_t i = 0; i < sizeof setters / sizeof setters[0]; i++)
    if (setters[i].event == event->kind)
      holder.object = setters[i].object;
  if (holder.object == CONTROL_OBJECT_RESOURCE_TYPE)
    holder.index = event->argument;
  if (holder.object == CONTROL_OBJECT_INVALID ||
      property_cursor_begin(event->list, event->list_size, &cursor) != WIN32_SUCCESS)
    return;
  while (cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS) {
    const struct property_schema *row =
        property_schema_find_in(cluster, property_set_of(cluster, holder, event->value != 0),
                                event->value != 0 ? SCOPE_PRIVATE : SCOPE_COMMON, item.name);
    if (row != NULL)
      seen.properties[property_schema_row(row)] = true;
  }
}

static void see_step(void *context, const struct record *record) {
  const struct cluster *cluster = world_cluster(seen.world);
  (void)context;
  if (!record->legal ||
      (record->effects->change_count == 0 && record->effects->tied_vm == CLUSTER_NONE))
    return;
  see_properties(cluster, record->event);
  for (uint32_t i = 0; i < record->effects->change_count; i++)
    if (record->effects->changes[i].property == PROPERTY_HARDWARE_ROW)
      seen.settings[cluster_hardware(cluster, record->effects->changes[i].subject)->item] = true;
}

static void watch(void *context, struct world *world) {
  (void)context;
  seen.world = world;
  world_watch(world, &(struct world_watcher){.on_record = see_step});
}

static bool execute(void *context, struct scenario *scenario, const char *line) {
  bool ok = scenario_execute(scenario, line);
  (void)context;
  if (scenario->gaps.count > 0)
    (void)snprintf(seen.gap, sizeof seen.gap, "%s", scenario->gaps.gaps[0].name);
  scenario->started_at = scenario->world == NULL ? 0 : world_now(scenario->world);
  return ok;
}

static void run_scenario(const char *name) {
  char path[512], error[512];
  struct scenario_file file;
  (void)snprintf(path, sizeof path, WSFCSIM_SOURCE "/scenarios/%s.scn", name);
  memset(&seen, 0, sizeof seen);
  cr_assert(scenario_file_read(path, &file, error, sizeof error), "%s", error);
  struct scenario_result result =
      scenario_run(path, &file, &(struct scenario_options){.on_world = watch, .execute = execute});
  cr_expect_eq(result.end, SCENARIO_AS_EXPECTED, "%s", text_get(&result.report));
  scenario_result_free(&result);
  scenario_file_free(&file);
}

Test(differences, the_named_scenarios_set_what_they_test) {
  const char *last = "";
  for (const struct known *what = known; what < known + KNOWN_COUNT; what++) {
    if (what->nature != NATURE_EFFECT)
      continue;
    if (strcmp(last, what->scenario) != 0)
      run_scenario(last = what->scenario);
    cr_expect(what->setting != HW_NOTHING ? seen.settings[what->setting]
                                          : seen.properties[what->property],
              "%s does not set %s", what->scenario, what->id);
  }
}

Test(differences, no_lab_records_a_gap) {
  char name[256], path[300];
  FILE *course = fopen(WSFCSIM_SOURCE "/scenarios/labs/course.txt", "r");
  unsigned labs = 0;
  cr_assert_not_null(course);
  for (; fscanf(course, "%255s", name) == 1; labs++) {
    (void)snprintf(path, sizeof path, "labs/%s", name);
    run_scenario(path);
    cr_expect_str_empty(seen.gap, "%s: %s", name, seen.gap);
  }
  (void)fclose(course);
  cr_assert_gt(labs, 0);
}
