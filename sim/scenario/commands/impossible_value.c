#include "sim/scenario/commands/impossible_value.h"
#include "model/state/corrected_rule.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/reading/value_names.h"
#include "sim/text/string_list.h"
#include <stdio.h>
#include <string.h>

/* --- nodes --- */

/* Whether the scenario's file has a line with this first word, and with `name` unless it is NULL.
 */
static bool file_has_line(const struct scenario *scenario, const char *first, const char *name) {
  struct words words;
  for (size_t i = 0; scenario->file != NULL && i < scenario->file->count; i++)
    if (words_begin(scenario->file->commands[i].text, first, &words) && words.count > 1 &&
        (name == NULL || object_name_is(words.word[1].text, name)))
      return true;
  return false;
}

/* A list is also compared as a whole: it can be empty, or be "A, B". */
static bool is_possible_node(struct scenario *scenario, const struct word *value) {
  const struct cluster *cluster = world_view(scenario->world, 0);
  if (scenario->accepts_any_node || value->text[0] == '\0' || strstr(value->text, ", ") != NULL ||
      cluster_find(cluster, OBJECT_NODE, value->text) != CLUSTER_NONE ||
      file_has_line(scenario, "host", value->text))
    return true;
  struct text hosts = {.bytes = NULL};
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    text_format(&hosts, "%s%s", i > 0 ? ", " : "", cluster_name(cluster, OBJECT_NODE, i));
  (void)scenario_bad(scenario, value->column,
                     "there is no host '%s', so this check could never fail; the hosts are %s",
                     value->text, text_get(&hosts));
  text_free(&hosts);
  return false;
}

/* --- enumerations --- */

struct value_search {
  const char *value;
  struct string_list seen; /* the names so far, none of which is the value */
  struct text names;       /* the same for a message */
};

static bool is_other_value(void *context, const char *name, uint64_t number) {
  struct value_search *search = context;
  uint64_t typed = 0;
  if (object_name_is(search->value, name) ||
      (quantity_parse(search->value, QUANTITY_COUNT, &typed) && typed == number))
    return false;
  for (const char *each = NULL; (each = string_list_next(&search->seen, each)) != NULL;)
    if (strcmp(each, name) == 0) /* ClusAPI and PowerShell share some names */
      return true;
  string_list_add(&search->seen, name);
  text_format(&search->names, "%s%s", search->names.used > 0 ? ", " : "", name);
  return true;
}

static bool each_listed(const char *const *names, struct value_search *search) {
  for (; *names != NULL; names++)
    if (!is_other_value(search, *names, UINT64_MAX))
      return false;
  return true;
}

/* The enumerations of hardware_reading.c that have no numbers. */
static bool each_text_value(const char *property, struct value_search *search) {
  static const char *const runs[] = {"None",   "Waiting",  "InProgress",      "Succeeded",
                                     "Failed", "Canceled", "PartiallyFailed", NULL};
  if (strcmp(property, "WitnessState") == 0)
    return is_other_value(search, "None", UINT64_MAX) &&
           value_names_each(OBJECT_RESOURCE, "State", is_other_value, search);
  return strcmp(property, "UpdatingRun") != 0 || each_listed(runs, search);
}

/* Returns whether the property can have the value.  If not, `search` has the possible ones. */
static bool search_value(const struct property_reading *reading, struct value_search *search) {
  const char *now = property_reading_word(reading);
  bool is_truth = strcmp(now, "True") == 0 || strcmp(now, "False") == 0;
  bool is_number = quantity_parse(search->value, QUANTITY_COUNT, &(uint64_t){0});
  if (property_reading_is_text(reading))
    return !each_text_value(reading->property, search) || search->names.used == 0;
  if (is_truth)
    return !is_other_value(search, "True", 1) || !is_other_value(search, "False", 0);
  if (!value_names_each(reading->kind, reading->property, is_other_value, search))
    return true;
  /* Any number can be a combination of flags.  A host outside the cluster has the State Unknown,
   * and so has the VM of a crashed host, with the number 0.  SharedDisk is a number or None. */
  if (search->names.used == 0 || object_name_is(reading->property, "StatusInformation"))
    return is_number || object_name_is(search->value, "None");
  return object_name_is(search->value, "Unknown") ||
         (object_name_is(reading->property, "VmState") && strcmp(search->value, "0") == 0);
}

/* `subject` is the KIND of KIND NAME PROPERTY.  The check itself reports mistakes in these. */
static bool is_possible(struct scenario *scenario, const struct word *subject,
                        const struct word *value) {
  struct words plain = {.word = {subject[0], subject[0], subject[1], subject[2], *value},
                        .count = 5};
  struct property_reading reading;
  if (name_pattern_is(value->text) || !check_parse_reading(scenario, &plain, &reading)) {
    scenario->error[0] = '\0';
    return true;
  }
  if (value_names_are_nodes(reading.property))
    return is_possible_node(scenario, value);
  struct value_search search = {.value = value->text};
  bool is_found = search_value(&reading, &search) || search.names.failed;
  if (!is_found)
    (void)scenario_bad(scenario, value->column,
                       "no %s has the %s '%s', so this check could never fail; expected %s",
                       subject->text, reading.property, value->text,
                       search.names.used > 0 ? text_get(&search.names) : "a number");
  string_list_free(&search.seen);
  text_free(&search.names);
  return is_found;
}

/* --- checks --- */

/* If the event of `after`, or a condition, cannot occur, `never` has nothing to look at either. */
static bool never_has_possible_values(struct scenario *scenario, const struct words *check) {
  struct words event;
  if (check_claim_count(check) == 6 && !is_possible(scenario, &check->word[2], &check->word[5]))
    return false;
  if (check_order_event(check, &event) && event.count == 6 &&
      !is_possible(scenario, &event.word[2], &event.word[5]))
    return false;
  for (size_t at = check_order_count(check); at < check_word_count(check);
       at += CHECK_CONDITION_WORDS)
    if (!is_possible(scenario, &check->word[at + 1], &check->word[at + 4]))
      return false;
  return true;
}

bool impossible_value_is_absent(struct scenario *scenario, const struct words *check) {
  if (scenario->world == NULL) /* a real cluster may know names that we do not */
    return true;
  if (words_is(check, 1, "never"))
    return never_has_possible_values(scenario, check);
  return check_word_count(check) != 6 || !words_is(check, 4, "not") ||
         is_possible(scenario, &check->word[1], &check->word[5]);
}

bool impossible_value_refuse(struct scenario *scenario, const struct words *check) {
  if (impossible_value_is_absent(scenario, check))
    return true;
  if (rule_is_corrected(world_view(scenario->world, 0), RULE_CHECKED_VALUES) &&
      !file_has_line(scenario, "task", NULL) && !course_has_task(scenario))
    return false;
  (void)snprintf(scenario->warning, sizeof scenario->warning, "%s", scenario->error);
  scenario->error[0] = '\0';
  return true;
}
