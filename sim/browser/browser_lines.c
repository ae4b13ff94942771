/* The lines that the trainee types, and their answers. */
#include "sim/browser/browser_state.h"
#include "sim/labs/lab_rules.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/command_help.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/completion.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/text/json_writer.h"
#include <stdlib.h>
#include <string.h>

static const struct own_command own_commands[] = {
    {"task", "task", "Prints the task of the lab."},
    {"hint", "hint", "Prints the next hint of the lab."},
    {"grade", "grade", "Lists the checks of the lab, and whether they are met."},
    {"solution", "solution", "Prints the solution of the lab. A submission records that."},
    {"undo", "undo", "Reverses the last change, and the time that has passed since."},
    {"help", "help [COMMAND]", "Lists the commands, or explains one."},
};

enum { OWN_COUNT = sizeof own_commands / sizeof own_commands[0] };

/* --- answers --- */

static void begin_answer(struct browser *browser, uint32_t ticket, const char *result,
                         const char *output) {
  json_begin_object(&browser->answers, NULL);
  json_put_number(&browser->answers, "ticket", ticket);
  json_put_string(&browser->answers, "result", result);
  json_put_string(&browser->answers, "output", output);
}

static void answer_done(struct browser *browser, uint32_t ticket, const char *output) {
  begin_answer(browser, ticket, "done", output);
  json_end_object(&browser->answers);
}

static void answer_invalid(struct browser *browser, uint32_t ticket, const char *error,
                           size_t column) {
  begin_answer(browser, ticket, "invalid", "");
  json_put_string(&browser->answers, "error", error);
  if (column > 0)
    json_put_number(&browser->answers, "column", column);
  json_end_object(&browser->answers);
}

void browser_take_answers(struct browser *browser, struct text *json) {
  json_put_sequence(json, NULL, &browser->answers);
  text_clear(&browser->answers);
}

/* --- commands of the scenario language --- */

bool browser_open_line(const struct browser *browser, struct text *line) {
  const struct world *world = browser_world(browser);
  uint64_t passed = world_now(world) - browser->noted_at;
  if (browser->waits) {
    interrupted_line_write(line, text_get(&browser->line.text), passed);
    return true;
  }
  /* Even "advance 0s" matters: a command may have ended between two events of the same time. */
  if (passed == 0 && world_record_count(world) == browser->noted_records)
    return false;
  text_add(line, "advance ");
  quantity_write_duration(line, passed);
  return true;
}

static void note_passed_time(struct browser *browser) {
  struct text line = {0};
  text_clear(&browser->scenario->output);
  if (browser_open_line(browser, &line))
    browser_note_line(browser, text_get(&line), true);
  browser->failed = browser->failed || line.failed;
  text_free(&line);
}

static void end_valid_line(struct browser *browser) {
  const struct scenario *scenario = browser->scenario;
  const char *line = text_get(&browser->line.text);
  enum line_effect effect = scenario_line_effect(line);
  browser_note_line(browser, line, effect == LINE_READS);
  if (effect == LINE_CHANGES)
    browser_begin_settling(browser);
  begin_answer(browser, browser->ticket,
               scenario->interrupted ? "interrupted"
               : scenario->refused   ? "refused"
                                     : "done",
               text_get(&scenario->output));
  if (browser->files.used > 0)
    json_put_sequence(&browser->answers, "files", &browser->files);
  json_end_object(&browser->answers);
}

static enum slice_end begin_line(struct browser *browser, const char *line,
                                 const struct slice *slice) {
  text_clear(&browser->files);
  browser->sliced = true;
  return sliced_line_begin(&browser->line, browser->scenario, line, slice);
}

/* If the world had to grow, the line runs again up to the same time. */
static enum slice_end with_room(struct browser *browser, enum slice_end end) {
  const struct slice again = {.until = world_now(browser_world(browser))};
  char *line = text_copy(&browser->line.text);
  browser->failed = browser->failed || line == NULL;
  browser->sliced = false;
  while (browser_make_room(browser) && !browser->failed) {
    end = begin_line(browser, line, &again);
    browser->sliced = false;
  }
  free(line);
  return end;
}

void browser_end_slice(struct browser *browser, enum slice_end end) {
  end = with_room(browser, end);
  if (browser->failed)
    return;
  const struct scenario *scenario = browser->scenario;
  browser->waits = end == SLICE_WAITS;
  if (end == SLICE_DONE)
    end_valid_line(browser);
  if (end != SLICE_INVALID)
    return;
  answer_invalid(browser, browser->ticket, scenario->error, scenario->error_column);
  browser_go_back(browser, browser->transcript.count);
}

void browser_interrupt(struct browser *browser) {
  if (!browser->waits)
    return;
  browser->sliced = true;
  browser_end_slice(browser, sliced_line_interrupt(&browser->line));
}

void browser_skip_wait(struct browser *browser) {
  browser->hurries = true;
}

static void run_command(struct browser *browser, uint32_t ticket, const char *line) {
  enum line_effect effect = scenario_line_effect(line);
  browser_interrupt(browser);
  if (!browser->failed)
    note_passed_time(browser);
  if (browser->failed)
    return;
  browser->ticket = ticket;
  browser->hurries = effect != LINE_CHANGES;
  const struct slice first = {.until = browser->hurries ? UINT64_MAX : browser->noted_at,
                              .clock = browser->wall_clock,
                              .budget = BROWSER_TICK_BUDGET};
  browser_end_slice(browser, begin_line(browser, line, &first));
}

/* --- the page's own commands --- */

static bool has_changes(const struct browser *browser) {
  return transcript_without_last(&browser->transcript) < browser->transcript.count;
}

/* Before the first command, there may still be time to take back. */
static void undo(struct browser *browser, uint32_t ticket) {
  struct text output = {0};
  browser_interrupt(browser);
  if (browser->failed)
    return;
  size_t count = browser->setup_count;
  if (has_changes(browser)) {
    count = transcript_without_last(&browser->transcript);
    text_format(&output, "Undone: %s\n",
                scenario_line_command(browser->transcript.lines[count].command));
  } else if (world_now(browser_world(browser)) > browser->setup_ended_at) {
    text_add(&output, "Undone: the time that had passed\n");
  } else {
    answer_invalid(browser, ticket, "nothing to undo: this is the start", 0);
    return;
  }
  browser_go_back(browser, count);
  browser->settling = false;
  if (has_changes(browser))
    browser_begin_settling(browser);
  answer_done(browser, ticket, text_get(&output));
  text_free(&output);
}

static void help(struct browser *browser, uint32_t ticket, const struct words *words) {
  const struct own_commands own = {"Console", own_commands, OWN_COUNT, true};
  struct text text = {0};
  if (words->count == 1)
    command_help_list(&own, &text);
  if (words->count == 1 ||
      (words->count == 2 && command_help_explain(&own, words->word[1].text, &text)))
    answer_done(browser, ticket, text_get(&text));
  else
    answer_invalid(browser, ticket, COMMAND_HELP_UNKNOWN, words->word[1].column);
  browser->failed = browser->failed || text.failed;
  text_free(&text);
}

static bool answer_for_lab(struct browser *browser, uint32_t ticket, const char *line) {
  struct world_line answer;
  if (!lab_attempt_answer(browser->attempt, line, &answer))
    return false;
  if (answer.ok)
    answer_done(browser, ticket, text_get(&answer.output));
  else if (browser->attempt == NULL)
    answer_invalid(browser, ticket, "this is not a lab; open one from the course", 0);
  else
    answer_invalid(browser, ticket, answer.error, answer.column);
  world_line_free(&answer);
  return true;
}

/* Only what may touch the cluster interrupts a command that waits. */
void browser_run(struct browser *browser, uint32_t ticket, const char *line) {
  struct words words;
  char error[LAB_ERROR_SIZE];
  char first = line[strspn(line, " \t")];
  if (strpbrk(line, "\r\n") != NULL)
    answer_invalid(browser, ticket, "expected one line", strcspn(line, "\r\n") + 1);
  else if (first == '\0' || first == '#')
    answer_done(browser, ticket, "");
  else if (words_begin(line, "help", &words))
    help(browser, ticket, &words);
  else if (words_begin(line, "undo", &words) && words.count > 1)
    answer_invalid(browser, ticket, "undo: unexpected argument", words.word[1].column);
  else if (words_begin(line, "undo", &words))
    undo(browser, ticket);
  else if (browser->attempt != NULL && !lab_permits(lab_attempt_lab(browser->attempt), line, error))
    answer_invalid(browser, ticket, error, 0);
  else if (!answer_for_lab(browser, ticket, line))
    run_command(browser, ticket, line);
}

void browser_complete(struct browser *browser, const char *line, struct text *json) {
  const char *words[OWN_COUNT + 1] = {NULL};
  struct completion *completion = malloc(sizeof *completion);
  if (completion == NULL) {
    json->failed = true;
    return;
  }
  for (size_t i = 0; i < OWN_COUNT; i++)
    words[i] = own_commands[i].word;
  completion_find(line, world_cluster(browser_world(browser)), words, completion);
  json_begin_object(json, NULL);
  completion_put_json(completion, json);
  json_end_object(json);
  free(completion);
}
