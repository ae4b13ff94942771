#include "sim/scenario/real_cluster/stated_properties.h"
#include "model/resources/resource_types.h"
#include "sim/scenario/commands/property_kind.h"
#include "sim/scenario/reading/class_enum.h"
#include "sim/scenario/real_cluster/twin_line.h"
#include <stdlib.h>
#include <string.h>

enum {
  STATED_OBJECTS_MAX = 2 * VMS_MAX + 64 + DELETED_MAX, /* the resources, which are the most */
  STATED_LINE_WIDTH = 90                               /* after it, the next line begins */
};

/* These properties are only stored, or follow from the state of the cluster.  The line "network"
 * has the metric. */
static const bool needs_no_default[SCHEMA_COUNT] = {
    [SCHEMA_NETWORK_METRIC] = true,
#define PROPERTY(id) [SCHEMA_##id] = true,
#include "sim/requests/differences.def"
#define CLUSTER_NUMBER(row, expression)  [SCHEMA_##row] = true,
#define GROUP_NUMBER(row, expression)    [SCHEMA_##row] = true,
#define RESOURCE_NUMBER(row, expression) [SCHEMA_##row] = true,
#include "model/control/live_property.def"
};

static uint32_t index_in_twin(const struct cluster *twin, const struct object_name *object) {
  if (object->object == CONTROL_OBJECT_CLUSTER)
    return 0;
  if (object->object == CONTROL_OBJECT_RESOURCE_TYPE)
    return cluster_type_named(twin, object->name);
  for (size_t i = 0; i < PROPERTY_CLASS_COUNT; i++)
    if (property_classes[i].object == object->object)
      return cluster_find(twin, property_classes[i].kind, object->name);
  return CLUSTER_NONE;
}

bool stated_properties_add(struct stated_properties *stated, const struct object_name *object,
                           bool is_private, const char *name, uint32_t value) {
  const struct cluster *twin = world_cluster(stated->twin->world);
  const struct property_holder holder = {object->object, index_in_twin(twin, object)};
  const struct property_schema *row =
      holder.index == CLUSTER_NONE ? NULL : property_find_dword(twin, holder, is_private, name);
  if (row == NULL || needs_no_default[property_schema_row(row)])
    return false;
  uint64_t **values = &stated->values[property_schema_row(row)];
  if (*values == NULL && (*values = malloc(STATED_OBJECTS_MAX * sizeof **values)) != NULL)
    memset(*values, 0xFF, STATED_OBJECTS_MAX * sizeof **values); /* VALUE_UNSTATED */
  assert(holder.index < STATED_OBJECTS_MAX);
  if (*values == NULL)
    stated->text->failed = true;
  else
    (*values)[holder.index] = value;
  return true;
}

uint64_t stated_shared_value(const uint64_t *values, size_t count, size_t least, uint64_t usual) {
  uint64_t leader = VALUE_UNSTATED;
  size_t lead = 0, votes = 0;
  bool is_complete = true, has_usual = false;
  for (size_t i = 0; i < count; i++) { /* Boyer and Moore's majority vote */
    leader = lead == 0 ? values[i] : leader;
    lead = values[i] == leader ? lead + 1 : lead - 1;
    is_complete = is_complete && values[i] != VALUE_UNSTATED;
    has_usual = has_usual || values[i] == usual;
  }
  for (size_t i = 0; i < count; i++)
    votes += values[i] == leader;
  if (is_complete && votes >= least && votes > 1)
    return leader;
  return has_usual ? usual : VALUE_UNSTATED;
}

/* --- the lines of one kind --- */

/* Sets `usual` to the value that all objects of the kind have in the twin, if they agree. */
static uint64_t shared_by_kind(const struct stated_properties *stated, struct property_kind kind,
                               enum property_row row, uint64_t *usual) {
  static uint64_t values[STATED_OBJECTS_MAX];
  const struct world *world = stated->twin->world;
  uint32_t present = 0, end = property_class_end(world_cluster(world), kind.of);
  size_t count = 0;
  for (uint32_t i = 0; i < end; i++)
    if (property_kind_number(world, kind, i, property_schema_at(row), &present)) {
      *usual = count == 0 || *usual == present ? present : VALUE_UNSTATED;
      values[count++] = stated->values[row][i];
    }
  /* The others have the shared value until their own lines run.  Nodes without votes, or networks
   * without a role, could stop the cluster in that time. */
  return stated_shared_value(values, count, kind.of->has_types ? count / 2 + 1 : count, *usual);
}

/* Returns false if the twin refuses the line. */
static bool put_kind_line(const struct stated_properties *stated, struct property_kind kind,
                          struct text *assignments) {
  struct text line = {0};
  if (assignments->used == 0)
    return true;
  text_format(&line, "properties %s%s", kind.of->word, kind.of->has_types ? " " : "");
  if (kind.of->kind == OBJECT_GROUP)
    class_enum_text(CONTROL_OBJECT_GROUP, "GroupType", kind.type, &line);
  if (kind.of->kind == OBJECT_RESOURCE)
    text_add(&line, AS_NAME(cluster_type_name(world_cluster(stated->twin->world), kind.type)));
  text_add(&line, text_get(assignments));
  bool is_done = twin_line(stated->twin, text_get(&line), stated->text) == TWIN_DONE;
  stated->text->failed = stated->text->failed || line.failed || assignments->failed;
  text_clear(assignments);
  text_free(&line);
  return is_done;
}

/* A value that changes the twin has a line to itself, because only such a value can be refused. */
static void put_shared_values(const struct stated_properties *stated, struct property_kind kind,
                              uint64_t shared[SCHEMA_COUNT]) {
  struct text assignments = {0};
  for (enum property_row row = 0; row < SCHEMA_COUNT; row++) {
    uint64_t usual = VALUE_UNSTATED;
    shared[row] =
        stated->values[row] == NULL ? VALUE_UNSTATED : shared_by_kind(stated, kind, row, &usual);
    if (shared[row] == VALUE_UNSTATED)
      continue;
    if (shared[row] != usual || assignments.used > STATED_LINE_WIDTH)
      (void)put_kind_line(stated, kind, &assignments);
    text_format(&assignments, " %s=%u", property_schema_at(row)->name, (uint32_t)shared[row]);
    if (shared[row] != usual && !put_kind_line(stated, kind, &assignments))
      shared[row] = VALUE_UNSTATED;
  }
  (void)put_kind_line(stated, kind, &assignments);
  text_free(&assignments);
}

static void put_own_value(const struct stated_properties *stated, const struct property_class *of,
                          uint32_t index, enum property_row row) {
  const struct property_schema *property = property_schema_at(row);
  const char *name = property_class_name(world_cluster(stated->twin->world), of, index).name;
  const char *word = name == NULL ? "" : AS_PATTERN(name), *space = name == NULL ? "" : " ";
  uint32_t value = (uint32_t)stated->values[row][index];
  struct text line = {0};
  if (property->scope == SCOPE_PRIVATE)
    text_format(&line, "%s%s%s | Set-ClusterParameter -Name %s -Value %u", of->cmdlet, space, word,
                AS_NAME(property->name), value);
  else
    text_format(&line, "(%s%s%s).%s = %u", of->cmdlet, space, word, property->name, value);
  stated->put(stated->context, text_get(&line));
  text_free(&line);
}

/* Marks the objects of the kind in `is_written`. */
static void put_kind(const struct stated_properties *stated, struct property_kind kind,
                     bool *is_written) {
  const struct cluster *twin = world_cluster(stated->twin->world);
  uint64_t shared[SCHEMA_COUNT];
  uint32_t present = 0;
  put_shared_values(stated, kind, shared);
  for (uint32_t i = 0; i < property_class_end(twin, kind.of); i++) {
    if (property_class_type(twin, kind.of, i) != kind.type)
      continue;
    is_written[i] = true;
    for (enum property_row row = 0; row < SCHEMA_COUNT; row++) {
      uint64_t value = stated->values[row] == NULL ? VALUE_UNSTATED : stated->values[row][i];
      if (value != VALUE_UNSTATED && value != shared[row] &&
          property_kind_number(stated->twin->world, kind, i, property_schema_at(row), &present))
        put_own_value(stated, kind.of, i, row);
    }
  }
}

void stated_properties_write(struct stated_properties *stated) {
  const struct cluster *twin = world_cluster(stated->twin->world);
  for (size_t k = 0; k < PROPERTY_CLASS_COUNT; k++) {
    bool is_written[STATED_OBJECTS_MAX] = {false};
    struct property_kind kind = {.of = &property_classes[k]};
    for (uint32_t i = 0; i < property_class_end(twin, kind.of); i++) {
      kind.type = property_class_type(twin, kind.of, i);
      if (kind.type != CLUSTER_NONE && !is_written[i])
        put_kind(stated, kind, is_written);
    }
  }
  for (size_t row = 0; row < SCHEMA_COUNT; row++) {
    free(stated->values[row]);
    stated->values[row] = NULL;
  }
}
