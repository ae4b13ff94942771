#include "sim/scenario/commands/course_check.h"
#include "sim/requests/world_history.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/downtime_check.h"
#include "sim/scenario/commands/history_note.h"
#include "sim/scenario/commands/impossible_value.h"
#include "sim/scenario/commands/outage_forecast.h"
#include "sim/scenario/commands/typed_check.h"
#include "sim/scenario/language/scenario_file.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- check for DURATION KIND NAME PROPERTY VALUE --- */

static bool begin_for(struct scenario *scenario, const struct words *words,
                      struct course_sight *sight) {
  return check_read_duration(scenario, &words->word[2], &sight->limit) &&
         value_sight_begin(scenario, words, &sight->event.value);
}

static void look_for_duration(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  value_sight_step(&sight->event.value, past, true);
}

static void catch_up_with_duration(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  value_sight_show(&sight->event.value, value_sight_last_to_have(&sight->event.value), past->world);
}

static void end_for(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                    struct text *output) {
  const struct value_sight *value = &sight->event.value;
  const struct watched_value *last = value_sight_last_to_have(value);
  uint64_t now = world_now(world);
  (void)lasted;
  if (!last->has) {
    text_format(output, "check failed: %s of %s is not %s\n", value->reading.property,
                value_sight_name(value), value->reading.value);
  } else if (now - last->since < sight->limit) {
    text_format(output, "check failed: %s of %s has been %s for ", value->reading.property,
                value_sight_name(value), value->reading.value);
    check_print_time(output, now - last->since, sight->rounds_times);
    text_add(output, "\n");
  }
}

/* --- check ever | never EVENT [after | before EVENT] [while KIND NAME PROPERTY VALUE] --- */

static bool is_validation(const struct event_sight *event) {
  return event->is_deed && event->deed.deed == DEED_VALIDATED;
}

static bool begin_event(struct scenario *scenario, const struct words *words,
                        struct event_sight *event) {
  event->is_deed = deed_check_is(words);
  if (event->is_deed)
    return deed_check_begin(scenario, words, &event->deed);
  if (words->count > 2 && property_reading_kind(words->word[2].text) == OBJECT_KIND_COUNT)
    return deed_check_expected(scenario, words);
  return check_claim_count(words) == 6
             ? value_sight_begin(scenario, words, &event->value)
             : scenario_bad(scenario, words->word[words->count - 1].column,
                            "expected check %s KIND NAME PROPERTY VALUE%s", words->word[1].text,
                            check_claim_count(words) > 6
                                ? "; put a name or value with spaces in quotes"
                                : "");
}

/* A validation is no step, so it can only be put in order with steps. */
static bool begin_clauses(struct scenario *scenario, const struct words *words,
                          struct course_sight *sight) {
  struct words other;
  size_t claim = check_claim_count(words), order = check_order_count(words);
  if (sight->condition_count > 0 && is_validation(&sight->event))
    return scenario_bad(scenario, words->word[order].column, "'%s' cannot be used with 'validated'",
                        words->word[order].text);
  if (!check_order_event(words, &other))
    return true;
  sight->order = words_is(words, claim, "after") ? ONLY_AFTER : ONLY_BEFORE;
  if (check_claim_count(&other) < other.count)
    return scenario_bad(scenario, other.word[check_claim_count(&other)].column,
                        "expected one 'after' or 'before'; write a check for each pair");
  return begin_event(scenario, &other, &sight->other) &&
         (!is_validation(&sight->event) || !is_validation(&sight->other) ||
          scenario_bad(scenario, words->word[claim].column, "two validations have no order"));
}

static bool begin_events(struct scenario *scenario, const struct words *words,
                         struct course_sight *sight) {
  return begin_event(scenario, words, &sight->event) && begin_clauses(scenario, words, sight);
}

static bool has_happened(const struct event_sight *event) {
  return event->is_deed ? deed_check_is_done(&event->deed)
                        : event->value.count > 0 && event->value.taken == event->value.count;
}

static bool is_in_order(const struct course_sight *sight) {
  return sight->order == IN_ANY_ORDER ||
         has_happened(&sight->other) == (sight->order == ONLY_AFTER);
}

/* Each condition hears of every step, also after another one has failed. */
static bool meets_conditions(struct course_sight *sight, struct scenario *past) {
  bool meets_all = true;
  for (size_t i = 0; i < sight->condition_count; i++)
    meets_all = check_condition_step(&sight->conditions[i], past, sight->present) && meets_all;
  return meets_all;
}

static void look_for_validations(struct course_sight *sight, const struct world *world) {
  if (is_validation(&sight->event))
    deed_check_validations(&sight->event.deed, world, is_in_order(sight));
  if (is_validation(&sight->other))
    deed_check_validations(&sight->other.deed, world, true);
}

static void look_for_event(struct event_sight *event, struct scenario *past, bool counts) {
  if (event->is_deed)
    deed_check_step(&event->deed, past->world, counts);
  else
    value_sight_step(&event->value, past, counts);
}

/* Whether this step and the last one belong to one line, and to the same one of its objects.  Lines
 * are not known in a lab. */
static bool is_for_same_object(const struct course_sight *sight, const struct world *world) {
  struct line_place place = world_history_place(world);
  return sight->created.line != 0 && sight->created.line == place.line &&
         sight->met.object == place.object;
}

/* A deed changes what its conditions read, so they are those from before its request.  A cmdlet can
 * make several requests for one object.  Outside a lab, the conditions are therefore those from
 * before the cmdlet began with that object, or from after its previous deed.  A crash can come at
 * any time of a line, and an object that is added has no earlier values. */
static bool look_at_conditions(struct course_sight *sight, struct scenario *past) {
  struct deed_sight *deed = &sight->event.deed;
  struct heard_step step;
  bool continues_command =
      (world_heard_step(past->world, &step) && step.is_follow_up) ||
      (is_for_same_object(sight, past->world) && !deed->has_occurred && deed->deed != DEED_CRASHED);
  if (!continues_command) {
    sight->met.before = sight->met.now;
    deed->has_occurred = false;
  }
  sight->met.object = world_history_place(past->world).object;
  if (meets_conditions(sight, past))
    sight->met.now = CONDITIONS_MET;
  else if (sight->met.now == CONDITIONS_MET)
    sight->met.now = CONDITIONS_MET_EARLIER;
  bool reads_before =
      sight->event.is_deed && deed->deed != DEED_ADDED && sight->condition_count > 0;
  return (reads_before ? sight->met.before : sight->met.now) == CONDITIONS_MET;
}

/* What happens in the same step as the other event is before it. */
static void look_for_events(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  bool is_met = look_at_conditions(sight, past);
  if (sight->event.value.created != NULL)
    new_objects_step(&sight->created, past->world);
  look_for_validations(sight, past->world);
  look_for_event(&sight->event, past, is_met && is_in_order(sight));
  if (sight->order != IN_ANY_ORDER)
    look_for_event(&sight->other, past, true);
}

static void catch_up_with_events(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  look_for_validations(sight, past->world);
  value_sight_catch_up(&sight->event.value, past->world);
  if (sight->event.is_deed)
    deed_check_catch_up(&sight->event.deed, past->world);
  if (sight->other.is_deed)
    deed_check_catch_up(&sight->other.deed, past->world);
}

static void catch_up_with_ever(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  catch_up_with_events(sight, past);
  if (!sight->event.is_deed)
    value_sight_show(&sight->event.value, value_sight_first_not_to_take(&sight->event.value),
                     past->world);
}

static void end_ever(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                     struct text *output) {
  const struct value_sight *value = &sight->event.value;
  (void)lasted;
  if (sight->event.is_deed)
    deed_check_end(&sight->event.deed, world, output);
  else if (!has_happened(&sight->event))
    text_format(output, "check failed: %s of %s never became %s\n", value->reading.property,
                value_sight_name(value), value->reading.value);
}

static void end_never(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                      struct text *output) {
  const struct value_sight *value = &sight->event.value;
  (void)lasted;
  if (sight->event.is_deed) {
    deed_check_end(&sight->event.deed, world, output);
  } else if (value->taken > 0) {
    text_format(output, "check failed: %s of %s became %s at ", value->reading.property,
                value_sight_name(value), value->reading.value);
    check_print_time(output, value->at, sight->rounds_times);
    text_add(output, "\n");
  }
}

static void add_clauses(const struct course_sight *sight, struct text *output) {
  const struct deed_sight *deed = &sight->other.deed;
  const struct property_reading *value = &sight->other.value.reading;
  const char *order = sight->order == ONLY_AFTER ? "after" : "before";
  if (sight->other.is_deed)
    text_format(output, " %s %s was %s", order, deed->names.text, deed_phrase(deed->deed));
  else if (sight->order != IN_ANY_ORDER)
    text_format(output, " %s %s of %s became %s", order, value->property, value->name,
                value->value);
  for (size_t i = 0; i < sight->condition_count; i++) {
    value = &sight->conditions[i].reading;
    text_format(output, " %s%s %s of %s was %s", i > 0 ? "and " : "",
                sight->conditions[i].is_unless ? "unless" : "while", value->property, value->name,
                value->value);
  }
}

/* --- check held DURATION KIND NAME PROPERTY VALUE, with the clauses of `ever` --- */

static bool begin_held(struct scenario *scenario, const struct words *words,
                       struct course_sight *sight) {
  return begin_for(scenario, words, sight) && begin_clauses(scenario, words, sight);
}

static bool has_held(const struct course_sight *sight, uint64_t now) {
  return sight->test.is_passed ||
         (sight->test.is_counting && now - sight->test.since >= sight->limit);
}

/* `held` needs every object to have the value, and `never` forbids it for each. */
static bool has_value_now(const struct value_sight *value) {
  return value->having > 0 && (value->is_forbidden || value->having == value->count);
}

/* The time may have run out between the last step and this one, which may end the test. */
static void look_at_test(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  sight->test.is_passed = has_held(sight, world_now(past->world));
  if (!sight->test.is_counting)
    sight->test.since = world_now(past->world);
  look_for_events(sight, past);
  sight->test.is_counting = !sight->test.is_passed && has_value_now(&sight->event.value) &&
                            is_in_order(sight) && sight->met.now == CONDITIONS_MET;
}

/* Only a change breaks `never` while its clauses apply.  A value that was there gets a note, if it
 * has lasted for some time or to the end of a line. */
static void look_for_forbidden(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  if (sight->test.is_counting && sight->created.line != world_history_place(past->world).line)
    sight->test.is_passed = true;
  (sight->limit > 0 ? look_at_test : look_for_events)(context, past);
}

static void end_held(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                     struct text *output) {
  const struct property_reading *reading = &sight->event.value.reading;
  (void)lasted;
  if (!has_held(sight, world_now(world)))
    text_format(output, "check failed: %s of %s has not been %s for long enough\n",
                reading->property, reading->name, reading->value);
}

/* --- check within DURATION --- */

static bool begin_within(struct scenario *scenario, const struct words *words,
                         struct course_sight *sight) {
  return check_read_duration(scenario, &words->word[2], &sight->limit);
}

static void end_within(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                       struct text *output) {
  (void)world;
  if (lasted > sight->limit) {
    text_add(output, "check failed: it took ");
    check_print_time(output, lasted, sight->rounds_times);
    text_add(output, "\n");
  }
}

static const struct {
  const char *word;
  size_t count; /* of words; 0: `begin` checks them */
  size_t at;    /* a word between them that has to stand there; 0: none */
  const char *its, *usage;
  bool (*begin)(struct scenario *scenario, const struct words *words, struct course_sight *sight);
  void (*on_step)(void *context, struct scenario *past);
  void (*on_command)(void *context, const char *line);
  void (*on_report)(void *context, struct scenario *past);
  void (*end)(const struct course_sight *sight, const struct world *world, uint64_t lasted,
              struct text *output);
} checks[] = {
    {"ever", 0, 0, "", "", begin_events, look_for_events, NULL, catch_up_with_ever, end_ever},
    {"never", 0, 0, "", "", begin_events, look_for_forbidden, NULL, catch_up_with_events,
     end_never},
    {"for", 7, 0, "", "check for DURATION KIND NAME PROPERTY VALUE", begin_for, look_for_duration,
     NULL, catch_up_with_duration, end_for},
    {"held", 7, 0, "", "check held DURATION KIND NAME PROPERTY VALUE", begin_held, look_at_test,
     NULL, catch_up_with_events, end_held},
    {"downtime", 5, 3, "below", "check downtime VM below DURATION", downtime_check_begin,
     downtime_check_step, NULL, downtime_check_catch_up, downtime_check_end},
    {"commands", 4, 2, "without", "check commands without \"TEXT\"", typed_check_begin, NULL,
     typed_check_command, NULL, typed_check_end},
    {"within", 3, 0, "", "check within DURATION", begin_within, NULL, NULL, NULL, end_within},
};

enum { CHECKS = sizeof checks / sizeof checks[0] };

static size_t find_for_check(const struct words *words) {
  size_t i = 0;
  while (i < CHECKS && !words_is(words, 1, checks[i].word))
    i++;
  return i;
}

bool is_course_check(const struct words *words) {
  return find_for_check(words) < CHECKS;
}

bool course_check_is_among(const struct scenario_file *file, size_t first, size_t count) {
  struct words words;
  for (size_t i = first; i < first + count; i++)
    if (words_begin(file->commands[i].text, "check", &words) && is_course_check(&words))
      return true;
  return false;
}

bool course_check_begin(struct scenario *scenario, const struct words *words,
                        struct course_sight *sight) {
  size_t i = find_for_check(words);
  assert(i < CHECKS);
  const struct word *last = &words->word[words->count - 1];
  if ((checks[i].count > 0 && check_claim_count(words) != checks[i].count) ||
      (checks[i].at > 0 && strcmp(words->word[checks[i].at].text, checks[i].its) != 0))
    return scenario_bad(scenario, last->column, "expected %s", checks[i].usage);
  size_t at = check_order_count(words),
         count = (check_word_count(words) - at) / CHECK_CONDITION_WORDS;
  if (count > CHECK_CONDITIONS_MAX)
    return scenario_bad(scenario, words->word[at].column, "expected at most %d conditions",
                        CHECK_CONDITIONS_MAX);
  *sight = (struct course_sight){
      .kind = i, .sentence = check_own_sentence(words), .condition_count = count};
  bool ok = checks[i].begin(scenario, words, sight);
  for (size_t k = 0; ok && k < count; k++, at += CHECK_CONDITION_WORDS)
    ok = check_condition_begin(scenario, words, at, &sight->conditions[k]);
  return ok;
}

void course_check_lay_out(struct course_sight *sight, struct sight_memory *memory) {
  struct event_sight *events[] = {&sight->event, &sight->other};
  for (size_t i = 0; i < sizeof events / sizeof events[0]; i++)
    if (events[i]->is_deed)
      deed_check_lay_out(&events[i]->deed, memory);
    else
      value_sight_lay_out(&events[i]->value, memory);
  for (size_t i = 0; i < sight->condition_count; i++)
    check_condition_lay_out(&sight->conditions[i], memory);
  downtime_check_lay_out(sight, memory);
}

struct course_watch course_check_watch(struct course_sight *sight) {
  return (struct course_watch){sight, checks[sight->kind].on_step, checks[sight->kind].on_command,
                               checks[sight->kind].on_report};
}

uint64_t course_check_due(const struct course_sight *sight) {
  if (sight->test.is_counting && sight->limit < UINT64_MAX - sight->test.since)
    return sight->test.since + sight->limit;
  if (checks[sight->kind].begin != begin_for)
    return UINT64_MAX;
  const struct watched_value *last = value_sight_last_to_have(&sight->event.value);
  return last->has && sight->limit < UINT64_MAX - last->since ? last->since + sight->limit
                                                              : UINT64_MAX;
}

bool course_check_end(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                      struct text *output) {
  struct text found = {.bytes = NULL};
  bool is_misspelt =
      sight->other.is_deed && deed_check_lacks_object(&sight->other.deed, world, &found);
  if (!is_misspelt)
    checks[sight->kind].end(sight, world, lasted, &found);
  if (sight->sentence != NULL && (found.used > 0 || found.failed)) {
    text_format(output, "check failed: %s\n", sight->sentence);
  } else if (found.used > 0) {
    text_add_n(output, text_get(&found), found.used - 1); /* without its line end */
    if (!is_misspelt)
      add_clauses(sight, output);
    text_add(output, "\n");
  }
  bool holds = found.used == 0 && !found.failed;
  output->failed = output->failed || found.failed;
  text_free(&found);
  return holds;
}

static bool lacks_object(struct scenario *scenario, const struct words *words) {
  struct course_sight unused;
  if (course_check_begin(scenario, words, &unused))
    return false;
  scenario->error[0] = '\0';
  scenario->reads_ahead = true;
  bool is_valid_otherwise = course_check_begin(scenario, words, &unused);
  scenario->reads_ahead = false;
  return is_valid_otherwise;
}

struct earlier_check {
  const struct words *words;
  bool was_valid;
};

static void try_earlier_state(void *context, struct scenario *past) {
  struct earlier_check *check = context;
  struct course_sight unused;
  check->was_valid = check->was_valid || (course_check_begin(past, check->words, &unused) &&
                                          impossible_value_is_absent(past, check->words));
  past->error[0] = '\0';
}

/* An object that has been removed keeps its name, if the check was valid while it existed.  It
 * would be down for ever, so `downtime` stays an error. */
static bool names_removed_object(struct scenario *scenario, const struct words *words) {
  struct earlier_check check = {.words = words};
  const struct course_watch watch = {.context = &check, .on_step = try_earlier_state};
  return scenario->world != NULL && !words_is(words, 1, "downtime") && !course_has_task(scenario) &&
         lacks_object(scenario, words) && course_watch(scenario, &watch, &(uint64_t){0}) &&
         check.was_valid;
}

/* At the start there may be no objects yet, so a pattern selects those that match now. */
static void watch_from_start(struct course_sight *sight, const struct world *world) {
  struct value_sight *values[] = {&sight->event.value, &sight->other.value};
  for (size_t i = 0; i < sizeof values / sizeof values[0]; i++) {
    values[i]->from_start = true;
    values[i]->created = &sight->created;
    if (values[i]->is_pattern)
      value_sight_select(values[i], world_view(world, 0));
  }
  sight->event.value.is_forbidden = checks[sight->kind].end == end_never;
  if (sight->event.value.is_forbidden && !sight->event.is_deed &&
      (sight->order != IN_ANY_ORDER || sight->condition_count > 0))
    sight->limit = 1;
  sight->event.value.skips_creation = checks[sight->kind].end == end_ever;
  sight->event.deed.created = sight->other.deed.created = &sight->created;
  sight->guests.from_start = true;
  if (sight->guests.is_pattern)
    downtime_check_select(sight, world);
  sight->present = sight->guests.named.present = world_view(world, 0);
  sight->event.value.named.present = sight->event.deed.present = sight->present;
  sight->other.value.named.present = sight->other.deed.present = sight->present;
}

static bool watch_and_report(struct scenario *scenario, const struct words *words,
                             struct course_sight *sight) {
  uint64_t lasted = 0;
  if (!course_has_task(scenario))
    watch_from_start(sight, scenario->world);
  struct course_watch watch = course_check_watch(sight);
  if (!course_watch(scenario, &watch, &lasted))
    return false;
  if (sight->created.failed)
    return scenario_bad(scenario, 0, "out of memory");
  if (!outage_forecast(scenario, sight))
    return false;
  if (sight->event.value.is_forbidden && sight->test.is_counting)
    sight->test.is_passed = true;
  scenario->failed = !course_check_end(sight, scenario->world, lasted, &scenario->output);
  history_note(scenario, words, sight);
  if (!scenario->failed)
    outage_forecast_note_absence(scenario, sight);
  return true;
}

bool course_check(struct scenario *scenario, const struct words *words) {
  struct course_sight sight = {.kind = 0};
  struct sight_memory memory = {.at_task = NULL};
  bool is_removed = names_removed_object(scenario, words);
  scenario->error[0] = '\0';
  /* As with a current value, a sentence says that the trainee may have to create the object. */
  if (!is_removed && check_own_sentence(words) != NULL && lacks_object(scenario, words)) {
    scenario_fail(scenario, "check failed: %s", check_own_sentence(words));
    return true;
  }
  scenario->reads_ahead = is_removed;
  bool ok = course_check_begin(scenario, words, &sight);
  scenario->reads_ahead = false;
  if (!ok || !scenario_need_world(scenario))
    return false;
  course_check_lay_out(&sight, &memory);
  memory = (struct sight_memory){.bytes = calloc(1, memory.size + 1)};
  if (memory.bytes == NULL)
    return scenario_bad(scenario, 0, "out of memory");
  course_check_lay_out(&sight, &memory);
  ok = watch_and_report(scenario, words, &sight);
  free(sight.created.items);
  free(memory.bytes);
  return ok;
}
