/* The command "fault": what breaks in the world, when, and how often. */
#include "model/machines/staged_failure.h"
#include "model/resources/storage.h"
#include "model/step.h"
#include "model/storage/pool_drive.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/scenario_state.h"
#include <stdio.h>
#include <string.h>

enum { QUANTITY_NONE = -1 };

static const struct fault_row {
  const char *kind, *names, *word; /* names: of the first row of a kind */
  int quantity;                    /* of a word with a value, else QUANTITY_NONE */
  enum event_kind event;
  uint32_t argument; /* CLUSTER_NONE: the second name, a node */
} faults[] = {
#define FAULT(kind, names, word, quantity, event, argument, repair)                                \
  {kind, names, word, QUANTITY_##quantity, EVENT_##event, argument},
#define OR(kind, word, quantity, event, argument, repair)                                          \
  {kind, NULL, word, QUANTITY_##quantity, EVENT_##event, argument},
#include "model/state/fault.def"
#undef FAULT
#undef OR
};

enum { FAULT_ROWS = sizeof faults / sizeof faults[0] };

/* "'WORD': expected A, B or C": the kinds of faults, or what happens to one kind. */
static bool expected_one_of(struct scenario *scenario, const struct words *words, size_t at,
                            const char *kind) {
  const char *found[FAULT_ROWS + 1];
  char text[400] = "";
  size_t count = 0;
  for (size_t i = 0; i < FAULT_ROWS; i++)
    if (kind == NULL && faults[i].names != NULL)
      found[count++] = faults[i].kind;
    else if (kind != NULL && strcmp(faults[i].kind, kind) == 0)
      found[count++] = faults[i].word;
  if (kind == NULL)
    found[count++] = "none";
  for (size_t i = 0; i < count; i++)
    snprintf(text + strlen(text), sizeof text - strlen(text), "%s%s",
             i == 0           ? ""
             : i + 1 == count ? " or "
                              : ", ",
             found[i]);
  return scenario_expected(scenario, words, at, text);
}

/* Matches a word against its pattern in fault.def, such as "slow=3" against "slow=N". */
static bool is_word(const struct words *words, size_t at, const char *word) {
  size_t key = strcspn(word, "=");
  return at < words->count && strncmp(words->word[at].text, word, key) == 0 &&
         words->word[at].text[key] == word[key];
}

static bool take_value(struct scenario *scenario, const struct words *words, size_t at,
                       const struct fault_row *row, struct event *event) {
  char key[32];
  bool taken = false;
  snprintf(key, sizeof key, "%.*s", (int)strcspn(row->word, "="), row->word);
  if (event->kind == EVENT_FAIL_MIGRATIONS_OF || event->kind == EVENT_FAIL_MIGRATIONS_TO)
    return (quantity_parse(words->word[at].text + strlen(key) + 1, QUANTITY_COUNT, &event->value) &&
            staged_failure_code_is_valid(event->value)) ||
           scenario_expected(scenario, words, at,
                             "an error code from 1 to 65535, or from 0x80000000 to 0xFFFFFFFF");
  if (!scenario_quantity(scenario, &words->word[at], key, (enum quantity)row->quantity,
                         &event->value, &taken))
    return false;
  if (event->kind == EVENT_TAKE_HOST_MEMORY &&
      event->value > cluster_host(world_cluster(scenario->world), event->subject)->memory)
    return scenario_expected(scenario, words, at, "taken=SIZE of at most the host's memory");
  if (event->kind == EVENT_STORAGE_SLOW) {
    if (event->value == 0 || event->value > STORAGE_SLOW_MAX)
      return scenario_expected(scenario, words, at, "slow=1 (normal) to slow=1000");
    event->value = event->value == 1 ? 0 : event->value;
  }
  return true;
}

/* Parses a side such as "NODE1,NODE2". Its hosts must not be in `before`. */
static bool take_side(struct scenario *scenario, const struct word *word, uint64_t before,
                      uint64_t *side) {
  char name[NODE_NAME_UNITS_MAX * 3 + 1];
  *side = 0;
  for (const char *text = word->text; text != NULL;) {
    size_t length = strcspn(text, ",");
    uint32_t node = 0;
    snprintf(name, sizeof name, "%.*s", (int)length, text);
    struct word one = {.text = name, .column = word->column + (size_t)(text - word->text)};
    if (!scenario_find(scenario, &one, OBJECT_NODE, &node))
      return false;
    if (((before | *side) >> node & 1) != 0)
      return scenario_bad(scenario, one.column, "the host '%s' is named twice", name);
    *side |= UINT64_C(1) << node;
    text = text[length] == ',' ? text + length + 1 : NULL;
  }
  return true;
}

/* Both sides of a partition; together they are all hosts. */
static bool take_sides(struct scenario *scenario, const struct words *words, uint64_t *side) {
  uint64_t other = 0;
  if (!take_side(scenario, &words->word[2], 0, side) ||
      !take_side(scenario, &words->word[3], *side, &other))
    return false;
  const struct cluster *cluster = world_cluster(scenario->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (((*side | other) >> i & 1) == 0)
      return scenario_bad(scenario, words->word[3].column,
                          "the host '%s' is on neither side: a partition names every host",
                          cluster_name(cluster, OBJECT_NODE, i));
  return true;
}

static bool take_drive(struct scenario *scenario, const struct words *words, struct event *event) {
  const struct cluster *cluster = world_cluster(scenario->world);
  struct pool_drive drive = {.node = event->subject};
  if (!pool_drive_next(cluster, &drive))
    return scenario_bad(scenario, words->word[2].column,
                        "the host '%s' has no drives in a pool; Enable-ClusterS2D creates the pool",
                        words->word[2].text);
  return (quantity_parse(words->word[3].text, QUANTITY_COUNT, &event->value) &&
          pool_drive_find(cluster, event->value, &drive)) ||
         scenario_bad(scenario, words->word[3].column, "'%s': expected a drive from 1 to %u",
                      words->word[3].text, (unsigned)pool_drives_of_host(cluster, event->subject));
}

/* Whether the line ends at this word, or goes on with what can follow a fault. */
static bool follows_fault(const struct words *words, size_t at) {
  return at == words->count || words_is(words, at, "on") || words_is(words, at, "in") ||
         words_is(words, at, "when") || strchr(words->word[at].text, '=') != NULL;
}

/* "KIND NAME WORD"; `at` is advanced past it. */
static bool take_fault(struct scenario *scenario, const struct words *words, size_t *at,
                       struct event *event) {
  size_t i = 0;
  while (i < FAULT_ROWS && !words_is(words, 1, faults[i].kind))
    i++;
  if (i == FAULT_ROWS)
    return expected_one_of(scenario, words, 1, NULL);
  const struct fault_row *row = &faults[i];
  size_t word = strchr(row->names, ' ') == NULL ? 3 : 4;
  if (words->count < word)
    return scenario_expected(scenario, words, words->count, row->names);
  while (i < FAULT_ROWS &&
         (!words_is(words, 1, faults[i].kind) || !is_word(words, word, faults[i].word)))
    i++;
  *at = word + 1;
  if (i < FAULT_ROWS)
    row = &faults[i];
  else if (strcmp(row->word, "cut") == 0 && follows_fault(words, word)) /* "cut" is optional */
    *at = word;
  else
    return expected_one_of(scenario, words, word, row->kind);
  *event = (struct event){.kind = row->event, .argument = row->argument};
  if (row->event == EVENT_SIDES_CUT || row->event == EVENT_SIDES_MENDED)
    return scenario_need_world(scenario) && take_sides(scenario, words, &event->value);
  enum object_kind about =
      row->event == EVENT_KIND_COUNT ? OBJECT_NETWORK : event_subject(row->event);
  if (!scenario_find(scenario, &words->word[2], about, &event->subject) ||
      (row->argument == CLUSTER_NONE &&
       !scenario_find(scenario, &words->word[3], OBJECT_NODE, &event->argument)))
    return false;
  if (about == OBJECT_NODE && row->argument == CLUSTER_NONE && event->argument == event->subject)
    return scenario_bad(scenario, words->word[3].column, "a link needs two different hosts");
  if (words_is(words, 1, "drive"))
    return take_drive(scenario, words, event);
  return row->quantity == QUANTITY_NONE || take_value(scenario, words, word, row, event);
}

/* "on NETWORK" of a link or a partition; `at` is advanced past it. */
static bool take_network(struct scenario *scenario, const struct words *words, size_t *at,
                         struct event *event) {
  bool link = event->kind == EVENT_LINK_CUT || event->kind == EVENT_LINK_MENDED;
  bool sides = event->kind == EVENT_SIDES_CUT || event->kind == EVENT_SIDES_MENDED;
  uint32_t network = 0;
  if ((!link && !sides) || !words_is(words, *at, "on"))
    return true;
  if (*at + 1 == words->count)
    return scenario_expected(scenario, words, words->count, "the name of a network");
  if (!scenario_find(scenario, &words->word[*at + 1], OBJECT_NETWORK, &network))
    return false;
  if (link)
    event->value = 1 + network;
  else
    event->argument = 1 + network;
  *at += 2;
  return true;
}

/* A slower or faster network is a change of the world at once, no event of the model. */
static bool set_bandwidth(struct scenario *scenario, const struct words *words,
                          const struct event *event) {
  if (words->count > 4)
    return scenario_expected(scenario, words, 4, "the end of the line (bandwidth changes at once)");
  return world_set_bandwidth(scenario->world, event->subject, event->value) == WIN32_SUCCESS ||
         scenario_expected(scenario, words, 3, "a speed of at least 1kbit");
}

/* A phase has the name of its state machine, those of `run --explain` and the lab page, and that of
 * its MigrationState.  Two words may stand with or without quotes. */
static bool phase_by_name(const struct words *words, size_t at, enum vm_migration_phase *phase,
                          size_t *used) {
  static const struct {
    const char *name;
    enum vm_migration_phase phase;
  } phases[] = {{"setup", MIGRATION_SETUP},
                {"set-up", MIGRATION_SETUP},
                {"setting up", MIGRATION_SETUP},
                {"data transfer", MIGRATION_DATA_TRANSFER},
                {"copying memory", MIGRATION_DATA_TRANSFER},
                {"memory copy", MIGRATION_DATA_TRANSFER},
                {"stopped", MIGRATION_STOPPED},
                {"blackout", MIGRATION_STOPPED},
                {"move", MIGRATION_STOPPED},
                {"sent", MIGRATION_SENT},
                {"resumed", MIGRATION_RESUMED},
                {"finishing", MIGRATION_RESUMED},
                {"canceled", MIGRATION_CANCELED},
                {"failure", MIGRATION_FAILURE}};
  char name[32];
  for (*used = 1; *used <= 2 && at + *used <= words->count; ++*used) {
    (void)snprintf(name, sizeof name, "%s%s%s", words->word[at].text, *used == 2 ? " " : "",
                   *used == 2 ? words->word[at + 1].text : "");
    for (size_t i = 0; i < sizeof phases / sizeof phases[0]; i++)
      if (object_name_is(name, phases[i].name) ||
          object_name_is(name, vm_migration_phase_name(phases[i].phase))) {
        *phase = phases[i].phase;
        return true;
      }
  }
  return false;
}

#define ONCE_IN_A_PHASE                                                                            \
  "; 'when' excludes in, every=, mean= and for=, so repair it with a second line"

/* "when VM enters PHASE [after DURATION]" */
static bool in_phase(struct scenario *scenario, const struct words *words, size_t at,
                     const struct event *event) {
  uint64_t delay = 0;
  uint32_t vm = 0;
  enum vm_migration_phase phase = MIGRATION_NONE;
  size_t used = 0;
  if (!words_is(words, at + 2, "enters"))
    return scenario_expected(scenario, words, at + 2, "when VM enters PHASE");
  if (!scenario_find(scenario, &words->word[at + 1], OBJECT_VM, &vm))
    return false;
  if (!phase_by_name(words, at + 3, &phase, &used))
    return scenario_expected(scenario, words, at + 3,
                             "a phase: setup, data transfer or copying memory, stopped or "
                             "blackout, sent, resumed or finishing, canceled, failure");
  at += 3 + used;
  bool is_delayed = words_is(words, at, "after");
  if (is_delayed && (at + 2 > words->count ||
                     !quantity_parse(words->word[at + 1].text, QUANTITY_DURATION, &delay)))
    return scenario_expected(scenario, words, at, "after DURATION");
  at += is_delayed ? 2 : 0;
  if (at < words->count)
    return scenario_expected(scenario, words, at,
                             is_delayed ? "the end of the line" ONCE_IN_A_PHASE
                                        : "after DURATION" ONCE_IN_A_PHASE);
  uint32_t status = world_happens_in_phase(scenario->world, vm, phase, delay, event);
  return status == WIN32_SUCCESS || scenario_refused(scenario, &words->word[2], status);
}

enum { EVERY, MEAN, FOR, SHAPE, SPREAD, OPTIONS };

/* What is wrong with an option, given those before it; NULL: nothing. */
static const char *problem_of(int option, const bool given[OPTIONS], const struct event *event,
                              const struct world_recurrence *again) {
  struct event repair;
  if ((given[EVERY] && given[MEAN]) || (given[EVERY] && again->every == 0) ||
      (given[MEAN] && again->mean == 0) || (given[FOR] && again->lasts == 0))
    return "every= or mean=, not both, and a duration above 0";
  if (given[FOR] && !world_repair_of(event, &repair))
    return "no for=: this fault has no repair";
  if (given[FOR] && given[EVERY] && again->lasts >= again->every)
    return "a for= that is shorter than every=";
  if (option == SHAPE &&
      (!given[MEAN] || again->shape < RANDOM_SHAPE_MIN || again->shape > RANDOM_SHAPE_MAX))
    return "shape=0.2 to shape=10, after mean=";
  if (option == SPREAD && (!given[MEAN] || !given[FOR] || again->spread > RANDOM_SPREAD_MAX))
    return "spread=0 to spread=3, after mean= and for=";
  return NULL;
}

/* "every=DURATION | mean=DURATION [shape=N]", "for=DURATION [spread=N]" */
static bool recurrence(struct scenario *scenario, const struct words *words, size_t at,
                       const struct event *event, struct world_recurrence *again) {
  static const char *const names[OPTIONS] = {"every", "mean", "for", "shape", "spread"};
  uint64_t values[OPTIONS] = {0};
  bool given[OPTIONS] = {false};
  for (size_t i = at; i < words->count; i++) {
    int option = 0;
    while (option < OPTIONS && scenario_value(&words->word[i], names[option]) == NULL)
      option++;
    if (words_is(words, i, "when"))
      return scenario_expected(scenario, words, i, "the end of the line" ONCE_IN_A_PHASE);
    if (option == OPTIONS)
      return scenario_expected(
          scenario, words, i,
          at == i ? "in DURATION, when VM enters PHASE, every=, mean= or for=DURATION"
                  : "every=, mean=, for=DURATION, shape= or spread=N");
    if (!scenario_quantity(scenario, &words->word[i], names[option],
                           option < SHAPE ? QUANTITY_DURATION : QUANTITY_FACTOR, &values[option],
                           &given[option]))
      return false;
    *again = (struct world_recurrence){.delay = again->delay,
                                       .every = values[EVERY],
                                       .mean = values[MEAN],
                                       .lasts = values[FOR],
                                       .shape = (int64_t)values[SHAPE],
                                       .spread = (int64_t)values[SPREAD]};
    const char *problem = problem_of(option, given, event, again);
    if (problem != NULL)
      return scenario_expected(scenario, words, i, problem);
  }
  return true;
}

/* The world reports only ERROR_INVALID_STATE, so this explains the usual cases. */
static bool refused(struct scenario *scenario, const struct words *words, const struct event *event,
                    uint32_t status) {
  bool crashed = status == WIN32_INVALID_STATE && event_subject(event->kind) == OBJECT_NODE &&
                 !cluster_host(world_cluster(scenario->world), event->subject)->powered;
  scenario->was_impossible = world_room_for_faults(scenario->world) > 0;
  if (status == WIN32_INVALID_STATE && !crashed && event->kind == EVENT_SERVICE_STARTED)
    return scenario_bad(
        scenario, words->word[2].column,
        "the Cluster service of '%s' can return only after it has stopped and the "
        "cluster has noticed that; a hang has no repair, but HangRecoveryAction can end it "
        "(ERROR_INVALID_STATE, 5023)",
        words->word[2].text);
  if (crashed && event->kind == EVENT_HOST_RETURNED)
    return scenario_bad(scenario, words->word[2].column,
                        "the host '%s' cannot return before the cluster has noticed its crash; "
                        "let some time pass first (ERROR_INVALID_STATE, 5023)",
                        words->word[2].text);
  return crashed ? scenario_bad(scenario, words->word[2].column,
                                "the host '%s' has crashed; 'fault host %s return' starts it again",
                                words->word[2].text, words->word[2].text)
                 : scenario_refused(scenario, &words->word[2], status);
}

/* "[in DURATION] [every=... | mean=...] [for=...]", "when ...", or nothing: now. */
static bool schedule(struct scenario *scenario, const struct words *words, size_t at,
                     const struct event *event) {
  struct world_recurrence again = {0};
  uint32_t status = WIN32_SUCCESS;
  if (words_is(words, at, "when"))
    return in_phase(scenario, words, at, event);
  bool later = words_is(words, at, "in");
  if (later) {
    if (at + 2 > words->count ||
        !quantity_parse(words->word[at + 1].text, QUANTITY_DURATION, &again.delay))
      return scenario_expected(scenario, words, at + 1, quantity_expected(QUANTITY_DURATION));
    at += 2;
  }
  if (!recurrence(scenario, words, at, event, &again))
    return false;
  if (at < words->count)
    status = world_happens_again(scenario->world, event, &again);
  else if (later)
    status = world_happens_after(scenario->world, again.delay, event);
  else
    status = world_happens_for_good(scenario->world, event);
  return status == WIN32_SUCCESS || refused(scenario, words, event, status);
}

static bool one_fault(struct scenario *scenario, const struct words *words) {
  struct event event = {.kind = EVENT_KIND_COUNT};
  size_t at = 0;
  if (!take_fault(scenario, words, &at, &event) || !take_network(scenario, words, &at, &event))
    return false;
  return event.kind == EVENT_KIND_COUNT ? set_bandwidth(scenario, words, &event)
                                        : schedule(scenario, words, at, &event);
}

/* The kind of object that a kind of fault happens to; OBJECT_KIND_COUNT where there is none. */
static enum object_kind kind_of_fault(const struct words *words) {
  for (size_t i = 0; i < FAULT_ROWS; i++)
    if (faults[i].names != NULL && words_is(words, 1, faults[i].kind))
      return event_subject(faults[i].event);
  return OBJECT_KIND_COUNT;
}

/* Whether the fault comes later, comes again or ends. */
static bool is_queued(const struct words *words) {
  for (size_t i = 3; i < words->count; i++)
    if (words_is(words, i, "in") || words_is(words, i, "when") || is_word(words, i, "every=") ||
        is_word(words, i, "mean=") || is_word(words, i, "for="))
      return true;
  return false;
}

/* A name with wildcards means every object that it fits.  Those that cannot have the fault now,
 * such as a host that has crashed before, are left out; it is an error where none is left. */
static bool each_fault(struct scenario *scenario, const struct words *words,
                       enum object_kind kind) {
  const struct cluster *cluster = world_cluster(scenario->world);
  struct words one = *words;
  size_t found = 0, happened = 0;
  for (uint32_t i = 0; i < cluster->count[kind]; i++)
    found += !cluster_is_deleted(cluster, kind, i) &&
             name_pattern_matches(words->word[2].text, cluster_name(cluster, kind, i));
  if (is_queued(words) && found > world_room_for_faults(scenario->world))
    return scenario_bad(scenario, words->word[2].column,
                        "'%s' matches %zu objects, but only %u more faults can be queued",
                        words->word[2].text, found, world_room_for_faults(scenario->world));
  for (uint32_t i = 0; found > 0 && i < cluster->count[kind]; i++) {
    one.word[2].text = cluster_name(cluster, kind, i);
    happened += !cluster_is_deleted(cluster, kind, i) &&
                name_pattern_matches(words->word[2].text, one.word[2].text) &&
                one_fault(scenario, &one);
  }
  if (found == 0)
    return scenario_bad(scenario, words->word[2].column, "no name matches '%s'",
                        words->word[2].text);
  return happened > 0; /* else the error is that of the last one */
}

bool command_fault(struct scenario *scenario, const struct words *words) {
  if (words_is(words, 1, "none")) {
    if (words->count > 2)
      return scenario_expected(scenario, words, 2, "the end of the line");
    if (scenario_need_world(scenario))
      world_end_recurrence(scenario->world);
    return scenario->world != NULL;
  }
  enum object_kind kind = kind_of_fault(words);
  bool several =
      kind != OBJECT_KIND_COUNT && kind != OBJECT_CLUSTER && words->count > 2 &&
      name_pattern_is(words->word[2].text) && scenario_need_world(scenario) &&
      cluster_find(world_cluster(scenario->world), kind, words->word[2].text) == CLUSTER_NONE;
  return several ? each_fault(scenario, words, kind) : one_fault(scenario, words);
}
