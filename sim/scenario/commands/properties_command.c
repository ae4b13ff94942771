/* The command "properties": numbers that all objects of a kind have.  An object that has the number
 * already is not changed.  So a line with today's defaults takes none of the cluster's limited room
 * for stored values, and a property still follows its timing. */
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

/* Stops at the first object that refuses the number. */
static uint32_t assign_to_kind(struct scenario *scenario, HCLUSTER handle,
                               struct property_kind kind,
                               const struct property_assignment *assignment) {
  static uint8_t list[OBJECT_LIST_ROOM];
  const struct cluster *cluster = world_cluster(scenario->world);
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
    if (row == NULL || !property_kind_number(scenario->world, kind, i, row, &present) ||
        present == assignment->number)
      continue;
    const struct object_name object = property_class_name(cluster, kind.of, i);
    struct property_writer writer = property_writer_begin(list, sizeof list);
    property_writer_dword(&writer, row->name, assignment->number);
    status = object_set(scenario, handle, &object, row->scope == SCOPE_PRIVATE, &writer);
    status = status == WIN32_RESOURCE_PROPERTIES_STORED ? (uint32_t)WIN32_SUCCESS : status;
    cluster = world_cluster(scenario->world);
  }
  return has_objects && row == NULL ? (uint32_t)WIN32_INVALID_PARAMETER : status;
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
  for (size_t i = first; i < words->count; i++) {
    status = assign_to_kind(scenario, handle, kind, &assignments[i]);
    if (status == WIN32_SUCCESS)
      continue;
    scenario->refused = true;
    text_format(&scenario->output, "%s could not be set: ", assignments[i].name);
    scenario_print_status(scenario, status);
  }
  (void)scenario->backend.api->CloseCluster(handle);
  return true;
}
