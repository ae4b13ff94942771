#include "sim/planning/whatif/guess.h"
#include "sim/planning/whatif/study.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/language/words.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A question with more arms than this is too slow to repeat. */
enum { QUESTION_ARMS_MAX = 64 };

/* The scenario language accepts durations below a hundred years. */
#define LONGEST_DURATION (UINT64_C(99) * 365 * 24 * 3600 * 1000000)

static const char *const names[GUESS_KINDS] = {[GUESS_DIRTY_MEMORY] = "memory that machines dirty",
                                               [GUESS_REPAIR] = "time to repair a host",
                                               [GUESS_BOOT] = "time to boot a machine",
                                               [GUESS_FAILURE_RATE] = "failure rate",
                                               [GUESS_SECOND_YEAR] = "second year"};

const char *guess_name(enum guess_kind kind) {
  return names[kind];
}

/* --- the repair time and the failure rate are options of a fault --- */

/* Returns the value of the option that the guess changes, or NULL. */
static const char *find_duration(enum guess_kind kind, const char *line) {
  const char *key = kind == GUESS_REPAIR ? " for=" : kind == GUESS_FAILURE_RATE ? " mean=" : NULL;
  const char *found = key == NULL ? NULL : strstr(line, key);
  struct words words;
  return found != NULL && words_begin(line, "fault", &words) ? found + strlen(key) : NULL;
}

/* The words of a fault before those on its time. */
static void name_fault(const struct words *words, char *name, size_t size) {
  name[0] = '\0';
  for (size_t i = 1; i < words->count && !words_is(words, i, "in") && !words_is(words, i, "when") &&
                     (i < 4 || strchr(words->word[i].text, '=') == NULL);
       i++)
    (void)snprintf(name + strlen(name), size - strlen(name), "%s%s", i > 1 ? " " : "",
                   words->word[i].text);
}

struct guess_label guess_label(const struct study *study, enum guess_kind kind) {
  static const struct guess_label labels[GUESS_KINDS] = {
      [GUESS_DIRTY_MEMORY] = {.text = "VM memory write rate"},
      [GUESS_REPAIR] = {.text = "host repair time"},
      [GUESS_BOOT] = {.text = "VM boot time"},
      [GUESS_FAILURE_RATE] = {.text = "failure rate"},
      [GUESS_SECOND_YEAR] = {.text = "second year"}};
  struct guess_label label = {.is_own = false};
  char first[100] = "", name[sizeof first];
  bool has_others = false;
  for (size_t i = 0; i < study->file.count; i++) {
    const char *line = study->file.commands[i].text;
    struct words words;
    if (find_duration(kind, line) == NULL || !words_begin(line, "fault", &words))
      continue;
    name_fault(&words, name, sizeof name);
    if (first[0] == '\0')
      memcpy(first, name, sizeof first);
    has_others |= strcmp(first, name) != 0;
    label.is_own |= !words_is(&words, 1, "host") || strstr(line, " mean=") == NULL;
  }
  (void)snprintf(label.text, sizeof label.text, "%s of the fault '%s'%s",
                 kind == GUESS_REPAIR ? "duration" : "rate", first,
                 has_others ? " and the others" : "");
  return label.is_own && study->question == STUDY_NO_QUESTION ? label : labels[kind];
}

char *guess_change_line(struct guess guess, const char *line) {
  const char *value = find_duration(guess.kind, line);
  struct text changed = {0};
  char duration[32] = "";
  uint64_t lasts = 0;
  if (value != NULL && strcspn(value, " \t") < sizeof duration)
    memcpy(duration, value, strcspn(value, " \t"));
  if (value != NULL && quantity_parse(duration, QUANTITY_DURATION, &lasts)) {
    lasts = guess.kind == GUESS_REPAIR ? lasts / 100 * guess.percent : lasts * 100 / guess.percent;
    text_add_n(&changed, line, (size_t)(value - line));
    text_format(&changed, "%lluus",
                (unsigned long long)(lasts < LONGEST_DURATION ? lasts : LONGEST_DURATION));
    line = value + strlen(duration);
  }
  text_add(&changed, line);
  char *copy = text_copy(&changed);
  text_free(&changed);
  return copy;
}

void guess_change_world(struct guess guess, struct world *world) {
  if (guess.kind == GUESS_BOOT)
    world_scale_timing(world, "boot", guess.percent);
  if (guess.kind == GUESS_DIRTY_MEMORY)
    world_scale_dirty_memory(world, guess.percent);
}

/* --- the study --- */

static bool applies(const struct study *study, enum guess_kind kind) {
  if (kind == GUESS_DIRTY_MEMORY || kind == GUESS_BOOT) /* a failover copies no memory */
    return kind == GUESS_BOOT || study->question != STUDY_LOSE;
  for (size_t i = 0; i < study->file.count; i++)
    if (find_duration(kind, study->file.commands[i].text) != NULL)
      return true;
  return false;
}

static bool add_arms(const struct study *study, struct guess guess, struct study *guesses) {
  for (size_t i = 0; i < study->arm_count; i++) {
    struct study_arm *arm = &guesses->arms[guesses->arm_count];
    struct text name = {0};
    *arm = study->arms[i];
    text_format(&name, "%s, %s%s", arm->name,
                guess.percent < 100   ? "half the "
                : guess.percent > 100 ? "double the "
                                      : "",
                guess_name(guess.kind));
    arm->name = text_copy(&name);
    arm->guess = guess;
    text_free(&name);
    if (arm->name == NULL)
      return false;
    guesses->arm_count++;
  }
  return true;
}

bool guess_make_study(const struct study *study, enum guess_set set, struct study *guesses) {
  static const unsigned percents[] = {GUESS_HALF, GUESS_DOUBLE};
  *guesses = *study;
  guesses->of = study;
  guesses->arm_count = 0;
  guesses->arms = calloc(study->arm_count * GUESS_KINDS * 2, sizeof *guesses->arms);
  bool ok = guesses->arms != NULL;
  int last = set == GUESS_SET_ALL ? GUESS_FAILURE_RATE : GUESS_BOOT;
  if (study->question == STUDY_LOSE && study->arm_count > QUESTION_ARMS_MAX)
    return ok;
  for (int kind = GUESS_NONE + 1; kind <= last; kind++)
    for (size_t i = 0; ok && i < 2; i++)
      if (applies(study, (enum guess_kind)kind))
        ok = add_arms(study, (struct guess){(enum guess_kind)kind, percents[i]}, guesses);
  if (ok && study->question == STUDY_YEAR)
    ok = add_arms(study, GUESS_OF_SECOND_YEAR, guesses);
  return ok;
}

size_t guess_find_arm(const struct study *guesses, struct guess guess, size_t arm) {
  size_t i = 0;
  while (i < guesses->arm_count && (guesses->arms[i].guess.kind != guess.kind ||
                                    guesses->arms[i].guess.percent != guess.percent))
    i++;
  return i < guesses->arm_count ? i + arm : i;
}
