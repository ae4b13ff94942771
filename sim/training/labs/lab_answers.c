/* What a trainee sees of an attempt: the answers of the lab's words, and the JSON for the page. */
#include "sim/scenario/commands/lab_commands.h"
#include "sim/scenario/language/member.h"
#include "sim/scenario/language/words.h"
#include "sim/text/amount_text.h"
#include "sim/text/json_writer.h"
#include "sim/training/labs/lab_attempt.h"
#include <stdio.h>
#include <string.h>

static bool has_explanation(const struct lab *lab) {
  return lab->explanation.count > 0 || lab->link_urls.count > 0;
}

static uint64_t seconds_left(const struct lab_check *check) {
  return (check->left + 999999) / 1000000;
}

/* --- JSON --- */

static void put_texts(struct text *json, const char *key, const struct lab_texts *texts,
                      size_t count) {
  json_begin_array(json, key);
  for (size_t i = 0; i < count; i++)
    json_put_string(json, NULL, texts->items[i]);
  json_end_array(json);
}

static void put_checks(struct text *json, const struct lab_grade *grade) {
  json_begin_array(json, "checks");
  for (size_t i = 0; i < grade->count; i++) {
    const struct lab_check *check = &grade->checks[i];
    json_begin_object(json, NULL);
    json_put_string(json, "text", check->sentence);
    json_put_string(json, "kind", check->limit ? "limit" : "goal");
    json_put_bool(json, "met", check->met);
    if (check->condition)
      json_put_bool(json, "metAtStart", true);
    if (check->found[0] != '\0')
      json_put_string(json, "found", check->found);
    if (check->left > 0)
      json_put_number(json, "secondsLeft", seconds_left(check));
    json_end_object(json);
  }
  json_end_array(json);
}

static void put_explanation(struct text *json, const struct lab *lab) {
  json_begin_object(json, "explanation");
  put_texts(json, "paragraphs", &lab->explanation, lab->explanation.count);
  json_begin_array(json, "links");
  for (size_t i = 0; i < lab->link_urls.count; i++) {
    json_begin_object(json, NULL);
    json_put_string(json, "title", lab->link_titles.items[i]);
    json_put_string(json, "url", lab->link_urls.items[i]);
    json_end_object(json);
  }
  json_end_array(json);
  json_end_object(json);
}

void lab_attempt_json(struct lab_attempt *attempt, const char *key, struct text *json) {
  const struct lab *lab = lab_attempt_lab(attempt);
  struct lab_help help = lab_attempt_shown_help(attempt);
  struct lab_grade grade = lab_attempt_grade(attempt);
  json_begin_object(json, key);
  json_put_string(json, "name", lab->name);
  json_put_string(json, "title", lab->title);
  put_texts(json, "tasks", &lab->tasks, lab->tasks.count);
  json_put_bool(json, "hasWork", grade.score.has_work);
  put_checks(json, &grade);
  json_put_bool(json, "solved", grade.solved);
  put_texts(json, "hints", &lab->hints, help.hints);
  json_put_number(json, "hintsLeft", lab->hints.count - help.hints);
  json_put_bool(json, "hasSolution", lab->solution.count > 0);
  if (help.solution_shown) {
    json_begin_array(json, "solution");
    for (size_t i = 0; i < lab->solution.count; i++)
      json_put_string(json, NULL, lab->solution.items[i]->text);
    json_end_array(json);
  }
  if ((grade.solved || help.solution_shown) && has_explanation(lab))
    put_explanation(json, lab);
  json_end_object(json);
}

/* --- words --- */

void lab_attempt_tasks(const struct lab_attempt *attempt, struct text *output) {
  const struct lab_texts *tasks = &lab_attempt_lab(attempt)->tasks;
  for (size_t i = 0; i < tasks->count; i++)
    text_format(output, "%s\n", tasks->items[i]);
}

static void explain(const struct lab *lab, struct text *output) {
  for (size_t i = 0; i < lab->explanation.count; i++)
    text_format(output, "%s%s\n", output->used > 0 ? "\n" : "", lab->explanation.items[i]);
  for (size_t i = 0; i < lab->link_urls.count; i++)
    text_format(output, "%s%s: %s\n", i == 0 && output->used > 0 ? "\n" : "",
                lab->link_titles.items[i], lab->link_urls.items[i]);
}

static void say_task(struct lab_attempt *attempt, struct world_line *answer) {
  lab_attempt_tasks(attempt, &answer->output);
}

static void say_hint(struct lab_attempt *attempt, struct world_line *answer) {
  const struct lab *lab = lab_attempt_lab(attempt);
  struct lab_help help = lab_attempt_shown_help(attempt);
  if (help.hints < lab->hints.count)
    text_format(&answer->output, "%s\n", lab->hints.items[help.hints++]);
  else
    text_format(&answer->output, "no more hints%s\n",
                lab->solution.count > 0 ? "; 'solution' shows the solution" : "");
  lab_attempt_show_help(attempt, help);
  lab_attempt_count_help(attempt, help);
}

static void say_solution(struct lab_attempt *attempt, struct world_line *answer) {
  const struct lab *lab = lab_attempt_lab(attempt);
  struct lab_help help = lab_attempt_shown_help(attempt);
  if (lab->solution.count == 0) {
    text_add(&answer->output, "this copy of the lab has no solution\n");
    return;
  }
  for (size_t i = 0; i < lab->solution.count; i++)
    text_format(&answer->output, "%s\n", lab->solution.items[i]->text);
  explain(lab, &answer->output);
  help.solution_shown = true;
  lab_attempt_show_help(attempt, help);
  lab_attempt_count_help(attempt, help);
}

static void return_check(const struct lab_check *check, struct typed_answer *typed) {
  const char *command = check->secret ? check->sentence : check->command;
  const char *arguments = command + (check->secret ? 0 : strcspn(command, " \t"));
  members_to_json(MEMBERS(member_text("Check", arguments + strspn(arguments, " \t")),
                          member_bool("Met", check->met), member_text("Found", check->found)),
                  &typed->values);
  members_to_json(MEMBERS(member_text("Check", command),
                          member_text("Met", check->met ? "True" : "False"),
                          member_text("Found", check->found)),
                  &typed->objects);
}

void lab_check_print(const struct lab_check *check, const char *label, struct text *output) {
  text_add(output, label);
  if (check->left > 0)
    text_format(output, " (%s left)", amount_of_seconds(seconds_left(check)).text);
  else if (check->found[0] != '\0')
    text_format(output, " (%s)", check->found);
  text_add(output, "\n");
}

void lab_score_print(const struct lab_score *score, struct text *output) {
  if (!score->has_work) {
    text_add(output, "no work");
    return;
  }
  text_format(output, "%zu of %zu goal%s reached", score->reached, score->goals,
              score->goals == 1 ? "" : "s");
  if (score->broken_limits > 0)
    text_format(output, ", %zu limit%s broken", score->broken_limits,
                score->broken_limits == 1 ? "" : "s");
  if (score->unmet_conditions > 0)
    text_format(output, ", %zu condition%s not met", score->unmet_conditions,
                score->unmet_conditions == 1 ? "" : "s");
}

static void say_grade(struct lab_attempt *attempt, struct world_line *answer) {
  struct lab_grade grade = lab_attempt_grade(attempt);
  for (size_t i = 0; i < grade.count; i++) {
    const struct lab_check *check = &grade.checks[i];
    return_check(check, &answer->typed);
    bool is_goal = !check->limit && !check->condition;
    text_add(&answer->output, !check->met ? "not met: " : is_goal ? "met:     " : "kept:    ");
    lab_check_print(check, check->sentence, &answer->output);
  }
  lab_score_print(&grade.score, &answer->output);
  text_add(&answer->output, grade.solved ? ": lab solved\n" : "\n");
  if (grade.solved)
    explain(lab_attempt_lab(attempt), &answer->output);
}

static void say_grade_to_program(struct lab_attempt *attempt, struct world_line *answer) {
  struct lab_grade grade = lab_attempt_grade_exactly(attempt);
  for (size_t i = 0; i < grade.count; i++) {
    const struct lab_check *check = &grade.checks[i];
    return_check(check, &answer->typed);
    if (check->met)
      continue;
    text_add(&answer->output, "not met: ");
    lab_check_print(check, check->secret ? check->sentence : check->command, &answer->output);
  }
  if (grade.solved)
    explain(lab_attempt_lab(attempt), &answer->output);
  text_format(&answer->output, "%zu of %zu checks are met%s\n", grade.met, grade.count,
              grade.solved ? ": lab solved" : "");
}

typedef void lab_word_handler(struct lab_attempt *attempt, struct world_line *answer);

static const struct {
  const char *word;
  lab_word_handler *for_trainee, *for_program;
} handlers[] = {{"task", say_task, say_task},
                {"hint", say_hint, say_hint},
                {"solution", say_solution, say_solution},
                {"grade", say_grade, say_grade_to_program}};

enum { HANDLER_COUNT = sizeof handlers / sizeof handlers[0] };

static bool answer_word(struct lab_attempt *attempt, const char *line, bool for_program,
                        struct world_line *answer) {
  struct words words;
  size_t i = 0;
  while (i < HANDLER_COUNT && !words_begin(line, handlers[i].word, &words))
    i++;
  /* With a text, `task` and `hint` are commands of the scenario language. */
  if (i == HANDLER_COUNT || (words.count > 1 && lab_line_is_text(line)))
    return false;
  *answer = (struct world_line){.ok = attempt != NULL && words.count == 1};
  if (answer->ok && lab_attempt_lab(attempt)->is_exam && !words_is(&words, 0, "task"))
    text_format(&answer->output, "an examination has no %s; your trainer grades what you submit\n",
                handlers[i].word);
  else if (answer->ok)
    (for_program ? handlers[i].for_program : handlers[i].for_trainee)(attempt, answer);
  else
    snprintf(answer->error, sizeof answer->error, "%s: %s", handlers[i].word,
             attempt == NULL ? "no lab is active; start one with 'lab FILE'"
                             : "expected nothing after it");
  if (answer->output.failed || typed_answer_failed(&answer->typed)) {
    answer->ok = false;
    snprintf(answer->error, sizeof answer->error, "out of memory");
  }
  return true;
}

bool lab_attempt_answer(struct lab_attempt *attempt, const char *line, struct world_line *answer) {
  return answer_word(attempt, line, false, answer);
}

bool lab_attempt_answer_program(struct lab_attempt *attempt, const char *line,
                                struct world_line *answer) {
  return answer_word(attempt, line, true, answer);
}
