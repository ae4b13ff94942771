/* When a lab's file runs as a scenario, its texts are validated but not printed, and its checks
 * grade the solution that the file contains. */
#include "sim/scenario/commands/lab_commands.h"
#include "sim/scenario/commands/assertion_proof.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/scenario/commands/impossible_value.h"
#include "sim/scenario/reading/property_reading.h"
#include <string.h>

enum { LAB_MINUTES_MAX = 1440 };

bool lab_line_is_text(const char *line) {
  static const char *const texts[] = {"task",       "hint",    "title",       "module",
                                      "difficulty", "minutes", "explanation", "link",
                                      "permit",     "hide",    "needs"};
  struct words words;
  size_t column = 0;
  if (words_split(line, &words, &column) != NULL)
    return false;
  for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
    if (words_is(&words, 0, texts[i]))
      return true;
  return false;
}

/* Reports `expected` at the first surplus word, or where the missing one would be. */
static bool has_words(struct scenario *scenario, const struct words *words, size_t count,
                      const char *expected) {
  const struct word *last = &words->word[words->count - 1];
  size_t end = last->column + strlen(last->text) + (last->quoted ? 2 : 0);
  return words->count == count ||
         scenario_bad(scenario, words->count < count ? end : words->word[count].column,
                      "expected %s", expected);
}

static bool is_not_blank(struct scenario *scenario, const struct word *word) {
  return word->text[strspn(word->text, " \t")] != '\0' ||
         scenario_bad(scenario, word->column, "expected a text that is not empty");
}

bool command_task(struct scenario *scenario, const struct words *words) {
  scenario->lines_without_task = 0; /* it may replace a line that was undone */
  return has_words(scenario, words, 2, "one text in quotes");
}

bool command_hint(struct scenario *scenario, const struct words *words) {
  return has_words(scenario, words, 2, "one text in quotes");
}

bool command_lab_text(struct scenario *scenario, const struct words *words) {
  return has_words(scenario, words, 2, "one text in quotes") &&
         is_not_blank(scenario, &words->word[1]);
}

bool command_difficulty(struct scenario *scenario, const struct words *words) {
  static const char expected[] = "beginner, intermediate or advanced";
  return has_words(scenario, words, 2, expected) &&
         (words_is(words, 1, "beginner") || words_is(words, 1, "intermediate") ||
          words_is(words, 1, "advanced") ||
          scenario_bad(scenario, words->word[1].column, "'%s': expected %s", words->word[1].text,
                       expected));
}

bool command_minutes(struct scenario *scenario, const struct words *words) {
  uint64_t minutes = 0;
  if (!has_words(scenario, words, 2, "one number, as in minutes 15"))
    return false;
  const char *text = words->word[1].text;
  return (text[strspn(text, "0123456789")] == '\0' &&
          quantity_parse(text, QUANTITY_COUNT, &minutes) && minutes >= 1 &&
          minutes <= LAB_MINUTES_MAX) ||
         scenario_bad(scenario, words->word[1].column, "'%s': expected a whole number from 1 to %d",
                      text, LAB_MINUTES_MAX);
}

/* permit faults none | KIND [NAMES...] */
static bool permit_faults(struct scenario *scenario, const struct words *words) {
  static const char *const kinds[] = {
#define FAULT(kind, names, word, quantity, event, argument, repair) kind,
#define OR(kind, word, quantity, event, argument, repair)
#include "model/state/fault.def"
#undef FAULT
#undef OR
  };
  if (words_is(words, 2, "none"))
    return has_words(scenario, words, 3, "the end of the line");
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    if (words_is(words, 2, kinds[i]))
      return true;
  return scenario_expected(scenario, words, 2,
                           "none, or the first words of a fault, such as host NODE1 crash");
}

static bool permit_shares(struct scenario *scenario, const struct words *words) {
  static const char expected[] = "none, or one share such as \\\\SERVER\\SHARE";
  if (!has_words(scenario, words, 3, expected))
    return false;
  const char *path = words->word[2].text;
  const char *share = strncmp(path, "\\\\", 2) == 0 ? strchr(path + 2, '\\') : NULL;
  bool is_share =
      share != NULL && share > path + 2 && share[1] != '\0' && strchr(share + 1, '\\') == NULL;
  return is_share || words_is(words, 2, "none") || scenario_expected(scenario, words, 2, expected);
}

static bool permit_accounts(struct scenario *scenario, const struct words *words) {
  return has_words(scenario, words, 3, "none, or the name of one storage account") &&
         is_not_blank(scenario, &words->word[2]);
}

static bool is_followed_by(struct scenario *scenario, const struct words *words, const char *word) {
  return words_is(words, 1, word) ? has_words(scenario, words, 2, "the end of the line")
                                  : scenario_expected(scenario, words, 1, word);
}

bool command_hide(struct scenario *scenario, const struct words *words) {
  return is_followed_by(scenario, words, "notes");
}

bool command_needs(struct scenario *scenario, const struct words *words) {
  return is_followed_by(scenario, words, "console");
}

bool command_permit(struct scenario *scenario, const struct words *words) {
  static const char expected[] = "a command of the simulation, such as vm or timing";
  if (words_is(words, 1, "faults"))
    return permit_faults(scenario, words);
  if (words_is(words, 1, "shares"))
    return permit_shares(scenario, words);
  if (words_is(words, 1, "accounts"))
    return permit_accounts(scenario, words);
  if (!has_words(scenario, words, 2, expected))
    return false;
  const struct scenario_word *word = scenario_word_find(words->word[1].text);
  return (word != NULL && !word->cmdlet) || words_is(words, 1, "names") ||
         scenario_expected(scenario, words, 1, expected);
}

/* The lab page makes the address a hyperlink, so no other scheme is safe. */
static bool is_https_address(const char *text) {
  static const char scheme[] = "https://";
  if (strncmp(text, scheme, strlen(scheme)) != 0 || strcspn(text + strlen(scheme), "/?#") == 0)
    return false;
  for (; *text != '\0'; text++)
    if ((unsigned char)*text <= ' ' || strchr("\"<>\\\x7F", *text) != NULL)
      return false;
  return true;
}

bool command_link(struct scenario *scenario, const struct words *words) {
  return has_words(scenario, words, 3, "a title in quotes, then an https:// address") &&
         is_not_blank(scenario, &words->word[1]) &&
         (is_https_address(words->word[2].text) ||
          scenario_bad(scenario, words->word[2].column, "'%s': expected an https:// address",
                       words->word[2].text));
}

static bool check_matches_nothing(const struct scenario *scenario, const struct words *check) {
  if (!property_reading_lacks_object(scenario, check))
    return false;
  const struct cluster *cluster = world_cluster(scenario->world);
  enum object_kind kind = property_reading_kind(check->word[1].text);
  for (uint32_t i = 0; i < cluster->count[kind]; i++)
    if (check_selects(cluster, kind, i, check->word[2].text))
      return false;
  return true;
}

/* check KIND NAME PROPERTY [not] VALUE */
static bool check_present_value(struct scenario *scenario, const struct words *words) {
  struct property_reading reading;
  struct words positive = {.count = check_word_count(words)};
  const char *own = check_own_sentence(words);
  memcpy(positive.word, words->word, positive.count * sizeof words->word[0]);
  bool negated = positive.count == 6 && words_is(words, 4, "not");
  if (negated)
    positive.word[4] = positive.word[--positive.count];
  if (positive.count != 5)
    return scenario_bad(scenario, words->word[words->count - 1].column,
                        "expected check KIND NAME PROPERTY [not] VALUE [as \"TEXT\"]");
  /* A lab may ask the trainee to create the object.  Elsewhere its absence is a typing error. */
  bool absent = own != NULL && check_matches_nothing(scenario, &positive);
  if (!absent && !check_parse_reading(scenario, &positive, &reading))
    return false;
  if (!absent && check_finds_value(&reading, negated))
    return true;
  if (own != NULL) {
    scenario_fail(scenario, "check failed: %s", own);
    return true;
  }
  const char *hint = property_reading_hint(&reading);
  const char *found = property_reading_word(&reading);
  scenario_fail(scenario, "check failed: %s of %s is %s%s", reading.property, reading.name,
                found[0] != '\0' ? found : "empty", hint);
  return true;
}

bool command_check(struct scenario *scenario, const struct words *words) {
  if (check_own_sentence(words) != NULL && !is_not_blank(scenario, &words->word[words->count - 1]))
    return false;
  if (is_fault_check(words))
    return fault_check(scenario, words);
  if (!scenario->accepts_any_value && !impossible_value_refuse(scenario, words))
    return false;
  if (!(is_course_check(words) ? course_check : check_present_value)(scenario, words))
    return false;
  assertion_proof_judge(scenario, words);
  return true;
}
