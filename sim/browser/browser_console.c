/* Typed PowerShell.  The console turns it into single commands, which browser_lines.c runs one
 * after the other, over as many ticks as they need. */
#include "sim/browser/browser_state.h"
#include "sim/text/characters.h"
#include "sim/text/json_writer.h"
#include "sim/training/console/console.h"
#include "sim/training/console/console_completion.h"
#include "sim/training/labs/submission.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Without a wall clock, a tick ends after this many steps of the console. */
enum { STEPS_PER_TICK = 256 };

/* --- what the console asks --- */

/* Only the last error of a text is marked in it.  An earlier one becomes part of the output. */
static void write_output(void *context, const char *output) {
  struct browser_text *text = &((struct browser *)context)->text;
  if (text->error.used > 0 && output[0] != '\0') {
    text_format(&text->output, "%s\n", text_get(&text->error));
    text_clear(&text->error);
  }
  text_add(&text->output, output);
}

/* The byte of `source`, from 1, at a line and a column that counts characters. */
static size_t byte_at(const char *source, size_t line, size_t column) {
  const char *at = source;
  for (; line > 1 && strchr(at, '\n') != NULL; line--)
    at = strchr(at, '\n') + 1;
  return (size_t)(utf8_skip(at, column > 1 ? column - 1 : 0) - source) + 1;
}

static void report(void *context, const struct console_error *error) {
  struct browser_text *text = &((struct browser *)context)->text;
  text->has_errors = true;
  if (error->is_refusal) {
    write_output(context, error->message);
    write_output(context, "\n");
    return;
  }
  if (text->error.used > 0)
    text_format(&text->output, "%s\n", text_get(&text->error));
  text_clear(&text->error);
  text_add(&text->error, error->message);
  text->column =
      error->column == 0 ? 0 : byte_at(text_get(&text->source), error->line, error->column);
}

static void read_cluster(void *context, const char *line, struct world_line *answer) {
  const struct browser *browser = context;
  world_line_read(browser->scenario, line, answer);
}

static void note_gap(void *context, const char *kind, const char *name) {
  const struct browser *browser = context;
  gap_record_add(&browser->scenario->gaps, kind, name, NULL, 1);
}

/* A sandbox has the same limit, because the browser must store the work and repeat it.  Two lines
 * are left for the time that passes before and after the command. */
static bool has_room(void *context) {
  const struct browser *browser = context;
  return browser->transcript.count - browser->setup_count + 2 < SUBMISSION_COMMANDS_MAX;
}

static bool is_in_lab(void *context) {
  return ((const struct browser *)context)->attempt != NULL;
}

bool browser_open_console(struct browser *browser) {
  browser->console = console_open(&(struct console_host){.context = browser,
                                                         .write = write_output,
                                                         .report = report,
                                                         .read = read_cluster,
                                                         .note_gap = note_gap,
                                                         .has_room = has_room,
                                                         .is_in_lab = is_in_lab,
                                                         .own_words = browser_own_words() + 1});
  return browser->console != NULL;
}

void browser_close_console(struct browser *browser) {
  console_close(browser->console);
  text_free(&browser->text.source);
  text_free(&browser->text.output);
  text_free(&browser->text.error);
}

/* --- running --- */

static void begin_answer(struct browser *browser, const char *result) {
  struct browser_text *text = &browser->text;
  browser->failed = browser->failed || text->output.failed;
  browser_begin_answer(browser, text->ticket, result, text_get(&text->output));
  text_clear(&text->output);
}

static void end_text(struct browser *browser, const char *result) {
  struct browser_text *text = &browser->text;
  text->runs = false;
  begin_answer(browser, result);
  if (text->error.used > 0)
    json_put_string(&browser->answers, "error", text_get(&text->error));
  if (text->error.used > 0 && text->column > 0)
    json_put_number(&browser->answers, "column", text->column);
  if (browser->files.used > 0)
    json_put_sequence(&browser->answers, "files", &browser->files);
  json_end_object(&browser->answers);
}

void browser_stop_text(struct browser *browser) {
  if (!browser->text.runs)
    return;
  console_stop(browser->console);
  end_text(browser, "interrupted");
}

void browser_answer_console(struct browser *browser, const struct world_line *answer,
                            bool interrupted) {
  if (interrupted) {
    write_output(browser, text_get(&answer->output));
    browser_stop_text(browser);
  } else {
    console_answer(browser->console, answer);
  }
}

static void run_line(struct browser *browser, const struct console_line *line) {
  struct world_line answer = {.ok = false};
  bool is_undo = line->is_own && strncmp(line->text, "undo", strlen("undo")) == 0;
  if (is_undo)
    (void)snprintf(answer.error, sizeof answer.error, "undo must be typed by itself");
  if (is_undo || browser_answer_at_once(browser, line->text, &answer))
    console_answer(browser->console, &answer);
  else
    browser_run_command(browser, line->text);
  world_line_free(&answer);
}

void browser_continue_text(struct browser *browser) {
  struct browser_text *text = &browser->text;
  uint64_t began = browser->wall_clock != NULL ? browser->wall_clock() : 0;
  for (size_t steps = 0; text->runs && !browser->waits && !browser->failed; steps++) {
    if (browser->wall_clock != NULL ? browser->wall_clock() - began >= BROWSER_TICK_BUDGET
                                    : steps == STEPS_PER_TICK)
      break;
    enum console_step step = console_step(browser->console);
    if (step == CONSOLE_LINE)
      run_line(browser, console_line(browser->console));
    else if (step != CONSOLE_BUSY)
      end_text(browser, text->error.used > 0                                        ? "invalid"
                        : text->has_errors || console_was_refused(browser->console) ? "refused"
                                                                                    : "done");
  }
  if (text->runs && text->output.used > 0) {
    begin_answer(browser, "running");
    json_end_object(&browser->answers);
  }
}

void browser_type(struct browser *browser, uint32_t ticket, const char *source) {
  struct browser_text *text = &browser->text;
  if (browser_is_own_line(source)) {
    browser_run(browser, ticket, source);
    return;
  }
  browser_interrupt(browser);
  if (browser->failed)
    return;
  *text = (struct browser_text){.runs = true,
                                .ticket = ticket,
                                .source = text->source,
                                .output = text->output,
                                .error = text->error};
  browser->has_step = false;
  text_clear(&text->source);
  text_clear(&text->error);
  text_clear(&browser->files);
  text_add(&text->source, source);
  console_begin(browser->console, source);
  browser_continue_text(browser);
}

/* --- while the trainee types --- */

bool browser_is_incomplete(const struct browser *browser, const char *source) {
  return !browser_is_own_line(source) && console_is_incomplete(browser->console, source);
}

static void find_names(void *context, const char *line, struct completion *completion) {
  completion_find(line, world_cluster(browser_world(context)), browser_own_words(), completion);
}

void browser_complete(struct browser *browser, const char *line, struct text *json) {
  struct completion *completion = malloc(sizeof *completion);
  if (completion == NULL) {
    json->failed = true;
    return;
  }
  console_complete(browser->console, line, find_names, browser, completion);
  json_begin_object(json, NULL);
  completion_put_json(completion, json);
  json_end_object(json);
  free(completion);
}
