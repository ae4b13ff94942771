/* Where a submission of the page ends: where the clock Auto would stop, if the trainee did nothing
 * more.  No time passes in the trainee's own world. */
#include "sim/browser/browser_state.h"
#include "sim/requests/world_deeds.h"
#include "sim/requests/world_steps.h"
#include "sim/training/labs/lab_settling.h"

static uint64_t settled_at(const struct browser *browser, uint64_t changed_at) {
  return lab_ending_after(browser->attempt, changed_at).time;
}

/* A cmdlet may make further requests after its wait, so it has to run to its end.  ClusAPI serves
 * only the trainee's world, so the line runs there, muted as in sliced_line.c. */
static uint64_t ending_after_line(struct browser *browser) {
  struct world *world = browser->scenario->world, *present = world_copy(world);
  struct world_line answer = {.ok = false};
  uint64_t changes = world_change_count(world), end = world_now(world);
  world_mute(world, true);
  if (present != NULL && world_restore(world, browser->line.before)) {
    world_line_run_hosted(world, text_get(&browser->line.text), &world_line_trial_host, NULL,
                          &answer);
    end = world_change_count(world) != changes ? settled_at(browser, world_now(world))
          : browser->settling                  ? settled_at(browser, browser->changed_at)
                                               : world_now(world);
  }
  browser->failed = browser->failed || present == NULL || !world_restore(world, present);
  world_mute(world, false);
  world_destroy(present);
  world_line_free(&answer);
  return end;
}

struct browser_ending browser_find_ending(struct browser *browser) {
  uint64_t now = world_now(browser_world(browser));
  bool finishes_line = browser->waits && browser->line_effect == LINE_CHANGES;
  if (browser->attempt == NULL || !(finishes_line || browser->settling) ||
      lab_attempt_grade(browser->attempt).solved)
    return (struct browser_ending){.time = now};
  if (browser->ends_at == BROWSER_END_UNKNOWN)
    browser->ends_at =
        finishes_line ? ending_after_line(browser) : settled_at(browser, browser->changed_at);
  return (struct browser_ending){browser->ends_at > now ? browser->ends_at : now, finishes_line};
}
