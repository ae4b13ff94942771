#include "sim/scenario/reading/property_reading.h"
#include "model/control/object_property.h"
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/membership.h"
#include "model/reports/describe.h"
#include "model/resources/resource.h"
#include "sim/requests/resource_hint.h"
#include "sim/requests/world_questions.h"
#include "sim/scenario/reading/hardware_reading.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/reading/real_cluster_names.h"
#include "sim/scenario/reading/real_cluster_property.h"
#include "sim/scenario/reading/value_names.h"
#include <stdio.h>
#include <string.h>

bool property_reading_of_item(const struct property_item *item, uint64_t *number,
                              const char **word) {
  static char value[WORDS_TEXT_MAX];
  struct text text = {.bytes = NULL};
  uint32_t dword = 0;
  if (property_item_dword(item, &dword))
    *number = dword;
  else if (item->syntax == PROPERTY_SYNTAX_SZ || item->syntax == PROPERTY_SYNTAX_MULTI_SZ)
    *number = item->syntax == PROPERTY_SYNTAX_SZ ? READING_TEXT : READING_LIST;
  else if (!property_item_ularge_integer(item, number))
    return false;
  if (item->syntax == PROPERTY_SYNTAX_MULTI_SZ)
    object_join_texts(item, ", ", &text);
  else
    object_value_text(item, &text);
  snprintf(value, sizeof value, "%s", text_get(&text));
  text_free(&text);
  *word = value;
  return true;
}

/* Valid until the next call. */
static const char *number_as_word(uint64_t number) {
  static char text[24];
  snprintf(text, sizeof text, "%llu", (unsigned long long)number);
  return text;
}

static const struct property_schema *find_row(const struct cluster *cluster,
                                              struct property_holder holder, const char *name) {
  const struct property_schema *row =
      property_schema_find_in(cluster, property_set_of(cluster, holder, false), SCOPE_COMMON, name);
  if (row != NULL || holder.object != CONTROL_OBJECT_RESOURCE)
    return row;
  enum property_set of_type = property_set_of(cluster, holder, true);
  return of_type == SCHEMA_SET_COUNT
             ? NULL
             : property_schema_find_in(cluster, of_type, SCOPE_PRIVATE, name);
}

static struct property_holder holder_of_reading(enum object_kind kind, uint32_t index) {
  static const enum control_object objects[OBJECT_KIND_COUNT] = {
      [OBJECT_CLUSTER] = CONTROL_OBJECT_CLUSTER,
      [OBJECT_NODE] = CONTROL_OBJECT_NODE,
      [OBJECT_NETWORK] = CONTROL_OBJECT_NETWORK,
      [OBJECT_GROUP] = CONTROL_OBJECT_GROUP,
      [OBJECT_RESOURCE] = CONTROL_OBJECT_RESOURCE};
  return (struct property_holder){objects[kind], index};
}

/* A common property, or a resource's private property. */
static bool read_listed(const struct cluster *cluster, const struct property_reading *reading,
                        uint64_t *number, const char **word) {
  struct property_holder holder = holder_of_reading(reading->kind, reading->index);
  if (holder.object == CONTROL_OBJECT_INVALID)
    return false;
  const struct property_schema *row = find_row(cluster, holder, reading->property);
  if (row != NULL && (row->format == FORMAT_SZ || row->format == FORMAT_MULTI_SZ)) {
    struct property_value value;
    property_value_of_row(&(struct property_reader){.cluster = cluster, .holder = holder}, row,
                          &value);
    return property_reading_of_item(
        &(struct property_item){.syntax = value.syntax, .size = value.size, .data = value.data},
        number, word);
  }
  if (row == NULL || (row->format != FORMAT_DWORD && row->format != FORMAT_ULARGE_INTEGER))
    return false;
  struct timed_properties timed = world_timed_properties(reading->scenario->world);
  *number = property_number(cluster, holder, property_schema_row(row));
  if (stored_property_find(cluster, holder, false, row->name) == CLUSTER_NONE)
    *number = timed.number(timed.world, property_schema_row(row), *number);
  *word = number_as_word(*number);
  return true;
}

/* A property's number and word; false where the object has no such property. */
static bool read_in_world(const struct property_reading *reading, uint64_t *number,
                          const char **word) {
  const struct world *world = reading->scenario->world;
  const struct cluster *c = reading->kind == OBJECT_VM
                                ? world_view_of_machine(world, reading->index)
                                : world_view(world, 0);
  const char *property = reading->property;
  uint32_t i = reading->index;
  if (reading->kind == OBJECT_NODE && strcmp(property, "State") == 0) {
    *number = cluster_node(c, i)->state;
    *word = describe_node_state(cluster_node(c, i)->state);
  } else if (reading->kind == OBJECT_NODE && strcmp(property, "DrainStatus") == 0) {
    *number = cluster_node(c, i)->drain;
    *word = describe_drain_status(cluster_node(c, i)->drain);
  } else if (reading->kind == OBJECT_NODE && strcmp(property, "StatusInformation") == 0) {
    *number = membership_status_information(c, i);
    *word = describe_node_status((uint32_t)*number);
  } else if (reading->kind == OBJECT_GROUP && strcmp(property, "State") == 0) {
    *number = cluster_group(c, i)->state;
    *word = describe_group_state(cluster_group(c, i)->state);
  } else if (reading->kind == OBJECT_GROUP && strcmp(property, "OwnerNode") == 0) {
    *number = READING_TEXT;
    *word = cluster_name(c, OBJECT_NODE, cluster_group(c, i)->owner);
  } else if (reading->kind == OBJECT_GROUP && strcmp(property, "StatusInformation") == 0) {
    *number = group_status_information(c, i);
    *word = describe_group_status(*number);
  } else if (reading->kind == OBJECT_RESOURCE && strcmp(property, "State") == 0) {
    *number = resource_state_shown(cluster_resource(c, i));
    *word = describe_resource_state((int64_t)*number);
  } else if (reading->kind == OBJECT_RESOURCE && strcmp(property, "OwnerNode") == 0) {
    *number = READING_TEXT;
    *word = cluster_name(c, OBJECT_NODE, cluster_group(c, cluster_resource(c, i)->group)->owner);
  } else if (reading->kind == OBJECT_RESOURCE && strcmp(property, "OwnerGroup") == 0) {
    *number = READING_TEXT;
    *word = cluster_name(c, OBJECT_GROUP, cluster_resource(c, i)->group);
  } else if (reading->kind == OBJECT_VM && strcmp(property, "VmState") == 0) {
    *number = cluster_vm(c, i)->state;
    *word = describe_vm_state(cluster_vm(c, i)->state);
  } else if (reading->kind == OBJECT_VM && strcmp(property, "MigrationState") == 0) {
    *number = vm_migration_state(cluster_vm(c, i)->migration.phase);
    *word = describe_migration_state(*number);
  } else {
    return hardware_reading(c, reading, number, word) || read_listed(c, reading, number, word);
  }
  return true;
}

static uint32_t read_property(const struct property_reading *reading, uint64_t *number,
                              const char **word) {
  if (reading->scenario->world == NULL)
    return real_cluster_property(reading, number, word);
  return read_in_world(reading, number, word) ? (uint32_t)WIN32_SUCCESS
                                              : (uint32_t)WIN32_INVALID_PARAMETER;
}

static bool is_same_text(const char *value, const char *text) {
  return strcmp(value, text) == 0 || object_name_is(value, text);
}

static bool has_item(const char *list, const char *value, text_comparison *fits) {
  char item[NAME_BYTES_MAX];
  while (*list != '\0') {
    const char *end = strstr(list, ", ");
    size_t length = end != NULL ? (size_t)(end - list) : strlen(list);
    snprintf(item, sizeof item, "%.*s", (int)length, list);
    if (is_same_text(value, item) || fits(value, item))
      return true;
    list += length + (end != NULL ? 2 : 0);
  }
  return false;
}

struct named_value {
  const char *value;
  uint64_t number; /* that the property has */
  text_comparison *fits;
  bool is_flags; /* each flag that is set gives it a name */
};

static bool is_other_name(void *context, const char *name, uint64_t number) {
  const struct named_value *named = context;
  bool is_set = named->is_flags && (named->number & number) != 0;
  return (number != named->number && !is_set) ||
         !(is_same_text(named->value, name) || named->fits(named->value, name));
}

/* Whether the value is any name of the property's number. */
static bool names_number(const struct property_reading *reading, uint64_t number,
                         text_comparison *fits) {
  bool is_flags = object_name_is(reading->property, "StatusInformation");
  return !value_names_each(reading->kind, reading->property, is_other_name,
                           &(struct named_value){reading->value, number, fits, is_flags});
}

static bool is_wanted_value(const struct property_reading *reading, uint64_t number,
                            const char *word, text_comparison *fits) {
  uint64_t wanted = 0;
  if (is_same_text(reading->value, word))
    return true;
  if (number == READING_TEXT)
    return fits(reading->value, word);
  if (number == READING_LIST)
    return has_item(word, reading->value, fits);
  return quantity_parse(reading->value, QUANTITY_COUNT, &wanted)
             ? wanted == number
             : names_number(reading, number, fits);
}

bool property_reading_matches(const struct property_reading *reading, text_comparison *fits) {
  uint64_t number = 0;
  const char *word = NULL;
  return read_property(reading, &number, &word) == WIN32_SUCCESS &&
         is_wanted_value(reading, number, word, fits);
}

bool property_reading_differs(const struct property_reading *reading, text_comparison *fits) {
  uint64_t number = 0;
  const char *word = NULL;
  return read_property(reading, &number, &word) == WIN32_SUCCESS &&
         !is_wanted_value(reading, number, word, fits);
}

bool property_reading_is_text(const struct property_reading *reading) {
  uint64_t number = 0;
  const char *word = NULL;
  return read_property(reading, &number, &word) != WIN32_SUCCESS || number == READING_TEXT ||
         number == READING_LIST;
}

bool property_reading_is_final(const struct property_reading *reading) {
  uint64_t number = 0, wanted = 0;
  const char *word = NULL;
  bool forgotten = object_name_is(reading->value, describe_drain_status(DRAIN_NOT_INITIATED)) ||
                   (quantity_parse(reading->value, QUANTITY_COUNT, &wanted) &&
                    wanted == DRAIN_NOT_INITIATED); /* as when the node is lost */
  return reading->kind == OBJECT_NODE && strcmp(reading->property, "DrainStatus") == 0 &&
         !forgotten && read_property(reading, &number, &word) == WIN32_SUCCESS &&
         (number == DRAIN_COMPLETED || number == DRAIN_FAILED);
}

const char *property_reading_word(const struct property_reading *reading) {
  uint64_t number = 0;
  const char *word = NULL;
  uint32_t status = read_property(reading, &number, &word);
  return status == WIN32_SUCCESS ? word : win32_status_name(status);
}

const char *property_reading_hint(const struct property_reading *reading) {
  uint64_t number = 0;
  const char *word = NULL;
  if (reading->scenario->world != NULL || reading->kind != OBJECT_RESOURCE ||
      read_property(reading, &number, &word) != WIN32_RESOURCE_NOT_FOUND)
    return "";
  real_cluster_note_hint(reading->scenario, WIN32_RESOURCE_NOT_FOUND);
  return resource_hint;
}

static const char *const kind_words[OBJECT_KIND_COUNT] = {
    [OBJECT_CLUSTER] = "cluster", [OBJECT_NODE] = "node",         [OBJECT_NETWORK] = "network",
    [OBJECT_GROUP] = "group",     [OBJECT_RESOURCE] = "resource", [OBJECT_VM] = "vm"};

enum object_kind property_reading_kind(const char *word) {
  unsigned kind = 0;
  while (kind < OBJECT_KIND_COUNT &&
         (kind_words[kind] == NULL || strcmp(word, kind_words[kind]) != 0))
    kind++;
  return kind == OBJECT_KIND_COUNT && strcmp(word, "role") == 0 ? OBJECT_GROUP
                                                                : (enum object_kind)kind;
}

const char *property_reading_kind_word(enum object_kind kind) {
  return kind_words[kind];
}

bool property_reading_needs_world(const struct words *words) {
  return words->count > 3 && hardware_reading_has(words->word[3].text);
}

bool property_reading_lacks_object(const struct scenario *scenario, const struct words *words) {
  enum object_kind kind = property_reading_kind(words->word[1].text);
  return scenario->world != NULL && kind != OBJECT_KIND_COUNT &&
         cluster_find(world_cluster(scenario->world), kind, words->word[2].text) == CLUSTER_NONE;
}

static void list_simulated_properties(enum object_kind kind, struct text *list) {
  static const char *const states[OBJECT_KIND_COUNT] = {
      [OBJECT_NODE] = "State, DrainStatus, StatusInformation",
      [OBJECT_GROUP] = "State, OwnerNode, StatusInformation",
      [OBJECT_RESOURCE] = "State, OwnerNode, OwnerGroup",
      [OBJECT_VM] = "VmState, MigrationState"};
  text_add(list, states[kind] != NULL ? states[kind] : "");
  hardware_reading_list(kind, list);
}

void property_reading_list(const struct cluster *cluster, enum object_kind kind, const char *name,
                           struct text *list) {
  list_simulated_properties(kind, list);
  struct property_holder holder =
      holder_of_reading(kind, cluster != NULL ? cluster_find(cluster, kind, name) : CLUSTER_NONE);
  if (holder.object == CONTROL_OBJECT_INVALID || holder.index == CLUSTER_NONE)
    return;
  for (int is_private = 0; is_private < 2; is_private++) {
    enum property_set set = property_set_of(cluster, holder, is_private);
    const struct property_schema *row = NULL;
    for (uint32_t place = 0;
         set != SCHEMA_SET_COUNT && (row = property_schema_next(set, &place)) != NULL;)
      if (find_row(cluster, holder, row->name) == row &&
          (row->format == FORMAT_SZ || row->format == FORMAT_MULTI_SZ ||
           row->format == FORMAT_DWORD || row->format == FORMAT_ULARGE_INTEGER))
        text_format(list, "%s%s", list->used > 0 ? ", " : "", row->name);
  }
}

static bool expect_property(struct scenario *scenario, const struct words *words,
                            enum object_kind kind) {
  struct text expected = {.bytes = NULL};
  list_simulated_properties(kind, &expected);
  if (kind != OBJECT_VM)
    text_format(&expected, "%sa common%s property of this %s that is a number or a text",
                expected.used > 0 ? ", or " : "", kind == OBJECT_RESOURCE ? " or private" : "",
                kind_words[kind]);
  (void)scenario_expected(scenario, words, 3, text_get(&expected));
  text_free(&expected);
  return false;
}

bool property_reading_parse(struct scenario *scenario, const struct words *words,
                            struct property_reading *reading) {
  uint64_t number = 0;
  const char *word = NULL;
  assert(words->count >= 5);
  *reading = (struct property_reading){.scenario = scenario,
                                       .kind = property_reading_kind(words->word[1].text),
                                       .name = words->word[2].text,
                                       .property = words->word[3].text,
                                       .value = words->word[4].text};
  if (reading->kind == OBJECT_KIND_COUNT)
    return scenario_bad(scenario, words->word[1].column,
                        "'%s': expected node, group or role, resource, vm, network or cluster",
                        words->word[1].text);
  if (scenario->options->elsewhere != NULL)
    return true; /* what the cluster does not have is a difference, not a mistake */
  if (!scenario_find(scenario, &words->word[2], reading->kind, &reading->index))
    return scenario->reads_ahead;
  return read_in_world(reading, &number, &word) || expect_property(scenario, words, reading->kind);
}
