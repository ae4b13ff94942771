#include "sim/scenario/commands/check_sentence.h"
#include "model/reports/describe.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/deed_check.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/reading/property_reading.h"
#include "sim/scenario/reading/value_names.h"
#include "sim/text/characters.h"
#include <stdio.h>
#include <string.h>

const char *check_own_sentence(const struct words *check) {
  size_t count = check->count;
  bool has = count >= 5 && words_is(check, count - 2, "as") && !check->word[count - 2].quoted &&
             check->word[count - 1].quoted;
  return has ? check->word[count - 1].text : NULL;
}

size_t check_word_count(const struct words *check) {
  return check->count - (check_own_sentence(check) != NULL ? 2 : 0);
}

static bool takes_clauses(const struct words *check) {
  return words_is(check, 1, "ever") || words_is(check, 1, "never") || words_is(check, 1, "held");
}

size_t check_order_count(const struct words *check) {
  size_t count = check_word_count(check);
  while (count >= 5 + CHECK_CONDITION_WORDS && takes_clauses(check) &&
         (words_is(check, count - CHECK_CONDITION_WORDS, "while") ||
          words_is(check, count - CHECK_CONDITION_WORDS, "unless")))
    count -= CHECK_CONDITION_WORDS;
  return count;
}

/* A claim has five or six words, or seven with `held`.  An event has at least three. */
size_t check_claim_count(const struct words *check) {
  size_t count = check_order_count(check);
  for (size_t at = words_is(check, 1, "held") ? 7 : 6; at >= 5 && takes_clauses(check); at--)
    if (at + 3 < count && (words_is(check, at, "after") || words_is(check, at, "before")))
      return at;
  return count;
}

bool check_order_event(const struct words *check, struct words *event) {
  size_t first = check_claim_count(check) + 1, end = check_order_count(check);
  if (first > end)
    return false;
  event->word[0] = check->word[0];
  event->word[1] = (struct word){.text = "ever", .column = check->word[first - 1].column};
  memcpy(&event->word[2], &check->word[first], (end - first) * sizeof event->word[0]);
  event->count = 2 + end - first;
  return true;
}

bool check_is_limit(const struct words *check) {
  return words_is(check, 1, "never") || words_is(check, 1, "downtime") ||
         words_is(check, 1, "commands") || words_is(check, 1, "within");
}

/* --- KIND NAME PROPERTY VALUE --- */

enum claim { IS, IS_NOT, EVER, NEVER };

struct comparison {
  const char *kind, *name, *property, *value;
};

/* A check may give a state as its number. */
static const char *value_in_words(const struct comparison *of) {
  uint64_t number = 0;
  enum object_kind kind = property_reading_kind(of->kind);
  bool node = kind == OBJECT_NODE, group = kind == OBJECT_GROUP;
  if (!quantity_parse(of->value, QUANTITY_COUNT, &number) || number > UINT32_MAX)
    return of->value;
  if (strcmp(of->property, "State") == 0)
    return node    ? describe_node_state((int64_t)number)
           : group ? describe_group_state((int64_t)number)
                   : describe_resource_state((int64_t)number);
  if (strcmp(of->property, "VmState") == 0)
    return describe_vm_state(number);
  if (strcmp(of->property, "MigrationState") == 0)
    return describe_migration_state(number);
  if (strcmp(of->property, "DrainStatus") == 0)
    return describe_drain_status((int64_t)number);
  if (strcmp(of->property, "Heartbeat") == 0)
    return number == 0 ? "OK" : "Lost";
  return of->value;
}

static bool names_a_list(const char *property) {
  static const char *const lists[] = {"PossibleOwners", "PreferredOwners", "AvoidedNodes",
                                      "AntiAffinityClassNames"};
  for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
    if (object_name_is(property, lists[i]))
      return true;
  return false;
}

/* Properties that count things or say yes or no.  Their names do not fit into a sentence. */
static const struct amount {
  const char *property;
  bool is_state;   /* it follows "is", and not "has" */
  const char *one; /* NULL unless it counts */
  const char *some, *none;
} amounts[] = {
    {"AffectedNodes", false, "node with missing copies", "nodes with missing copies",
     "no node with missing copies"},
    {"ConnectedAdapters", false, "connected network adapter", "connected network adapters",
     "no connected network adapter"},
    {"DirectAccess", true, NULL, "reached directly by every node", "out of direct reach of a node"},
    {"DrivesInUse", false, "drive in use", "drives in use", "no drive in use"},
    {"HardDisks", false, "hard disk", "hard disks", "no hard disk"},
    {"HasPoolReserve", false, NULL, "a reserve in its pool", "no reserve in its pool"},
    {"HasWitness", false, NULL, "a witness", "no witness"},
    {"IsClustered", true, NULL, "a clustered VM", "outside the cluster"},
    {"IsMember", true, NULL, "a node of the cluster", "outside the cluster"},
    {"Migrations", false, "live migration in progress", "live migrations in progress",
     "no live migration in progress"},
    {"OnSharedVolumes", true, NULL, "on Cluster Shared Volumes", "partly on other storage"},
    {"PendingUpdates", false, "pending update", "pending updates", "no pending updates"},
    {"Powered", true, NULL, "powered on", "powered off"},
    {"Providers", false, "resource that it depends on", "resources that it depends on",
     "no resource that it depends on"},
    {"VMs", false, "VM", "VMs", "no VMs"},
    {"VolumesHealthy", false, NULL, "only healthy volumes", "an unhealthy volume"},
};

static const char *const forms_of_is[] = {
    [IS] = "is", [IS_NOT] = "is not", [EVER] = "has been", [NEVER] = "never becomes"};

/* Returns false if the comparison is about no such property. */
static bool add_amount(const struct comparison *of, enum claim claim, struct text *sentence) {
  static const char *const forms_of_has[] = {
      [IS] = "has", [IS_NOT] = "does not have", [EVER] = "has had", [NEVER] = "never has"};
  const struct amount *row = amounts, *end = amounts + sizeof amounts / sizeof amounts[0];
  uint64_t number = object_name_is(of->value, "True");
  while (row < end && strcmp(row->property, of->property) != 0)
    row++;
  if (row == end || !(number == 1 || object_name_is(of->value, "False") ||
                      quantity_parse(of->value, QUANTITY_COUNT, &number)))
    return false;
  const char *const *verbs = row->is_state ? forms_of_is : forms_of_has;
  if (number == 0 && (claim == IS_NOT || claim == NEVER)) /* avoids a double negative */
    text_format(sentence, "%s %s %s", of->name,
                claim == IS_NOT ? verbs[IS]
                : row->is_state ? "stays"
                                : "always has",
                row->some);
  else if (number == 0 || row->one == NULL)
    text_format(sentence, "%s %s %s", of->name, verbs[claim], number == 0 ? row->none : row->some);
  else
    text_format(sentence, "%s %s %s %s", of->name, verbs[claim], of->value,
                number == 1 ? row->one : row->some);
  return true;
}

static void add_named_comparison(const struct comparison *of, enum claim claim,
                                 struct text *sentence) {
  if (add_amount(of, claim, sentence))
    return;
  const char *value = value_in_words(of), *verb = forms_of_is[claim];
  bool migration = strcmp(of->property, "MigrationState") == 0;
  if (strcmp(of->property, "OwnerNode") == 0)
    text_format(sentence, "%s %s %s", of->name,
                (const char *const[]){"is on", "is not on", "has been on", "never moves to"}[claim],
                value);
  else if (strcmp(of->property, "VmState") == 0)
    text_format(sentence, "%s %s %s", of->name, verb, value_name_in_hyper_v(value));
  else if (strcmp(of->property, "State") == 0)
    text_format(sentence, "%s%s %s %s", strcmp(of->kind, "resource") == 0 ? "The resource " : "",
                of->name, verb, value);
  else if (names_a_list(of->property))
    text_format(
        sentence, "The %s of %s %s %s", of->property, of->name,
        (const char *const[]){"include", "do not include", "have included", "never include"}[claim],
        value);
  else if (migration && claim == IS && object_name_is(value, "None"))
    text_format(sentence, "%s is not migrating", of->name);
  else
    text_format(sentence, "The %s of %s %s %s", of->property, of->name, verb, value);
}

static void add_comparison(const struct comparison *of, enum claim claim, struct text *sentence) {
  char each[WORDS_TEXT_MAX];
  size_t start = sentence->used;
  bool all = strcmp(of->name, "*") == 0;
  if (!name_pattern_is(of->name)) {
    add_named_comparison(of, claim, sentence);
    return;
  }
  (void)snprintf(each, sizeof each, "each %s%s%s", strcmp(of->kind, "vm") == 0 ? "VM" : of->kind,
                 all ? "" : " named ", all ? "" : of->name);
  const char *value = value_in_words(of);
  add_named_comparison(&(struct comparison){"", each, of->property, value}, claim, sentence);
  if (!sentence->failed && sentence->bytes[start] == 'e')
    sentence->bytes[start] = 'E';
}

/* check ever|never KIND NAME PROPERTY VALUE */
static void add_change(const struct words *check, struct text *sentence) {
  const struct word *word = check->word;
  struct comparison of = {word[2].text, word[3].text, word[4].text, word[5].text};
  if (words_is(check, 1, "ever") || !name_pattern_is(of.name)) {
    add_comparison(&of, words_is(check, 1, "ever") ? EVER : NEVER, sentence);
    return;
  }
  bool is_vm_state = strcmp(of.property, "VmState") == 0, all = strcmp(of.name, "*") == 0;
  text_add(sentence, "No ");
  text_format(sentence, "%s%s%s", strcmp(of.kind, "vm") == 0 ? "VM" : of.kind, all ? "" : " named ",
              all ? "" : of.name);
  if (is_vm_state || strcmp(of.property, "State") == 0)
    text_format(sentence, " becomes %s",
                is_vm_state ? value_name_in_hyper_v(value_in_words(&of)) : value_in_words(&of));
  else
    text_format(sentence, " gets the %s %s", of.property, value_in_words(&of));
}

/* --- the other checks --- */

static void add_guests(const char *name, struct text *sentence) {
  if (strcmp(name, "*") == 0)
    text_add(sentence, "Each VM");
  else
    text_format(sentence, "%s%s", name_pattern_is(name) ? "Each VM named " : "", name);
}

/* "10min" becomes "10 min". */
static void add_duration(const char *duration, struct text *sentence) {
  size_t digits = strspn(duration, "0123456789.");
  text_add_n(sentence, duration, digits);
  text_format(sentence, " %s", duration + digits);
}

static void add_claim(const struct words *check, struct text *sentence) {
  const struct word *word = check->word;
  size_t count = check_claim_count(check);
  if (deed_check_sentence(check, sentence))
    return;
  if (count == 6 && (words_is(check, 1, "ever") || words_is(check, 1, "never"))) {
    add_change(check, sentence);
  } else if (count == 7 && (words_is(check, 1, "for") || words_is(check, 1, "held"))) {
    add_comparison(&(struct comparison){word[3].text, word[4].text, word[5].text, word[6].text},
                   EVER, sentence);
    text_add(sentence, " for ");
    add_duration(word[2].text, sentence);
  } else if (count == 5 && words_is(check, 1, "downtime")) {
    add_guests(word[2].text, sentence);
    text_add(sentence, " is down for less than ");
    add_duration(word[4].text, sentence);
  } else if (count == 4 && words_is(check, 1, "commands")) {
    text_format(sentence, "No command contains \"%s\"", word[3].text);
  } else if (count == 3 && words_is(check, 1, "faults")) {
    text_add(sentence, "Every injected fault has happened");
  } else if (count == 3 && words_is(check, 1, "within")) {
    text_add(sentence, "The task takes at most ");
    add_duration(word[2].text, sentence);
  } else if (count == 5 || (count == 6 && words_is(check, 4, "not"))) {
    add_comparison(
        &(struct comparison){word[1].text, word[2].text, word[3].text, word[count - 1].text},
        count == 5 ? IS : IS_NOT, sentence);
  } else {
    for (size_t i = 0; i < count; i++)
      text_format(sentence, "%s%s", i > 0 ? " " : "", word[i].text);
  }
}

/* Turns the sentence about `name` that begins at `start` into a clause.  It begins with an article
 * if it is about a property or a pattern. */
static void lower_article(struct text *sentence, size_t start, const char *name) {
  const char *first = text_get(sentence) + (sentence->failed ? 0 : start);
  if (!sentence->failed && (strncmp(first, "The ", 4) == 0 || name_pattern_is(name)))
    sentence->bytes[start] = (char)character_lower((unsigned char)*first);
}

static void add_order(const struct words *check, struct text *sentence) {
  struct words event;
  if (!check_order_event(check, &event))
    return;
  text_format(sentence, " %s ", check->word[check_claim_count(check)].text);
  size_t start = sentence->used;
  add_claim(&event, sentence);
  lower_article(sentence, start, event.word[deed_check_is(&event) ? 4 : 3].text);
}

void check_sentence(const struct words *check, struct text *sentence) {
  if (check_own_sentence(check) != NULL) {
    text_add(sentence, check_own_sentence(check));
    return;
  }
  add_claim(check, sentence);
  add_order(check, sentence);
  for (size_t at = check_order_count(check); at < check->count; at += CHECK_CONDITION_WORDS) {
    const struct word *word = &check->word[at + 1];
    text_format(sentence, " %s%s ", at > check_order_count(check) ? "and " : "",
                check->word[at].text);
    size_t start = sentence->used;
    add_comparison(&(struct comparison){word[0].text, word[1].text, word[2].text, word[3].text}, IS,
                   sentence);
    lower_article(sentence, start, word[1].text);
  }
}
