#include "sim/training/console/cmdlet_binding.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/parameter_lookup.h"
#include "sim/text/characters.h"
#include "sim/training/console/argument_text.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/language/ps_operators.h"
#include "sim/training/console/object_arguments.h"
#include "sim/training/console/object_members.h"
#include "sim/training/console/remote_block.h"
#include "sim/training/console/typed_values.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* A longer list of names is spread over several lines, so that it can have any length. */
enum { LISTED_MAX = 16 };

__attribute__((format(printf, 3, 4))) static bool fail(struct console *console, enum ps_reach reach,
                                                       const char *format, ...) {
  char message[PS_MESSAGE_SIZE];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(message, sizeof message, format, arguments);
  va_end(arguments);
  ps_fail(console->language, reach, message);
  return false;
}

static bool holds_objects(struct ps_value value) {
  return ps_describe(ps_item(value, 0)).type_name != NULL;
}

static struct bound_argument *find(struct binding *binding, const char *name) {
  const char *first = parameter_at_position(binding->cmdlet, 0);
  struct bound_argument *unnamed = NULL;
  for (size_t i = binding->count; i-- > 0;) {
    struct bound_argument *argument = &binding->arguments[i];
    if (argument->name != NULL && strcmp(argument->name, name) == 0)
      return argument;
    unnamed = argument->name == NULL ? argument : unnamed;
  }
  return first != NULL && strcmp(first, name) == 0 && binding->targets.type == PS_NULL ? unnamed
                                                                                       : NULL;
}

const struct bound_argument *binding_argument(const struct binding *binding, const char *name) {
  struct binding copy = *binding;
  const struct bound_argument *found = find(&copy, name);
  return found == NULL ? NULL : &binding->arguments[found - copy.arguments];
}

static void remove_argument(struct binding *binding, struct bound_argument *argument) {
  size_t behind = (size_t)(binding->arguments + --binding->count - argument);
  memmove(argument, argument + 1, behind * sizeof *argument);
}

static struct bound_argument *find_typed(struct binding *binding, const char *name) {
  for (size_t i = 0; i < binding->count; i++)
    if (binding->arguments[i].name != NULL && object_name_is(binding->arguments[i].name, name))
      return &binding->arguments[i];
  return NULL;
}

struct ps_value binding_take(struct binding *binding, const char *name) {
  struct bound_argument *argument = find_typed(binding, name);
  struct ps_value value = argument != NULL ? argument->value : ps_null();
  if (argument != NULL)
    remove_argument(binding, argument);
  return value;
}

/* An unknown parameter has taken the next argument, which gets its position back. */
bool binding_take_switch(struct binding *binding, const char *name) {
  struct bound_argument *argument = find_typed(binding, name);
  if (argument == NULL)
    return false;
  bool is_on = argument->value.type != PS_BOOL || ps_is_true(argument->value);
  if (argument->is_switch || argument->value.type == PS_BOOL)
    remove_argument(binding, argument);
  else
    argument->name = NULL;
  return is_on;
}

/* --- the parameters that the console carries out --- */

static bool can_ask(const char *cmdlet) {
  const struct module_cmdlet *known = module_cmdlet_find(cmdlet);
  return (known != NULL && known->has_what_if) || parameter_exists(cmdlet, "Confirm") ||
         parameter_lookup(cmdlet, "WhatIf").name != NULL;
}

/* Nobody is asked for -Confirm, as with the cmdlets that have it in the scenario language. */
static bool take_own_switch(struct binding *binding, const char *name, bool is_listed, bool is_on) {
  bool ignored = false;
  const struct {
    const char *name, *alias;
    bool *value;
  } switches[] = {{"WhatIf", "wi", &binding->what_if},
                  {"Confirm", "cf", &ignored},
                  {"AsJob", "AsJob", &ignored},
                  {"Passthru", "Passthru", &binding->passes_through}};
  for (size_t i = 0; i < sizeof switches / sizeof switches[0]; i++)
    if ((object_name_is(name, switches[i].name) || object_name_is(name, switches[i].alias)) &&
        (is_listed || can_ask(binding->cmdlet))) {
      *switches[i].value = is_on;
      binding->is_as_typed = false;
      return true;
    }
  return false;
}

/* Such a cmdlet of the scenario language returns the part of the VM that it has changed. */
static bool passes_vm(const char *cmdlet, const char *parameter) {
  const struct module_cmdlet *known =
      object_name_is(parameter, "Passthru") ? module_cmdlet_find(cmdlet) : NULL;
  return known != NULL && strcmp(known->output, "VirtualMachine") == 0;
}

/* As in the modules, these have no effect. */
static bool is_of_connection(const char *name) {
  return utf8_is_listed(name, "Credential DestinationCredential ThrottleLimit");
}

/* The scenario language writes truths as 0 and 1, and dates in its own way. */
static bool is_free_text(const char *name) {
  return utf8_is_listed(name, "Notes Description SnapshotName");
}

static void note_common_parameter(struct binding *binding, const struct bound_argument *argument) {
  if (strcmp(argument->name, "OutVariable") == 0)
    binding->out_variable = argument->value;
  if (strcmp(argument->name, "ErrorVariable") == 0) {
    binding->error_variable = argument->value;
    binding->is_as_typed = false; /* the typed -ErrorAction might hide the errors from it */
  }
  if (strcmp(argument->name, "WarningAction") == 0)
    binding->hides_warnings =
        argument->value.type == PS_INT
            ? argument->value.integer != 2
            : utf8_is_listed(ps_chars(argument->value), "SilentlyContinue Ignore");
}

/* --- arguments with a name --- */

static bool takes_objects(struct parameter_facts facts, const struct bound_argument *argument) {
  if (!facts.modelled || facts.name == NULL)
    return object_name_is(argument->name, "InputObject") || holds_objects(argument->value);
  /* In the scenario language, -VMNetworkAdapter and its like take an ID. */
  return holds_objects(argument->value) &&
         (strcmp(facts.name, "StorageObject") == 0 ||
          (strncmp(facts.name, "VM", 2) == 0 && strstr(facts.name, "Name") == NULL));
}

/* Moves `at` to the last of the request's arguments that it has used. */
static void take_named(struct console *console, const struct ps_request *request, size_t *at,
                       struct binding *binding) {
  const struct ps_argument *typed = &request->arguments[*at];
  bool value_follows = *at + 1 < request->argument_count && typed[1].name == NULL;
  struct ps_value value = typed->has_value || !value_follows ? typed->value : typed[1].value;
  /* This is a parameter of its own, and not the beginning of -VMName. */
  bool is_whole = object_name_is(typed->name, "VM") && holds_objects(value);
  struct parameter_facts facts = is_whole ? (struct parameter_facts){.name = NULL}
                                          : parameter_lookup(binding->cmdlet, typed->name);
  struct bound_argument argument = {.name = facts.name != NULL ? facts.name : typed->name,
                                    .value = typed->value};
  bool is_on = !typed->has_value || ps_is_true(typed->value);
  if ((!facts.modelled || passes_vm(binding->cmdlet, argument.name)) &&
      take_own_switch(binding, argument.name, facts.name != NULL, is_on))
    return;
  argument.is_switch = facts.flag || (!typed->has_value && !value_follows);
  if (facts.flag && typed->has_value)
    binding->is_as_typed = false; /* a scenario takes only $true and $false there */
  if (facts.flag && !is_on)
    return;
  if (!argument.is_switch && !typed->has_value)
    argument.value = request->arguments[++*at].value;
  if (facts.name != NULL && !facts.modelled && is_of_connection(facts.name)) {
    binding->is_as_typed = false;
    return;
  }
  if (is_free_text(argument.name) &&
      (argument.value.type == PS_BOOL || argument.value.type == PS_DATE))
    argument.value = ps_to_string(console->heap, argument.value);
  argument.selects = !argument.is_switch && takes_objects(facts, &argument);
  note_common_parameter(binding, &argument);
  binding->arguments[binding->count++] = argument;
}

/* --- the targets --- */

static bool is_selectable(struct console *console, const char *cmdlet, struct ps_value object) {
  struct selection selection = {.before = {0}};
  bool is_taken = object_select(console, cmdlet, object, &selection);
  selection_free(&selection);
  return is_taken;
}

/* Piped nodes are one list for Test-Cluster, and not one run each. */
static bool join_piped_nodes(const struct ps_request *request, struct binding *binding) {
  const char *parameter = parameter_for_objects(binding->cmdlet, CONTROL_OBJECT_NODE);
  if (ps_count(request->input) < 2 || !object_is(ps_item(request->input, 0), "ClusterNode") ||
      parameter == NULL || !parameter_lookup(binding->cmdlet, parameter).takes_several)
    return false;
  binding->arguments[binding->count++] =
      (struct bound_argument){.name = parameter, .value = request->input};
  return true;
}

static struct bound_argument *argument_with_targets(struct console *console,
                                                    struct binding *binding) {
  for (size_t i = 0; i < binding->count; i++)
    if (binding->arguments[i].selects)
      return &binding->arguments[i];
  const char *parameter = parameter_at_position(binding->cmdlet, 0);
  struct bound_argument *first = parameter == NULL ? NULL : find(binding, parameter);
  if (parameter == NULL && binding->count > 0 && binding->arguments[0].name == NULL)
    first = &binding->arguments[0];
  if (first == NULL)
    return NULL;
  bool is_long = ps_count(first->value) > LISTED_MAX && parameter != NULL &&
                 parameter_lookup(binding->cmdlet, parameter).takes_several &&
                 strcmp(parameter, "Node") != 0;
  if (!holds_objects(first->value))
    return is_long ? first : NULL;
  return (first->name == NULL || is_long) &&
                 is_selectable(console, binding->cmdlet, ps_item(first->value, 0))
             ? first
             : NULL;
}

static bool find_targets(struct console *console, const struct ps_request *request,
                         struct binding *binding) {
  if (request->is_piped) {
    binding->is_as_typed = false;
    binding->targets = join_piped_nodes(request, binding) ? ps_null() : request->input;
    return true;
  }
  struct bound_argument *argument = argument_with_targets(console, binding);
  if (argument == NULL)
    return true;
  if (ps_count(argument->value) == 0)
    return fail(console, PS_ENDS_STATEMENT, "-%s: the argument is null or empty", argument->name);
  binding->targets = argument->value;
  binding->is_as_typed = false;
  remove_argument(binding, argument);
  return true;
}

/* Start-Sleep of the scenario language takes whole numbers. */
static void convert_fraction(struct binding *binding) {
  struct bound_argument *seconds = find(binding, "Seconds");
  int64_t milliseconds = 0;
  if (seconds == NULL || seconds->value.type != PS_DOUBLE ||
      !ps_to_integer(ps_double(seconds->value.real * 1000), &milliseconds))
    return;
  *seconds = (struct bound_argument){.name = "Milliseconds", .value = ps_long(milliseconds)};
  binding->is_as_typed = false;
}

/* The class of the objects whose names the parameter takes, or NULL. */
static const struct catalog_class *class_named_by(const char *cmdlet, const char *parameter) {
  const struct catalog_class *found = NULL;
  for (const struct catalog_class *of = catalog_classes; of->name != NULL; of++) {
    if (catalog_class_has_keys(of))
      continue;
    if (strcmp(of->getter, cmdlet) == 0 && strcmp(parameter, "Name") == 0)
      return of;
    const char *taker =
        of->piping == PIPING_NAMES ? parameter_for_objects(cmdlet, of->piped) : NULL;
    if (found == NULL && taker != NULL && strcmp(taker, parameter) == 0)
      found = of;
  }
  return found;
}

static bool has_range(struct ps_value name) {
  return strchr(ps_chars(name), '[') != NULL && strchr(ps_chars(name), '`') == NULL;
}

/* Appends the object of this name, or else those that match it.  Returns false if there is none. */
static bool append_matching(struct ps_heap *heap, struct ps_value all, struct ps_value pattern,
                            struct ps_value found) {
  size_t before = ps_count(found);
  for (size_t i = 0; i < ps_count(all); i++)
    if (object_name_is(ps_chars(pattern), typed_text(ps_item(all, i), "Name")))
      ps_append(heap, found, ps_item(all, i));
  bool is_name = ps_count(found) > before;
  for (size_t i = 0; !is_name && i < ps_count(all); i++)
    if (ps_is_like(heap, typed_value(ps_item(all, i), "Name"), pattern))
      ps_append(heap, found, ps_item(all, i));
  return ps_count(found) > before;
}

/* The scenario language has no wildcard [12], so such patterns become the objects that match.  One
 * that matches nothing is an error, except for a cmdlet that lists objects. */
static void expand_ranges(struct console *console, struct binding *binding,
                          struct bound_argument *argument) {
  const char *name =
      argument->name != NULL ? argument->name : parameter_at_position(binding->cmdlet, 0);
  size_t first = 0;
  while (first < ps_count(argument->value) && !has_range(ps_item(argument->value, first)))
    first++;
  if (first == ps_count(argument->value) || name == NULL ||
      !cmdlet_takes_patterns(binding->cmdlet, name) ||
      (argument->name == NULL && argument != find(binding, name)))
    return;
  const struct catalog_class *of = class_named_by(binding->cmdlet, name);
  struct ps_value all = of != NULL ? result_objects_read(console, of->getter) : ps_null();
  struct ps_value found = ps_array(console->heap);
  if (all.type == PS_NULL)
    return;
  for (size_t i = 0; i < ps_count(argument->value); i++) {
    struct ps_value item = ps_item(argument->value, i);
    if (!has_range(item) || (!append_matching(console->heap, all, item, found) &&
                             strcmp(of->getter, binding->cmdlet) != 0))
      ps_append(console->heap, found, item);
  }
  argument->value = found;
  binding->is_as_typed = false;
  binding->finds_nothing = binding->finds_nothing || ps_count(found) == 0;
}

/* In a list for a storage cmdlet, $null matches no object, and the other values still count. */
static void drop_nulls(struct console *console, struct binding *binding,
                       struct bound_argument *argument) {
  if (argument->value.type != PS_ARRAY || !parameter_exists(binding->cmdlet, "StorageObject"))
    return;
  struct ps_value kept = ps_array(console->heap);
  for (size_t i = 0; i < ps_count(argument->value); i++)
    if (ps_item(argument->value, i).type != PS_NULL)
      ps_append(console->heap, kept, ps_item(argument->value, i));
  binding->is_as_typed = binding->is_as_typed && ps_count(kept) == ps_count(argument->value);
  argument->value = kept;
}

/* The scenario language takes these arguments, but does not do what PowerShell does with them. */
static bool is_supported(struct console *console, const char *cmdlet,
                         const struct bound_argument *argument) {
  const char *name = argument->name != NULL ? argument->name : parameter_at_position(cmdlet, 0);
  if (name == NULL)
    return true;
  if (utf8_is_listed(name, "PipelineVariable WarningVariable InformationVariable"))
    return fail(console, PS_ENDS_TEXT, "the console does not support -%s", name);
  if (strcmp(name, "WarningAction") == 0 &&
      !utf8_is_listed(ps_chars(ps_to_string(console->heap, argument->value)),
                      "Continue SilentlyContinue Ignore 0 2 4"))
    return fail(console, PS_ENDS_TEXT,
                "in the console, -WarningAction is Continue, SilentlyContinue or Ignore");
  for (size_t i = 0; i < ps_count(argument->value); i++) {
    const char *text = ps_chars(ps_item(argument->value, i));
    if (strchr(text, '[') != NULL && name_pattern_is(text) && cmdlet_takes_patterns(cmdlet, name))
      return fail(console, PS_ENDS_TEXT,
                  "-%s: the console does not support [ ] among wildcards here; filter with "
                  "Where-Object Name -like",
                  name);
  }
  return true;
}

bool binding_make(struct console *console, const struct ps_request *request, const char *cmdlet,
                  struct binding *binding) {
  *binding = (struct binding){.cmdlet = cmdlet,
                              .place = request->place,
                              .is_as_typed = object_name_is(request->name, cmdlet)};
  if (request->argument_count + 2 > BOUND_MAX) /* the console may add some */
    return fail(console, PS_ENDS_TEXT, "too many arguments");
  for (size_t i = 0; i < request->argument_count; i++) {
    const struct ps_argument *typed = &request->arguments[i];
    if (typed->name == NULL)
      binding->arguments[binding->count++] = (struct bound_argument){.value = typed->value};
    else
      take_named(console, request, &i, binding);
  }
  for (size_t i = 0; i < binding->count; i++) {
    drop_nulls(console, binding, &binding->arguments[i]);
    expand_ranges(console, binding, &binding->arguments[i]);
    if (!is_supported(console, cmdlet, &binding->arguments[i]))
      return false;
  }
  if (binding->finds_nothing) {
    binding->targets = ps_array(console->heap);
    return true;
  }
  if (strcmp(cmdlet, "Start-Sleep") == 0)
    convert_fraction(binding);
  return find_targets(console, request, binding);
}

static struct ps_value vms_named(struct console *console, struct binding *binding,
                                 struct ps_value name) {
  const struct bound_argument *hosts = find(binding, "ComputerName");
  struct text line = {0};
  text_add(&line, "Get-VM -AsLookup -Name ");
  bool is_valid = argument_write(name, true, &line) == NULL;
  if (hosts != NULL || binding->place != NULL) {
    text_add(&line, " -ComputerName ");
    is_valid = is_valid && argument_write(hosts != NULL ? hosts->value
                                                        : ps_string(console->heap, binding->place),
                                          false, &line) == NULL;
  }
  struct ps_value found =
      is_valid && !line.failed ? result_objects_read(console, text_get(&line)) : ps_null();
  text_free(&line);
  return ps_count(found) > 0 ? found : name;
}

void binding_find_vms(struct console *console, struct binding *binding) {
  const char *parameter = parameter_for_objects(binding->cmdlet, PIPELINE_MACHINES);
  const char *first = parameter_at_position(binding->cmdlet, 0);
  if (parameter == NULL || first == NULL || strcmp(parameter, first) != 0)
    return;
  struct bound_argument *argument =
      binding->targets.type == PS_NULL ? find(binding, parameter) : NULL;
  struct ps_value names = argument != NULL ? argument->value : binding->targets;
  if (ps_count(names) == 0)
    return;
  binding->targets = ps_array(console->heap);
  for (size_t i = 0; i < ps_count(names); i++) {
    struct ps_value name = ps_item(names, i);
    struct ps_value found = name.type == PS_OBJECT ? name : vms_named(console, binding, name);
    for (size_t k = 0; k < ps_count(found); k++)
      ps_append(console->heap, binding->targets, ps_item(found, k));
  }
  if (argument != NULL)
    remove_argument(binding, argument);
  binding->is_as_typed = binding->is_as_typed && ps_count(binding->targets) == 1 &&
                         strpbrk(ps_chars(names), PATTERN_CHARACTERS) == NULL;
}

/* --- the line --- */

static bool select_object(struct console *console, const char *cmdlet, struct ps_value object,
                          struct selection *selection) {
  const char *type_name = catalog_short_name(ps_type_name(object));
  bool is_taken = object_select(console, cmdlet, object, selection);
  /* A missing object has no relative to select, and as a filter it would only match nothing.  The
   * host of a node remains. */
  bool is_filter = utf8_after_prefix(cmdlet, "Get-", true) != NULL &&
                   !selection_supplies(selection, "ComputerName");
  if ((!is_taken || is_filter) && object_report_missing(console, object))
    return false;
  if (is_taken)
    return true;
  if (object.type == PS_OBJECT && !holds_objects(object))
    return fail(console, PS_ENDS_TEXT, "selected properties cannot be piped into %s", cmdlet);
  object_note_gap(console, cmdlet, object);
  return fail(console, PS_ENDS_TEXT, "passing a %s to %s is not possible, or not modelled yet",
              type_name, cmdlet);
}

static bool is_given(const struct binding *binding, const struct selection *selection,
                     const char *parameter) {
  for (size_t i = 0; i < binding->count; i++)
    if (binding->arguments[i].name != NULL && strcmp(binding->arguments[i].name, parameter) == 0)
      return true;
  return selection_supplies(selection, parameter);
}

/* As in PowerShell, an argument without a name goes to the next position that is still free. */
static const char *next_position(const struct binding *binding, struct selection *selection,
                                 size_t *position) {
  const char *name = NULL;
  do
    name = parameter_at_position(binding->cmdlet, (*position)++);
  while (name != NULL && is_given(binding, selection, name));
  if (name != NULL)
    string_list_add(&selection->supplied, name);
  return name;
}

static bool write_argument(struct console *console, const char *cmdlet, const char *name,
                           const struct bound_argument *argument, struct text *line) {
  bool may_be_empty = name != NULL && strcmp(name, "Value") == 0;
  const char *problem = NULL;
  if (name != NULL && !argument_is_name(name))
    return fail(console, PS_ENDS_TEXT, "there is no parameter '-%s'", name);
  if (name != NULL)
    text_format(line, " -%s", name);
  if (argument->is_switch)
    return true;
  text_add(line, " ");
  if (argument->value.type == PS_NULL && name != NULL && strcmp(name, "Path") == 0 &&
      strcmp(cmdlet, "Set-VMDvdDrive") == 0)
    text_add(line, "$null"); /* ejects the disc */
  else if (argument->value.type == PS_ARRAY && ps_count(argument->value) == 0 && may_be_empty)
    quoting_add(line, "", QUOTE_STRING);
  else
    problem =
        argument_write(argument->value, name != NULL && cmdlet_takes_patterns(cmdlet, name), line);
  return problem == NULL || fail(console, PS_ENDS_STATEMENT, "%s%s%s%s", name != NULL ? "-" : "",
                                 name != NULL ? name : "", name != NULL ? ": " : "", problem);
}

/* Without a name, a cmdlet works on the computer that it runs on.  Outside Invoke-Command, that is
 * left to the scenario language unless it demands the name. */
static void write_computer(struct console *console, struct binding *binding,
                           const struct selection *selection, struct text *line) {
  static const char *const parameters[] = {"Source", "ComputerName", "CimSession",
                                           "Name",   "Node",         "Cluster"};
  for (size_t i = 0; i < sizeof parameters / sizeof parameters[0]; i++) {
    const char *name = parameters[i];
    struct parameter_facts facts = parameter_lookup(binding->cmdlet, name);
    if (!facts.modelled || strcmp(facts.name, name) != 0)
      continue;
    bool is_local = strcmp(name, "Node") == 0   ? strcmp(binding->cmdlet, "New-Cluster") == 0
                    : strcmp(name, "Name") == 0 ? facts.names_this_node
                                                : true;
    if (!is_local)
      continue;
    const char *computer = is_given(binding, selection, name) ? NULL
                           : binding->place != NULL           ? binding->place
                           : facts.required                   ? remote_block_this_computer(console)
                                                              : NULL;
    if (computer != NULL && computer[0] != '\0') {
      text_format(line, " -%s %s", name, AS_NAME(computer));
      binding->is_as_typed = false;
    }
    return;
  }
}

bool binding_write(struct console *console, struct binding *binding, struct ps_value target,
                   struct text *line) {
  struct selection selection = {.before = {0}};
  size_t position = 0;
  bool ok = target.type == PS_NULL || select_object(console, binding->cmdlet, target, &selection);
  for (size_t i = 0; ok && i < binding->count; i++)
    if (binding->arguments[i].selects)
      ok = ps_count(binding->arguments[i].value) == 1
               ? select_object(console, binding->cmdlet, ps_item(binding->arguments[i].value, 0),
                               &selection)
               : fail(console, PS_ENDS_STATEMENT, "-%s: expected one object",
                      binding->arguments[i].name);
  text_format(line, "%s%s%s", text_get(&selection.before), binding->cmdlet,
              text_get(&selection.arguments));
  for (size_t i = 0; ok && i < binding->count; i++) {
    const struct bound_argument *argument = &binding->arguments[i];
    bool is_repeated =
        argument->name != NULL && selection_supplies(&selection, argument->name) &&
        (strcmp(argument->name, "Cluster") == 0 || strcmp(argument->name, "ComputerName") == 0);
    if (!argument->selects && !is_repeated)
      ok = write_argument(console, binding->cmdlet,
                          argument->name != NULL ? argument->name
                                                 : next_position(binding, &selection, &position),
                          argument, line);
  }
  write_computer(console, binding, &selection, line);
  line->failed = line->failed || selection.before.failed || selection.arguments.failed ||
                 selection.supplied.items.failed;
  selection_free(&selection);
  return ok;
}
