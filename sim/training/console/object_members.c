#include "sim/training/console/object_members.h"
#include "sim/scenario/language/quoting.h"
#include "sim/training/console/argument_text.h"
#include "sim/training/console/cmdlet_results.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/object_arguments.h"
#include "sim/training/console/object_views.h"
#include "sim/training/console/result_objects.h"
#include "sim/training/console/typed_values.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Frees the line. */
static struct ps_value read_objects(struct console *console, struct text *line) {
  struct ps_value objects = line->failed ? ps_raise(console->heap, PS_ENDS_TEXT, "out of memory")
                                         : result_objects_read(console, text_get(line));
  text_free(line);
  return objects;
}

static bool is_current(const struct console *console, struct ps_value object) {
  return typed_value(object, OBJECT_ERA).integer == console->era;
}

/* --- cluster objects --- */

void object_write_getter(struct ps_value object, struct text *line) {
  const struct catalog_class *of = object_class_of(object);
  const char *side = typed_text(object, OBJECT_SIDE);
  bool is_cluster = of->piped == CONTROL_OBJECT_CLUSTER;
  text_add(line, of->getter);
  if (!is_cluster) {
    text_add(line, " ");
    quoting_add(line, typed_text(object, "Name"), QUOTE_PATTERN);
  }
  if (side[0] != '\0') {
    text_add(line, is_cluster ? " " : " -Cluster ");
    quoting_add(line, side, QUOTE_NAME);
  }
}

bool object_report_missing(struct console *console, struct ps_value object) {
  const struct catalog_class *of = object_class_of(object);
  struct world_line answer = {.ok = false};
  struct text line = {0};
  if (of == NULL || of->life != LIFE_CLUSTER_OBJECT || is_current(console, object))
    return false;
  object_write_getter(object, &line);
  if (!line.failed)
    console->host.read(console->host.context, text_get(&line), &answer);
  struct ps_value error = ps_item(typed_values_read(console->heap, &answer.typed.errors), 0);
  bool is_missing = strcmp(typed_text(error, "category"), "ObjectNotFound") == 0;
  if (is_missing)
    cmdlet_results_pass_errors(console, &answer);
  world_line_free(&answer);
  text_free(&line);
  return is_missing;
}

/* Returns false if the cluster does not tell.  Call world_line_free() in either case. */
static bool ask(struct console *console, struct ps_value object, const char *property,
                struct world_line *answer) {
  struct text line = {0};
  text_add(&line, "(");
  object_write_getter(object, &line);
  text_format(&line, ").%s", property);
  *answer = (struct world_line){.ok = false};
  if (!line.failed)
    console->host.read(console->host.context, text_get(&line), answer);
  text_free(&line);
  return answer->ok && !answer->refused;
}

static struct ps_value value_of_text(struct ps_heap *heap, const char *text) {
  char *end = NULL;
  int64_t integer = 0;
  struct ps_value value = ps_string(heap, text);
  if (strcmp(text, "True") == 0 || strcmp(text, "False") == 0)
    return ps_bool(text[0] == 'T');
  if (strcmp(text, "{}") == 0)
    return ps_array(heap);
  if (text[0] == '\0' || text[strspn(text, "0123456789.")] != '\0')
    return value;
  if (strchr(text, '.') == NULL && ps_to_integer(value, &integer))
    return ps_integer(integer);
  double real = strtod(text, &end);
  return *end == '\0' ? ps_double(real) : value;
}

/* The objects of lines such as "Size : 42".  A name that comes again begins the next object. */
static struct ps_value objects_of_list(struct ps_heap *heap, const char *type_name, char *lines) {
  struct ps_value objects = ps_array(heap), object = ps_null();
  for (char *line = lines, *end = NULL; line != NULL && (end = strchr(line, '\n')) != NULL;
       line = end + 1) {
    *end = '\0';
    char *colon = strstr(line, " :");
    if (colon == NULL)
      continue;
    line[strcspn(line, " ")] = '\0';
    if (object.type == PS_NULL || ps_get(object, line, &(struct ps_value){.type = PS_NULL})) {
      object = ps_object(heap, &(struct ps_description){.type_name = type_name});
      ps_append(heap, objects, object);
    }
    ps_put(heap, object, line, value_of_text(heap, colon + 2 + (colon[2] == ' ')));
  }
  return objects;
}

static struct ps_value volume_information(struct console *console, struct ps_value volume) {
  struct world_line volumes, partitions;
  struct ps_value objects = ps_null();
  bool is_known = ask(console, volume, "SharedVolumeInfo", &volumes);
  if (ask(console, volume, "SharedVolumeInfo.Partition", &partitions) && is_known) {
    struct ps_value parts = objects_of_list(
        console->heap, "Microsoft.FailoverClusters.PowerShell.ClusterDiskPartitionInfo",
        partitions.output.bytes);
    objects = objects_of_list(console->heap,
                              "Microsoft.FailoverClusters.PowerShell.ClusterSharedVolumeInfo",
                              volumes.output.bytes);
    for (size_t i = 0; i < ps_count(objects); i++) {
      struct ps_value one = ps_item(objects, i), part = ps_item(parts, i);
      ps_put(console->heap, one, "Partition", part);
      ps_rename(console->heap, one, typed_text(one, "FriendlyVolumeName"));
      ps_rename(console->heap, part, typed_text(part, "Name"));
    }
  }
  world_line_free(&volumes);
  world_line_free(&partitions);
  return objects;
}

/* PowerShell gives $null for a property that cannot be read. */
static struct ps_value read_from_cluster(struct console *console, struct ps_value object,
                                         const struct module_property *property) {
  struct world_line answer;
  struct ps_value raw = ps_null();
  if (strcmp(property->name, "SharedVolumeInfo") == 0)
    return volume_information(console, object);
  if (ask(console, object, property->name, &answer)) {
    struct ps_value typed = ps_item(typed_values_read(console->heap, &answer.typed.values), 0);
    if (answer.output.used > 0)
      answer.output.bytes[--answer.output.used] = '\0';
    if (!ps_get(typed, "Value", &raw))
      raw = strcmp(property->type, "System.Object") == 0
                ? value_of_text(console->heap, text_get(&answer.output))
                : ps_string(console->heap, text_get(&answer.output));
  }
  world_line_free(&answer);
  return cluster_value_as(console, property->type, raw, typed_text(object, OBJECT_SIDE));
}

/* The table of a resource has the mode that a disk is in now: Online(Maintenance). */
static void refresh_shown_state(struct console *console, struct ps_value resource) {
  struct text line = {0};
  object_write_getter(resource, &line);
  struct ps_value now = ps_item(read_objects(console, &line), 0);
  struct ps_value shown = typed_value(now, "State" SHOWN_SUFFIX);
  ps_put_column(console->heap, resource, "State" SHOWN_SUFFIX,
                shown.type != PS_NULL ? shown : typed_value(now, "State"));
}

/* ClusAPI has properties that the classes lack, or call differently: NodeDrainStatus. */
static bool read_unlisted(struct console *console, struct ps_value object, const char *name,
                          struct ps_value *value) {
  if (!argument_is_name(name))
    return false;
  *value = read_from_cluster(console, object,
                             &(struct module_property){.name = name, .type = "System.Object"});
  return value->type != PS_NULL;
}

/* --- objects of Hyper-V --- */

static struct ps_value with_id(struct ps_value objects, const char *id) {
  for (size_t i = 0; i < ps_count(objects); i++)
    if (strcmp(typed_text(ps_item(objects, i), "Id"), id) == 0)
      return ps_item(objects, i);
  return ps_null();
}

static bool outlasts_vm(const char *property) {
  static const char *const lasting[] = {"Name",
                                        "Id",
                                        "ComputerName",
                                        "Path",
                                        "ConfigurationLocation",
                                        "SnapshotFileLocation",
                                        "SmartPagingFilePath"};
  for (size_t i = 0; i < sizeof lasting / sizeof lasting[0]; i++)
    if (strcmp(property, lasting[i]) == 0)
      return true;
  return false;
}

/* A VM that is deleted, or whose host is off, keeps only its names and its folders. */
static void forget_vm(struct console *console, struct ps_value vm) {
  struct text line = {0};
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(vm, i)) != NULL; i++) {
    const char *name = ps_chars(entry->key);
    if (!outlasts_vm(name))
      (entry->is_column ? ps_put_column : ps_put)(console->heap, vm, name, ps_null());
  }
  text_format(&line, "Get-VMHost -ComputerName %s", AS_NAME(typed_text(vm, "ComputerName")));
  bool answers = ps_count(read_objects(console, &line)) > 0;
  ps_put(console->heap, vm, "IsDeleted", ps_bool(answers));
}

/* A VM is also found after it was renamed. */
static void refresh(struct console *console, struct ps_value object,
                    const struct catalog_class *of) {
  const char *id = typed_text(object, "Id");
  struct text line = {0};
  text_add(&line, of->getter);
  if (!catalog_class_has_keys(of))
    text_format(&line, " %s", AS_PATTERN(typed_text(object, "Name")));
  else
    object_write_keys(object, of, of->getter, &line);
  struct ps_value now = with_id(read_objects(console, &line), id);
  if (now.type == PS_NULL && !catalog_class_has_keys(of))
    now = with_id(result_objects_read(console, of->getter), id);
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(now, i)) != NULL; i++)
    (entry->is_column ? ps_put_column : ps_put)(console->heap, object, ps_chars(entry->key),
                                                entry->value);
  if (now.type == PS_NULL && !catalog_class_has_keys(of))
    forget_vm(console, object);
  else
    ps_put(console->heap, object, "IsDeleted", ps_bool(now.type == PS_NULL));
  ps_put_column(console->heap, object, OBJECT_ERA, ps_long(console->era));
}

/* Properties that other cmdlets read.  `name` is the property with the VM's name; without it, the
 * object's keys select the parts. */
static const struct {
  const char *class_name, *property, *getter, *name, *arguments;
  bool is_list;
} parts[] = {
    {"VirtualMachine", "NetworkAdapters", "Get-VMNetworkAdapter", "Name", "", true},
    {"VirtualMachine", "VMIntegrationService", "Get-VMIntegrationService", "Name", "", true},
    {"VirtualMachine", "HardDrives", "Get-VMHardDiskDrive", "Name", "", true},
    {"VirtualMachine", "DVDDrives", "Get-VMDvdDrive", "Name", "", true},
    {"VirtualMachine", "ComPort1", "Get-VMComPort", "Name", " -Number 1", false},
    {"VirtualMachine", "ComPort2", "Get-VMComPort", "Name", " -Number 2", false},
    {"VMNetworkAdapter", "VlanSetting", "Get-VMNetworkAdapterVlan", NULL, NULL, false},
    {"VMInternalNetworkAdapter", "VlanSetting", "Get-VMNetworkAdapterVlan", NULL, NULL, false},
    {"VMIdeController", "Drives", "Get-VMHardDiskDrive", NULL, NULL, true},
    {"VMIdeController", "Drives", "Get-VMDvdDrive", NULL, NULL, true},
    {"VMScsiController", "Drives", "Get-VMHardDiskDrive", NULL, NULL, true},
    {"VMScsiController", "Drives", "Get-VMDvdDrive", NULL, NULL, true},
    {"VMSnapshot", "HardDrives", "Get-VMHardDiskDrive", NULL, NULL, true},
    {"VMSnapshot", "DVDDrives", "Get-VMDvdDrive", NULL, NULL, true},
};

static bool read_part(struct console *console, struct ps_value object, const char *name,
                      struct ps_value *value) {
  *value = ps_null();
  for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
    if (!object_is(object, parts[i].class_name) || !object_name_is(name, parts[i].property))
      continue;
    struct text line = {0};
    text_add(&line, parts[i].getter);
    if (parts[i].name == NULL)
      object_write_keys(object, object_class_of(object), parts[i].getter, &line);
    else
      text_format(&line, " -VMName %s%s", AS_PATTERN(typed_text(object, parts[i].name)),
                  parts[i].arguments);
    struct ps_value objects = read_objects(console, &line);
    if (!parts[i].is_list) {
      *value = ps_item(objects, 0);
      return true;
    }
    *value = value->type == PS_NULL ? ps_array(console->heap) : *value;
    for (size_t k = 0; k < ps_count(objects); k++)
      ps_append(console->heap, *value, ps_item(objects, k));
  }
  return value->type != PS_NULL;
}

/* Properties that repeat others.  With `or_also`, the value is a list of those that are set. */
static const struct {
  const char *property, *source, *or_also;
} repeated[] = {
    {"VMName", "Name", NULL},
    {"VMId", "Id", NULL},
    {"CheckpointFileLocation", "SnapshotFileLocation", NULL},
    {"ParentCheckpointId", "ParentSnapshotId", NULL},
    {"ParentCheckpointName", "ParentSnapshotName", NULL},
    {"StatusDescriptions", "PrimaryStatusDescription", "SecondaryStatusDescription"},
    {"StatusDescription", "PrimaryStatusDescription", "SecondaryStatusDescription"},
    {"OperationalStatus", "PrimaryOperationalStatus", "SecondaryOperationalStatus"},
};

static bool read_repeated(struct ps_heap *heap, struct ps_value object, const char *name,
                          struct ps_value *value) {
  for (size_t i = 0; i < sizeof repeated / sizeof repeated[0]; i++) {
    bool is_of_vm = repeated[i].property[0] == 'V';
    if (!object_name_is(name, repeated[i].property) ||
        (is_of_vm && !object_is(object, "VirtualMachine")) ||
        !ps_get(object, repeated[i].source, value))
      continue;
    if (repeated[i].or_also == NULL)
      return true;
    const struct ps_value both[] = {*value, typed_value(object, repeated[i].or_also)};
    *value = ps_array(heap);
    for (size_t k = 0; k < 2 && both[k].type != PS_NULL; k++)
      ps_append(heap, *value, both[k]);
    return true;
  }
  return false;
}

/* --- any object --- */

/* An empty column shows that the property is not modelled, but a result that was computed from
 * $null would hide it. */
static void refuse(struct console *console, struct ps_value object, const char *name,
                   enum ps_reading reading) {
  char gap[QUOTED_SIZE];
  (void)snprintf(gap, sizeof gap, "%s.%s", catalog_short_name(ps_describe(object).type_name), name);
  console->host.note_gap(console->host.context, "property", gap);
  if (reading == PS_READ_FOR_VALUE)
    (void)ps_raise(console->heap, PS_ENDS_TEXT,
                   "these objects have no property '%s' in the simulator; | Format-List * lists "
                   "those that they have",
                   name);
}

static bool read_of_cluster_object(struct console *console, struct ps_value object,
                                   const struct module_property *property, bool by_name,
                                   struct ps_value *value) {
  *value = typed_value(object, property->name);
  if (strcmp(property->name, "Name") != 0 &&
      (value->type == PS_NULL || !is_current(console, object)))
    *value = read_from_cluster(console, object, property);
  if (by_name && value->type == PS_NULL && strcmp(property->name, "SharedVolumeInfo") == 0)
    console->host.note_gap(console->host.context, "value", "ClusterSharedVolume.SharedVolumeInfo");
  return true;
}

bool object_member_read(void *context, struct ps_value object, const char *name,
                        enum ps_reading reading, struct ps_value *value) {
  struct console *console = context;
  bool by_name = reading != PS_READ_FOR_VIEW;
  const struct catalog_class *known = object_class_of(object);
  enum object_life life = known != NULL ? known->life : LIFE_SNAPSHOT;
  if (life == LIFE_FOLLOWS && !is_current(console, object))
    refresh(console, object, known);
  /* The view reads Name before it looks for the text of State. */
  if (!by_name && object_is(object, "ClusterResource") && object_name_is(name, "Name") &&
      !is_current(console, object))
    refresh_shown_state(console, object);
  if (known != NULL && life != LIFE_CLUSTER_OBJECT &&
      (read_part(console, object, name, value) ||
       read_repeated(console->heap, object, name, value)))
    return true;
  if (life != LIFE_CLUSTER_OBJECT && ps_get(object, name, value))
    return true;
  struct module_class of = module_class_find(ps_describe(object).type_name);
  bool is_node_column = object_is(object, "ClusterSharedVolume") && object_name_is(name, "Node");
  const struct module_property *property =
      module_property_find(of, is_node_column ? "OwnerNode" : name);
  if (property != NULL && strncmp(property->known, "is:", 3) == 0) {
    *value = cluster_value_as(console, property->type,
                              ps_string(console->heap, property->known + 3), "");
    return true;
  }
  if (life == LIFE_CLUSTER_OBJECT && property != NULL && property->known[0] == '\0')
    return read_of_cluster_object(console, object, property, by_name, value);
  if (life == LIFE_CLUSTER_OBJECT && property == NULL)
    return read_unlisted(console, object, name, value);
  *value = ps_bool(false);
  if (property != NULL && strcmp(property->name, "IsDeleted") == 0)
    return true;
  *value = ps_null(); /* an answer leaves out what has no value */
  if (property != NULL && property->known[0] == '\0' && strstr(property->type, "Nullable") != NULL)
    return true;
  bool may_exist = of.count > 0 ? property != NULL
                                : !object_name_is(name, "Count") && !object_name_is(name, "Length");
  if (by_name && may_exist)
    refuse(console, object, name, reading);
  return false;
}

void object_members_complete(void *context, struct ps_value object) {
  struct console *console = context;
  const struct catalog_class *known = object_class_of(object);
  struct module_class of = module_class_find(known != NULL ? known->name : "");
  struct ps_value value = ps_null();
  for (size_t i = 0; i < of.count; i++)
    if (object_member_read(console, object, of.properties[i].name, PS_READ_FOR_VIEW, &value))
      ps_put(console->heap, object, of.properties[i].name, value);
}

struct ps_value object_member(struct console *console, struct ps_value object, const char *name) {
  struct ps_value value = ps_null();
  return ps_describe(object).type_name != NULL &&
                 object_member_read(console, object, name, PS_READ_FOR_VIEW, &value)
             ? value
             : typed_value(object, name);
}
