#include "sim/scenario/real_cluster/change_journal.h"
#include "model/state/digest.h"
#include "sim/text/growing_array.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct journal_entry *journal_find(const struct change_journal *journal, enum control_object kind,
                                   const char *name) {
  for (size_t i = 0; i < journal->count; i++) {
    struct journal_entry *entry = &journal->entries[i];
    if (entry->kind == kind && !entry->deleted && object_name_equal(entry->name, name))
      return entry;
  }
  return NULL;
}

struct journal_entry *journal_find_original(const struct change_journal *journal,
                                            enum control_object kind, const char *name) {
  for (size_t i = 0; i < journal->count; i++) {
    struct journal_entry *entry = &journal->entries[i];
    if (entry->kind == kind && !entry->created && object_name_equal(entry->original, name))
      return entry;
  }
  return NULL;
}

struct journal_entry *journal_touch(struct change_journal *journal, enum control_object kind,
                                    const char *name) {
  struct journal_entry *entry = journal_find(journal, kind, name);
  return entry != NULL ? entry : journal_append(journal, kind, name);
}

struct journal_entry *journal_append(struct change_journal *journal, enum control_object kind,
                                     const char *name) {
  struct journal_entry *grown =
      array_with_one_more(journal->entries, journal->count, sizeof *grown);
  if (grown == NULL)
    return NULL;
  journal->entries = grown;
  struct journal_entry *entry = &journal->entries[journal->count++];
  *entry = (struct journal_entry){.kind = kind};
  snprintf(entry->name, sizeof entry->name, "%s", name);
  snprintf(entry->original, sizeof entry->original, "%s", name);
  return entry;
}

/* --- intents --- */

/* Returns NULL if the intent is about another aspect. */
static const char *value_of(const char *intent, const char *aspect) {
  size_t length = strlen(aspect);
  return strncmp(intent, aspect, length) == 0 && intent[length] == '=' ? intent + length + 1 : NULL;
}

static const char *intended(const struct journal_entry *entry, const char *aspect) {
  for (const char *intent = NULL;
       entry != NULL && (intent = string_list_next(&entry->intents, intent)) != NULL;)
    if (value_of(intent, aspect) != NULL)
      return value_of(intent, aspect);
  return NULL;
}

void journal_intend(struct journal_entry *entry, const char *aspect, const char *value) {
  struct string_list intents = {.items.failed = entry->intents.items.failed};
  for (const char *intent = NULL; (intent = string_list_next(&entry->intents, intent)) != NULL;)
    if (value_of(intent, aspect) == NULL)
      string_list_add(&intents, intent);
  text_format(&intents.items, "%s=", aspect);
  string_list_add(&intents, value);
  if (intents.items.failed) /* its last string may lack its NUL */
    intents.items.used = 0;
  string_list_free(&entry->intents);
  entry->intents = intents;
}

bool journal_has_intent(const struct journal_entry *entry, const char *aspect) {
  return intended(entry, aspect) != NULL;
}

bool journal_intends(const struct journal_entry *entry, const char *aspect, const char *value) {
  const char *wanted = intended(entry, aspect);
  return wanted != NULL && object_name_is(value, wanted);
}

/* It is kept among the intents, so that it reaches the restore file. */
#define INTENT_POWER "power"

enum journal_power journal_power(const struct journal_entry *entry) {
  const char *digit = intended(entry, INTENT_POWER);
  if (digit == NULL || digit[0] < '0' || digit[0] > '0' + POWER_DESTRUCTIVE)
    return entry == NULL ? POWER_NONE : POWER_DESTRUCTIVE;
  return (enum journal_power)(digit[0] - '0');
}

void journal_raise_power(struct journal_entry *entry, enum journal_power power) {
  if (!journal_has_intent(entry, INTENT_POWER) || journal_power(entry) < power)
    journal_intend(entry, INTENT_POWER, (const char[]){(char)('0' + power), '\0'});
}

/* An entry with this intent has another one for each setting that the run can have changed. */
#define INTENT_SETTINGS "settings"

static const char *const setting_aspects[] = {
#define FACT(id, label, form) "sets-" #id,
#include "sim/scenario/real_cluster/object_facts.def"
#undef FACT
    "sets-private", "sets-common"};

void journal_add_settings(struct journal_entry *entry, uint32_t settings) {
  if (!journal_has_intent(entry, INTENT_SETTINGS))
    journal_intend(entry, INTENT_SETTINGS, "listed");
  for (size_t i = 0; i < sizeof setting_aspects / sizeof setting_aspects[0]; i++)
    if ((settings & SETTING_FACT(i)) != 0 && !journal_has_intent(entry, setting_aspects[i]))
      journal_intend(entry, setting_aspects[i], "yes");
}

/* The run's own objects have no intents, and restore files of up to 0.12.0 lack these. */
bool journal_may_set(const struct journal_entry *entry, uint32_t settings) {
  for (size_t i = 0; i < sizeof setting_aspects / sizeof setting_aspects[0]; i++)
    if ((settings & SETTING_FACT(i)) != 0 && journal_has_intent(entry, setting_aspects[i]))
      return true;
  return entry != NULL && !journal_has_intent(entry, INTENT_SETTINGS);
}

/* Digests stand for the name and the value, which can be long or secret. */
struct property_intent {
  char aspect[32], value[24];
};

static struct property_intent property_aspect(bool is_private, const char *property) {
  struct property_intent intent = {0};
  snprintf(intent.aspect, sizeof intent.aspect, "%s-%08x", is_private ? "private" : "common",
           (unsigned)object_name_hash(property));
  return intent;
}

static struct property_intent property_intent(bool is_private, const struct property_item *item) {
  struct property_intent intent = property_aspect(is_private, item->name);
  snprintf(intent.value, sizeof intent.value, "%016llx",
           (unsigned long long)digest_bytes(DIGEST_START, item->data, item->size));
  return intent;
}

void journal_intend_property(struct journal_entry *entry, bool is_private,
                             const struct property_item *item) {
  struct property_intent intent = property_intent(is_private, item);
  journal_intend(entry, intent.aspect, intent.value);
}

bool journal_intends_property(const struct journal_entry *entry, bool is_private,
                              const struct property_item *item) {
  struct property_intent intent = property_intent(is_private, item);
  return journal_intends(entry, intent.aspect, intent.value);
}

bool journal_names_property(const struct journal_entry *entry, bool is_private,
                            const char *property) {
  struct property_intent intent = property_aspect(is_private, property);
  return journal_has_intent(entry, intent.aspect);
}

void journal_free(struct change_journal *journal) {
  for (size_t i = 0; i < journal->count; i++)
    string_list_free(&journal->entries[i].intents);
  free(journal->entries);
  string_list_free(&journal->lasting);
  *journal = (struct change_journal){0};
}
