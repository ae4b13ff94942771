#include "sim/whatif/guess_answer.h"
#include "sim/whatif/wording.h"
#include <inttypes.h>
#include <math.h>

#define HOUR 3600e6

enum { CHANGED_ARMS_NAMED = 3 };

static const unsigned percents[] = {GUESS_HALF, GUESS_DOUBLE};

static const char *factor_word(unsigned percent) {
  return percent < 100 ? "half" : "double";
}

/* --- many trials: the headline measure --- */

/* The sign of a difference, or 0 if it is not statistically significant. */
static int verdict(const struct estimate *more) {
  return !more->sure ? 0 : (more->low > 0) - (more->high < 0);
}

static bool compare_headline(const struct findings *findings, size_t guessed, size_t arm,
                             struct guess_effect *effect) {
  enum measure headline = findings->study->measures[0];
  const struct study_result *asked = &findings->asked, *others = &findings->guessed;
  struct estimate before;
  bool first = arm == 0;
  struct measured_arm than =
      first ? (struct measured_arm){asked, 0} : (struct measured_arm){others, guessed - arm};
  if (!measure_arm(others, guessed, headline, &effect->value) ||
      !measure_difference((struct measured_arm){others, guessed}, than, others->trials, headline,
                          &effect->more) ||
      !measure_difference((struct measured_arm){asked, arm}, (struct measured_arm){asked, 0},
                          others->trials, headline, &before))
    return false;
  /* With several arms the answer is which one is better; with one it is the number. */
  bool compared = first && findings->study->arm_count > 1;
  effect->changes =
      !compared && effect->more.samples > 0 && verdict(&effect->more) != verdict(&before);
  return true;
}

/* --- one trial: what happened --- */

static bool is_near(uint64_t a, uint64_t b) {
  uint64_t more = a > b ? a : b, less = a > b ? b : a;
  return more - less <= more / 10;
}

static void compare_outcomes(const struct study *study, const struct outcome *asked,
                             const struct outcome *guessed, struct guess_effect *effect) {
  effect->value.samples = effect->more.samples = 1;
  effect->value.value = (double)guessed->longest / HOUR;
  effect->more.value = effect->value.value - (double)asked->longest / HOUR;
  bool is_harmless = study->question == STUDY_NO_QUESTION && asked->longest <= HARMLESS_BLACKOUT &&
                     guessed->longest <= HARMLESS_BLACKOUT;
  effect->changes = asked->unplaced != guessed->unplaced ||
                    asked->outages_above != guessed->outages_above ||
                    (!is_harmless && !is_near(asked->longest, guessed->longest)) ||
                    !is_near(asked->lasted, guessed->lasted) ||
                    (study->question == STUDY_NO_QUESTION &&
                     !is_near(asked->longest_migration, guessed->longest_migration));
}

bool guess_answer_find(const struct findings *findings, struct guess guess, size_t arm, bool *tried,
                       struct guess_effect *effect) {
  size_t guessed = guess_find_arm(&findings->guesses, guess, arm);
  *effect = (struct guess_effect){0};
  *tried = guessed < findings->guesses.arm_count &&
           study_arm_completed(&findings->guessed, guessed) > 0 &&
           study_arm_completed(&findings->asked, arm) > 0;
  if (!*tried)
    return true;
  if (findings->study->random || findings->asked.trials > 1)
    return compare_headline(findings, guessed, arm, effect);
  compare_outcomes(findings->study, study_outcome(&findings->asked, arm, 0),
                   study_outcome(&findings->guessed, guessed, 0), effect);
  return true;
}

/* --- in words --- */

/* Says what compare_outcomes() has found to differ. */
static void print_single_trial(const struct outcome *guessed, const struct outcome *asked,
                               const char *arm, struct text *text) {
  if (guessed->unplaced > 0 && guessed->unplaced != asked->unplaced)
    text_format(text, "\"%s\" ends with %s down", arm, wording_count(guessed->unplaced, "VM").text);
  else if (is_near(asked->longest, guessed->longest) && !is_near(asked->lasted, guessed->lasted))
    text_format(text, "\"%s\" takes %s", arm, wording_duration(guessed->lasted).text);
  else if (is_near(asked->longest, guessed->longest) &&
           asked->outages_above == guessed->outages_above && guessed->longest_migration > 0 &&
           !is_near(asked->longest_migration, guessed->longest_migration))
    text_format(text, "the longest live migration of \"%s\" takes %s", arm,
                wording_duration(guessed->longest_migration).text);
  else if (guessed->longest == 0)
    text_format(text, "\"%s\" has no VM outage", arm);
  else
    text_format(text, "the longest %s of \"%s\" is %s",
                guessed->longest == guessed->worst_blackout ? "live migration blackout" : "outage",
                arm, wording_duration(guessed->longest).text);
}

static void print_value(const struct findings *findings, struct guess guess, size_t arm,
                        const struct guess_effect *effect, struct text *text) {
  const struct study *study = findings->study;
  bool share = measure_form(study->measures[0]) == MEASURE_SHARE;
  const struct estimate *said = arm == 0 ? &effect->value : &effect->more;
  double unit = share ? 100 : 1;
  if (!study->random && findings->asked.trials == 1) {
    print_single_trial(
        study_outcome(&findings->guessed, guess_find_arm(&findings->guesses, guess, arm), 0),
        study_outcome(&findings->asked, arm, 0), study_arm_label(study, arm), text);
    return;
  }
  if (arm == 0)
    text_format(text, "the %s is %.1f %s", measure_label(study->measures[0]), unit * said->value,
                share ? "%" : "h");
  else
    text_format(text, "\"%s\" differs from \"%s\" by %+.1f %s", study->arms[arm].name,
                study->arms[0].name, unit * said->value, share ? "percentage points" : "h");
  if (said->sure)
    text_format(text, " (%.1f to %.1f)", unit * said->low, unit * said->high);
}

/* Reports the first arm whose result changes.  In a study of the user's own with one trial, a
 * change of another arm can turn the conclusion, so there it reports several. */
static bool print_change(const struct findings *findings, struct guess guess, bool *tried,
                         bool *changes, struct text *text) {
  const struct study *study = findings->study;
  struct guess_label label = guess_label(study, guess.kind);
  bool is_single = !study->random && findings->asked.trials == 1;
  size_t most = is_single && study->question == STUDY_NO_QUESTION ? CHANGED_ARMS_NAMED : 1,
         said = 0;
  for (size_t arm = 0; arm < study->arm_count && said < most; arm++) {
    struct guess_effect effect;
    bool arm_tried = false;
    if (!guess_answer_find(findings, guess, arm, &arm_tried, &effect))
      return false;
    *tried = *tried || arm_tried;
    if (!effect.changes)
      continue;
    if (said++ == 0)
      text_format(text, "Sensitivity: the result depends on the %s. At %s the %s value, ",
                  label.text, factor_word(guess.percent), label.is_own ? "given" : "assumed");
    else
      text_add(text, ", and ");
    print_value(findings, guess, arm, &effect, text);
  }
  text_add(text, said > 0 ? ".\n" : "");
  *changes = *changes || said > 0;
  return true;
}

/* With several arms the conclusion is their order, which can stay while the numbers move a lot.
 * Sets *moves and prints the numbers of the first arm if they do. */
static bool print_order(const struct findings *findings, enum guess_kind kind, bool *moves,
                        struct text *text) {
  const struct study *study = findings->study;
  bool share = measure_form(study->measures[0]) == MEASURE_SHARE, tried[2] = {false, false};
  struct guess_effect effects[2];
  if (study->arm_count == 1 || (!study->random && findings->asked.trials == 1))
    return true;
  for (size_t i = 0; i < 2; i++) {
    if (!guess_answer_find(findings, (struct guess){kind, percents[i]}, 0, &tried[i], &effects[i]))
      return false;
    double more = fabs(effects[i].more.value);
    *moves = *moves || verdict(&effects[i].more) != 0 || more > effects[i].value.value / 10;
  }
  *moves = *moves && tried[0] && tried[1];
  if (*moves)
    text_format(text,
                "Sensitivity: the order of the arms stays at half and double the assumed %s, but "
                "\"%s\" ranges from %.1f to %.1f %s (%zu trials each).\n",
                guess_label(study, kind).text, study->arms[0].name,
                (share ? 100 : 1) * effects[0].value.value,
                (share ? 100 : 1) * effects[1].value.value, share ? "%" : "h",
                findings->guessed.trials);
  return true;
}

/* If no VM changes its memory, scaling the rate leaves the whole simulation as it was. */
static bool has_only_idle_vms(const struct findings *findings) {
  for (size_t arm = 0; arm < findings->study->arm_count; arm++) {
    size_t guessed =
        guess_find_arm(&findings->guesses, (struct guess){GUESS_DIRTY_MEMORY, GUESS_DOUBLE}, arm);
    if (study_outcome(&findings->guessed, guessed, 0)->digest !=
        study_outcome(&findings->asked, arm, 0)->digest)
      return false;
  }
  return findings->study->question == STUDY_NO_QUESTION;
}

/* If a trial completed only with the assumed value, it is not known whether the result holds. */
static bool lacks_a_trial(const struct findings *findings, enum guess_kind kind) {
  for (size_t arm = 0; arm < findings->guesses.arm_count; arm++)
    for (size_t trial = 0; trial < findings->guessed.trials; trial++)
      if (findings->guesses.arms[arm].guess.kind == kind &&
          !study_trial_completed(&findings->guessed, arm, trial) &&
          study_trial_completed(&findings->asked, arm % findings->study->arm_count, trial))
        return true;
  return false;
}

bool guess_answer_print(const struct findings *findings, struct text *text) {
  struct string_list same = {0};
  bool ok = true;
  for (int kind = GUESS_NONE + 1; ok && kind < GUESS_KINDS; kind++) {
    bool tried = false, changes = false;
    for (size_t i = 0; ok && i < sizeof percents / sizeof percents[0]; i++)
      ok = print_change(findings, (struct guess){(enum guess_kind)kind, percents[i]}, &tried,
                        &changes, text);
    tried = tried && !lacks_a_trial(findings, (enum guess_kind)kind);
    if (ok && tried && !changes)
      ok = print_order(findings, (enum guess_kind)kind, &changes, text);
    if (tried && !changes && (kind != GUESS_DIRTY_MEMORY || !has_only_idle_vms(findings)))
      string_list_add(&same, guess_label(findings->study, (enum guess_kind)kind).text);
  }
  if (same.items.used > 0) {
    bool random = findings->study->random || findings->asked.trials > 1;
    text_format(text, "Sensitivity: the %s holds at half and double the assumed ",
                random ? measure_label(findings->study->measures[0]) : "result");
    wording_names(text, &same, GUESS_KINDS);
    text_add(text, ".\n");
  }
  string_list_free(&same);
  return ok;
}
