/* Scopes and variables. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_machine.h"

#define PREFERENCE "ErrorActionPreference"

enum { VARIABLES, OUTER, VARIABLE_PLACE }; /* the items of a scope */

struct ps_value ps_new_scope(struct ps_heap *heap, struct ps_value outer, struct ps_value place) {
  struct ps_value scope = ps_array(heap), variables = ps_table(heap);
  ps_append(heap, scope, variables);
  ps_append(heap, scope, outer);
  ps_append(heap, scope, place);
  if (outer.type == PS_NULL)
    ps_set_error_preference(heap, scope, PS_ACTION_CONTINUE);
  return scope;
}

struct ps_value ps_variables_of(struct ps_value scope) {
  return ps_item(scope, VARIABLES);
}

static bool is_outermost(struct ps_value scope) {
  return ps_item(scope, OUTER).type == PS_NULL || ps_item(scope, VARIABLE_PLACE).type != PS_NULL;
}

/* The outermost scope on this computer. */
static struct ps_value outermost(struct ps_value scope) {
  while (!is_outermost(scope))
    scope = ps_item(scope, OUTER);
  return scope;
}

const char *ps_place_of(struct ps_value scope) {
  struct ps_value place = ps_item(outermost(scope), VARIABLE_PLACE);
  return place.type == PS_NULL ? NULL : ps_chars(place);
}

static bool look_up(struct ps_value scope, const char *name, struct ps_value *value) {
  for (; !ps_get(ps_variables_of(scope), name, value); scope = ps_item(scope, OUTER))
    if (is_outermost(scope))
      return false;
  return true;
}

static struct ps_value not_set(struct ps_heap *heap, const struct ps_node *variable,
                               const char *place) {
  const char *name = ps_chars(variable->value);
  if (variable->detail == VARIABLE_HOST)
    return ps_raise(heap, PS_ENDS_TEXT, "The console does not support $%s.", name);
  if (variable->detail == VARIABLE_ITEM)
    return ps_raise(heap, PS_ENDS_TEXT,
                    "The variable $%s is not set. It exists only in a block "
                    "that gets piped objects, as in Where-Object { $_.Name -eq 'WEB' }.",
                    name);
  if (place == NULL && variable->detail == VARIABLE_USING)
    return ps_raise(heap, PS_ENDS_TEXT,
                    "$using:%s works only in a block that runs on another computer.", name);
  if (place != NULL && variable->detail != VARIABLE_USING)
    return ps_raise(
        heap, PS_ENDS_TEXT,
        "The variable $%s is not set on %s. For a variable of this console, write $using:%s.", name,
        place, name);
  return ps_raise(heap, PS_ENDS_TEXT, "The variable $%s is not set.", name);
}

struct ps_value ps_read_variable(struct ps_heap *heap, const struct ps_node *variable,
                                 const struct ps_context *context) {
  const struct ps_host *host = heap->host;
  const char *name = ps_chars(variable->value);
  struct ps_value value, scope = context->scope;
  if (variable->detail == VARIABLE_ITEM && !ps_is_nothing(context->item))
    return context->item;
  if (variable->detail == VARIABLE_GLOBAL || variable->detail == VARIABLE_USING)
    scope =
        variable->detail == VARIABLE_GLOBAL ? outermost(scope) : ps_item(outermost(scope), OUTER);
  if (look_up(scope, name, &value))
    return value;
  const char *place = ps_place_of(context->scope);
  if (host->read_variable != NULL && host->read_variable(host->context, name, place, &value))
    return value;
  return not_set(heap, variable, place);
}

void ps_set_variable(struct ps_heap *heap, const struct ps_node *variable, struct ps_value scope,
                     struct ps_value value) {
  if (utf8_same_name(ps_chars(variable->value), PREFERENCE))
    ps_to_error_action(heap, value);
  ps_store(heap, ps_variables_of(variable->detail == VARIABLE_GLOBAL ? outermost(scope) : scope),
           variable->value, value);
}

void ps_set_matches(struct ps_heap *heap, struct ps_value scope, struct ps_value matches) {
  if (matches.type != PS_NULL)
    ps_put(heap, ps_variables_of(scope), "Matches", matches);
}

enum ps_error_action ps_to_error_action(struct ps_heap *heap, struct ps_value value) {
  static const struct ps_enumeration preferences = {"ActionPreference",
                                                    "SilentlyContinue,Stop,Continue,Ignore=4"};
  static const enum ps_error_action actions[] = {PS_ACTION_HIDE, PS_ACTION_STOP, PS_ACTION_CONTINUE,
                                                 PS_ACTION_OF_SCOPE, PS_ACTION_HIDE};
  struct ps_value preference;
  if (ps_try_like(ps_enum(&preferences, 0), value, &preference) && preference.integer >= 0 &&
      preference.integer <= 4 && actions[preference.integer] != PS_ACTION_OF_SCOPE)
    return actions[preference.integer];
  ps_raise(heap, PS_ENDS_TEXT,
           "The console does not support the error action '%s'. It has Continue, SilentlyContinue, "
           "Ignore and Stop.",
           ps_chars(ps_to_string(heap, value)));
  return PS_ACTION_CONTINUE;
}

enum ps_error_action ps_error_preference(struct ps_heap *heap, struct ps_value scope) {
  struct ps_value value;
  return look_up(scope, PREFERENCE, &value) ? ps_to_error_action(heap, value) : PS_ACTION_CONTINUE;
}

void ps_set_error_preference(struct ps_heap *heap, struct ps_value scope,
                             enum ps_error_action action) {
  const char *name = action == PS_ACTION_STOP   ? "Stop"
                     : action == PS_ACTION_HIDE ? "SilentlyContinue"
                                                : "Continue";
  ps_put(heap, ps_variables_of(scope), PREFERENCE, ps_string(heap, name));
}
