#include "sim/scenario/cmdlets/member_filter.h"
#include "sim/text/characters.h"
#include "sim/text/wildcard.h"
#include <stdio.h>
#include <string.h>

static bool matches_range(const char *pattern, const char *text) {
  return strchr(pattern, '[') != NULL &&
         wildcard_matches(&(struct wildcard){.pattern = pattern}, text);
}

static bool is_other_spelling(const struct member *member, const char *text, const char *value) {
  if (member->type == MEMBER_BOOL)
    return object_name_is(value, member->number != 0 ? "$true" : "$false");
  /* -Usage takes the name of the enumeration value. */
  return utf8_same_name(value, text) ||
         (strcmp(text, "Auto-Select") == 0 && object_name_is(value, "AutoSelect"));
}

/* Marks each value of the parameter that the member has. Returns whether there is one. */
static bool mark_values(const struct member_filter *filter, const struct member *member,
                        const struct cmdlet_parameter *parameter, struct matched_values *matched) {
  char number[24];
  if (member->type == MEMBER_LIST)
    return false;
  (void)snprintf(number, sizeof number, "%llu", (unsigned long long)member->number);
  const char *text = member->type != MEMBER_TEXT ? number
                     : member->text != NULL      ? member->text
                                                 : "";
  bool found = cmdlet_match(parameter, text, matched);
  for (size_t i = 0; i < parameter->value_count; i++)
    if (is_other_spelling(member, text, parameter->values[i]) ||
        (!filter->brackets_are_literal && matches_range(parameter->values[i], text)))
      found = matched->has[i] = true;
  return found;
}

/* The property that a parameter selects by, or NULL. */
static const char *property_selected_by(const struct member_filter *filter, size_t parameter) {
  const char *name = filter->cmdlet->parameters[parameter].name;
  return filter->prefix == NULL ? name : utf8_after_prefix(name, filter->prefix, true);
}

bool member_filter_passes(struct member_filter *filter, const struct member *members) {
  bool all = true;
  for (size_t i = 0; i < filter->cmdlet->count; i++) {
    const char *property = property_selected_by(filter, i);
    const struct member *member = members;
    while (property != NULL && member->name != NULL && strcmp(member->name, property) != 0)
      member++;
    if (property == NULL || member->name == NULL)
      continue;
    all = mark_values(filter, member, &filter->cmdlet->parameters[i], &filter->matched[i]) && all;
  }
  return all;
}

void member_filter_report_value(struct cmdlet *cmdlet, const char *class_name, const char *property,
                                const char *value) {
  char id[64];
  (void)snprintf(id, sizeof id, "CmdletizationQuery_NotFound_%s", property);
  cmdlet_error_as(cmdlet, id, "ObjectNotFound",
                  "No %s objects found with property '%s' equal to '%s'.", class_name, property,
                  value);
}

void member_filter_report(struct member_filter *filter, const char *class_name,
                          const char *properties) {
  for (size_t i = 0; i < filter->cmdlet->count; i++) {
    const char *property = property_selected_by(filter, i), *value = NULL;
    if (property == NULL || !utf8_is_listed(property, properties))
      continue;
    while ((value = cmdlet_unmatched(&filter->cmdlet->parameters[i], &filter->matched[i])) != NULL)
      member_filter_report_value(filter->cmdlet, class_name, property, value);
  }
}
