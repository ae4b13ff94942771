#include "tools/command/run/explained_run.h"
#include "sim/testing/story/narrator.h"
#include "sim/testing/story/story_lines.h"
#include <inttypes.h>
#include <stdio.h>

static void write_last_sentence(const struct scenario_result *result, struct text *text) {
  text_add(text, "The scenario ended at ");
  story_add_clock(text, result->now, true);
  if (result->now >= STORY_DAY)
    text_format(text, " on day %" PRIu64, result->now / STORY_DAY + 1);
  if (result->differences == 0)
    text_add(text, ". Every command printed what the scenario expects.");
  else
    text_format(text, ". Outputs that differ from what it expects: %zu.", result->differences);
}

struct scenario_result explained_run(const char *path, const struct scenario_file *file,
                                     const struct scenario_options *options) {
  struct scenario_result result = {0};
  struct scenario_options watched = *options;
  struct text ending = {0};
  struct narrator *narrator = narrator_new(&(struct narrator_options){
      .file = file, .continues = options->resume, .is_told_whole = options->speed_percent != 0});
  if (narrator != NULL) {
    watched.context = narrator;
    watched.on_world = narrator_watch;
    watched.execute = narrator_execute;
    result = scenario_run(path, file, &watched);
    narrator_finish(narrator);
    if (result.end != SCENARIO_UNUSABLE && result.end != SCENARIO_STOPPED)
      write_last_sentence(&result, &ending);
    if (result.end != SCENARIO_UNUSABLE)
      narrator_print_summary(narrator, result.now, &ending);
    (void)fflush(stdout); /* an error on the other stream belongs after the story */
  }
  if (!narrator_close(narrator)) {
    text_add(&result.report, "out of memory\n");
    result.end = SCENARIO_UNUSABLE;
  }
  return result;
}
