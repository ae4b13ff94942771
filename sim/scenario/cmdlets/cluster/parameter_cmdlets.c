/* Get-ClusterParameter and Set-ClusterParameter: the private properties of the objects that a Get
 * cmdlet hands on. */
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/hash_table.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/reading/property_value.h"
#include "sim/text/text.h"
#include <string.h>

static bool has_objects(const struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  return scenario->pipeline.fed ||
         scenario_bad(scenario, cmdlet->column,
                      "expected objects from a pipeline: Get-ClusterResource NAME | %s",
                      cmdlet->name);
}

struct parameter_listing {
  struct scenario *scenario;
  const char *object;
  const struct cmdlet_parameter *names;
  struct matched_values matched;
  struct table *table;
};

static void add_parameter(const struct property_item *item, void *context) {
  struct parameter_listing *listing = context;
  struct text value = {0};
  if (!cmdlet_match(listing->names, item->name, &listing->matched))
    return;
  object_value_text(item, &value);
  struct member member = member_text("Value", text_get(&value));
  struct string_list strings = {0};
  uint32_t number = 0;
  uint64_t large = 0;
  if (property_item_dword(item, &number)) {
    member = member_number("Value", number);
  } else if (property_item_ularge_integer(item, &large)) {
    member = member_number("Value", large);
  } else if (item->syntax == PROPERTY_SYNTAX_MULTI_SZ) {
    object_list_texts(item, &strings);
    member = member_list("Value", &strings);
  }
  scenario_add_row(listing->scenario, listing->table,
                   MEMBERS(member_text("Object", listing->object), member_text("Name", item->name),
                           member, member_text("Type", object_value_type(item))));
  string_list_free(&strings);
  text_free(&value);
}

void cmdlet_get_parameter(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  const struct pipeline_objects *given = scenario_given(scenario);
  struct table table = {
      .column_count = 4,
      .columns = {{"Object", false}, {"Name", false}, {"Value", false}, {"Type", false}}};
  struct parameter_listing listing = {
      .scenario = scenario, .names = cmdlet_argument(cmdlet, "Name"), .table = &table};
  if (!has_objects(cmdlet))
    return;
  for (size_t i = 0; i < given->list.count; i++) {
    listing.object = given->list.names[i];
    uint32_t status = object_properties(scenario, cmdlet->cluster,
                                        &(struct object_name){given->object, listing.object}, true,
                                        add_parameter, &listing);
    if (status != WIN32_SUCCESS)
      cmdlet_error(cmdlet, status, "The properties of '%s' could not be read.", listing.object);
    else if (i + 1 == given->list.count) /* a property that one of the objects has is not missing */
      for (const char *name; (name = cmdlet_unmatched(listing.names, &listing.matched)) != NULL;)
        cmdlet_error(cmdlet, WIN32_INVALID_PARAMETER, "'%s' has no property '%s'.", listing.object,
                     name);
  }
  scenario_print_table(scenario, &table);
}

/* --- Set-ClusterParameter --- */

/* What one command sets: all of it together, as one list. */
struct parameter_change {
  size_t count;
  struct {
    const char *name;
    const char *const *values;
    size_t value_count; /* 0: -Delete */
  } pairs[HASH_PAIRS_MAX];
  bool creates;
};

/* The values in the formats that the properties have; a new one is a number where the value is one.
 */
static uint32_t change_one(struct scenario *scenario, HCLUSTER cluster,
                           const struct object_name *object,
                           const struct parameter_change *change) {
  static uint8_t list[OBJECT_LIST_ROOM];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  for (size_t i = 0; i < change->count; i++) {
    const char *name = change->pairs[i].name;
    uint32_t syntax = 0;
    uint32_t status = property_value_syntax(scenario, cluster, object, true, name, &syntax);
    if (status != WIN32_SUCCESS)
      return status;
    if (syntax == 0 && !change->creates)
      return WIN32_INVALID_PARAMETER;
    if (change->pairs[i].value_count == 0)
      property_writer_value(&writer, name, syntax == 0 ? PROPERTY_SYNTAX_SZ : syntax, NULL, 0);
    else if (!property_value_write(&writer, name, syntax, change->pairs[i].values,
                                   change->pairs[i].value_count))
      return WIN32_INVALID_DATA;
  }
  return object_set(scenario, cluster, object, true, &writer);
}

/* -Name with -Value or -Delete. */
static bool read_single(const struct cmdlet *cmdlet, struct parameter_change *change) {
  const struct cmdlet_parameter *value = cmdlet_argument(cmdlet, "Value");
  const char *name = cmdlet_value(cmdlet, "Name");
  bool deletes = cmdlet_argument(cmdlet, "Delete") != NULL;
  change->count = 1;
  change->pairs[0].name = name;
  change->pairs[0].values = value == NULL ? NULL : value->values;
  change->pairs[0].value_count = value == NULL ? 0 : value->value_count;
  return name != NULL && deletes == (value == NULL) && !(deletes && change->creates) &&
         object_name_check(name, RESOURCE_NAME_UNITS_MAX) == NULL;
}

/* -Multiple @{Address='10.0.0.9';Network='LAN 1'}; the table holds the texts. */
static bool read_several(const struct cmdlet *cmdlet, struct hash_table *table,
                         struct parameter_change *change) {
  const struct cmdlet_parameter *several = cmdlet_argument(cmdlet, "Multiple");
  if (several == NULL || cmdlet_argument(cmdlet, "Name") != NULL ||
      cmdlet_argument(cmdlet, "Value") != NULL || cmdlet_argument(cmdlet, "Delete") != NULL ||
      !hash_table_read(several, table))
    return false;
  change->count = table->count;
  for (size_t i = 0; i < table->count; i++) {
    change->pairs[i].name = table->pairs[i].name;
    change->pairs[i].values = (const char *const *)&table->pairs[i].value;
    change->pairs[i].value_count = 1;
    if (object_name_check(table->pairs[i].name, RESOURCE_NAME_UNITS_MAX) != NULL)
      return false;
  }
  return true;
}

void cmdlet_set_parameter(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  const struct pipeline_objects *given = scenario_given(scenario);
  bool deletes = cmdlet_argument(cmdlet, "Delete") != NULL;
  struct parameter_change change = {.creates = cmdlet_argument(cmdlet, "Create") != NULL};
  struct hash_table table;
  if (cmdlet_argument(cmdlet, "Multiple") != NULL ? !read_several(cmdlet, &table, &change)
                                                  : !read_single(cmdlet, &change)) {
    (void)scenario_bad(scenario, cmdlet->column,
                       "expected a property's name, and either -Value VALUE or -Delete; or "
                       "-Multiple @{NAME=VALUE;...}");
    return;
  }
  if (!has_objects(cmdlet))
    return;
  for (size_t i = 0; i < given->list.count; i++) {
    struct object_name object = {given->object, given->list.names[i]};
    uint32_t status = change_one(scenario, cmdlet->cluster, &object, &change);
    if (status == WIN32_RESOURCE_PROPERTIES_STORED)
      scenario_warn(scenario,
                    "The properties of '%s' were stored. Some take effect when it next "
                    "comes online.",
                    object.name);
    else if (status != WIN32_SUCCESS && change.count > 1)
      cmdlet_error(cmdlet, status, "The properties of '%s' could not be set.", object.name);
    else if (status != WIN32_SUCCESS)
      cmdlet_error(cmdlet, status, "The property '%s' of '%s' could not be %s.",
                   change.pairs[0].name, object.name, deletes ? "deleted" : "set");
  }
}
