#include "sim/scenario/commands/impossible_value.h"
#include "model/storage/pool_volume.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/reading/real_cluster_names.h"
#include "sim/scenario/reading/value_names.h"
#include "sim/text/characters.h"
#include "sim/text/string_list.h"
#include <stdio.h>
#include <string.h>

/* --- nodes --- */

static bool file_declares_host(const struct scenario *scenario, const char *name) {
  struct words words;
  for (size_t i = 0; scenario->file != NULL && i < scenario->file->count; i++)
    if (words_begin(scenario->file->commands[i].text, "host", &words) && words.count > 1 &&
        object_name_is(words.word[1].text, name))
      return true;
  return false;
}

static bool is_host(struct scenario *scenario, const char *name) {
  bool exists = scenario->world != NULL ? cluster_find(world_view(scenario->world, 0), OBJECT_NODE,
                                                       name) != CLUSTER_NONE
                                        : !real_cluster_lacks_node(scenario, name);
  return exists || scenario->accepts_any_node || file_declares_host(scenario, name);
}

static void list_hosts(const struct cluster *cluster, struct text *hosts) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    text_format(hosts, "%s%s", i > 0 ? ", " : "", cluster_name(cluster, OBJECT_NODE, i));
}

/* A list is also compared as a whole: it can be empty, or be "A, B". */
static bool is_possible_node(struct scenario *scenario, const struct word *value) {
  if (value->text[0] == '\0' || strstr(value->text, ", ") != NULL || is_host(scenario, value->text))
    return true;
  struct text hosts = {.bytes = NULL};
  if (scenario->world != NULL)
    list_hosts(world_view(scenario->world, 0), &hosts);
  else
    real_cluster_list_nodes(scenario, &hosts);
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
    return is_number ||
           (object_name_is(search->value, "None") && strcmp(reading->property, "SharedDisk") == 0);
  bool is_state =
      strcmp(reading->property, "State") == 0 || object_name_is(reading->property, "VmState");
  return (object_name_is(search->value, "Unknown") && is_state) ||
         (object_name_is(reading->property, "VmState") && strcmp(search->value, "0") == 0);
}

/* The same for a real cluster.  It may have numbers that we do not know, whose name is Unknown.  An
 * awaited object may not exist yet, so the names are searched without reading it. */
static bool search_real_value(const struct property_reading *reading, struct value_search *search) {
  if (quantity_parse(search->value, QUANTITY_COUNT, &(uint64_t){0}) ||
      !value_names_each(reading->kind, reading->property, is_other_value, search))
    return true;
  return search->names.used > 0 ? object_name_is(search->value, "Unknown")
                                : property_reading_is_text(reading);
}

/* --- forms --- */

/* Returns the number of hosts in the text, or 0 if it has anything else between its separators. */
static size_t count_hosts(struct scenario *scenario, const char *text, const char *separator) {
  char name[WORDS_TEXT_MAX];
  for (size_t count = 1;; count++) {
    size_t length = 0;
    while (text[length] != '\0' && utf8_after_prefix(text + length, separator, false) == NULL)
      length++;
    (void)snprintf(name, sizeof name, "%.*s", (int)length, text);
    if (!is_host(scenario, name))
      return 0;
    if (text[length] == '\0')
      return count;
    text += length + strlen(separator);
  }
}

static bool is_resiliency(const char *value) {
  for (unsigned type = 0; type < RESILIENCY_COUNT; type++)
    if (object_name_is(value, resiliency_row((enum resiliency)type)->description))
      return true;
  return false;
}

/* Returns NULL if the value has the form of the property, and else what is expected. */
static const char *missing_form(const struct property_reading *reading) {
  const char *property = reading->property, *value = reading->value;
  const char *after_digits = value + strspn(value, "0123456789");
  bool is_none = object_name_is(value, "None");
  if (strcmp(property, "OwnerNode") == 0 || strcmp(property, "ComputerName") == 0)
    return is_host(reading->scenario, value) ? NULL : "one host";
  if (value_names_are_nodes(property))
    return value[0] == '\0' || count_hosts(reading->scenario, value, ", ") > 0 ? NULL : "hosts";
  if (strcmp(property, "LastMigration") == 0)
    return is_none || count_hosts(reading->scenario, value, " to ") == 2
               ? NULL
               : "None, or the hosts of a migration that has succeeded, as in \"A to B\"";
  if (strcmp(property, "Version") == 0 && reading->kind == OBJECT_VM)
    return name_pattern_matches(".?", after_digits) ? NULL : "a version such as 10.0";
  if (strcmp(property, "Resiliency") == 0)
    return is_none || is_resiliency(value) ? NULL : "None, or a type such as \"two-way mirror\"";
  if (strcmp(property, "DiskNumbers") == 0)
    return value[strspn(value, "0123456789, ")] == '\0' ? NULL : "numbers";
  if (strcmp(property, "SharedDisk") == 0)
    return is_none || quantity_parse(value, QUANTITY_COUNT, &(uint64_t){0}) ? NULL
                                                                            : "None, or a number";
  return NULL;
}

/* --- checks --- */

/* Frees the search, and sets the error unless it has found the value. */
static bool end_value_search(struct scenario *scenario, const struct word *subject,
                             const struct word *value, const char *form, bool is_found,
                             struct value_search *search) {
  if (!is_found)
    (void)scenario_bad(scenario, value->column,
                       "no %s has the %s '%s', so this check could never fail; expected %s",
                       subject->text, subject[2].text, value->text,
                       form != NULL             ? form
                       : search->names.used > 0 ? text_get(&search->names)
                                                : "a number");
  string_list_free(&search->seen);
  text_free(&search->names);
  return is_found;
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
  if (value_names_are_nodes(reading.property) && !is_possible_node(scenario, value))
    return false;
  const char *form = missing_form(&reading);
  struct value_search search = {.value = value->text};
  bool is_found =
      form == NULL &&
      ((scenario->world != NULL ? search_value : search_real_value)(&reading, &search) ||
       search.names.failed);
  return end_value_search(scenario, subject, value, form, is_found, &search);
}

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
  if (scenario->world == NULL && scenario->options->elsewhere == NULL) /* no host yet */
    return true;
  if (words_is(check, 1, "never"))
    return never_has_possible_values(scenario, check);
  return check_word_count(check) != 6 || !words_is(check, 4, "not") ||
         is_possible(scenario, &check->word[1], &check->word[5]);
}

bool impossible_value_refuse(struct scenario *scenario, const struct words *check) {
  if (impossible_value_is_absent(scenario, check))
    return true;
  if (!course_is_of_lab(scenario))
    return false;
  text_add(scenario_note(scenario), scenario->error);
  scenario->error[0] = '\0';
  return true;
}
