#include "sim/training/console/object_arguments.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/parameter_lookup.h"
#include "sim/training/console/argument_text.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/object_members.h"
#include "sim/training/console/typed_values.h"
#include <stdio.h>
#include <string.h>

bool selection_supplies(const struct selection *selection, const char *parameter) {
  for (const char *name = NULL; (name = string_list_next(&selection->supplied, name)) != NULL;)
    if (strcmp(name, parameter) == 0)
      return true;
  return false;
}

void selection_free(struct selection *selection) {
  text_free(&selection->before);
  text_free(&selection->arguments);
  string_list_free(&selection->supplied);
}

static void add_exactly(struct selection *selection, const char *cmdlet, const char *parameter,
                        struct ps_value value) {
  struct text text = {0};
  argument_print(value, &text);
  text_format(&selection->arguments, " -%s ", parameter);
  if (value.type == PS_INT || value.type == PS_LONG)
    text_add(&selection->arguments, text_get(&text));
  else
    quoting_add(&selection->arguments, text_get(&text),
                cmdlet_takes_patterns(cmdlet, parameter) ? QUOTE_PATTERN : QUOTE_NAME);
  string_list_add(&selection->supplied, parameter);
  selection->arguments.failed = selection->arguments.failed || text.failed;
  text_free(&text);
}

/* A key that the cmdlet lacks is passed too, so that it refuses the drive of a checkpoint. */
static void add_keys(struct selection *selection, struct ps_value object,
                     const struct catalog_class *of, const char *cmdlet) {
  for (const struct catalog_key *key = of->keys; key->parameter != NULL; key++) {
    struct ps_value value = key->property != NULL ? typed_value(object, key->property) : ps_null();
    if (key->property == NULL) {
      text_format(&selection->arguments, " %s%s%s", key->argument, key->constant != NULL ? " " : "",
                  key->constant != NULL ? key->constant : "");
      string_list_add(&selection->supplied, key->parameter);
    } else if (value.type == PS_STRING ? catalog_key_is_set(ps_chars(value))
                                       : value.type != PS_NULL) {
      add_exactly(selection, cmdlet, key->parameter, value);
    }
  }
}

void object_write_keys(struct ps_value object, const struct catalog_class *of, const char *cmdlet,
                       struct text *line) {
  struct selection selection = {.before = {0}};
  add_keys(&selection, object, of, cmdlet);
  text_add(line, text_get(&selection.arguments));
  line->failed = line->failed || selection.arguments.failed;
  selection_free(&selection);
}

/* Cmdlets that work on an object's relative. */
static const struct {
  const char *class_name, *cmdlets, *property;
} relatives[] = {
    {"ClusterResource", "Get-ClusterGroup Move-ClusterVirtualMachineRole", "OwnerGroup"},
    {"ClusterResource", "Get-ClusterNode", "OwnerNode"},
    {"ClusterGroup", "Get-ClusterNode", "OwnerNode"},
    {"ClusterParameter", "Set-ClusterParameter", "ClusterObject"},
};

static struct ps_value relative_of(struct console *console, const char *cmdlet,
                                   struct ps_value object) {
  for (size_t i = 0; i < sizeof relatives / sizeof relatives[0]; i++)
    if (object_is(object, relatives[i].class_name) &&
        name_pattern_matches_any(relatives[i].cmdlets, cmdlet))
      return object_member(console, object, relatives[i].property);
  if (strcmp(cmdlet, "Get-VM") == 0 && object_is(object, "ClusterResource") &&
      strcmp(typed_text(object_member(console, object, "ResourceType"), "Name"),
             "Virtual Machine Configuration") == 0)
    return object_member(console, object, "OwnerGroup");
  return object;
}

void object_note_gap(struct console *console, const char *cmdlet, struct ps_value object) {
  char gap[PS_MESSAGE_SIZE];
  (void)snprintf(gap, sizeof gap, "%s | %s", catalog_short_name(ps_type_name(object)), cmdlet);
  console->host.note_gap(console->host.context, "feature", gap);
}

/* An object that was read on one side of a partition is changed there, too. */
static void add_side(struct selection *selection, const char *cmdlet, struct ps_value object) {
  struct ps_value side = typed_value(object, OBJECT_SIDE);
  if (side.type != PS_NULL && parameter_exists(cmdlet, "Cluster") &&
      !selection_supplies(selection, "Cluster"))
    add_exactly(selection, cmdlet, "Cluster", side);
}

static bool select_named(struct console *console, struct selection *selection, const char *cmdlet,
                         struct ps_value object, const struct catalog_class *of) {
  bool has_parameters =
      of->life == LIFE_CLUSTER_OBJECT && name_pattern_matches_any("?et-ClusterParameter", cmdlet);
  bool is_cluster = of->piped == CONTROL_OBJECT_CLUSTER;
  bool is_piped = of->piping == PIPING_NAMES;
  const char *parameter = is_cluster || !is_piped ? NULL : parameter_for_objects(cmdlet, of->piped);
  /* The role of a VM may have another name than the VM. */
  if (is_piped && of->piped == PIPELINE_MACHINES && strstr(cmdlet, "-Cluster") != NULL)
    parameter = NULL;
  if (strcmp(cmdlet, of->getter) == 0 && !is_cluster)
    parameter = "Name";
  else if (of->piped == CONTROL_OBJECT_RESOURCE &&
           name_pattern_matches_any("Get-ClusterResource Get-ClusterSharedVolume", cmdlet))
    object_note_gap(console, cmdlet, object); /* Windows may not take one for the other */
  if (strcmp(cmdlet, "Get-VM") == 0 && of->piped == CONTROL_OBJECT_RESOURCE)
    parameter = "ClusterObject";
  if (parameter != NULL) {
    add_exactly(selection, cmdlet, parameter, typed_value(object, "Name"));
  } else if (is_cluster && strcmp(cmdlet, "Get-VM") == 0) {
    text_add(&selection->arguments, " -ClusterObject *");
  } else if (is_cluster && !has_parameters) {
    if (!parameter_exists(cmdlet, "Cluster") && !name_pattern_matches_any("*-Cluster", cmdlet))
      return false;
  } else if (has_parameters || (is_piped && cmdlet_takes_objects(cmdlet, of->piped))) {
    object_write_getter(object, &selection->before);
    text_add(&selection->before, " | ");
    return true;
  } else if (of->piped == CONTROL_OBJECT_RESOURCE_TYPE &&
             strcmp(cmdlet, "Get-ClusterResource") == 0) {
    text_format(&selection->before, "Get-ClusterResource | Where-Object ResourceType -eq %s | ",
                AS_NAME(typed_text(object, "Name")));
  } else if (of->life == LIFE_CLUSTER_OBJECT && strcmp(cmdlet, "Get-ClusterSharedVolume") == 0) {
    object_note_gap(console, cmdlet, object); /* it only selects the cluster */
  } else {
    return false;
  }
  add_side(selection, cmdlet, object);
  return true;
}

static bool select_disk(struct selection *selection, const char *cmdlet, struct ps_value object) {
  bool is_available = object_is(object, "ClusterDiskInfo") ||
                      (name_pattern_matches("*MSFT_Disk", ps_type_name(object)) &&
                       !ps_is_true(typed_value(object, "IsClustered")) &&
                       !ps_is_true(typed_value(object, "IsBoot")));
  if (!is_available || strcmp(cmdlet, "Add-ClusterDisk") != 0)
    return false;
  text_format(&selection->before, "Get-ClusterAvailableDisk | Where-Object Number -eq %lld | ",
              (long long)typed_value(object, "Number").integer);
  return true;
}

bool object_select(struct console *console, const char *cmdlet, struct ps_value object,
                   struct selection *selection) {
  const char *first = parameter_at_position(cmdlet, 0);
  if (object.type != PS_OBJECT) {
    if (first == NULL || object.type == PS_TABLE)
      return false;
    text_format(&selection->arguments, " -%s ", first);
    string_list_add(&selection->supplied, first);
    return argument_write(object, false, &selection->arguments) == NULL;
  }
  struct ps_value meant = relative_of(console, cmdlet, object);
  if (object_is(object, "ClusterParameter"))
    add_exactly(selection, cmdlet, "Name", typed_value(object, "Name"));
  const struct catalog_class *of = object_class_of(meant);
  if (of != NULL && !catalog_class_has_keys(of))
    return select_named(console, selection, cmdlet, meant, of);
  /* The ObjectId of a storage object also finds it if another computer has returned it. */
  if (of != NULL || typed_value(meant, "ObjectId").type == PS_STRING)
    of = catalog_class_taken_by(ps_type_name(meant), cmdlet);
  if (of == NULL)
    return select_disk(selection, cmdlet, meant);
  add_keys(selection, meant, of, cmdlet);
  return true;
}
