#include "sim/whatif/trial_problems.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/whatif/verdict.h"
#include <string.h>

/* Appends printed text as one line. */
static void add_joined_lines(struct text *sentence, const char *lines) {
  while (*(lines += strspn(lines, " \n")) != '\0') {
    size_t length = strcspn(lines, "\n");
    text_format(sentence, " %.*s", (int)length, lines);
    lines += length;
  }
}

void trial_problems_of_line(struct trial_problems *problems, const struct study *study,
                            const struct scenario *scenario, const struct text *errors) {
  const struct scenario_command *command = &study->file.commands[scenario->current];
  const char *output = text_get(&scenario->output);
  bool is_unexpected =
      study->question == STUDY_NO_QUESTION && set_up_line_has_failed(scenario, command);
  bool failed = scenario->failed && is_unexpected;
  bool refused = scenario->refused || (scenario->error_status != WIN32_SUCCESS && is_unexpected);
  struct text sentence = {0};
  if (problems->set_up != NULL)
    set_up_judge_line(scenario, command, problems->set_up);
  problems->refused += refused;
  problems->checks_failed += failed;
  if (problems->sentences == NULL || (!refused && !failed))
    return;
  /* Shards have a copy of the study with other line numbers, and must give the same answer. */
  if (!study->random)
    text_format(&sentence, "%s:%zu: ", command->path != NULL ? command->path : study->path,
                command->line);
  text_format(&sentence, "the line '%s' %s:", command->text + strspn(command->text, " \t"),
              refused ? "was refused" : "does not hold");
  add_joined_lines(&sentence, errors->used > 0 ? text_get(errors) : output);
  verdict_take(problems->sentences, &sentence);
}

void trial_problems_of_faults(struct trial_problems *problems, const struct study *study,
                              const struct world *world) {
  struct unmet_fault fault;
  problems->faults_unmet += world_unlisted_faults(world);
  for (uint32_t position = 0; world_next_unmet_fault(world, &position, &fault);) {
    struct text sentence = {0};
    problems->faults_unmet += !fault.is_random;
    if (fault.is_random || problems->sentences == NULL)
      continue;
    fault_check_describe(world, &fault, &sentence);
    if (fault.reason == UNMET_AWAITS_TIME)
      text_format(&sentence, " after the trial's end. %s",
                  study->horizon > 0 ? "Set a longer horizon" : HORIZON_ADVICE);
    text_add(&sentence, ".");
    verdict_take(problems->sentences, &sentence);
  }
}
