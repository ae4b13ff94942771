/* The functions of engine.wasm, which clients/web/source/worker/engine.ts calls.  An instance is
 * loaded once. */
#include "sim/browser/browser.h"
#include "sim/browser/wasm/page_calls.h"
#include "sim/requests/world.h"

IMPORT(milliseconds) double page_milliseconds(void);

static struct browser *browser;

static uint64_t wall_clock(void) {
  return (uint64_t)(page_milliseconds() * 1000);
}

/* Converting a negative number or NaN would trap. */
static uint64_t whole(double number) {
  const double largest = 9007199254740992.0;
  return number > 0 ? (uint64_t)(number < largest ? number : largest) : 0;
}

static enum page_outcome outcome(bool ok) {
  return browser != NULL && browser_has_failed(browser) ? OUTCOME_OUT_OF_MEMORY : page_outcome(ok);
}

/* --- the Connection --- */

EXPORT(load)
enum page_outcome engine_load(int is_lab, const char *name, const char *text, const char *work) {
  assert(browser == NULL);
  const struct browser_source source = {is_lab != 0, name, text, work, wall_clock};
  browser = browser_open(&source, page_new_result());
  return outcome(browser != NULL);
}

EXPORT(frame)
enum page_outcome engine_frame(double generation, double events, double marks, const char *kind,
                               const char *name, const char *form) {
  const struct dashboard_query query = {.generation = whole(generation),
                                        .events = whole(events),
                                        .marks = whole(marks),
                                        .inspect_kind = kind,
                                        .inspect_name = name,
                                        .form = form};
  browser_frame(browser, &query, page_new_result());
  return outcome(true);
}

EXPORT(run) enum page_outcome engine_run(uint32_t ticket, const char *line) {
  browser_run(browser, ticket, line);
  return outcome(true);
}

EXPORT(runNext) enum page_outcome engine_run_next_line(uint32_t ticket, const char *line) {
  browser_run_next(browser, ticket, line);
  return outcome(true);
}

EXPORT(type) enum page_outcome engine_type(uint32_t ticket, const char *text) {
  browser_type(browser, ticket, text);
  return outcome(true);
}

EXPORT(isIncomplete) enum page_outcome engine_is_incomplete(const char *text) {
  text_add(page_new_result(), browser_is_incomplete(browser, text) ? "true" : "false");
  return outcome(true);
}

EXPORT(interrupt) enum page_outcome engine_interrupt(void) {
  browser_interrupt(browser);
  return outcome(true);
}

EXPORT(skipWait) enum page_outcome engine_skip_wait(void) {
  browser_skip_wait(browser);
  return outcome(true);
}

EXPORT(answers) enum page_outcome engine_answers(void) {
  browser_take_answers(browser, page_new_result());
  return outcome(true);
}

EXPORT(complete) enum page_outcome engine_complete(const char *line) {
  browser_complete(browser, line, page_new_result());
  return outcome(true);
}

EXPORT(setClock) enum page_outcome engine_set_clock(enum browser_mode mode, double speed) {
  assert(mode <= BROWSER_PAUSED);
  browser_set_clock(browser, mode, whole(speed * 100 + 0.5));
  return outcome(true);
}

EXPORT(pace) enum browser_pace engine_pace(void) {
  return browser_pace(browser);
}

EXPORT(tick) enum page_outcome engine_tick(double milliseconds) {
  browser_tick(browser, whole(milliseconds * 1000));
  return outcome(true);
}

EXPORT(step) enum page_outcome engine_step(void) {
  browser_step(browser);
  return outcome(true);
}

EXPORT(scenario) enum page_outcome engine_scenario(void) {
  return outcome(browser_scenario(browser, page_new_result()));
}

EXPORT(submission) enum page_outcome engine_submission(const char *trainee) {
  return outcome(browser_submission(browser, trainee, page_new_result()));
}

EXPORT(submissionOf)
enum page_outcome engine_submission_of(const char *work, int solved, const char *trainee) {
  return outcome(browser_submission_of(browser, work, solved != 0, trainee, page_new_result()));
}

/* It needs no load. */
EXPORT(submissionWithoutLab)
enum page_outcome engine_submission_without_lab(const char *lab, const char *work, int solved,
                                                const char *trainee) {
  return outcome(
      browser_submission_without_lab(lab, work, solved != 0, trainee, page_new_result()));
}

EXPORT(countEarlierHelp) enum page_outcome engine_count_earlier_help(const char *work, int solved) {
  browser_count_earlier_help(browser, work, solved != 0);
  return outcome(true);
}

EXPORT(work) enum page_outcome engine_work(void) {
  browser_work(browser, page_new_result());
  return outcome(true);
}

/* As `wsfcsim run` prints it, to compare the two builds. */
EXPORT(digest) enum page_outcome engine_digest(void) {
  text_format(page_new_result(), "%016llx",
              (unsigned long long)world_digest(browser_world(browser)));
  return outcome(true);
}
