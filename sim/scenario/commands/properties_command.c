/* The command "properties": numbers that all objects of a kind have.  An object that has the number
 * already is not changed.  So a line with today's defaults takes none of the cluster's limited room
 * for stored values, and a property still follows its timing. */
#include "model/control/property_setting.h"
#include "model/resources/resource_types.h"
#include "sim/scenario/commands/property_kind.h"
#include "sim/scenario/reading/class_enum.h"
#include "sim/scenario/reading/cluster_reader.h"
#include <stdio.h>
#include <string.h>

struct property_assignment {
  char name[NAME_BYTES_MAX];
  uint32_t number;
};

static bool read_property_kind(struct scenario *scenario, const struct words *words,
                               struct property_kind *kind) {
  for (size_t i = 0; i < PROPERTY_CLASS_COUNT; i++)
    if (words_is(words, 1, property_classes[i].word))
      kind->of = &property_classes[i];
  if (kind->of == NULL)
    return scenario_expected(scenario, words, 1,
                             "cluster, nodes, networks, types, groups TYPE or resources TYPE");
  const char *name = words->count > 2 ? words->word[2].text : "";
  uint64_t type = 0;
  if (kind->of->kind == OBJECT_GROUP &&
      !class_enum_number(CONTROL_OBJECT_GROUP, "GroupType", name, &type))
    return scenario_expected(scenario, words, 2, "a GroupType, such as VirtualMachine");
  if (kind->of->kind == OBJECT_RESOURCE)
    type = cluster_type_named(world_cluster(scenario->world), name);
  kind->type = (uint32_t)type;
  return type != CLUSTER_NONE || scenario_expected(scenario, words, 2, "a resource type");
}

static bool read_property_assignment(const char *text, struct property_assignment *assignment) {
  size_t length = strcspn(text, "=");
  uint64_t number = 0;
  (void)snprintf(assignment->name, sizeof assignment->name, "%.*s", (int)length, text);
  bool is_valid = text[length] == '=' &&
                  object_name_check(assignment->name, RESOURCE_NAME_UNITS_MAX) == NULL &&
                  quantity_parse(text + length + 1, QUANTITY_COUNT, &number);
  assignment->number = (uint32_t)number;
  return is_valid && number <= UINT32_MAX;
}

struct assignment_target {
  struct scenario *scenario;
  struct property_kind kind;
  HCLUSTER handle;
  struct world *trial; /* a copy that gets the numbers instead of the cluster, or NULL */
  bool *differs;       /* if not NULL, nothing is set, and this learns whether anything would be */
};

static uint32_t assign_to_object(const struct assignment_target *target, uint32_t index,
                                 const struct property_schema *row, uint32_t number) {
  static uint8_t list[OBJECT_LIST_ROOM];
  const struct property_class *of = target->kind.of;
  struct property_writer writer = property_writer_begin(list, sizeof list);
  bool is_private = row->scope == SCOPE_PRIVATE;
  property_writer_dword(&writer, row->name, number);
  if (target->trial == NULL) {
    const struct object_name object =
        property_class_name(world_cluster(target->scenario->world), of, index);
    return object_set(target->scenario, target->handle, &object, is_private, &writer);
  }
  if (!property_writer_end(&writer))
    return WIN32_INSUFFICIENT_BUFFER;
  const struct event event = property_setting_event((struct property_holder){of->object, index},
                                                    is_private, list, writer.needed);
  return world_happens(target->trial, &event);
}

/* Stops at the first object that refuses the number. */
static uint32_t assign_to_kind(const struct assignment_target *target,
                               const struct property_assignment *assignment) {
  const struct world *world = target->trial != NULL ? target->trial : target->scenario->world;
  const struct property_kind kind = target->kind;
  const struct cluster *cluster = world_cluster(world);
  const struct property_schema *row = NULL;
  uint32_t status = WIN32_SUCCESS, present = 0;
  bool has_objects = false;
  for (uint32_t i = 0; status == WIN32_SUCCESS && i < property_class_end(cluster, kind.of); i++) {
    const struct property_holder holder = {kind.of->object, i};
    if (property_class_type(cluster, kind.of, i) != kind.type)
      continue;
    has_objects = true;
    for (int is_private = 0; row == NULL && is_private <= 1; is_private++)
      row = property_find_dword(cluster, holder, is_private, assignment->name);
    if (row == NULL || !property_kind_number(world, kind, i, row, &present) ||
        present == assignment->number)
      continue;
    if (target->differs != NULL) {
      *target->differs = true;
      break;
    }
    status = assign_to_object(target, i, row, assignment->number);
    status = status == WIN32_RESOURCE_PROPERTIES_STORED ? (uint32_t)WIN32_SUCCESS : status;
    cluster = world_cluster(world);
  }
  return has_objects && row == NULL ? (uint32_t)WIN32_INVALID_PARAMETER : status;
}

/* Prints each refusal, and returns false if there was one. */
static bool assign_all(const struct assignment_target *target,
                       const struct property_assignment *assignments, size_t count) {
  struct scenario *scenario = target->scenario;
  bool is_accepted = true;
  for (size_t i = 0; i < count; i++) {
    uint32_t status = assign_to_kind(target, &assignments[i]);
    if (status == WIN32_SUCCESS)
      continue;
    is_accepted = false;
    scenario->refused = true;
    text_format(&scenario->output, "%s could not be set: ", assignments[i].name);
    scenario_print_status(scenario, status);
  }
  return is_accepted;
}

static bool changes_any(struct assignment_target target,
                        const struct property_assignment *assignments, size_t count) {
  bool differs = false;
  target.differs = &differs;
  for (size_t i = 0; i < count && !differs; i++)
    (void)assign_to_kind(&target, &assignments[i]);
  return differs;
}

/* One value can allow or exclude a later one, so validating each alone would not find every
 * refusal.  The whole line is therefore tried on a copy first. */
static bool assign_all_or_none(struct assignment_target target,
                               const struct property_assignment *assignments, size_t count) {
  if (!changes_any(target, assignments, count)) { /* as most lines of a capture; a copy is slow */
    (void)assign_all(&target, assignments, count);
    return true;
  }
  target.trial = world_copy(target.scenario->world);
  if (target.trial == NULL)
    return scenario_bad(target.scenario, 1, "out of memory");
  world_look_from(target.trial, world_standpoint(target.scenario->world));
  bool is_accepted = assign_all(&target, assignments, count);
  world_destroy(target.trial);
  target.trial = NULL;
  if (is_accepted)
    (void)assign_all(&target, assignments, count);
  return true;
}

bool command_properties(struct scenario *scenario, const struct words *words) {
  static struct property_assignment assignments[WORDS_MAX];
  struct property_kind kind = {0};
  uint32_t status = WIN32_SUCCESS;
  if (!scenario_need_world(scenario) || !read_property_kind(scenario, words, &kind))
    return false;
  size_t first = kind.of->has_types ? 3 : 2;
  for (size_t i = first; i == first || i < words->count; i++)
    if (i == words->count || !read_property_assignment(words->word[i].text, &assignments[i]))
      return scenario_expected(scenario, words, i, "PROPERTY=NUMBER, from 0 to 4294967295");
  HCLUSTER handle = reader_open(scenario, &status);
  if (handle == NULL)
    return scenario_bad(scenario, 1, "there is no cluster that runs: %s",
                        scenario_reason(scenario, status));
  bool ok = assign_all_or_none(
      (struct assignment_target){.scenario = scenario, .kind = kind, .handle = handle},
      &assignments[first], words->count - first);
  (void)scenario->backend.api->CloseCluster(handle);
  return ok;
}
