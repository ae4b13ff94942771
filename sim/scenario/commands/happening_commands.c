/* Commands in which something happens: guest, advance, await. */
#include "model/storage/pool_health.h"
#include "model/storage/pool_repair.h"
#include "sim/requests/world_load.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/assertion_proof.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/commands/guest_load.h"
#include "sim/scenario/commands/hardware_options.h"
#include "sim/scenario/commands/impossible_value.h"
#include "sim/scenario/commands/others_turn.h"
#include "sim/scenario/commands/settling.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/scenario/reading/property_reading.h"
#include "sim/scenario/reading/scenario_wait.h"
#include <stdio.h>
#include <string.h>

/* Nothing changes unless the whole line is valid. */
static bool set_guest_options(struct scenario *scenario, const struct words *words, uint32_t vm) {
  struct world_vm load = {.point_count = 0};
  bool is_named = false;
  if (!guest_load_check_line(scenario, words, 2, &is_named))
    return false;
  for (size_t i = 2; i < words->count; i++)
    if (guest_load_is_option(&words->word[i]) && !guest_load_read(scenario, &words->word[i], &load))
      return false;
  if (!hardware_options_set_guest(scenario, words, vm))
    return false;
  if (load.point_count > 0)
    world_set_load(scenario->world, vm, &load);
  return true;
}

bool command_guest(struct scenario *scenario, const struct words *words) {
  uint32_t vm = 0;
  size_t at = words->count == 3 && words_is(words, 2, "shutdown") ? 3 : 2;
  while (at < words->count &&
         (hardware_option_is("guest", &words->word[at]) || guest_load_is_option(&words->word[at])))
    at++;
  if (words->count < 3 || at < words->count)
    return scenario_expected(scenario, words, at,
                             "guest NAME shutdown, or guest NAME demand=SIZE or writes=SIZE, or "
                             "load=, dirty-rate=, dirty-curve=, write-rate=, cpu=, iops=, "
                             "latency=, hostname=, os= or address=");
  if (!scenario_find(scenario, &words->word[1], OBJECT_VM, &vm))
    return false;
  if (!words_is(words, 2, "shutdown"))
    return set_guest_options(scenario, words, vm);
  uint32_t status =
      world_happens(scenario->world, &(struct event){.kind = EVENT_GUEST_SHUT_DOWN, .subject = vm});
  scenario_note_status(scenario, status);
  if (status != WIN32_SUCCESS)
    text_format(&scenario->output, "%s (%u): %s\n", win32_status_name(status), status,
                win32_status_sentence(status));
  return true;
}

/* --- time --- */

bool command_advance(struct scenario *scenario, const struct words *words) {
  uint64_t duration = 0;
  bool met = false;
  if (words->count != 2 || !quantity_parse(words->word[1].text, QUANTITY_DURATION, &duration))
    return scenario_expected(scenario, words, 1, quantity_expected(QUANTITY_DURATION));
  return scenario_need_world(scenario) &&
         scenario_wait(scenario, scenario->started_at + duration, NULL, NULL, &met);
}

struct awaited_value {
  struct property_reading reading;
  bool negated;
};

static bool is_out_of_reach(const struct awaited_value *awaited) {
  return !awaited->negated && property_reading_is_final(&awaited->reading);
}

/* It has the value, or can no longer get it. */
static bool await_is_over(const struct world *world, void *context) {
  struct awaited_value awaited = *(const struct awaited_value *)context;
  const struct scenario_host *host = awaited.reading.scenario->options->host;
  return check_finds_value(&awaited.reading, awaited.negated) || is_out_of_reach(&awaited) ||
         (world != NULL && world_is_idle(world) && (host == NULL || !host->others_act));
}

static bool await_has_value(const struct world *world, void *context) {
  struct awaited_value awaited = *(const struct awaited_value *)context;
  (void)world;
  return check_finds_value(&awaited.reading, awaited.negated);
}

static bool is_quiet(const struct world *world, void *context) {
  return world_is_quiet(world, context);
}

/* await WORD within DURATION.  Returns false after an error, or if the wait was stopped. */
static bool await_condition(struct scenario *scenario, const struct words *words,
                            world_condition *condition, bool *met) {
  uint64_t within = 0;
  uint32_t busy = 0;
  char usage[sizeof "await repaired within DURATION"];
  (void)snprintf(usage, sizeof usage, "await %.8s within DURATION", words->word[1].text);
  if (words->count != 4 || !words_is(words, 2, "within") ||
      !quantity_parse(words->word[3].text, QUANTITY_DURATION, &within))
    return scenario_expected(scenario, words, 2, usage);
  return scenario_need_world(scenario) &&
         scenario_wait(scenario, scenario->started_at + within, condition, &busy, met);
}

static bool await_quiet(struct scenario *scenario, const struct words *words) {
  uint32_t busy = 0; /* names the first busy group, however the wait was divided */
  bool met = false;
  if (!await_condition(scenario, words, is_quiet, &met))
    return false;
  if (!met && !world_is_quiet(scenario->world, &busy))
    scenario_fail(scenario, "not within %s: group '%s' is on its way", words->word[3].text,
                  cluster_name(world_cluster(scenario->world), OBJECT_GROUP, busy));
  return true;
}

static bool await_settled(struct scenario *scenario, const struct words *words) {
  struct text pending = {.bytes = NULL};
  bool met = false;
  if (!await_condition(scenario, words, settling_is_over, &met))
    return false;
  if (met || settling_is_over(scenario->world, &(uint32_t){0}))
    return true;
  settling_describe(scenario->world, &pending);
  scenario_fail(scenario, "not within %s: %s", words->word[3].text, text_get(&pending));
  text_free(&pending);
  return true;
}

static bool no_repair_runs(const struct world *world, void *context) {
  (void)context;
  return !pool_repair_is_running(world_cluster(world));
}

static bool await_repaired(struct scenario *scenario, const struct words *words) {
  if (!await_condition(scenario, words, no_repair_runs, &(bool){false}))
    return false;
  if (!pool_volumes_are_healthy(world_cluster(scenario->world)))
    scenario_fail(scenario, "not within %s: a virtual disk is not healthy%s", words->word[3].text,
                  no_repair_runs(scenario->world, NULL) ? ", and no repair is running" : "");
  return true;
}

/* The words before `within` are those of a check. */
static bool parse_awaited_value(struct scenario *scenario, const struct words *words,
                                struct awaited_value *awaited) {
  if (!awaited->negated)
    return check_parse_reading(scenario, words, &awaited->reading);
  struct words check = {.count = 6};
  memcpy(check.word, words->word, check.count * sizeof check.word[0]);
  if (!scenario->accepts_any_value && !impossible_value_refuse(scenario, &check))
    return false;
  check.word[4] = check.word[--check.count];
  return check_parse_reading(scenario, &check, &awaited->reading);
}

static bool await_value(struct scenario *scenario, const struct words *words) {
  struct awaited_value awaited = {.negated = words->count == 8 && words_is(words, 4, "not")};
  const struct property_reading *reading = &awaited.reading;
  size_t last = awaited.negated ? 7 : 6;
  uint64_t within = 0;
  bool met = false;
  if (words->count != last + 1 || !words_is(words, last - 1, "within"))
    return scenario_expected(scenario, words, words->count < 5 ? words->count : last - 1,
                             "await KIND NAME PROPERTY [not] VALUE within DURATION");
  if (!parse_awaited_value(scenario, words, &awaited))
    return false;
  if (!quantity_parse(words->word[last].text, QUANTITY_DURATION, &within))
    return scenario_expected(scenario, words, last, quantity_expected(QUANTITY_DURATION));
  const struct scenario_host *host = scenario->options->host;
  struct others_turn *turn = host != NULL ? host->turn : NULL;
  others_turn_offer(turn, scenario, within, await_has_value, &awaited);
  if (!scenario_wait(scenario, scenario->started_at + within, await_is_over, &awaited, &met))
    return false;
  if ((check_finds_value(&awaited.reading, awaited.negated) && met) ||
      (turn != NULL && turn->state == TURN_USED))
    return true;
  bool is_one_of_several = reading->name != words->word[2].text;
  const char *hint = property_reading_hint(reading);
  scenario_fail(scenario, "not within %s: %s%s%s is %s%s%s", words->word[last].text,
                reading->property, is_one_of_several ? " of " : "",
                is_one_of_several ? reading->name : "", property_reading_word(reading), hint,
                is_out_of_reach(&awaited) ? ": the drain has ended"
                                          : others_turn_note_failure(turn));
  return true;
}

bool command_await(struct scenario *scenario, const struct words *words) {
  if (words_is(words, 1, "settled"))
    return await_settled(scenario, words);
  if (words_is(words, 1, "repaired"))
    return await_repaired(scenario, words);
  if (!(words_is(words, 1, "quiet") ? await_quiet : await_value)(scenario, words))
    return false;
  assertion_proof_judge(scenario, words);
  return true;
}
