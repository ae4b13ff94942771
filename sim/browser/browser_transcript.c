/* Adds lines to the transcript, takes them back, and replays them in a larger world. */
#include "sim/browser/browser_state.h"
#include "sim/requests/growing_limits.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/scenario_command.h"
#include <stdio.h>

/* WebAssembly has little memory.  These are the state after the setup, and the two latest. */
enum { CHECKPOINTS = 3 };

static const char *line_of_transcript(const void *from, size_t index) {
  const struct transcript *transcript = from;
  return transcript->lines[index].command;
}

/* The world is now the result of the transcript's first `count` lines. */
static void reach(struct browser *browser, size_t count) {
  struct world *world = browser->scenario->world;
  if (browser->is_set_up && !world_history_mark(world, count))
    browser->failed = true;
  browser->scenario->course =
      (struct scenario_course){line_of_transcript, &browser->transcript, count, NULL};
  browser->ends_at = BROWSER_END_UNKNOWN;
  browser->noted_at = world == NULL ? 0 : world_now(world);
  browser->noted_records = world == NULL ? 0 : world_record_count(world);
}

static void announce(struct browser *browser, const char *line) {
  if (browser->attempt == NULL || !browser->is_set_up)
    return;
  lab_attempt_hear(browser->attempt, line);
  world_history_note(browser->scenario->world, line);
}

void browser_note_line(struct browser *browser, const char *line, bool with_previous) {
  struct transcript *transcript = &browser->transcript;
  announce(browser, line);
  if (transcript_add(transcript, line, text_get(&browser->scenario->output), with_previous))
    transcript->lines[transcript->count - 1].began = browser->noted_at;
  else
    browser->failed = true;
  reach(browser, transcript->count);
}

static bool execute(struct browser *browser, const char *line) {
  struct scenario *scenario = browser->scenario;
  text_clear(&scenario->output);
  scenario->issued = false;
  scenario->started_at = browser->noted_at;
  return scenario_execute(scenario, line);
}

bool browser_play(struct browser *browser, const char *line, bool with_previous) {
  bool ok = execute(browser, line);
  while (browser_make_room(browser))
    ok = !browser->failed && execute(browser, line);
  if (ok)
    browser_note_line(browser, line, with_previous);
  return browser->failed || browser->scenario->output.failed
             ? scenario_bad(browser->scenario, 0, "out of memory")
             : ok;
}

static bool begin_attempt(struct browser *browser, char error[LAB_ERROR_SIZE]) {
  if (browser->attempt == NULL)
    return true;
  dashboard_start_timeline(browser->dashboard);
  return lab_attempt_begin(browser->attempt, browser->scenario->world, error);
}

bool browser_end_setup(struct browser *browser, char error[LAB_ERROR_SIZE]) {
  struct scenario *scenario = browser->scenario;
  if (!begin_attempt(browser, error))
    return false;
  browser->setup_count = scenario->course.count;
  (void)snprintf(error, LAB_ERROR_SIZE, "out of memory");
  if (!scenario_need_world(scenario))
    return false;
  const struct world_companion checks = browser->attempt != NULL
                                            ? lab_attempt_companion(browser->attempt)
                                            : (struct world_companion){0};
  browser->setup_ended_at = world_now(scenario->world);
  browser->is_set_up =
      world_history_begin(scenario->world, browser->setup_count, CHECKPOINTS, &checks);
  return browser->is_set_up;
}

void browser_go_back(struct browser *browser, size_t count) {
  transcript_shorten(&browser->transcript, count);
  if (world_history_go_back(browser->scenario->world, count) != count)
    browser->failed = true;
  reach(browser, count);
}

/* --- replaying.  These lines have run before, so only a lack of memory can stop them. --- */

static bool replay(struct browser *browser, size_t from, size_t to) {
  reach(browser, from);
  for (size_t i = from; i < to; i++) {
    const char *line = browser->transcript.lines[i].command;
    browser->scenario->accepts_any_value = true; /* the line's file is not known now */
    bool ok = execute(browser, line);
    browser->scenario->accepts_any_value = false;
    if (!ok)
      return false;
    announce(browser, line);
    reach(browser, i + 1);
  }
  return true;
}

static bool start_again(struct browser *browser) {
  char error[LAB_ERROR_SIZE];
  struct scenario *scenario = scenario_new(&browser->options);
  size_t count = browser->transcript.count;
  bool in_setup = !browser->is_set_up;
  if (scenario == NULL)
    return false;
  if (browser->attempt != NULL)
    lab_attempt_suspend(browser->attempt);
  sliced_line_free(&browser->line);
  scenario_free(browser->scenario);
  browser->scenario = scenario;
  browser->is_set_up = false;
  return in_setup ? replay(browser, 0, count)
                  : replay(browser, 0, browser->setup_count) && browser_end_setup(browser, error) &&
                        replay(browser, browser->setup_count, count);
}

bool browser_make_room(struct browser *browser) {
  const struct world *world = browser->scenario->world;
  if (browser->failed || world == NULL || !growing_limits_raise(&browser->limits, world))
    return false;
  if (!start_again(browser))
    browser->failed = true;
  return true;
}
