#include "tools/command/rehearse/rehearsal_shortfall.h"
#include "sim/planning/whatif/wording.h"
#include "tools/command/rehearse/rehearsal_advice.h"

/* Appends an --allow-gap for each gap that prevents a pass, unless `options` is NULL. Returns their
 * number. */
static size_t list_failing_gaps(const struct rehearse_settings *settings,
                                const struct gap_record *gaps, struct text *options) {
  const struct gap_policy policy = gap_options_policy(&settings->gaps);
  struct gap room;
  const struct gap *gap = NULL;
  size_t count = 0;
  for (size_t i = 0; (gap = gap_record_at(gaps, i, &room)) != NULL; i++) {
    if (!gap_policy_fails_entry(&policy, gap))
      continue;
    count++;
    if (options == NULL)
      continue;
    text_add(options, " --allow-gap '");
    gap_summary_add_pattern(gap, options);
    text_add(options, "'");
  }
  return count;
}

static void list_cut_runs(const struct rehearsal_shortfall *shortfall, struct string_list *runs) {
  for (enum rehearsal_run run = REHEARSAL_HEALTHY; run < REHEARSAL_RUN_COUNT; run++)
    if (shortfall->was_cut_short[run])
      string_list_add(runs, rehearsal_run_name(run));
}

/* What the command waits for has not come, so these hours of waiting are the run's evidence. */
static bool waits_rightly(enum rehearsal_run run, const struct rehearsal_outcome *outcome) {
  return outcome->ending == ENDING_WAITS && (run == REHEARSAL_STAYS_OFF || outcome->is_repairing);
}

bool rehearsal_shortfall_note_run(struct rehearsal_shortfall *shortfall,
                                  const struct rehearse_settings *settings, enum rehearsal_run run,
                                  const struct rehearsal_outcome *outcome) {
  shortfall->was_cut_short[run] = rehearsal_was_cut_short(outcome) && !waits_rightly(run, outcome);
  if (shortfall->was_cut_short[run] && outcome->clock.lacks_library)
    shortfall->lacks_faketime = true;
  return shortfall->was_cut_short[run] || list_failing_gaps(settings, &outcome->gaps, NULL) > 0;
}

bool rehearsal_shortfall_add_reasons(const struct rehearsal_shortfall *shortfall,
                                     const struct rehearse_settings *settings,
                                     const struct gap_record *gaps, struct text *text) {
  struct string_list reasons = {0};
  struct string_list runs = {0};
  size_t gap_count = list_failing_gaps(settings, gaps, NULL);
  list_cut_runs(shortfall, &runs);
  size_t run_count = wording_list_length(&runs);
  if (gap_count > 0) {
    text_format(&reasons.items, "the command met %s", wording_count(gap_count, "gap").text);
    string_list_add(&reasons, "");
  }
  if (run_count > 0) {
    text_add(&reasons.items, run_count > 1 ? "the runs " : "the run ");
    wording_names(&reasons.items, &runs, REHEARSAL_RUN_COUNT);
    string_list_add(&reasons, run_count > 1 ? " were cut short" : " was cut short");
  }
  if (shortfall->lacks_fault)
    string_list_add(&reasons, "no fault could be tried");
  bool lacks = gap_count > 0 || run_count > 0 || shortfall->lacks_fault || runs.items.failed;
  if (lacks) {
    text_add(text, "Not judged: ");
    wording_names(text, &reasons, SIZE_MAX);
    text_add(text, ".");
  }
  string_list_free(&reasons);
  string_list_free(&runs);
  return lacks;
}

void rehearsal_shortfall_add_remedy(const struct rehearsal_shortfall *shortfall,
                                    const struct rehearse_settings *settings,
                                    const struct gap_record *gaps, struct text *text) {
  struct text options = {0};
  struct string_list runs = {0};
  list_cut_runs(shortfall, &runs);
  if (list_failing_gaps(settings, gaps, &options) > 0)
    text_add(text, "\nA gap is something that is not modelled, so the command may act differently "
                   "on Windows (docs/gaps.md).");
  if (runs.items.used > 0)
    text_add(text, "\nWhat a command does after a run is cut short is unknown. A time limit in the "
                   "command lets it end by itself.");
  if (shortfall->lacks_faketime)
    text_add(text, " Install the package libfaketime, which lets a program's time limit run out.");
  if (shortfall->lacks_fault && settings->only == REHEARSAL_RUN_COUNT)
    text_add(text, "\n--fault LINE adds a run with a fault of your own.");
  /* To skip the one run of --only would leave no fault to try. */
  bool keeps_only_healthy =
      shortfall->lacks_fault || (runs.items.used > 0 && settings->only != REHEARSAL_RUN_COUNT);
  if (keeps_only_healthy)
    rehearsal_add_option("--only", rehearsal_run_name(REHEARSAL_HEALTHY), &options);
  else
    for (const char *run = NULL; (run = string_list_next(&runs, run)) != NULL;)
      rehearsal_add_option("--skip", run, &options);
  text_add(text, "\nTo pass without that evidence:\n");
  rehearsal_add_command_with(settings->line, keeps_only_healthy ? "--only" : "", text_get(&options),
                             text);
  string_list_free(&runs);
  text_free(&options);
}
