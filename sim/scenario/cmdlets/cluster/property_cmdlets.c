/* "(Get-ClusterGroup NAME).PROPERTY" and the same with "= VALUE": how administrators read and write
 * common properties. */
#include "model/properties/property_schema.h"
#include "model/reports/describe.h"
#include "sim/scenario/cmdlets/cluster/computed_properties.h"
#include "sim/scenario/cmdlets/cluster/listed_objects.h"
#include "sim/scenario/cmdlets/cluster/shared_volume_info.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/pipeline/object_cmdlets.h"
#include "sim/scenario/language/object_list.h"
#include "sim/scenario/reading/class_enum.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/property_value.h"
#include "sim/text/text.h"
#include <stdio.h>
#include <string.h>

enum { VALUES_MAX = 32 };

struct expression {
  struct words command;      /* between the parentheses */
  char last[WORDS_TEXT_MAX]; /* its last word */
  struct object_name object;
  DWORD objects;
  const char *property;
  char name[WORDS_TEXT_MAX]; /* the property's, where what follows it had to be cut off */
  bool partition;            /* SharedVolumeInfo.Partition */
  size_t value_count;        /* 0: it reads */
  const char *values[VALUES_MAX];
  char text[WORDS_TEXT_MAX]; /* the values, cut apart */
};

static bool misread(struct scenario *scenario, const struct words *words, size_t at) {
  return scenario_bad(scenario, words->word[at < words->count ? at : words->count - 1].column,
                      "expected (Get-ClusterGroup NAME).PROPERTY, or the same of a resource, a "
                      "node, a network, a resource type or (Get-Cluster), and = VALUE to set it");
}

static const struct {
  const char *cmdlet;
  enum control_object object;
  DWORD objects; /* for an enumeration of them */
} givers[] = {
    {"Get-Cluster", CONTROL_OBJECT_CLUSTER, 0},
    {"Get-ClusterNode", CONTROL_OBJECT_NODE, CLUSTER_ENUM_NODE},
    {"Get-ClusterNetwork", CONTROL_OBJECT_NETWORK, CLUSTER_ENUM_NETWORK},
    {"Get-ClusterNetworkInterface", CONTROL_OBJECT_NETINTERFACE, CLUSTER_ENUM_NETINTERFACE},
    {"Get-ClusterGroup", CONTROL_OBJECT_GROUP, CLUSTER_ENUM_GROUP},
    {"Get-ClusterResource", CONTROL_OBJECT_RESOURCE, CLUSTER_ENUM_RESOURCE},
    {"Get-ClusterResourceType", CONTROL_OBJECT_RESOURCE_TYPE, CLUSTER_ENUM_RESTYPE},
    {"Get-ClusterSharedVolume", CONTROL_OBJECT_RESOURCE, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE},
};

/* The words up to ")." are a command of their own.  `at` is moved behind it. */
static bool parse_command(struct scenario *scenario, const struct words *words,
                          struct expression *expression, size_t *at) {
  struct words *command = &expression->command;
  for (; expression->property == NULL && *at < words->count; ++*at) {
    struct word word = words->word[*at];
    const char *end = word.member == 0 ? NULL : word.text + word.member - 2;
    word.text += *at == 0; /* its parenthesis */
    if (end != NULL) {
      size_t length = (size_t)(end - word.text);
      memcpy(expression->last, word.text, length);
      word.text = expression->last;
      expression->property = end + 2;
    }
    if (word.text[0] != '\0' || word.quoted)
      command->word[command->count++] = word;
  }
  for (size_t i = 0; command->count > 0 && i < sizeof givers / sizeof givers[0]; i++)
    if (object_name_is(command->word[0].text, givers[i].cmdlet)) {
      expression->object.object = givers[i].object;
      expression->objects = givers[i].objects;
    }
  return expression->property != NULL || misread(scenario, words, *at);
}

const struct words *cmdlet_property_command(struct scenario *scenario, const struct words *words,
                                            const char **property) {
  static struct expression expression;
  size_t at = 0;
  expression = (struct expression){0};
  if (!parse_command(scenario, words, &expression, &at))
    return NULL;
  *property = expression.property;
  if (at == words->count && strchr(*property, '=') == NULL)
    return &expression.command;
  (void)scenario_bad(scenario, words->word[words->count - 1].column,
                     "expected (Get-VM NAME).PROPERTY; Set-VM changes a virtual machine");
  return NULL;
}

/* Values are cut by commas, within words and between them; a text takes its commas back.  A
 * quoted item of @(...) is never cut. */
static bool parse_values(const struct words *words, size_t at, struct expression *expression) {
  size_t used = 0;
  for (; at < words->count; at++) {
    size_t length = strlen(words->word[at].text);
    if (!words->word[at].quoted && strcmp(words->word[at].text, ",") == 0)
      continue; /* between two texts in quotes */
    if (used + length + 1 > sizeof expression->text)
      return false;
    char *piece = memcpy(expression->text + used, words->word[at].text, length + 1);
    used += length + 1;
    while (piece != NULL) {
      char *comma = words->word[at].quoted && words->word[at].listed ? NULL : strchr(piece, ',');
      if (comma != NULL)
        *comma++ = '\0';
      bool is_last_of_word = comma != NULL && *comma == '\0' && !words->word[at].quoted;
      if (expression->value_count == VALUES_MAX)
        return false;
      expression->values[expression->value_count++] = piece;
      piece = is_last_of_word ? NULL : comma;
    }
  }
  return expression->value_count > 0;
}

/* "PROPERTY", "PROPERTY.Name" of an owner, "PROPERTY = VALUE" with or without its blanks. */
static bool parse(struct scenario *scenario, const struct words *words,
                  struct expression *expression) {
  static struct words values;
  size_t at = 0;
  *expression = (struct expression){0};
  values.count = 0;
  if (!parse_command(scenario, words, expression, &at))
    return false;
  if (expression->object.object == CONTROL_OBJECT_INVALID)
    return misread(scenario, words, 0);
  size_t length = strcspn(expression->property, "=.");
  const char *rest = expression->property + length;
  memcpy(expression->name, expression->property, length);
  expression->property = expression->name;
  expression->partition = object_name_is(expression->property, "SharedVolumeInfo") &&
                          object_name_is(rest, ".Partition");
  if (object_name_is(rest, ".Name") || expression->partition)
    rest = "";
  if (rest[0] == '\0' && at == words->count)
    return true;
  struct word word = words->word[rest[0] == '\0' ? at++ : at - 1];
  word.text = rest[0] == '\0' ? word.text : rest;
  if (word.text[0] != '=')
    return misread(scenario, words, at - 1);
  word.text++;
  if (word.text[0] != '\0' || word.quoted)
    values.word[values.count++] = word;
  while (at < words->count)
    values.word[values.count++] = words->word[at++];
  return parse_values(&values, 0, expression) || misread(scenario, words, at);
}

/* The id of an object, as its GET_ID code gives it; NULL where it has none. */
static const char *id_of(struct scenario *scenario, HCLUSTER cluster,
                         const struct object_name *object) {
  static char text[NAME_BYTES_MAX];
  uint8_t id[2 * NAME_BYTES_MAX];
  struct object_buffers buffers = {.out = id, .out_room = sizeof id};
  uint32_t code = control_code_of(object->object, CONTROL_GET_ID);
  return object_control(scenario, cluster, object, NULL, code, &buffers) == WIN32_SUCCESS &&
                 object_name_from_utf16le(id, buffers.returned, text, sizeof text)
             ? text
             : NULL;
}

/* The name as the cluster has it; NULL where an object's lists say it, or there is none. */
static const char *name_of(struct scenario *scenario, HCLUSTER cluster,
                           const struct object_name *object) {
  static char name[NAME_BYTES_MAX];
  int64_t state = 0;
  if (object->object == CONTROL_OBJECT_CLUSTER &&
      reader_cluster_name(scenario, cluster, name) == WIN32_SUCCESS)
    return name;
  if (object->object != CONTROL_OBJECT_NODE ||
      reader_node_state(scenario, cluster, object->name, &state) != WIN32_SUCCESS)
    return NULL;
  reader_stored_name(scenario, cluster, CLUSTER_ENUM_NODE, object->name, name);
  return name;
}

/* Of nodes, networks and interfaces; NULL where there is no such object. */
static const char *state_of(struct scenario *scenario, HCLUSTER cluster,
                            const struct object_name *object) {
  enum control_object kind = object->object;
  int64_t state = -1;
  if (kind == CONTROL_OBJECT_NODE)
    return reader_node_state(scenario, cluster, object->name, &state) == WIN32_SUCCESS
               ? describe_node_state(state)
               : NULL;
  if (object->name == NULL ||
      (kind != CONTROL_OBJECT_NETWORK && kind != CONTROL_OBJECT_NETINTERFACE) ||
      reader_state(scenario, cluster, kind, object->name, &state) != WIN32_SUCCESS)
    return NULL;
  return kind == CONTROL_OBJECT_NETWORK ? describe_network_state(state)
                                        : describe_interface_state(state);
}

/* What is no property of the object's lists: its word. */
static const char *word_of(struct scenario *scenario, HCLUSTER cluster,
                           const struct expression *expression) {
  static struct role role;
  static struct resource_reading reading;
  const struct object_name *object = &expression->object;
  bool state = object_name_is(expression->property, "State");
  if (object_name_is(expression->property, "Id"))
    return id_of(scenario, cluster, object);
  if (object_name_is(expression->property, "Name"))
    return name_of(scenario, cluster, object);
  if (state && object->object != CONTROL_OBJECT_GROUP && object->object != CONTROL_OBJECT_RESOURCE)
    return state_of(scenario, cluster, object);
  if (object->object == CONTROL_OBJECT_GROUP) {
    if (reader_group(scenario, cluster, object->name, &role) != WIN32_SUCCESS)
      return NULL;
    return state                                               ? describe_group_state(role.state)
           : object_name_is(expression->property, "OwnerNode") ? role.owner
                                                               : NULL;
  }
  if (object->object != CONTROL_OBJECT_RESOURCE ||
      reader_resource(scenario, cluster, object->name, &reading) != WIN32_SUCCESS)
    return NULL;
  return state ? describe_resource_state(reading.state)
         : object_name_is(expression->property, "OwnerGroup")   ? reading.group
         : object_name_is(expression->property, "OwnerNode")    ? reading.owner
         : object_name_is(expression->property, "ResourceType") ? reading.type
                                                                : NULL;
}

struct wanted_list {
  struct scenario *scenario;
  const char *name;
};

/* A program could not tell the items of a list from its text, because they may contain commas. */
static void return_list(const struct property_item *item, void *context) {
  const struct wanted_list *wanted = context;
  struct string_list items = {0};
  if (item->syntax != PROPERTY_SYNTAX_MULTI_SZ || !object_name_is(wanted->name, item->name))
    return;
  object_list_texts(item, &items);
  scenario_return(wanted->scenario, MEMBERS(member_list("Value", &items)));
  string_list_free(&items);
}

static uint32_t print_value(struct scenario *scenario, HCLUSTER cluster,
                            const struct expression *expression) {
  const struct object_name *object = &expression->object;
  const char *source = class_enum_source(object->object, expression->property);
  uint64_t number = 0;
  uint32_t status = WIN32_SUCCESS;
  size_t begin = scenario->output.used;
  if (source != NULL)
    status = object_number(scenario, cluster, object, false, source, &number);
  else if (!computed_property_read(scenario, cluster, object, expression->property, &status,
                                   &scenario->output))
    status = object_text(scenario, cluster, object,
                         computed_property_source(object->object, expression->property),
                         &scenario->output);
  if (status == WIN32_SUCCESS && source != NULL)
    class_enum_text(object->object, expression->property, number, &scenario->output);
  if (scenario->answer != NULL && text_get(&scenario->output)[begin] == '{')
    (void)object_properties(scenario, cluster, object, false, return_list,
                            &(struct wanted_list){scenario, expression->property});
  if (status == WIN32_SUCCESS)
    text_add(&scenario->output, "\n");
  return status;
}

static uint32_t write_value(struct scenario *scenario, HCLUSTER cluster,
                            struct expression *expression) {
  static uint8_t list[OBJECT_LIST_ROOM];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  uint32_t syntax = 0;
  uint64_t number = 0;
  char text[24];
  if (class_enum_number(expression->object.object, expression->property, expression->values[0],
                        &number)) {
    snprintf(text, sizeof text, "%llu", (unsigned long long)number);
    expression->values[0] = text;
  }
  const char *name = expression->property;
  uint32_t status =
      property_value_syntax(scenario, cluster, &expression->object, false, name, &syntax);
  if (status == WIN32_SUCCESS && syntax == 0 && property_recorded_name(name) != name) {
    name = property_recorded_name(name);
    status = property_value_syntax(scenario, cluster, &expression->object, false, name, &syntax);
  }
  if (status != WIN32_SUCCESS)
    return status;
  if (!property_value_write(&writer, name, syntax, expression->values, expression->value_count))
    return WIN32_INVALID_DATA;
  return object_set(scenario, cluster, &expression->object, false, &writer);
}

/* Name is read-only as a property; PowerShell calls the function that sets it. */
static uint32_t rename_object(struct scenario *scenario, HCLUSTER cluster,
                              const struct expression *expression) {
  if (expression->value_count != 1)
    return WIN32_INVALID_PARAMETER;
  return handles_rename(scenario, cluster, expression->object.object, expression->object.name,
                        expression->values[0]);
}

static uint32_t carry_out(struct scenario *scenario, HCLUSTER cluster,
                          struct expression *expression) {
  const char *word = word_of(scenario, cluster, expression);
  bool writes = expression->value_count > 0;
  if (writes && object_name_is(expression->property, "Name"))
    return rename_object(scenario, cluster, expression);
  bool of_volume = expression->objects == CLUSTER_ENUM_SHARED_VOLUME_RESOURCE &&
                   object_name_is(expression->property, "SharedVolumeInfo");
  if ((word != NULL || of_volume) && writes)
    return WIN32_INVALID_PARAMETER;
  if (of_volume)
    return shared_volume_info_print(scenario, cluster, expression->object.name,
                                    expression->partition);
  if (word != NULL) {
    text_format(&scenario->output, "%s\n", word);
    return WIN32_SUCCESS;
  }
  return writes ? write_value(scenario, cluster, expression)
                : print_value(scenario, cluster, expression);
}

/* --- all properties, for Format-List and the like --- */

struct extension {
  struct object_list *list;
  struct listed_object *listed;
  enum control_object object;
};

/* An enumeration is shown by name, and may have another name than the property with its number. */
static void extend_by(const struct property_item *item, void *context) {
  const struct extension *extension = context;
  const char *name = class_enum_property(extension->object, item->name);
  struct text text = {0};
  uint32_t dword = 0;
  uint64_t number = 0;
  bool is_number = property_item_ularge_integer(item, &number);
  if (property_item_dword(item, &dword)) {
    number = dword;
    is_number = true;
  }
  if (name != NULL && is_number)
    class_enum_text(extension->object, name, number, &text);
  else
    object_value_text(item, &text);
  name = name != NULL ? name : property_documented_name(item->name);
  struct member member = is_number
                             ? member_shown_as(member_number(name, number), name, text_get(&text))
                             : member_text(name, text_get(&text));
  object_list_extend(extension->list, extension->listed, &member);
  extension->list->failed = extension->list->failed || text.failed;
  text_free(&text);
}

void cmdlet_add_common_properties(struct cmdlet *cmdlet) {
  static const char *const words[] = {"Id", "OwnerNode"};
  static struct expression expression;
  struct scenario *scenario = cmdlet->scenario;
  struct extension extension = {scenario->pipeline.objects, NULL, CONTROL_OBJECT_INVALID};
  for (size_t i = 0; i < sizeof givers / sizeof givers[0]; i++)
    if (object_name_is(cmdlet->name, givers[i].cmdlet))
      extension.object = givers[i].object;
  for (size_t i = 0; extension.object != CONTROL_OBJECT_INVALID && i < extension.list->count; i++) {
    extension.listed = &extension.list->objects[i];
    const struct object_property *name = listed_object_find(extension.listed, "Name");
    if (name == NULL)
      continue;
    expression.object = (struct object_name){
        extension.object, extension.object == CONTROL_OBJECT_CLUSTER ? NULL : name->text};
    for (size_t k = 0; k < sizeof words / sizeof words[0]; k++) {
      expression.property = words[k];
      struct member member = member_text(words[k], word_of(scenario, cmdlet->cluster, &expression));
      if (member.text != NULL)
        object_list_extend(extension.list, extension.listed, &member);
    }
    (void)object_properties(scenario, cmdlet->cluster, &expression.object, false, extend_by,
                            &extension);
  }
}

/* --- of which objects --- */

struct reading_of {
  struct cmdlet *cmdlet;
  struct expression *expression;
};

/* One object's property; the cluster has no name here. */
static bool carry_out_on(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         void *context) {
  const struct reading_of *reading = context;
  struct expression *expression = reading->expression;
  expression->object.name = name;
  uint32_t status = carry_out(scenario, cluster, expression);
  if (status != WIN32_SUCCESS)
    cmdlet_error(reading->cmdlet, status, "The property '%s' of '%s' could not be %s.",
                 expression->property, name != NULL ? name : "the cluster",
                 expression->value_count > 0 ? "set" : "read");
  return true;
}

static bool count_one(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  (void)scenario;
  (void)cluster;
  (void)name;
  ++*(size_t *)context;
  return true;
}

static void print_count(struct cmdlet *cmdlet, DWORD objects) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  size_t count = 0;
  for (size_t i = 0; i < (names == NULL ? 1 : names->value_count); i++)
    listed_objects_each(cmdlet->scenario, cmdlet->cluster, objects,
                        names == NULL ? "*" : names->values[i], count_one, &count);
  text_format(&cmdlet->scenario->output, "%llu\n", (unsigned long long)count);
}

/* Every object that the command names, or all where it names none.  Only one can be written. */
static void carry_out_on_all(struct reading_of *reading, const struct words *words) {
  struct cmdlet *cmdlet = reading->cmdlet;
  struct scenario *scenario = cmdlet->scenario;
  const struct expression *expression = reading->expression;
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  bool one = names != NULL && names->value_count == 1 && !cmdlet_is_pattern(names, 0);
  if (expression->objects == 0) {
    (void)carry_out_on(scenario, cmdlet->cluster, NULL, reading);
    return;
  }
  if (expression->value_count > 0 && !one) {
    (void)misread(scenario, words, 0);
    return;
  }
  if (expression->value_count == 0 && object_name_is(expression->property, "Count")) {
    print_count(cmdlet, expression->objects);
    return;
  }
  if (names == NULL)
    listed_objects_each(scenario, cmdlet->cluster, expression->objects, "*", carry_out_on, reading);
  for (size_t i = 0; names != NULL && i < names->value_count; i++) {
    if (cmdlet_is_pattern(names, i))
      listed_objects_each(scenario, cmdlet->cluster, expression->objects, names->values[i],
                          carry_out_on, reading);
    else
      (void)carry_out_on(scenario, cmdlet->cluster, names->values[i], reading);
  }
}

bool cmdlet_property(struct scenario *scenario, const struct words *words) {
  static struct expression expression;
  struct cmdlet cmdlet;
  if (!parse(scenario, words, &expression))
    return false;
  if (cmdlet_begin(&cmdlet, scenario, &expression.command, false))
    carry_out_on_all(&(struct reading_of){&cmdlet, &expression}, words);
  return cmdlet_end(&cmdlet);
}
