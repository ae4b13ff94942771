#include "sim/training/console/result_objects.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/object_views.h"
#include "sim/training/console/typed_values.h"
#include <stdio.h>
#include <string.h>

enum { TYPE_NAME_SIZE = 160 };

/* --- classes --- */

/* What another computer has returned is only data. */
const struct catalog_class *object_class_of(struct ps_value object) {
  const char *type_name = ps_describe(object).type_name;
  return type_name == NULL || strncmp(type_name, "Deserialized.", strlen("Deserialized.")) == 0
             ? NULL
             : catalog_class_find(type_name);
}

bool object_is(struct ps_value object, const char *class_name) {
  const char *type_name = ps_describe(object).type_name;
  return type_name != NULL && strcmp(catalog_short_name(type_name), class_name) == 0;
}

static struct module_class full_name_of(const char *output, char type_name[TYPE_NAME_SIZE]) {
  struct module_class found = module_class_find(output);
  if (found.count > 0 && strchr(output, '.') == NULL)
    (void)snprintf(type_name, TYPE_NAME_SIZE, "%s.%s", found.properties->name_space, output);
  else
    (void)snprintf(type_name, TYPE_NAME_SIZE, "%s", output);
  return found;
}

/* --- values --- */

static void stamp(struct console *console, struct ps_value object, const char *side) {
  ps_put_column(console->heap, object, OBJECT_ERA, ps_long(console->era));
  if (side[0] != '\0')
    ps_put_column(console->heap, object, OBJECT_SIDE, ps_string(console->heap, side));
}

struct ps_value cluster_object_named(struct console *console, const char *class_name,
                                     const char *name, const char *side) {
  const struct catalog_class *of = catalog_class_find(class_name);
  char type_name[TYPE_NAME_SIZE];
  if (of == NULL || of->life != LIFE_CLUSTER_OBJECT || name[0] == '\0')
    return ps_null();
  (void)full_name_of(of->name, type_name);
  struct ps_value object = ps_object(
      console->heap, &(struct ps_description){.type_name = type_name,
                                              .identity = name,
                                              .text = name,
                                              .view = module_view_find(class_name)->columns});
  ps_put(console->heap, object, "Name", ps_string(console->heap, name));
  stamp(console, object, side);
  return object;
}

/* Windows shows these enumerations as lists of their bits: "Quorum, BroadcastDelete". */
static struct ps_value named_bits(struct ps_heap *heap, const struct ps_enumeration *enumeration,
                                  int64_t number) {
  const char *type = enumeration->type_name;
  bool are_flags = name_pattern_matches("*StatusInformation", type) ||
                   name_pattern_matches("*Characteristics", type) ||
                   name_pattern_matches("*Reasons", type);
  uint64_t bits = (uint64_t)number;
  if (!are_flags || number < 0 || (bits & (bits - 1)) == 0)
    return ps_enum(enumeration, number);
  struct text names = {0};
  for (uint64_t bit = 1; bit <= bits; bit <<= 1)
    if ((bits & bit) != 0) {
      text_add(&names, names.used > 0 ? ", " : "");
      ps_print(ps_enum(enumeration, (int64_t)bit), &names);
    }
  struct ps_value value = ps_string(heap, text_get(&names));
  text_free(&names);
  return value;
}

static struct ps_value item_as(struct console *console, const char *type, struct ps_value raw,
                               const char *side) {
  int64_t number = 0;
  if (strcmp(type, "System.String") == 0 || raw.type == PS_NULL)
    return raw.type == PS_NULL ? raw : ps_to_string(console->heap, raw);
  if (strcmp(type, "System.DateTime") == 0)
    return raw.type == PS_SPAN ? ps_date(raw.integer) : raw;
  bool is_number = (raw.type != PS_STRING || ps_chars(raw)[0] != '\0') && raw.type != PS_SPAN &&
                   ps_to_integer(raw, &number);
  if (strcmp(type, "System.Boolean") == 0)
    return ps_bool(is_number ? number != 0 : object_name_is(ps_chars(raw), "True"));
  if (strstr(type, "Int32") != NULL || strstr(type, "Int64") != NULL)
    return !is_number ? raw : strstr(type, "64") != NULL ? ps_long(number) : ps_integer(number);
  if (strncmp(type, "System.", strlen("System.")) == 0)
    return raw;
  if (catalog_class_find(type) != NULL && catalog_class_find(type)->life == LIFE_CLUSTER_OBJECT)
    return cluster_object_named(console, type, ps_chars(raw), side);
  const struct ps_enumeration *enumeration = module_enumeration_find(type);
  if (enumeration == NULL)
    return raw;
  char name[TYPE_NAME_SIZE]; /* a table adds the mode of a disk: Online(Maintenance) */
  (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(ps_chars(raw), "("), ps_chars(raw));
  struct ps_value named = ps_enum_named(enumeration, name);
  return named.type != PS_NULL ? named
         : is_number           ? named_bits(console->heap, enumeration, number)
                               : raw;
}

/* A list that was returned as it is printed: {a, b}. */
static struct ps_value items_of(struct ps_heap *heap, struct ps_value raw) {
  const char *at = ps_chars(raw);
  size_t length = strlen(at);
  if (length < 2 || at[0] != '{' || at[length - 1] != '}')
    return raw;
  struct ps_value items = ps_array(heap);
  struct text item = {0};
  for (const char *end = at++ + length - 1; at < end;) {
    const char *comma = strstr(at, ", ");
    text_clear(&item);
    text_add_n(&item, at, (size_t)((comma != NULL ? comma : end) - at));
    ps_append(heap, items, ps_string(heap, text_get(&item)));
    at = comma != NULL ? comma + 2 : end;
  }
  text_free(&item);
  return items;
}

struct ps_value cluster_value_as(struct console *console, const char *type, struct ps_value raw,
                                 const char *side) {
  const char *inner = strrchr(type, '<');
  char item_type[TYPE_NAME_SIZE];
  inner = inner != NULL ? inner + 1 : type;
  size_t length = strcspn(inner, "[>");
  if (length >= sizeof item_type)
    return raw;
  memcpy(item_type, inner, length);
  item_type[length] = '\0';
  bool is_any = strcmp(type, "System.Object") == 0;
  bool is_list = strchr(type, '[') != NULL || strstr(type, ".Collections.") != NULL;
  if (raw.type == PS_NULL || (is_any ? raw.type != PS_ARRAY : !is_list))
    return item_as(console, item_type, raw, side);
  struct ps_value items = items_of(console->heap, raw);
  struct ps_value list = is_any ? ps_string_collection(console->heap) : ps_array(console->heap);
  for (size_t i = 0; i < ps_count(items); i++)
    ps_append(console->heap, list, item_as(console, item_type, ps_item(items, i), side));
  return list;
}

/* --- objects --- */

static bool names_a_date(const char *name) {
  return strcmp(name, "ElapsedTime") != 0 &&
         (strstr(name, "Time") != NULL || strstr(name, "Date") != NULL);
}

/* Members that the modules' classes have under another name. */
static const struct {
  const char *class_name, *member, *property;
} renamed[] = {{"ClusterParameter", "Type", "ParameterType"},
               {"ClusterSharedVolume", "Node", "OwnerNode"},
               {"EventLogRecord", "Time", "TimeCreated"}};

static struct ps_value event_properties(struct ps_heap *heap, struct ps_value texts) {
  struct ps_value properties = ps_array(heap);
  for (size_t i = 0; i < ps_count(texts); i++) {
    struct ps_value property = ps_object(
        heap,
        &(struct ps_description){.type_name = "System.Diagnostics.Eventing.Reader.EventProperty"});
    ps_put(heap, property, "Value", ps_item(texts, i));
    ps_append(heap, properties, property);
  }
  return properties;
}

static void put_member(struct console *console, struct ps_value object, struct module_class of,
                       const char *name, struct ps_value raw, const char *side) {
  const struct module_property *property = module_property_find(of, name);
  struct ps_value number = ps_null();
  if (object_is(object, "VMFirmware") && strcmp(name, "BootOrder") == 0)
    return; /* the answer has keys, and not the devices */
  if (property != NULL)
    ps_put(console->heap, object, name, cluster_value_as(console, property->type, raw, side));
  else if (object_is(object, "EventLogRecord") && raw.type == PS_ARRAY)
    ps_put_column(console->heap, object, name, event_properties(console->heap, raw));
  else if (of.count > 0 || strcmp(name, "HasUserData") == 0)
    ps_put_column(console->heap, object, name, raw);
  else if (name_pattern_matches("*Latency", name) &&
           ps_try_number(raw, &number)) /* of Storage QoS */
    ps_put(console->heap, object, name, number);
  else
    ps_put(console->heap, object, name,
           raw.type == PS_SPAN && names_a_date(name) ? ps_date(raw.integer) : raw);
}

static void put_members(struct console *console, struct ps_value object, struct module_class of,
                        struct ps_value row, const struct object_source *source) {
  const char *class_name = catalog_short_name(ps_describe(object).type_name);
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(row, i)) != NULL; i++) {
    const char *name = ps_chars(entry->key), *property = NULL;
    for (size_t k = 0; k < sizeof renamed / sizeof renamed[0]; k++)
      if (strcmp(name, renamed[k].member) == 0 && strcmp(class_name, renamed[k].class_name) == 0)
        property = renamed[k].property;
    if (property != NULL)
      ps_put_column(console->heap, object, name, entry->value);
    put_member(console, object, of, property != NULL ? property : name, entry->value, source->side);
  }
  if (source->subject.type != PS_NULL && module_property_find(of, "ClusterObject") != NULL)
    ps_put(console->heap, object, "ClusterObject", source->subject);
}

/* A migration is a VM's secondary status. */
static void put_vm_status(struct console *console, struct ps_value vm) {
  struct ps_heap *heap = console->heap;
  struct ps_value status = typed_value(vm, "Status");
  bool migrates = strncmp(ps_chars(status), "Migrating", strlen("Migrating")) == 0;
  ps_put(heap, vm, "PrimaryStatusDescription",
         migrates ? ps_string(heap, "Operating normally") : status);
  ps_put(heap, vm, "SecondaryStatusDescription", migrates ? status : ps_null());
  ps_put(heap, vm, "SecondaryOperationalStatus",
         item_as(console, "VMOperationalStatus",
                 ps_string(heap, migrates ? "MigratingVirtualMachine" : NULL), ""));
}

/* Leaves `text` empty for an object whose text is the name of its type. */
static void write_text(const char *type_name, struct ps_value row, struct text *text) {
  const char *class_name = catalog_short_name(type_name), *name = typed_text(row, "Name");
  if (strcmp(class_name, "VMSwitch") == 0)
    text_format(text, "VMSwitch (Name = '%s') [Id = '%s']", name, typed_text(row, "Id"));
  else if (strcmp(class_name, "VMNetworkAdapter") == 0)
    text_format(text, "VMNetworkAdapter (Name = '%s', VMName = '%s') [VMId = '%s']", name,
                typed_text(row, "VMName"), typed_text(row, "VMId"));
  else if (strcmp(class_name, "VMHost") == 0 || strcmp(class_name, "ServiceController") == 0 ||
           strcmp(class_name, "VMInternalNetworkAdapter") == 0)
    text_add(text, name);
  else
    text_add(text, typed_text(row, "FullName"));
}

/* One of the answer's `types`. */
struct result_class {
  char type_name[TYPE_NAME_SIZE];
  struct module_class properties;
  const struct catalog_class *known;
  struct text view;
  bool is_list;
  struct ps_value session; /* becomes PSComputerName, unless it is $null */
};

static struct ps_value session_of(const char *class_name, const struct object_source *source) {
  return name_pattern_matches_any("*/Storage/* *MSFT_NetIPAddress *MSFT_StorageQoS*", class_name)
             ? source->session
             : ps_null();
}

static void read_class(struct ps_value type, const struct object_source *source,
                       struct result_class *of) {
  const char *name = typed_text(type, "class");
  of->properties = full_name_of(
      name[0] != '\0' ? name : "System.Management.Automation.PSCustomObject", of->type_name);
  of->known = catalog_class_find(of->type_name);
  text_clear(&of->view);
  of->is_list = object_view_write(type, source->names_one_host, &of->view);
  of->session = session_of(name, source);
  if (of->session.type != PS_NULL && !of->is_list)
    text_add(&of->view, ",PSComputerName");
  if (strstr(name, "EventLogRecord") != NULL)
    text_add(&of->view, "TimeCreated,>Id,LevelDisplayName,Message");
}

/* A string or a truth value is the first member of its object. */
static bool is_plain_value(const struct result_class *of) {
  return strcmp(of->type_name, "System.String") == 0 ||
         strcmp(of->type_name, "System.Boolean") == 0;
}

static struct ps_value make(struct console *console, const struct object_source *source,
                            struct ps_value row, const struct result_class *of) {
  enum object_life life = of->known != NULL ? of->known->life : LIFE_SNAPSHOT;
  const char *name = typed_text(row, "Name"), *id = typed_text(row, "Id");
  bool is_named = life != LIFE_SNAPSHOT && !catalog_class_has_keys(of->known);
  struct text text = {0};
  write_text(of->type_name, row, &text);
  struct ps_description description = {.type_name = of->type_name,
                                       .identity = is_named               ? name
                                                   : life == LIFE_FOLLOWS ? id
                                                                          : NULL,
                                       .text = is_named        ? name
                                               : text.used > 0 ? text_get(&text)
                                                               : NULL,
                                       .view = of->view.used > 0 ? text_get(&of->view) : NULL,
                                       .view_is_list = of->is_list};
  struct ps_value object = ps_object(console->heap, &description);
  text_free(&text);
  put_members(console, object, of->properties, row, source);
  if (of->session.type != PS_NULL)
    ps_put(console->heap, object, "PSComputerName", of->session);
  /* The modules return one report, whose Incompatibilities are these objects. */
  if (object_is(object, "VMCompatibilityError"))
    ps_put_column(console->heap, object, "Incompatibilities", object);
  if (object_is(object, "VirtualMachine"))
    put_vm_status(console, object);
  if (life != LIFE_SNAPSHOT)
    stamp(console, object, source->side);
  return object;
}

bool result_objects_are_printed(struct console *console, const struct object_source *source,
                                const struct world_line *answer) {
  struct ps_value types = typed_values_read(console->heap, &answer->typed.types);
  for (size_t i = 0; i < ps_count(types); i++) {
    struct ps_value type = ps_item(types, i);
    const char *name = typed_text(type, "class");
    if (ps_is_true(typed_value(type, "failed")) || session_of(name, source).type != PS_NULL ||
        strcmp(name, "ClusterSharedVolume") == 0 || /* they are sorted */
        !object_view_is_printed(type, source->names_one_host))
      return false;
  }
  return true;
}

struct ps_value result_objects_make(struct console *console, const struct object_source *source,
                                    const struct world_line *answer) {
  struct ps_value rows = typed_values_read(console->heap, &answer->typed.values);
  struct ps_value types = typed_values_read(console->heap, &answer->typed.types);
  struct ps_value cells = typed_values_read(console->heap, &answer->typed.objects);
  struct ps_value objects = ps_array(console->heap);
  struct result_class of = {.known = NULL};
  if (ps_count(cells) != ps_count(rows))
    cells = ps_null();
  for (size_t k = 0; k < ps_count(types); k++) {
    struct ps_value type = ps_item(types, k), next = typed_value(ps_item(types, k + 1), "first");
    size_t end = next.type != PS_NULL && (size_t)next.integer < ps_count(rows)
                     ? (size_t)next.integer
                     : ps_count(rows);
    if (ps_is_true(typed_value(type, "failed")))
      continue;
    read_class(type, source, &of);
    for (size_t i = (size_t)typed_value(type, "first").integer; i < end; i++) {
      const struct ps_entry *first = ps_entry_at(ps_item(rows, i), 0);
      struct ps_value object = is_plain_value(&of) && first != NULL
                                   ? first->value
                                   : make(console, source, ps_item(rows, i), &of);
      object_view_put_cells(console->heap, object, ps_item(cells, i));
      ps_append(console->heap, objects, object);
    }
  }
  if (of.view.failed)
    (void)ps_raise(console->heap, PS_ENDS_TEXT, "out of memory");
  text_free(&of.view);
  return objects;
}

struct ps_value result_objects_read(struct console *console, const char *line) {
  struct world_line answer = {.ok = false};
  console->host.read(console->host.context, line, &answer);
  struct ps_value objects =
      answer.ok && !answer.refused
          ? result_objects_make(console, &(struct object_source){.side = ""}, &answer)
          : ps_null();
  world_line_free(&answer);
  return objects;
}
