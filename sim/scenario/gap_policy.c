#include "sim/scenario/gap_policy.h"
#include "model/state/object_name.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include <stdio.h>
#include <string.h>

/* Any other value means strict, so that a misspelling cannot let a test pass. */
struct gap_policy gap_policy_of(const char *strict, const char *allowed) {
  enum gap_rule rule = GAPS_ARE_STRICT;
  if (strict == NULL || strict[0] == '\0')
    rule = GAPS_FAIL;
  else if (strcmp(strict, "0") == 0 || object_name_is(strict, "false"))
    rule = GAPS_ARE_LISTED;
  return (struct gap_policy){
      .rule = rule, .prints_note = rule == GAPS_ARE_STRICT, .allowed = allowed};
}

void gap_policy_only_list(struct gap_policy *policy) {
  if (policy->rule == GAPS_FAIL)
    policy->rule = GAPS_ARE_LISTED;
}

static bool allows_name(const struct gap_policy *policy, const char *kind, const char *name) {
  char with_kind[GAP_KIND_ROOM + GAP_TEXT_ROOM], pattern[sizeof with_kind];
  snprintf(with_kind, sizeof with_kind, "%s %s", kind, name);
  for (const char *at = policy->allowed; at != NULL && *at != '\0';) {
    size_t length = strcspn(at, ";");
    snprintf(pattern, sizeof pattern, "%.*s", (int)length, at);
    /* The kind must be written out, or "c*" would allow every command and class. */
    bool has_kind = strncmp(pattern, with_kind, strlen(kind) + 1) == 0;
    if (length > 0 && name_pattern_matches(pattern, has_kind ? with_kind : name))
      return true;
    at += length + (at[length] == ';');
  }
  return false;
}

/* The words before a colon name a family, such as "a limit of wsfcsim", and allow all of it. */
bool gap_policy_allows(const struct gap_policy *policy, const char *kind, const char *name) {
  char family[GAP_TEXT_ROOM];
  snprintf(family, sizeof family, "%.*s", (int)strcspn(name, ":"), name);
  return allows_name(policy, kind, name) ||
         (strcmp(kind, "behaviour") == 0 && allows_name(policy, kind, family));
}

static bool fails_unless_excused(const struct gap_policy *policy, const char *kind,
                                 const char *name) {
  if (policy->rule == GAPS_ARE_LISTED)
    return false;
  if (gap_kind_is_error(kind))
    return true;
  if (policy->rule == GAPS_FAIL && strcmp(kind, "behaviour") == 0 && difference_is_harmless(name))
    return false;
  return !gap_policy_allows(policy, kind, name);
}

bool gap_policy_fails_entry(const struct gap_policy *policy, const struct gap *entry) {
  return (policy->rule == GAPS_ARE_STRICT || entry->excused < entry->count) &&
         fails_unless_excused(policy, entry->kind, entry->name);
}

static bool fails_part(const struct gap_policy *policy, const struct gap_record *part) {
  struct gap room;
  const struct gap *entry = NULL;
  for (size_t i = 0; part != NULL && (entry = gap_record_at(part, i, &room)) != NULL; i++)
    if (gap_policy_fails_entry(policy, entry))
      return true;
  return false;
}

bool gap_policy_fails(const struct gap_policy *policy, const struct gap_record *record) {
  return fails_part(policy, record) || fails_part(policy, record->errors);
}

void gap_policy_excuse(const struct gap_policy *policy, struct gap_record *record) {
  if (policy->rule == GAPS_ARE_LISTED)
    gap_record_excuse(record);
  for (size_t i = 0; i < record->count; i++) {
    struct gap *gap = &record->gaps[i];
    if (gap_policy_allows(policy, gap->kind, gap->name))
      gap->excused = gap->count;
  }
}
