/* The trainee's work as a scenario, as a submission, and as the page keeps it for a reload. */
#include "model/updating/updating_run.h"
#include "sim/browser/browser_state.h"
#include "sim/browser/page_work.h"
#include "sim/labs/lab_rules.h"
#include "sim/labs/submission.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/language/program_version.h"
#include <stdlib.h>

/* The message names so many skipped lines.  The page keeps the old text, which has them all. */
enum { NAMED_LINES_MAX = 10 };

static bool refuse(struct text *error, const char *sentence) {
  text_clear(error);
  text_add(error, sentence);
  return false;
}

/* --- the work --- */

void browser_work(struct browser *browser, struct text *text) {
  struct text lines = {0}, open = {0};
  struct lab_help help =
      browser->attempt != NULL ? lab_attempt_help(browser->attempt) : (struct lab_help){0};
  const uint64_t fields[WORK_FIELD_COUNT] = {
      [WORK_SOURCE] = browser->source_digest,
      [WORK_HINTS] = help.hints,
      [WORK_SOLUTION] = help.solution_shown,
      [WORK_SETTLING] = browser->settling || (browser->waits && !browser->hurries),
      [WORK_TIME] = world_now(browser_world(browser)),
      [WORK_RECORDS] = world_record_count(browser_world(browser))};
  for (size_t i = browser->setup_count; i < browser->transcript.count; i++) {
    const struct transcript_line *line = &browser->transcript.lines[i];
    page_work_add_line(&lines,
                       (struct saved_line){line->command, line->began, line->with_previous});
  }
  bool with_previous = !browser->waits || (browser->text.runs && browser->text.has_changed);
  if (browser_open_line(browser, &open))
    page_work_add_line(&lines,
                       (struct saved_line){text_get(&open), browser->noted_at, with_previous});
  page_work_write(fields, &lines, text);
  text->failed = text->failed || open.failed;
  text_free(&lines);
  text_free(&open);
}

/* Also gives the attempt the help that the work states.  The caller frees `saved`. */
static bool take_work(struct browser *browser, const char *work, struct page_work *saved,
                      struct text *error) {
  const char *problem = page_work_read(work, saved);
  if (problem != NULL)
    return refuse(error, problem);
  if (saved->fields[WORK_SOURCE] != browser->source_digest)
    return refuse(error, "The saved work is from another version of this lab or scenario.");
  uint64_t hints = saved->fields[WORK_HINTS];
  if (browser->attempt != NULL)
    lab_attempt_set_help(browser->attempt,
                         (struct lab_help){hints < SIZE_MAX ? (size_t)hints : SIZE_MAX,
                                           saved->fields[WORK_SOLUTION] != 0});
  return true;
}

/* Returns the number of lines that could not run, and names them in `message`. */
static size_t replay_lines(struct browser *browser, const struct page_work *saved,
                           struct text *message) {
  char error[LAB_ERROR_SIZE];
  size_t skipped = 0;
  for (size_t i = 0; i < saved->count && !browser->failed; i++) {
    const struct saved_line *line = &saved->lines[i];
    bool is_permitted = browser->attempt == NULL ||
                        lab_permits(lab_attempt_lab(browser->attempt), line->command, error);
    if (is_permitted && browser_play(browser, line->command, line->with_previous))
      continue;
    if (++skipped <= NAMED_LINES_MAX)
      text_format(message, " Skipped \"%.200s\": %s.", line->command,
                  is_permitted ? browser->scenario->error : error);
    if (!browser->failed) /* the line may have begun before it went wrong */
      browser_go_back(browser, browser->transcript.count);
  }
  if (skipped > NAMED_LINES_MAX)
    text_format(message, " %zu commands were skipped in all.", skipped);
  return skipped;
}

static bool repeat_work(struct browser *browser, const struct page_work *saved,
                        struct text *message) {
  bool is_own = page_work_is_of_this_version(saved);
  if (!is_own)
    text_format(message,
                "Your work is from wsfcsim %s. It was repeated under the rules of %s, so its "
                "results may differ from those in the console.",
                saved->version, program_version());
  size_t skipped = replay_lines(browser, saved, message);
  if (browser->failed)
    return refuse(message, "There is not enough memory.");
  const struct world *world = browser_world(browser);
  if (is_own && (skipped > 0 || world_now(world) != saved->fields[WORK_TIME] ||
                 world_record_count(world) != saved->fields[WORK_RECORDS]))
    return refuse(message, "The saved commands do not lead to the saved state.");
  if (saved->fields[WORK_SETTLING] != 0 ||
      updating_run_active(world_cluster(world)) != CLUSTER_NONE)
    browser_begin_settling(browser);
  return true;
}

bool browser_resume(struct browser *browser, const char *work, struct text *message) {
  struct page_work saved;
  bool ok = take_work(browser, work, &saved, message) && repeat_work(browser, &saved, message);
  page_work_free(&saved);
  return ok;
}

/* --- files for the trainee --- */

bool browser_scenario(struct browser *browser, struct text *text) {
  struct text open = {0};
  transcript_save(&browser->transcript, text);
  if (browser_open_line(browser, &open))
    transcript_write_line(text_get(&open),
                          browser->waits ? text_get(&browser->scenario->output) : "", text);
  text->failed = text->failed || open.failed;
  text_free(&open);
  return text->used <= SCENARIO_BYTES_MAX ||
         refuse(text, "The scenario would be larger than 16 MiB.");
}

bool browser_submission(struct browser *browser, const char *trainee, struct text *text) {
  if (browser->attempt == NULL)
    return refuse(text, "Only a lab can be submitted.");
  const struct transcript *transcript = &browser->transcript;
  struct submitted_command *commands = calloc(transcript->count + 1, sizeof *commands);
  if (commands == NULL)
    return refuse(text, "There is not enough memory.");
  struct text open = {0};
  char error[LAB_ERROR_SIZE];
  size_t count = 0;
  for (size_t i = browser->setup_count; i < transcript->count; i++)
    commands[count++] = (struct submitted_command){.time = transcript->lines[i].began,
                                                   .text = transcript->lines[i].command};
  if (browser_open_line(browser, &open))
    commands[count++] =
        (struct submitted_command){.time = browser->noted_at, .text = text_get(&open)};
  bool ok = submission_write(browser->attempt, trainee, commands, count,
                             world_now(browser_world(browser)), text, error);
  text->failed = text->failed || open.failed;
  text_free(&open);
  free(commands);
  return ok || refuse(text, error);
}

/* In work without the times of its lines, `advance` lines let all time pass. */
static bool submit_as_saved(struct browser *browser, const struct page_work *saved, bool solved,
                            const char *trainee, struct text *text) {
  char error[LAB_ERROR_SIZE];
  struct submitted_command *commands = calloc(saved->count + 1, sizeof *commands);
  if (commands == NULL)
    return refuse(text, "There is not enough memory.");
  for (size_t i = 0; i < saved->count; i++)
    commands[i] =
        (struct submitted_command){.time = saved->lines[i].began, .text = saved->lines[i].command};
  uint64_t records = saved->fields[WORK_RECORDS], setup = browser->noted_records;
  const struct submitted_work work = {.lab = lab_attempt_lab(browser->attempt),
                                      .program = saved->version,
                                      .result = solved ? SUBMISSION_SOLVED : NULL,
                                      .has_format_1 = saved->format <= 2,
                                      .help = lab_attempt_help(browser->attempt),
                                      .commands = commands,
                                      .count = saved->count,
                                      .end = saved->fields[WORK_TIME],
                                      .steps = records > setup ? records - setup : 0};
  bool ok = submission_write_work(&work, trainee, text, error);
  free(commands);
  return ok || refuse(text, error);
}

bool browser_submission_of(struct browser *browser, const char *work, bool solved,
                           const char *trainee, struct text *text) {
  struct page_work saved;
  if (browser->attempt == NULL)
    return refuse(text, "Only a lab can be submitted.");
  bool ok = take_work(browser, work, &saved, text);
  if (ok && (solved || !page_work_is_of_this_version(&saved)))
    ok = submit_as_saved(browser, &saved, solved, trainee, text);
  else if (ok)
    ok = repeat_work(browser, &saved, text) && browser_submission(browser, trainee, text);
  page_work_free(&saved);
  return ok;
}
