#include "sim/scenario/commands/fault_check.h"
#include "model/machines/vm_migration.h"
#include "model/step.h"
#include "sim/scenario/commands/check_sentence.h"
#include <string.h>

/* Both macros are defined, because one that called the other would expand SERVICE_STOPPED, which
 * is a macro on Windows. */
static const struct fault_words {
  const char *kind, *word;
  enum event_kind event;
  uint32_t argument; /* CLUSTER_NONE: the second name, a node */
} fault_words[] = {
#define FAULT(kind, names, word, quantity, event, argument, repair)                                \
  {kind, word, EVENT_##event, argument},
#define OR(kind, word, quantity, event, argument, repair) {kind, word, EVENT_##event, argument},
#include "model/state/fault.def"
#undef FAULT
#undef OR
};

/* Rows with the same event differ in their argument, or in whether they have a value. */
static const struct fault_words *words_of_fault(const struct event *event) {
  const struct fault_words *found = NULL;
  for (size_t i = 0; i < sizeof fault_words / sizeof fault_words[0]; i++) {
    const struct fault_words *row = &fault_words[i];
    bool fits =
        row->argument == event->argument && (strchr(row->word, '=') != NULL) == (event->value != 0);
    if (row->event == event->kind && (found == NULL || fits))
      found = row;
  }
  return found;
}

static void add_fault_words(const struct cluster *cluster, const struct event *event,
                            struct text *text) {
  const struct fault_words *row = words_of_fault(event);
  enum object_kind kind = event_subject(event->kind);
  if (row == NULL) { /* a program has queued another event */
    text_add(text, "a queued event");
    return;
  }
  text_format(text, "the fault '%s", row->kind);
  if (kind != OBJECT_CLUSTER)
    text_format(text, " %s", cluster_name(cluster, kind, event->subject));
  if (row->argument == CLUSTER_NONE)
    text_format(text, " %s", cluster_name(cluster, OBJECT_NODE, event->argument));
  text_format(text, " %.*s'", (int)strcspn(row->word, "="), row->word);
}

/* The state machine calls the phases of MigrationState 3 "move: stopped" and so on. */
static const char *phase_as_typed(enum vm_migration_phase phase) {
  const char *name = vm_migration_phase_name(phase);
  const char *colon = strchr(name, ':');
  return colon != NULL ? colon + 2 : name;
}

void fault_check_describe(const struct world *world, const struct unmet_fault *fault,
                          struct text *text) {
  const struct cluster *cluster = world_view(world, 0);
  add_fault_words(cluster, &fault->event, text);
  text_add(text, " has not happened: ");
  switch (fault->reason) {
  case UNMET_AWAITS_PHASE:
    text_format(text, "it still waits until %s enters the phase '%s'",
                cluster_name(cluster, OBJECT_VM, fault->vm), phase_as_typed(fault->phase));
    break;
  case UNMET_AWAITS_TIME:
    text_add(text, "it is due in ");
    quantity_write_duration(text, fault->at - world_now(world));
    break;
  case UNMET_AWAITS_MIGRATION:
    text_add(text, "no live migration has failed because of it");
    break;
  case UNMET_REFUSED:
    text_add(text, "it was not possible when its time came, at ");
    quantity_write_duration(text, fault->at);
    break;
  }
}

void fault_check_record(const struct world *world, const struct unmet_fault *fault,
                        const char *place, struct gap_record *record) {
  struct text reason = {.bytes = NULL};
  if (fault->is_random)
    return;
  fault_check_describe(world, fault, &reason);
  gap_record_add(record, GAP_UNMET_FAULT, text_get(&reason), place, 1);
  text_free(&reason);
}

void fault_check_record_all(const struct world *world, uint32_t after, struct gap_record *record) {
  struct unmet_fault fault;
  for (uint32_t position = 0; world_next_unmet_fault(world, &position, &fault);)
    if (fault.number > after)
      fault_check_record(world, &fault, NULL, record);
}

bool is_fault_check(const struct words *check) {
  return words_is(check, 1, "faults") || words_is(check, 1, "fault");
}

static void list_unmet_faults(const struct world *world, struct text *lines) {
  struct unmet_fault fault;
  for (uint32_t position = 0; world_next_unmet_fault(world, &position, &fault);) {
    text_add(lines, "check failed: ");
    fault_check_describe(world, &fault, lines);
    text_add(lines, "\n");
  }
  if (world_unlisted_faults(world) > 0)
    text_format(lines, "check failed: only %d staged or refused faults can be followed at a time\n",
                UNMET_LISTED_MAX);
}

bool fault_check(struct scenario *scenario, const struct words *check) {
  struct text lines = {.bytes = NULL};
  if (check_word_count(check) != 3 || !words_is(check, 1, "faults") ||
      !words_is(check, 2, "happened"))
    return scenario_bad(scenario, check->word[1].column, "expected check faults happened");
  if (!scenario_need_world(scenario))
    return false;
  list_unmet_faults(scenario->world, &lines);
  scenario->failed = lines.used > 0;
  if (scenario->failed && check_own_sentence(check) != NULL)
    scenario_fail(scenario, "check failed: %s", check_own_sentence(check));
  else
    text_add(&scenario->output, text_get(&lines));
  scenario->output.failed = scenario->output.failed || lines.failed;
  text_free(&lines);
  return true;
}
