#include "sim/testing/story/live_story.h"
#include "model/control/control_codes.h"
#include "model/state/status.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/story/call_line.h"
#include "sim/testing/story/narrator.h"
#include "sim/testing/story/story.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { DIFFERENT_REQUESTS_TOLD = 20 };

/* A chapter's calls and lines of one kind. */
struct request_tally {
  struct string_list told;
  uint64_t left_out;
};

struct live_story {
  struct narrator *narrator;
  struct story *story; /* the narrator's */
  struct call_line call;
  struct request_tally reads, failures; /* a change without any effect counts as a failure */
  bool is_brief, is_hidden;
};

static bool is_telling(const struct live_story *live) {
  return live != NULL && !live->is_hidden;
}

static void tell_text(struct live_story *live, enum story_sign sign, const char *prefix,
                      const char *words) {
  struct text text = {0};
  text_format(&text, "%s%s", prefix, words);
  story_tell(live->story, sign, &text);
}

/* --- counting --- */

static void tell_tally(struct live_story *live, struct request_tally *tally, const char *what) {
  struct text text = {0};
  if (tally->left_out == 0)
    return;
  text_format(&text, "(%" PRIu64 " more %s that %s)", tally->left_out,
              tally->left_out == 1 ? "call" : "calls", what);
  story_tell(live->story, STORY_PLAIN, &text);
  tally->left_out = 0;
}

static void tell_tallies(struct live_story *live) {
  tell_tally(live, &live->reads, "only read or waited");
  tell_tally(live, &live->failures, "failed or changed nothing");
}

static void begin_tallies(struct live_story *live) {
  tell_tallies(live);
  string_list_free(&live->reads.told);
  string_list_free(&live->failures.told);
}

/* Returns whether the request is to be told.  Otherwise it has been counted. */
static bool admit_request(struct live_story *live, struct request_tally *tally, const char *text) {
  size_t count = 0;
  const char *told = string_list_next(&tally->told, NULL);
  for (; told != NULL && strcmp(told, text) != 0; count++)
    told = string_list_next(&tally->told, told);
  if (told != NULL || count == DIFFERENT_REQUESTS_TOLD) {
    tally->left_out++;
    return false;
  }
  string_list_add(&tally->told, text);
  tell_tallies(live);
  return true;
}

/* --- calls --- */

static bool is_failure(uint32_t status) {
  return status != WIN32_SUCCESS && status != WIN32_MORE_DATA && status != WIN32_NO_MORE_ITEMS &&
         status != WAIT_TIMEOUT;
}

static bool admit_call(struct live_story *live) {
  const struct call_line *call = &live->call;
  bool waits = remote_result_waits(call->function.result);
  if (is_failure(call->status) || call->asks_for_change)
    return admit_request(live, &live->failures, text_get(&call->text));
  return (waits || !live->is_brief) && admit_request(live, &live->reads, text_get(&call->text));
}

void live_story_before_call(struct live_story *live, const struct remote_function *function,
                            const union remote_value *values) {
  if (!is_telling(live))
    return;
  narrator_catch_up(live->narrator);
  call_line_begin(&live->call, function, values);
  live->story->expects_change = true;
}

void live_story_after_call(struct live_story *live, const union remote_value *result) {
  if (!is_telling(live))
    return;
  bool has_changed = live->story->holds_lines;
  live->story->expects_change = live->story->holds_lines = false;
  uint64_t now = live->story->time;
  if (has_changed) {
    live->story->time = live->story->change_time;
    begin_tallies(live);
  }
  if (result != NULL)
    call_line_end(&live->call, *result);
  if (result != NULL && (has_changed || admit_call(live))) {
    tell_text(live, STORY_CALL, "", text_get(&live->call.text));
    if (live->call.reason.used > 0)
      tell_text(live, STORY_DETAIL, "Why: ", text_get(&live->call.reason));
  }
  live->story->time = now;
  story_tell_held(live->story);
  if (has_changed)
    narrator_catch_up(live->narrator);
}

void live_story_stopped_call(struct live_story *live, const char *function, uint32_t code,
                             uint32_t status, const char *why) {
  const struct control_code *row = control_code_find(code, &(size_t){0});
  struct text text = {0};
  if (!is_telling(live))
    return;
  narrator_catch_up(live->narrator);
  text_format(&text, "%s(%s) fails with ", function, row != NULL ? row->name : "...");
  call_line_add_status(&text, status);
  text_format(&text, ": %s", why);
  if (admit_request(live, &live->failures, text_get(&text)))
    story_tell(live->story, STORY_CALL, &text);
  text_free(&text);
}

/* --- lines --- */

bool live_story_before_line(struct live_story *live, const char *line) {
  if (!is_telling(live))
    return false;
  enum line_effect effect = scenario_line_effect(line);
  narrator_catch_up(live->narrator);
  if (effect == LINE_CHANGES) {
    begin_tallies(live);
    return narrator_before_line(live->narrator, line);
  }
  if (effect == LINE_READS || !admit_request(live, &live->reads, line))
    return false;
  tell_text(live, STORY_COMMAND, "", line);
  return true;
}

/* The same line with another error is another failure. */
static bool admit_failed_line(struct live_story *live, const char *line,
                              const struct line_outcome *outcome) {
  struct text key = {0};
  text_format(&key, "%s\n%s", line, outcome->output);
  bool is_admitted = admit_request(live, &live->failures, text_get(&key));
  text_free(&key);
  return is_admitted;
}

void live_story_after_line(struct live_story *live, const char *line, bool is_told,
                           const struct world_line *answer) {
  const struct line_outcome outcome = {.output =
                                           answer->ok ? text_get(&answer->output) : answer->error,
                                       .is_invalid = !answer->ok,
                                       .refused = answer->refused,
                                       .failed = answer->failed};
  struct words words;
  if (!is_telling(live) || words_are_absent(line))
    return;
  narrator_catch_up(live->narrator);
  bool has_failed = outcome.is_invalid || outcome.refused || outcome.failed;
  if (is_told || (has_failed && admit_failed_line(live, line, &outcome)))
    narrator_after_line(live->narrator, line, is_told, &outcome);
  else if (!has_failed && scenario_line_effect(line) == LINE_READS &&
           (!live->is_brief || words_begin(line, "check", &words)) &&
           admit_request(live, &live->reads, line))
    tell_text(live, STORY_COMMAND, "", line);
}

/* --- beginning and end --- */

struct live_story *live_story_new(void) {
  struct live_story *live = calloc(1, sizeof *live);
  struct narrator *narrator = narrator_new(&(struct narrator_options){.is_live = true});
  if (live == NULL || narrator == NULL) {
    (void)narrator_close(narrator);
    free(live);
    return NULL;
  }
  live->narrator = narrator;
  live->story = narrator_story(narrator);
  return live;
}

void live_story_be_brief(struct live_story *live) {
  if (live != NULL)
    live->is_brief = true;
}

void live_story_catch_up(struct live_story *live) {
  if (live != NULL)
    narrator_catch_up(live->narrator);
}

void live_story_begin(struct live_story *live, struct world *world, const char *after,
                      bool hides_notes) {
  if (live == NULL)
    return;
  live_story_end(live);
  live->is_hidden = hides_notes;
  narrator_begin_anew(live->narrator, world, after, hides_notes);
}

void live_story_end(struct live_story *live) {
  if (live == NULL)
    return;
  narrator_finish(live->narrator);
  begin_tallies(live);
  narrator_pause(live->narrator, true);
}

void live_story_free(struct live_story *live) {
  if (live == NULL)
    return;
  live_story_end(live);
  call_line_free(&live->call);
  (void)narrator_close(live->narrator);
  free(live);
}
