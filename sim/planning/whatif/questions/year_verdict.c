/* The verdict of --year. */
#include "model/state/node_set.h"
#include "sim/planning/whatif/arm_world.h"
#include "sim/planning/whatif/chart.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/inquiry.h"
#include "sim/planning/whatif/questions/spaces_direct.h"
#include "sim/planning/whatif/questions/survival.h"
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#define HOUR 3600e6
#define YEAR (UINT64_C(365) * 24 * 3600000000)

/* --check fails if a long outage in the next year is more likely than this. */
#define ACCEPTED_RISK 0.1

enum { REPLAYS_MAX = 50 };

struct year {
  const struct verdict *verdict;
  struct phrase hosts;
  struct estimate risk, later_risk; /* of a long outage; `later_risk` may have no samples */
  struct estimate downtime;         /* of all VMs together, in hours */
  double vms;
  size_t long_years;           /* trials with a long outage */
  size_t replayed, of_storage; /* of those; and how many of these lost a volume */
};

static bool measure_year(const struct findings *findings, size_t arm, struct year *year) {
  size_t later = guess_find_arm(&findings->guesses, GUESS_OF_SECOND_YEAR, arm), trial = 0;
  if (study_arm_completed(&findings->asked, arm) == 0)
    return false;
  while (!study_trial_completed(&findings->asked, arm, trial))
    trial++;
  year->vms = (double)study_outcome(&findings->asked, arm, trial)->machines;
  return measure_arm(&findings->asked, arm, MEASURE_OUTAGES, &year->risk) &&
         measure_arm(&findings->asked, arm, MEASURE_DOWNTIME, &year->downtime) &&
         (later >= findings->guesses.arm_count ||
          measure_arm(&findings->guessed, later, MEASURE_OUTAGES, &year->later_risk));
}

/* The results of a trial do not say whether volumes were lost, so the bad ones run again. */
static bool count_lost_volumes(struct inquiry *inquiry, const struct findings *findings, size_t arm,
                               struct year *year) {
  struct sandbox *sandbox = &inquiry->sandbox;
  struct world *common = NULL;
  struct arm_world *world =
      arm_world_common(inquiry->study, &common, sandbox->error, sizeof sandbox->error)
          ? arm_world_open(inquiry->study, common, arm, sandbox->error, sizeof sandbox->error)
          : NULL;
  bool ok = world != NULL;
  for (size_t i = 0, seen = 0; ok && seen < study_arm_completed(&findings->asked, arm); i++) {
    if (!study_trial_completed(&findings->asked, arm, i))
      continue;
    struct outcome outcome = *study_outcome(&findings->asked, arm, i);
    seen++;
    year->long_years += outcome.outages_above > 0;
    if (outcome.outages_above == 0 || year->replayed == REPLAYS_MAX)
      continue;
    ok = sandbox->stop != NULL && sandbox->stop(NULL)
             ? sandbox_fail(sandbox, "stopped")
             : arm_world_try(world, outcome.seed, &outcome, sandbox->error, sizeof sandbox->error);
    year->replayed++;
    year->of_storage += arm_world_watch(world)->lost_volumes > 0;
  }
  arm_world_close(world);
  world_destroy(common);
  return ok || sandbox_fail(sandbox, sandbox->error);
}

static void say_lost_volumes(const struct year *year, bool compared, struct verdict *verdict) {
  if (year->of_storage == 0)
    return;
  struct text *text = verdict_sentence(verdict);
  if (compared)
    text_format(text, "With %s: ", year->hosts.text);
  text_format(text,
              "Storage is a cause: volumes went offline in %zu of the %s%s with such an outage.",
              year->of_storage, year->replayed < year->long_years ? "first " : "",
              wording_count(year->replayed, "simulated year").text);
}

static int decimals_of(const struct year *year) {
  return year->verdict->of_all ? 0 : 1;
}

static struct phrase say_risk(const struct year *year, const struct estimate *risk) {
  struct phrase phrase = {"-"};
  int decimals = risk->value > 0 && risk->value < 0.01 ? 1 : decimals_of(year);
  if (risk->samples > 0 && risk->value == 0 && year->verdict->of_all)
    (void)snprintf(phrase.text, sizeof phrase.text, "below %.2g %%",
                   risk->high < 0.01 ? 100 * risk->high : round(100 * risk->high));
  else if (risk->samples > 0)
    (void)snprintf(phrase.text, sizeof phrase.text, "%.12s %% (%.12s to %.12s)",
                   wording_figure(100 * risk->value, decimals).text,
                   wording_figure(100 * risk->low, decimals).text,
                   wording_figure(100 * risk->high, decimals).text);
  return phrase;
}

static double hours_per_vm(const struct year *year, double hours) {
  return year->vms > 0 ? hours / year->vms : 0;
}

static struct phrase say_hours(const struct year *year, double hours) {
  return verdict_duration(year->verdict, (uint64_t)(hours * HOUR + 0.5));
}

static struct phrase say_availability(const struct year *year) {
  struct phrase phrase;
  (void)snprintf(phrase.text, sizeof phrase.text, "%.*f %%", 3 + decimals_of(year),
                 100 - 100 * hours_per_vm(year, year->downtime.value) * HOUR / (double)YEAR);
  return phrase;
}

static void fill_year_row(const struct year *year, struct verdict *verdict) {
  const struct estimate *down = &year->downtime;
  string_list_add(&verdict->cells, year->hosts.text);
  string_list_add(&verdict->cells, say_risk(year, &year->risk).text);
  if (!verdict->of_all)
    string_list_add(&verdict->cells, say_risk(year, &year->later_risk).text);
  string_list_add(&verdict->cells, say_availability(year).text);
  string_list_add(&verdict->cells, say_hours(year, hours_per_vm(year, down->value)).text);
  if (verdict->of_all)
    return;
  struct text cell = {0};
  text_format(&cell, "%s h", wording_figure(down->value, 1).text);
  measure_print_interval(down, measure_unit(MEASURE_DOWNTIME, 1), &cell);
  verdict_take(&verdict->cells, &cell);
}

static void draw_downtime(const struct year *years, size_t count, struct text *charts) {
  double most = 0;
  for (size_t i = 0; i < count; i++)
    most = fmax(most, hours_per_vm(&years[i], years[i].downtime.value));
  double unit = most >= 3 ? 1 : most >= 1.0 / 6 ? 60 : 3600; /* as in the labels */
  chart_begin(charts, "Availability and downtime per VM and year",
              "The mean over all VMs. A line is the 95 % confidence interval, if there is one.",
              most >= 3         ? "hours"
              : most >= 1.0 / 6 ? "minutes"
                                : "seconds");
  for (const struct year *year = years; year < years + count; year++) {
    struct text label = {0};
    double hours = hours_per_vm(year, year->downtime.value);
    chart_bar(charts, year->hosts.text, (struct chart_series){"next year", CHART_BLUE}, 0,
              unit * hours);
    if (year->downtime.sure)
      chart_range(charts, year->hosts.text, unit * hours_per_vm(year, year->downtime.low),
                  unit * hours_per_vm(year, year->downtime.high));
    text_format(&label, "%s; %s available", say_hours(year, hours).text,
                say_availability(year).text);
    chart_label(charts, year->hosts.text, text_get(&label));
    text_free(&label);
  }
  chart_end(charts);
}

static void draw_risk(const struct year *year, bool later, struct text *charts) {
  const struct estimate *risk = later ? &year->later_risk : &year->risk;
  struct chart_series series = {later ? "second year" : "next year",
                                later ? CHART_LIGHT : CHART_BLUE};
  char row[2 * sizeof year->hosts.text];
  if (risk->samples == 0)
    return;
  (void)snprintf(row, sizeof row, "%s, %s", year->hosts.text, series.name);
  chart_bar(charts, row, series, 0, 100 * risk->value);
  chart_range(charts, row, 100 * risk->low, 100 * risk->high);
  chart_label(charts, row, say_risk(year, risk).text);
}

static void draw_years(const struct year *years, size_t count, const char *above,
                       struct text *charts) {
  struct text title = {0};
  text_format(&title, "Chance that some VM is down for more than %s", above);
  chart_begin(charts, text_get(&title), "Lines show 95 % confidence intervals.",
              "% of the simulated years");
  for (size_t i = 0; i < 2 * count; i++)
    draw_risk(&years[i / 2], i % 2 == 1, charts);
  chart_end(charts);
  text_free(&title);
  draw_downtime(years, count, charts);
}

static void conclude_year(struct inquiry *inquiry, const struct year *years, size_t count) {
  struct verdict *verdict = inquiry->verdict;
  struct phrase above = verdict_duration(verdict, inquiry->study->above);
  struct text *text = verdict_sentence(verdict);
  text_format(text, "In the next year, %sthe chance that some VM is down for more than %s is ",
              verdict->of_all ? "" : "starting from today's placement, ", above.text);
  verdict_columns(verdict, verdict->of_all
                               ? "cluster|chance of a long outage|availability|downtime per VM"
                               : "cluster|long outage next year|in the second "
                                 "year|availability|downtime per VM|of all VMs");
  for (size_t i = 0; i < count; i++) {
    const struct estimate *risk = &years[i].risk; /* none of the trials is not a chance of 0 */
    double percent = 100 * (risk->value > 0 ? risk->value : risk->high);
    text_format(text, "%s%s%s %% with %s",
                i == 0           ? ""
                : i + 1 == count ? " and "
                                 : ", ",
                risk->value > 0 ? "" : "below ",
                wording_figure(percent, percent < 1 ? 1 : decimals_of(&years[i])).text,
                years[i].hosts.text);
    verdict->negative = verdict->negative || years[i].risk.value > ACCEPTED_RISK;
    fill_year_row(&years[i], verdict);
  }
  text_add(text, ".");
  for (size_t i = 0; i < count; i++)
    say_lost_volumes(&years[i], count > 1, verdict);
  if (spaces_direct_is_used(world_cluster(inquiry->base)))
    verdict_value(verdict, "years_with_lost_volumes", years[0].of_storage);
  if (verdict->of_all) /* it has no second year, so each chart would be one bar */
    return;
  draw_years(years, count, above.text, &verdict->charts);
  if (years[0].later_risk.samples > 0)
    verdict_add(&verdict->notes,
                "The second year (%s) begins with the placement that a year of failovers and load "
                "balancing has left.",
                wording_count(years[0].later_risk.samples, "trial").text);
  else
    verdict_add(&verdict->notes, "The second year is simulated only with the sensitivity check.");
}

/* A cluster that is not N+1 has a long outage after a single crash, which dominates the year. */
static void advise_on_year(struct inquiry *inquiry, const struct world *ready,
                           const struct year *year) {
  struct loss_survey survey = survival_survey_any(&inquiry->sandbox, ready, 1);
  struct text line = {0};
  if (survey.failures == 0)
    return;
  text_format(&line, "With %s the cluster is not N+1: ", year->hosts.text);
  loss_describe(world_cluster(ready), &survey.first, &line);
  text_add(&line, ".");
  wording_add_once(&inquiry->verdict->hints, "--lose each searches for a remedy.");
  verdict_take(&inquiry->verdict->advice, &line);
}

bool inquiry_year(struct inquiry *inquiry, const struct findings *findings) {
  const struct study *study = inquiry->study;
  struct year *years = calloc(study->arm_count, sizeof *years);
  if (years == NULL)
    return sandbox_fail(&inquiry->sandbox, "out of memory");
  bool ok = study->horizon == YEAR && study->random;
  text_add(&inquiry->verdict->question, "How much downtime do host failures cause in a year?");
  for (size_t arm = 0; ok && arm < study->arm_count; arm++) {
    struct text layout = {0};
    inquiry_commands(study, study->arms[arm].layout, &layout);
    text_add(&layout, "await quiet within 12h\n");
    struct world *ready = inquiry_prepare(inquiry, text_get(&layout));
    years[arm].verdict = inquiry->verdict;
    ok = ready != NULL && measure_year(findings, arm, &years[arm]);
    if (ok)
      inquiry_doubt_demand(inquiry, ready);
    if (ok && spaces_direct_is_used(world_cluster(ready)) && years[arm].risk.value > 0)
      ok = count_lost_volumes(inquiry, findings, arm, &years[arm]);
    if (ok && study->arm_count > 1)
      (void)snprintf(years[arm].hosts.text, sizeof years[arm].hosts.text, "%s",
                     study->arms[arm].name);
    else if (ok)
      years[arm].hosts =
          wording_count(node_set_count(capacity_nodes(world_cluster(ready))), "host");
    if (ok && years[arm].risk.value > ACCEPTED_RISK && !inquiry->verdict->of_all)
      advise_on_year(inquiry, ready, &years[arm]);
    world_destroy(ready);
    text_free(&layout);
  }
  if (ok)
    conclude_year(inquiry, years, study->arm_count);
  free(years);
  return ok;
}
