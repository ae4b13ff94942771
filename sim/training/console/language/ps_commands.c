/* The list of built-in commands, and the binding of their parameters. */
#include "sim/training/console/language/ps_commands.h"
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"
#include <stdio.h>
#include <string.h>

enum { NAME_SIZE = 32 };

static const struct ps_command *const commands[] = {
    &ps_add_member,   &ps_foreach_object, &ps_format_list,   &ps_format_table,  &ps_get_member,
    &ps_group_object, &ps_measure_object, &ps_new_object,    &ps_new_time_span, &ps_out_host,
    &ps_out_null,     &ps_out_string,     &ps_select_object, &ps_select_string, &ps_sort_object,
    &ps_where_object, &ps_write_error,    &ps_write_host,    &ps_write_output,  &ps_write_verbose,
    &ps_write_warning};

enum { COMMANDS = sizeof commands / sizeof commands[0] };

const struct ps_builtin *ps_builtin_at(size_t index) {
  return index < COMMANDS ? &commands[index]->about : NULL;
}

static const struct ps_command *find_command(const char *name) {
  for (size_t i = 0; i < COMMANDS; i++)
    if (utf8_same_name(name, commands[i]->about.name) ||
        utf8_is_listed(name, commands[i]->about.aliases))
      return commands[i];
  return NULL;
}

const struct ps_builtin *ps_builtin_find(const char *name) {
  const struct ps_command *command = find_command(name);
  return command == NULL ? NULL : &command->about;
}

const struct ps_command *ps_command_of(const struct ps_node *node) {
  return node->detail != PS_REFUSED ? NULL : find_command(ps_chars(node->value));
}

bool ps_is_error_action(const char *parameter) {
  return utf8_same_name(parameter, "ea") ||
         (strlen(parameter) >= strlen("ErrorA") &&
          utf8_after_prefix("ErrorAction", parameter, false) != NULL);
}

/* --- parameters --- */

struct parameter {
  char name[NAME_SIZE];
  bool takes_value;
};

/* Steps to the next word of a list such as "First= Unique". */
static bool take_parameter(const char **list, struct parameter *parameter) {
  size_t length = strcspn(*list, " =");
  (void)snprintf(parameter->name, sizeof parameter->name, "%.*s", (int)length, *list);
  parameter->takes_value = (*list)[length] == '=';
  *list += length + strspn(*list + length, " =");
  return length > 0;
}

/* Counts the parameters that `typed` names or shortens. */
static size_t match_parameter(const char *list, const char *typed, struct parameter *found) {
  struct parameter parameter;
  size_t count = 0;
  while (*typed != '\0' && take_parameter(&list, &parameter)) {
    const char *rest = utf8_after_prefix(parameter.name, typed, false);
    if (rest != NULL)
      *found = parameter;
    if (rest != NULL && *rest == '\0')
      return 1;
    count += rest != NULL;
  }
  return count;
}

static bool find_parameter(struct ps_heap *heap, const struct ps_command *command,
                           const char *typed, struct parameter *found) {
  struct text names = {0};
  int operation = ps_find_operator(typed) % PS_WITH_CASE;
  if (command == &ps_where_object && operation >= PS_EQ && operation <= PS_NOTIN) {
    (void)snprintf(found->name, sizeof found->name, "%s", typed);
    found->takes_value = false;
    return true;
  }
  size_t count = match_parameter(command->about.parameters, typed, found);
  if (count == 1)
    return true;
  for (const char *list = command->about.parameters; take_parameter(&list, found);)
    text_format(&names, "-%s, ", found->name);
  ps_raise(heap, PS_ENDS_TEXT, "In the console, %s has %s -%.100s. It has %s-ErrorAction.%s",
           command->about.name, count == 0 ? "no parameter" : "several parameters that begin with",
           typed, text_get(&names),
           command == &ps_where_object && operation != PS_NO_OPERATOR
               ? " For other operators, write a block: Where-Object { ... }."
               : "");
  text_free(&names);
  return false;
}

static bool is_formatting(const struct ps_command *command) {
  return command == &ps_format_table || command == &ps_format_list;
}

const struct ps_node *ps_check_command(struct ps_heap *heap, const struct ps_node *node) {
  const struct ps_command *command = ps_command_of(node);
  struct parameter parameter;
  if (command == NULL)
    return node;
  for (const struct ps_node *p = node->first; p != NULL; p = p->next)
    if (p->kind == NODE_PARAMETER && !ps_is_error_action(ps_chars(p->value)) &&
        !find_parameter(heap, command, ps_chars(p->value), &parameter))
      return p;
  const struct ps_node *type = command == &ps_new_object ? node->first : NULL;
  if (type != NULL && type->kind == NODE_PARAMETER)
    type = utf8_after_prefix("TypeName", ps_chars(type->value), false) != NULL ? type->next : NULL;
  if (type != NULL && type->kind == NODE_CONSTANT)
    ps_check_new_type(heap, type->value);
  const struct ps_command *next = node->next == NULL ? NULL : ps_command_of(node->next);
  if (is_formatting(command) && node->next != NULL && next != &ps_out_string &&
      next != &ps_out_host && next != &ps_out_null)
    ps_raise(
        heap, PS_ENDS_TEXT,
        "%s turns objects into text, so it must be the last command, or come before Out-String. "
        "To choose properties, use Select-Object.",
        command->about.name);
  return node;
}

static void bind_one(struct ps_stage *stage, const char *name, struct ps_value value) {
  if (ps_has(stage, name))
    ps_raise(stage->heap, PS_ENDS_STATEMENT, "The parameter -%s is given twice.", name);
  ps_put(stage->heap, stage->bound, name, value);
}

static void bind_by_position(struct ps_stage *stage, struct ps_value values) {
  struct parameter parameter;
  size_t used = 0;
  for (const char *list = stage->command->positions;
       used < ps_count(values) && take_parameter(&list, &parameter);) {
    if (ps_has(stage, parameter.name))
      continue;
    bool takes_rest = *list == '\0' && stage->command->takes_rest && used + 1 < ps_count(values);
    struct ps_value value = takes_rest ? ps_array(stage->heap) : ps_item(values, used++);
    while (takes_rest && used < ps_count(values))
      ps_append(stage->heap, value, ps_item(values, used++));
    bind_one(stage, parameter.name, value);
  }
  if (used < ps_count(values) && stage->command == &ps_where_object)
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "Expected one comparison with an operator such as -eq, for example Where-Object State "
             "-eq Up. Put a value with blanks in quotes.");
  else if (used < ps_count(values))
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "No parameter takes the argument '%s'. Separate the items of a list with commas.",
             ps_chars(ps_to_string(stage->heap, ps_item(values, used))));
}

void ps_bind(struct ps_stage *stage) {
  const struct ps_argument *argument = (const void *)ps_chars(stage->arguments),
                           *end = argument + stage->argument_count;
  struct ps_value unnamed = ps_array(stage->heap);
  struct parameter parameter;
  stage->bound = ps_table(stage->heap);
  for (; argument < end && stage->heap->fault == 0; argument++)
    if (argument->name == NULL)
      ps_append(stage->heap, unnamed, argument->value);
    else if (!find_parameter(stage->heap, stage->command, argument->name, &parameter))
      return;
    else if (argument->has_value || !parameter.takes_value)
      bind_one(stage, parameter.name, argument->has_value ? argument->value : ps_bool(true));
    else if (argument + 1 < end && argument[1].name == NULL)
      bind_one(stage, parameter.name, (++argument)->value);
    else
      ps_raise(stage->heap, PS_ENDS_STATEMENT, "The parameter -%s needs a value.", parameter.name);
  bind_by_position(stage, unnamed);
  if (stage->is_piped && ps_has(stage, "InputObject"))
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "The command takes either piped objects or -InputObject.");
  if (stage->command->prepare != NULL && stage->heap->fault == 0)
    stage->command->prepare(stage);
}

bool ps_has(const struct ps_stage *stage, const char *parameter) {
  struct ps_value value;
  return ps_get(stage->bound, parameter, &value);
}

struct ps_value ps_given(const struct ps_stage *stage, const char *parameter) {
  struct ps_value value;
  ps_get(stage->bound, parameter, &value);
  return value;
}

bool ps_is_on(const struct ps_stage *stage, const char *parameter) {
  return ps_is_true(ps_given(stage, parameter));
}

/* --- keys --- */

static void add_key(struct ps_stage *stage, struct ps_value label, struct ps_value source,
                    struct ps_value format) {
  struct ps_heap *heap = stage->heap;
  source = source.type == PS_BLOCK ? source : ps_to_string(heap, source);
  label = ps_to_string(heap, label.type == PS_NULL ? source : label);
  if (source.type != PS_BLOCK && ps_size(source) == 0)
    ps_raise(
        heap, PS_ENDS_STATEMENT,
        "A property needs a name or an expression, as in @{ n = 'GB'; e = { $_.Size / 1GB } }.");
  ps_store(heap, stage->keys, label, source);
  if (format.type != PS_NULL)
    ps_store(heap, stage->formats, label, format);
}

static void add_calculated_key(struct ps_stage *stage, struct ps_value table, const char *options) {
  struct ps_value label = ps_null(), source = ps_null(), format = ps_null();
  const struct ps_entry *entry = NULL;
  struct parameter option;
  for (size_t i = 0; (entry = ps_entry_at(table, i)) != NULL; i++) {
    const char *key = ps_chars(ps_to_string(stage->heap, entry->key));
    if (match_parameter("Expression", key, &option) == 1)
      source = entry->value;
    else if (match_parameter(options, key, &option) != 1)
      ps_raise(stage->heap, PS_ENDS_TEXT,
               "In the console, a calculated property of %s has no key '%s'. Its keys are: "
               "Expression %s",
               stage->command->about.name, key, options);
    else if (utf8_is_listed(option.name, "Name Label"))
      label = entry->value;
    else
      format = utf8_same_name(option.name, "Ascending") ? ps_bool(!ps_is_true(entry->value))
                                                        : entry->value;
  }
  add_key(stage, label, source, format);
}

void ps_add_keys(struct ps_stage *stage, struct ps_value properties, const char *options) {
  if (stage->keys.type == PS_NULL) {
    stage->keys = ps_table(stage->heap);
    stage->formats = ps_table(stage->heap);
  }
  for (size_t i = 0; i < ps_count(properties) && stage->heap->fault == 0; i++)
    if (ps_item(properties, i).type == PS_TABLE)
      add_calculated_key(stage, ps_item(properties, i), options);
    else
      add_key(stage, ps_null(), ps_item(properties, i), ps_null());
}

static void read_matching(struct ps_heap *heap, struct ps_value object, struct ps_value pattern,
                          struct ps_value row) {
  struct ps_value properties = ps_list_properties(heap, object), value;
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(properties, i)) != NULL && heap->fault == 0; i++) {
    struct ps_value name = ps_to_string(heap, entry->key);
    if (!entry->is_column && ps_is_like(heap, name, pattern)) {
      ps_read_property(heap, object, ps_chars(name), PS_READ_FOR_VIEW, &value);
      ps_store(heap, row, name, value);
    }
  }
}

void ps_read_key(struct ps_stage *stage, struct ps_value object, struct ps_entry key,
                 struct ps_value row) {
  struct ps_heap *heap = stage->heap;
  struct ps_value value;
  if (strpbrk(ps_chars(key.value), "*?") != NULL) {
    read_matching(heap, object, key.value, row);
    return;
  }
  bool is_column = stage->command == &ps_format_table || stage->command == &ps_format_list ||
                   (stage->command == &ps_select_object && !ps_has(stage, "ExpandProperty"));
  bool is_found = ps_read_property(heap, object, ps_chars(key.value),
                                   is_column ? PS_READ_FOR_COLUMN : PS_READ_FOR_VALUE, &value);
  if (is_found && key.key.cell == key.value.cell) { /* the label is spelled as the property is */
    const struct ps_entry *own = ps_find(object, key.key);
    own = own != NULL ? own : ps_find(ps_list_properties(heap, object), key.key);
    key.key = own != NULL ? own->key : key.key;
  }
  if (!is_found)
    value = utf8_is_listed(ps_chars(key.value), "Count Length") ? ps_integer(object.type != PS_NULL)
                                                                : ps_nothing();
  else if (value.type == PS_NULL)
    value = ps_null();
  ps_store(heap, row, key.key, value);
}

bool ps_is_like_any(struct ps_heap *heap, struct ps_value name, struct ps_value patterns) {
  for (size_t i = 0; i < ps_count(patterns); i++)
    if (ps_is_like(heap, name, ps_item(patterns, i)))
      return true;
  return false;
}

/* --- output --- */

void ps_give(struct ps_stage *stage, int kind, struct ps_value value) {
  if (stage->replies.type == PS_NULL)
    stage->replies = ps_array(stage->heap);
  ps_reply(stage->heap, stage->replies, kind, value);
}

void ps_give_all(struct ps_stage *stage, struct ps_value values) {
  for (size_t i = 0; i < (values.type == PS_NULL ? 1 : ps_count(values)); i++)
    ps_give(stage, PS_REPLY_OBJECT, ps_item(values, i));
}

void ps_tolerate_fault(struct ps_stage *stage) {
  if (stage->heap->fault != PS_ENDS_STATEMENT)
    return;
  stage->heap->fault = 0;
  ps_give(stage, PS_ENDS_NOTHING, ps_string(stage->heap, stage->heap->message));
}
