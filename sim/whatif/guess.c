#include "sim/whatif/guess.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/language/words.h"
#include "sim/whatif/study.h"
#include <stdlib.h>
#include <string.h>

static const char *const names[GUESS_KINDS] = {[GUESS_DIRTY_MEMORY] = "memory that machines dirty",
                                               [GUESS_REPAIR] = "time to repair a host",
                                               [GUESS_BOOT] = "time to boot a machine"};

const char *guess_name(enum guess_kind kind) {
  return names[kind];
}

const char *guess_label(enum guess_kind kind) {
  static const char *const labels[GUESS_KINDS] = {[GUESS_DIRTY_MEMORY] = "VM memory write rate",
                                                  [GUESS_REPAIR] = "host repair time",
                                                  [GUESS_BOOT] = "VM boot time"};
  return labels[kind];
}

/* --- the repair time is the for= option of a fault --- */

static const char *find_repair(const char *line) {
  struct words words;
  return words_begin(line, "fault", &words) ? strstr(line, " for=") : NULL;
}

char *guess_change_line(struct guess guess, const char *line) {
  const char *repair = guess.kind == GUESS_REPAIR ? find_repair(line) : NULL;
  struct text changed = {0};
  char duration[32] = "";
  uint64_t lasts = 0;
  if (repair != NULL) {
    repair += strlen(" for=");
    size_t length = strcspn(repair, " \t");
    if (length < sizeof duration)
      memcpy(duration, repair, length);
  }
  if (quantity_parse(duration, QUANTITY_DURATION, &lasts)) {
    text_add_n(&changed, line, (size_t)(repair - line));
    text_format(&changed, "%lluus", (unsigned long long)lasts / 100 * guess.percent);
    line = repair + strlen(duration);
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

static bool repairs(const struct study *study) {
  for (size_t i = 0; i < study->file.count; i++)
    if (find_repair(study->file.commands[i].text) != NULL)
      return true;
  return false;
}

static bool add_arms(const struct study *study, struct guess guess, struct study *guesses) {
  for (size_t i = 0; i < study->arm_count; i++) {
    struct study_arm *arm = &guesses->arms[guesses->arm_count];
    struct text name = {0};
    *arm = study->arms[i];
    text_format(&name, "%s, %s %s", arm->name, guess.percent < 100 ? "half the" : "double the",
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

bool guess_make_study(const struct study *study, struct study *guesses) {
  static const unsigned percents[] = {GUESS_HALF, GUESS_DOUBLE};
  *guesses = *study;
  guesses->of = study;
  guesses->arm_count = 0;
  guesses->arms = calloc(study->arm_count * GUESS_KINDS * 2, sizeof *guesses->arms);
  bool ok = guesses->arms != NULL;
  for (int kind = GUESS_NONE + 1; kind < GUESS_KINDS; kind++)
    for (size_t i = 0; ok && i < 2; i++)
      if (kind != GUESS_REPAIR || repairs(study))
        ok = add_arms(study, (struct guess){(enum guess_kind)kind, percents[i]}, guesses);
  return ok;
}

size_t guess_find_arm(const struct study *guesses, struct guess guess, size_t arm) {
  size_t i = 0;
  while (i < guesses->arm_count && (guesses->arms[i].guess.kind != guess.kind ||
                                    guesses->arms[i].guess.percent != guess.percent))
    i++;
  return i < guesses->arm_count ? i + arm : i;
}
