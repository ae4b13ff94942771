#include "sim/training/console/cmdlet_call.h"
#include "sim/scenario/cmdlets/parameter_lookup.h"
#include "sim/scenario/language/quoting.h"
#include "sim/text/characters.h"
#include "sim/training/console/argument_text.h"
#include "sim/training/console/cmdlet_results.h"
#include "sim/training/console/command_lookup.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/module_steps.h"
#include "sim/training/console/object_members.h"
#include "sim/training/console/remote_block.h"
#include "sim/training/console/typed_line.h"
#include "sim/training/console/typed_values.h"
#include <stdio.h>
#include <string.h>

void cmdlet_call_refuse(struct console *console, enum ps_reach reach, const char *message) {
  string_list_add(&console->refusals, message);
  ps_fail(console->language, reach, message);
}

/* --- assignments, and commands of the simulator --- */

static bool refuse_assignment(struct console *console, const char *problem) {
  char message[PS_MESSAGE_SIZE];
  (void)snprintf(message, sizeof message, "the property '%s' cannot be set: %s",
                 console->call.request->name, problem);
  ps_fail(console->language, PS_ENDS_STATEMENT, message);
  return false;
}

static bool write_assignment(struct console *console, const struct ps_request *request,
                             struct text *line) {
  const struct catalog_class *known = object_class_of(request->object);
  const struct module_property *property = module_property_find(
      module_class_find(ps_describe(request->object).type_name), request->name);
  struct ps_value value = request->value;
  int64_t number = 0;
  if (known == NULL || known->life != LIFE_CLUSTER_OBJECT)
    return refuse_assignment(console, "it is read-only; a Set- cmdlet changes such objects");
  if (!argument_is_name(request->name))
    return refuse_assignment(console, "the object has no such property");
  if (property != NULL && strstr(property->type, "Int") != NULL && ps_to_integer(value, &number))
    value = ps_long(number);
  if (property != NULL && strcmp(property->type, "System.String") == 0 && value.type != PS_TABLE)
    value = ps_to_string(console->heap, value);
  text_add(line, "(");
  object_write_getter(request->object, line);
  text_format(line, ").%s = ", property != NULL ? property->name : request->name);
  const char *problem = argument_write_assigned(value, line);
  return problem == NULL || refuse_assignment(console, problem);
}

static bool write_simulators(struct console *console, const struct ps_request *request,
                             struct text *line) {
  const char *problem = request->is_piped ? "this command takes no objects from a pipeline" : NULL;
  text_add(line, command_lookup(request->name)->name);
  for (size_t i = 0; problem == NULL && i < request->argument_count; i++) {
    text_add(line, " ");
    problem = request->arguments[i].name != NULL
                  ? "this command has no parameters with a dash"
                  : argument_write(request->arguments[i].value, false, line);
  }
  if (problem != NULL)
    ps_fail(console->language, PS_ENDS_TEXT, problem);
  return problem == NULL;
}

/* --- the steps for one target --- */

static void say_what_if(struct console *console, const struct cmdlet_call *call) {
  const struct binding *binding = &call->binding;
  const struct ps_value target = call->target;
  const char *first = parameter_at_position(binding->cmdlet, 0);
  const struct bound_argument *named = first != NULL ? binding_argument(binding, first) : NULL;
  struct ps_value targets = target.type != PS_NULL ? target
                            : named != NULL        ? named->value
                                                   : ps_string(console->heap, "the cluster");
  struct text text = {0};
  if (target.type == PS_NULL && named == NULL && parameter_exists(binding->cmdlet, "ComputerName"))
    targets =
        ps_string(console->heap,
                  binding->place != NULL ? binding->place : remote_block_this_computer(console));
  for (size_t i = 0; i < ps_count(targets); i++) {
    struct ps_value one = ps_item(targets, i), name = ps_null();
    text_format(&text, "What if: Performing the operation \"%s\" on target \"", call->name);
    argument_print(ps_get(one, "FriendlyName", &name) ? name : one, &text);
    text_add(&text, "\".\n");
  }
  ps_write(console->language, text_get(&text));
  text_free(&text);
}

/* A line with a mistake must be refused with -WhatIf, too.  Returns false if it has none. */
static bool lacks_parameter(struct console *console, const struct binding *binding) {
  char message[PS_MESSAGE_SIZE];
  for (size_t i = 0; i < binding->count; i++) {
    const struct bound_argument *argument = &binding->arguments[i];
    if (argument->name == NULL || argument->selects ||
        parameter_lookup(binding->cmdlet, argument->name).name != NULL)
      continue;
    (void)snprintf(message, sizeof message, "there is no parameter '-%s'", argument->name);
    ps_fail(console->language, PS_ENDS_TEXT, message);
    return true;
  }
  return false;
}

bool cmdlet_call_act(struct console *console, struct cmdlet_call *call, struct text *line) {
  struct binding *binding = &call->binding;
  const char *piece = text_get(&console->piece);
  bool is_written = binding_write(console, binding, call->target, line);
  call->has_failed = !is_written || binding->what_if;
  if (binding->what_if && is_written && !lacks_parameter(console, binding))
    say_what_if(console, call);
  if (binding->is_as_typed && typed_line_is_plain(piece, binding->cmdlet)) {
    text_clear(line);
    text_add(line, piece);
  }
  if (call->is_as_in_powershell)
    text_add(line, TYPED_LINE_ADDITION);
  call->acts = !call->has_failed;
  return call->acts;
}

/* A service does not follow changes, so it is read again. */
static struct ps_value read_services(struct console *console, struct binding getter,
                                     struct ps_value target) {
  struct text line = {0};
  getter.cmdlet = "Get-Service";
  (void)binding_take(&getter, "StartupType");
  (void)binding_take_switch(&getter, "Force");
  struct ps_value services = binding_write(console, &getter, target, &line) && !line.failed
                                 ? result_objects_read(console, text_get(&line))
                                 : ps_null();
  text_free(&line);
  return services;
}

/* "GroupSet" for a cmdlet whose output is MSCluster_GroupSet; NULL if it is no such class. */
static const char *cim_noun_of(const char *cmdlet) {
  const struct module_cmdlet *known = module_cmdlet_find(cmdlet);
  const char *name = known != NULL ? strstr(known->output, "MSCluster_") : NULL;
  return name != NULL ? name + strlen("MSCluster_") : NULL;
}

static struct ps_value read_cim_objects(struct console *console, const struct cmdlet_call *call) {
  const struct bound_argument *named = binding_argument(&call->binding, "Name");
  struct text line = {0};
  text_format(&line, "Get-Cluster%s -Name ", cim_noun_of(call->binding.cmdlet));
  struct ps_value objects =
      argument_write(named != NULL ? named->value : call->target, true, &line) == NULL
          ? result_objects_read(console, text_get(&line))
          : ps_null();
  text_free(&line);
  return objects;
}

/* -Passthru of a cmdlet that returns nothing in the scenario language. */
static void pass_through(struct console *console, const struct cmdlet_call *call) {
  struct ps_value objects = call->target.type == PS_OBJECT ? call->target : ps_null();
  if (strstr(call->name, "-Service") != NULL)
    objects = read_services(console, call->binding, call->target);
  else if (cim_noun_of(call->name) != NULL &&
           (objects = read_cim_objects(console, call)).type == PS_NULL)
    objects = call->before; /* the cmdlet has removed them */
  for (size_t i = 0; i < ps_count(objects); i++)
    cmdlet_results_output(console, ps_item(objects, i));
}

/* --- the call --- */

/* -OutVariable NAME begins a new list, and +NAME adds to one. */
static void begin_variable(struct console *console, struct ps_value variable, bool continues) {
  const char *name = ps_chars(variable);
  struct ps_value variables = ps_variables(console->language);
  continues = continues || name[0] == '+';
  name += name[0] == '+';
  if (name[0] != '\0' && !(continues && typed_value(variables, name).type == PS_ARRAY))
    ps_put(console->heap, variables, name, ps_array(console->heap));
}

void cmdlet_call_begin(struct console *console, const struct ps_request *request) {
  struct cmdlet_call *call = &console->call;
  struct binding *binding = &call->binding;
  *call = (struct cmdlet_call){.request = request, .turns = 1};
  text_clear(&console->refusals.items);
  if (request->kind == PS_SET_MEMBER)
    return;
  const struct scenario_word *word = command_lookup(request->name);
  if (!word->cmdlet)
    return;
  call->name = word->name;
  call->steps = module_steps(call->name);
  if (!binding_make(console, request, call->name, binding)) {
    call->turns = 0;
    return;
  }
  begin_variable(console, binding->out_variable, request->is_continued);
  begin_variable(console, binding->error_variable, request->is_continued);
  for (size_t i = 0; i < binding->count; i++) {
    const struct bound_argument *argument = &binding->arguments[i];
    if (argument->name != NULL && utf8_is_listed(argument->name, "ComputerName CimSession") &&
        strcmp(call->name, "Test-NetConnection") != 0)
      remote_block_note_cut_links(console, argument->value, request->place);
  }
  module_steps_prepare(console, call);
  if (binding->targets.type != PS_NULL)
    call->turns = ps_count(binding->targets);
}

static void begin_turn(struct console *console, struct cmdlet_call *call) {
  /* Controllers are renumbered when one is removed, so the last one goes first. */
  bool backwards = strcmp(call->name, "Remove-VMScsiController") == 0;
  call->target =
      ps_item(call->binding.targets, backwards ? call->turns - 1 - call->turn : call->turn);
  call->is_done = call->is_prepared = false;
  call->has_failed = call->binding.targets.type != PS_NULL && call->target.type == PS_NULL;
  if (call->has_failed)
    ps_fail(console->language, PS_ENDS_NOTHING, "the object is null");
  else if (call->binding.passes_through && cim_noun_of(call->name) != NULL)
    call->before = read_cim_objects(console, call);
}

bool cmdlet_call_next(struct console *console, struct text *line) {
  struct cmdlet_call *call = &console->call;
  text_clear(line);
  call->acts = call->name == NULL;
  if (call->name == NULL)
    return call->turn++ < call->turns &&
           (call->request->kind == PS_SET_MEMBER ? write_assignment
                                                 : write_simulators)(console, call->request, line);
  for (; call->turn < call->turns; call->turn++, call->step = 0) {
    if (call->step == 0)
      begin_turn(console, call);
    while (!call->is_done && !call->has_failed && call->steps[call->step] != NULL) {
      text_clear(line);
      if (call->steps[call->step++](console, call, line))
        return true;
    }
    if (call->binding.passes_through && !call->has_failed)
      pass_through(console, call);
  }
  return false;
}

/* In a block, or for several targets, the objects of all lines belong into one table. */
static bool prints_alone(const struct console *console, const struct cmdlet_call *call) {
  return call->request->is_printed &&
         (!call->request->is_piped || call->binding.targets.type == PS_NULL) && call->turns == 1 &&
         call->request->place == NULL && call->binding.out_variable.type == PS_NULL &&
         !console->piece_has_block;
}

static struct ps_value subject_of(struct console *console, const struct cmdlet_call *call,
                                  const char *side) {
  const struct bound_argument *group = binding_argument(&call->binding, "Group");
  const struct bound_argument *resource = binding_argument(&call->binding, "Resource");
  const struct bound_argument *named = group != NULL ? group : resource;
  if (named == NULL || named->value.type == PS_OBJECT)
    return named == NULL ? call->target : named->value;
  return cluster_object_named(console, group != NULL ? "ClusterGroup" : "ClusterResource",
                              ps_chars(named->value), side);
}

void cmdlet_call_take(struct console *console, const struct world_line *answer) {
  struct cmdlet_call *call = &console->call;
  const struct ps_request *request = call->request;
  call->has_failed = answer->refused;
  if (!call->acts || request->kind == PS_SET_MEMBER) {
    cmdlet_results_pass_errors(console, answer);
    if (request->kind == PS_SET_MEMBER && !answer->refused &&
        object_name_is(request->name, "Name")) {
      struct ps_value name = ps_to_string(console->heap, request->value);
      ps_put(console->heap, request->object, "Name", name);
      ps_rename(console->heap, request->object, ps_chars(name));
    }
    return;
  }
  if (call->name == NULL) {
    cmdlet_results_pass(console, NULL, answer, true);
    return;
  }
  /* At early functional levels, a scenario prints an object where later releases return none. */
  const struct module_cmdlet *known = module_cmdlet_find(call->binding.cmdlet);
  if (answer->typed.values.used > 0 && known != NULL && known->output[0] == '\0') {
    cmdlet_results_pass_errors(console, answer);
    return;
  }
  const struct bound_argument *side = binding_argument(
      &call->binding, strcmp(call->binding.cmdlet, "Get-Cluster") == 0 ? "Name" : "Cluster");
  struct object_source source = {.side = side != NULL && side->value.type == PS_STRING
                                             ? ps_chars(side->value)
                                             : typed_text(call->target, OBJECT_SIDE)};
  source.subject = subject_of(console, call, source.side);
  const struct bound_argument *hosts = binding_argument(&call->binding, "ComputerName");
  const struct bound_argument *session = binding_argument(&call->binding, "CimSession");
  session = session != NULL ? session : hosts;
  source.session = session != NULL ? session->value : typed_value(call->target, "PSComputerName");
  source.names_one_host = hosts != NULL ? ps_count(hosts->value) == 1 : request->place != NULL;
  cmdlet_results_pass(console, &source, answer,
                      prints_alone(console, call) &&
                          result_objects_are_printed(console, &source, answer));
}
