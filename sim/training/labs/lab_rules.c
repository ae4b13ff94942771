#include "sim/training/labs/lab_rules.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/commands/lab_commands.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/scenario/language/words.h"
#include "sim/training/labs/lab_offers.h"
#include <stdio.h>
#include <string.h>

/* The list names what is free, so that a new command of the simulation is restricted until somebody
 * has thought about it. */
static bool is_free(const struct words *words, size_t at) {
  static const char *const free_words[] = {"advance", "await",     "certificates", "check",
                                           "control", "interrupt", "move",         "language",
                                           "reboot",  "show",      "shutdown"};
  for (size_t i = 0; i < sizeof free_words / sizeof free_words[0]; i++)
    if (words_is(words, at, free_words[i]))
      return true;
  if (words->word[at].text[0] == '(') /* (Get-ClusterGroup NAME).PROPERTY is PowerShell */
    return true;
  if (words_is(words, at, "fault")) /* `fault none` would cancel the faults that the lab is about */
    return !words_is(words, at + 1, "none");
  return words_is(words, at, "guest") && words_is(words, at + 2, "shutdown");
}

bool lab_has_permit(const struct lab *lab, const char *word) {
  for (size_t i = 0; lab != NULL && i < lab->permits.count; i++)
    if (strcmp(lab->permits.items[i], word) == 0)
      return true;
  return false;
}

/* A line that is no command passes: running it gives the better message. `lab` may be NULL. */
static const char *first_without_permit(const struct lab *lab, const char *line) {
  struct words words;
  size_t column = 0;
  line = scenario_line_command(line);
  if (!lab_line_is_work(line) || words_split(line, &words, &column) != NULL)
    return NULL;
  for (size_t i = 0; i < words.count; i++) {
    if (i > 0 && (words.word[i - 1].quoted || !words_is(&words, i - 1, "|")))
      continue;
    const struct scenario_word *word = scenario_word_find(words.word[i].text);
    if (word != NULL && !word->cmdlet && !is_free(&words, i) && !lab_has_permit(lab, word->name))
      return word->name;
  }
  return NULL;
}

const char *lab_restricted_word(const char *line) {
  return first_without_permit(NULL, line);
}

bool lab_permits(const struct lab *lab, const char *line, char error[LAB_ERROR_SIZE]) {
  const char *word = first_without_permit(lab, line);
  if (word != NULL)
    snprintf(error, LAB_ERROR_SIZE,
             "this lab does not permit this '%s' command, because it redefines the simulation; "
             "use cmdlets, as on a real cluster",
             word);
  return word == NULL && lab_offers(lab, line, false, error);
}

static bool configures_witness(const struct words *words) {
  for (size_t i = 0; i < words->count; i++)
    if (object_name_is(words->word[i].text, "Set-ClusterQuorum") ||
        object_name_is(words->word[i].text, "Set-ClusterParameter"))
      return true;
  return false;
}

bool lab_offers(const struct lab *lab, const char *line, bool skips_witness,
                char error[LAB_ERROR_SIZE]) {
  struct words words;
  size_t column = 0;
  if (lab->faults.count + lab->shares.count + lab->accounts.count == 0 || !lab_line_is_work(line) ||
      words_split(scenario_line_command(line), &words, &column) != NULL)
    return true;
  return lab_offers_faults_of(lab, &words, error) &&
         (scenario_line_effect(line) != LINE_CHANGES ||
          (skips_witness && configures_witness(&words)) ||
          (lab_offers_shares_of(lab, &words, error) && lab_offers_accounts_of(lab, &words, error)));
}

bool lab_line_is_work(const char *line) {
  struct words words;
  line = scenario_line_command(line);
  return !words_are_absent(line) && !lab_line_is_text(line) && !words_begin(line, "check", &words);
}
