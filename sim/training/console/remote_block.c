#include "sim/training/console/remote_block.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/language/quoting.h"
#include "sim/training/console/argument_text.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/object_members.h"
#include "sim/training/console/result_objects.h"
#include "sim/training/console/typed_values.h"
#include <stdio.h>
#include <string.h>

/* --- computers --- */

const char *remote_block_this_computer(struct console *console) {
  return typed_text(ps_item(result_objects_read(console, "Get-VMHost"), 0), "Name");
}

bool remote_block_read_variable(void *context, const char *name, const char *place,
                                struct ps_value *value) {
  struct console *console = context;
  if (!object_name_is(name, "env:COMPUTERNAME"))
    return false;
  *value = ps_string(console->heap, place != NULL ? place : remote_block_this_computer(console));
  return ps_chars(*value)[0] != '\0';
}

/* Finds the group by its type, because it can have another name.  Returns $null if there is none.
 */
static struct ps_value core_group_of(struct console *console, struct ps_value groups) {
  for (size_t i = 0; i < ps_count(groups); i++) {
    struct ps_value type = object_member(console, ps_item(groups, i), "GroupType");
    if (strcmp(ps_chars(ps_to_string(console->heap, type)), "Cluster") == 0)
      return ps_item(groups, i);
  }
  return ps_null();
}

/* The host that answers to a name, or "".  The cluster's name leads to the node that has it. */
static const char *host_called(struct console *console, const char *name, const char *place) {
  char line[QUOTED_SIZE + 64];
  if (strcmp(name, ".") == 0 || object_name_is(name, "localhost"))
    return place != NULL ? place : remote_block_this_computer(console);
  if (strpbrk(name, PATTERN_CHARACTERS "\r\n") != NULL)
    return "";
  (void)snprintf(line, sizeof line, "Get-VMHost -ComputerName %s", AS_NAME(name));
  struct ps_value host = ps_item(result_objects_read(console, line), 0);
  if (host.type != PS_NULL)
    return typed_text(host, "Name");
  (void)snprintf(line, sizeof line, "Get-ClusterGroup -Cluster %s", AS_NAME(name));
  struct ps_value group = core_group_of(console, result_objects_read(console, line));
  return typed_text(typed_value(group, "OwnerNode"), "Name");
}

static struct ps_value name_of(struct console *console, struct ps_value computer) {
  struct text name = {0};
  argument_print(computer, &name);
  struct ps_value value = ps_string(console->heap, text_get(&name));
  text_free(&name);
  return value;
}

static bool is_cut_off_from(struct console *console, const char *name, const char *place) {
  char line[QUOTED_SIZE + 64];
  (void)snprintf(line, sizeof line, "show host %s", AS_NAME(name));
  struct ps_value others =
      typed_value(ps_item(result_objects_read(console, line), 0), "CutOffFrom");
  for (size_t i = 0; i < ps_count(others); i++)
    if (object_name_is(ps_chars(ps_item(others, i)),
                       place != NULL ? place : remote_block_this_computer(console)))
      return true;
  return false;
}

/* A trainee's own commands come from a management computer, which reaches every host. */
void remote_block_note_cut_links(struct console *console, struct ps_value computers,
                                 const char *place) {
  const struct console_host *host = &console->host;
  char name[DIFFERENCE_NAME_SIZE];
  for (size_t i = 0; i < ps_count(computers); i++)
    if (is_cut_off_from(console, ps_chars(name_of(console, ps_item(computers, i))), place) &&
        (host->is_in_lab == NULL || !host->is_in_lab(host->context)))
      host->note_gap(host->context, "behaviour", difference_name(DIFFERENCE_CUT_LINK, name));
}

/* --- arguments --- */

struct invocation {
  struct ps_value computers, block, arguments;
  bool hides_computer;
};

static bool abbreviates(const char *typed, const char *name, size_t least) {
  char begin[32];
  (void)snprintf(begin, sizeof begin, "%.*s", (int)strlen(typed), name);
  return strlen(typed) >= least && object_name_is(typed, begin);
}

static struct ps_value *value_for(struct invocation *invocation, const char *name) {
  if (abbreviates(name, "ComputerName", 3) || object_name_is(name, "Cn"))
    return &invocation->computers;
  if (abbreviates(name, "ScriptBlock", 2) || object_name_is(name, "Command"))
    return &invocation->block;
  return abbreviates(name, "ArgumentList", 2) || object_name_is(name, "Args")
             ? &invocation->arguments
             : NULL;
}

static bool refuse_block(struct console *console, const char *parameter) {
  char text[PS_MESSAGE_SIZE];
  (void)snprintf(text, sizeof text, "Invoke-Command -%s", parameter);
  console->host.note_gap(console->host.context, "parameter", text);
  (void)snprintf(text, sizeof text,
                 "-%s is not supported; the console knows -ComputerName, -ScriptBlock, "
                 "-ArgumentList and -HideComputerName",
                 parameter);
  ps_fail(console->language, PS_ENDS_TEXT, text);
  return false;
}

static bool parse(struct console *console, const struct ps_request *request,
                  struct invocation *invocation) {
  bool names_computers = false;
  for (size_t i = 0; i < request->argument_count; i++) {
    const struct ps_argument *argument = &request->arguments[i];
    struct ps_value *value = argument->name != NULL ? value_for(invocation, argument->name)
                             : argument->value.type == PS_BLOCK ? &invocation->block
                                                                : &invocation->computers;
    if (value == NULL && !abbreviates(argument->name, "HideComputerName", 2))
      return refuse_block(console, argument->name);
    if (value == NULL) {
      invocation->hides_computer = !argument->has_value || ps_is_true(argument->value);
      continue;
    }
    if (!argument->has_value && i + 1 < request->argument_count)
      argument = &request->arguments[++i];
    if (value == &invocation->computers && names_computers)
      return refuse_block(console, "ComputerName twice");
    names_computers = names_computers || value == &invocation->computers;
    *value = argument->value;
  }
  if (request->is_piped)
    return refuse_block(console, "InputObject");
  if (invocation->block.type != PS_BLOCK)
    ps_fail(console->language, PS_ENDS_STATEMENT,
            "expected a script block, as in Invoke-Command NODE2 { Get-VM }");
  else if (names_computers && ps_count(invocation->computers) == 0)
    ps_fail(console->language, PS_ENDS_STATEMENT, "-ComputerName: the argument is null or empty");
  else
    return true;
  return false;
}

/* --- results --- */

/* What comes from another computer is data, and does not follow later changes. */
static struct ps_value received(struct console *console, struct ps_value object,
                                struct ps_value computer, bool shows_computer) {
  struct ps_description description = ps_describe(object);
  struct text type_name = {0}, view = {0};
  if (description.type_name == NULL) {
    if (object.type == PS_OBJECT && shows_computer)
      ps_put(console->heap, object, "PSComputerName", computer);
    return object;
  }
  text_format(&type_name, "Deserialized.%s", description.type_name);
  description.type_name = text_get(&type_name);
  description.identity = NULL;
  if (description.view != NULL && shows_computer) {
    text_format(&view, "%s,PSComputerName", description.view);
    description.view = text_get(&view);
  }
  struct ps_value copy = ps_object(console->heap, &description);
  const struct ps_entry *entry = NULL;
  object_members_complete(console, object);
  for (size_t i = 0; (entry = ps_entry_at(object, i)) != NULL; i++) {
    const char *name = ps_chars(entry->key);
    if (entry->is_column)
      ps_put_column(console->heap, copy, name, entry->value);
    else
      ps_put(console->heap, copy, name, object_member(console, object, name));
  }
  ps_put(console->heap, copy, "PSComputerName", computer);
  text_free(&type_name);
  text_free(&view);
  return copy;
}

/* A turn is the number of computers that have been tried. */
static void run_on_next(struct console *console, const struct ps_request *request,
                        const struct invocation *invocation) {
  for (size_t turn = request->turn; turn < ps_count(invocation->computers); turn++) {
    const char *name = ps_chars(name_of(console, ps_item(invocation->computers, turn)));
    const char *host = host_called(console, name, request->place);
    char message[PS_MESSAGE_SIZE];
    if (host[0] != '\0') {
      remote_block_note_cut_links(console, ps_item(invocation->computers, turn), request->place);
      ps_run_block(console->language, invocation->block, invocation->arguments, host, turn + 1);
      return;
    }
    (void)snprintf(message, sizeof message,
                   "Connecting to remote server %s failed: the computer does not answer.", name);
    cmdlet_call_refuse(console, PS_ENDS_NOTHING, message);
  }
}

void remote_block_serve(struct console *console, const struct ps_request *request) {
  struct invocation invocation = {.hides_computer = false};
  if (!parse(console, request, &invocation))
    return;
  bool is_remote = invocation.computers.type != PS_NULL;
  for (size_t i = 0; request->kind == PS_BLOCK_ENDED && i < ps_count(request->block_output); i++) {
    struct ps_value result = ps_item(request->block_output, i);
    if (is_remote)
      result = received(console, result,
                        name_of(console, ps_item(invocation.computers, request->turn - 1)),
                        !invocation.hides_computer);
    ps_output(console->language, result);
  }
  if (!is_remote && request->kind == PS_RUN_COMMAND)
    ps_run_block(console->language, invocation.block, invocation.arguments, NULL, 1);
  else
    run_on_next(console, request, &invocation);
}
