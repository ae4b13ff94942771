#include "sim/planning/whatif/trial_problems.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/requests/migration_outcome.h"
#include "sim/scenario/assertion_note.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/scenario/commands/settling.h"
#include "sim/scenario/language/scenario_gaps.h"
#include <string.h>

enum { UNMOVED_VMS_NAMED = 4 };

/* Appends printed text as one line. */
static void add_joined_lines(struct text *sentence, const char *lines) {
  while (*(lines += strspn(lines, " \n")) != '\0') {
    size_t length = strcspn(lines, "\n");
    text_format(sentence, " %.*s", (int)length, lines);
    lines += length;
  }
}

void trial_problems_of_line(struct trial_problems *problems, const struct study *study,
                            const struct scenario *scenario, const struct text *errors) {
  const struct scenario_command *command = &study->file.commands[scenario->current];
  const char *output = text_get(&scenario->output);
  bool is_unexpected =
      study->question == STUDY_NO_QUESTION && set_up_line_has_failed(scenario, command);
  bool failed = scenario->failed && is_unexpected;
  bool refused = scenario->refused || (scenario->error_status != WIN32_SUCCESS && is_unexpected);
  struct text sentence = {0};
  if (problems->set_up != NULL)
    set_up_judge_line(scenario, command, problems->set_up);
  if (problems->prints_notes)
    assertion_note_print(command->text, &scenario->note);
  problems->refused += refused;
  problems->checks_failed += failed;
  if (problems->sentences == NULL || (!refused && !failed))
    return;
  /* Shards have a copy of the study with other line numbers, and must give the same answer. */
  if (!study->random)
    text_format(&sentence, "%s:%zu: ", command->path != NULL ? command->path : study->path,
                command->line);
  text_format(&sentence, "the line '%s' %s:", command->text + strspn(command->text, " \t"),
              refused ? "was refused" : "does not hold");
  add_joined_lines(&sentence, errors->used > 0 ? text_get(errors) : output);
  add_joined_lines(&sentence, trial_problems_advice(study, scenario));
  verdict_take(problems->sentences, &sentence);
}

const char *trial_problems_advice(const struct study *study, const struct scenario *scenario) {
  const struct cluster *cluster = scenario->world != NULL ? world_cluster(scenario->world) : NULL;
  if (cluster == NULL || cluster->level != LEVEL_WS2022 ||
      cluster->switches[SWITCH_PARALLEL_MIGRATIONS_2022] != 0 ||
      !study_has_word(study, (struct study_part){scenario->current, 1},
                      "*MaximumParallelMigrations*"))
    return "";
  return "At level 2022, this property needs the update of September 2022. To simulate that, add "
         "the line: switch parallel-migrations-2022=yes";
}

void trial_problems_of_gaps(struct trial_problems *problems, struct scenario *scenario) {
  scenario_note_differences(scenario);
  problems->gaps += scenario->gaps.count;
  for (size_t i = 0; problems->sentences != NULL && i < scenario->gaps.count; i++)
    verdict_add(problems->sentences,
                "the %s '%s' is not modelled, so Windows may behave differently.",
                scenario->gaps.gaps[i].kind, scenario->gaps.gaps[i].name);
  gap_record_clear(&scenario->gaps);
}

static const char *horizon_advice(const struct study *study) {
  return study->horizon > 0 ? "Set a longer horizon" : HORIZON_ADVICE;
}

void trial_problems_of_moves(struct trial_problems *problems, const struct study *study,
                             const struct outage_watch *watch) {
  struct text moves = {0};
  if (problems->sentences != NULL &&
      move_say_setbacks(&watch->outcome, watch->moves, SETBACK_UNFINISHED_MIGRATION, "", &moves))
    verdict_add(problems->sentences, "the trial ended with %s. %s.", text_get(&moves),
                horizon_advice(study));
  text_free(&moves);
}

static void say_vms_without_role(const struct outage_watch *watch, struct string_list *sentences) {
  const struct cluster *cluster = world_cluster(watch->world);
  struct string_list names = {0};
  struct text list = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (vm->group == CLUSTER_NONE && node_set_has(watch->drained_nodes, vm->host) &&
        guest_is_wanted(cluster, i) &&
        world_migration_outcome(watch->world, i) != MIGRATION_OUTCOME_SUCCEEDED)
      string_list_add(&names, cluster_name(cluster, OBJECT_VM, i));
  }
  wording_names(&list, &names, UNMOVED_VMS_NAMED);
  if (list.used > 0)
    verdict_add(
        sentences,
        "%s %s on a drained node. A drain moves a VM only after Add-ClusterVirtualMachineRole.",
        text_get(&list),
        wording_list_length(&names) == 1 ? "has no role, and stays" : "have no role, and stay");
  string_list_free(&names);
  text_free(&list);
}

void trial_problems_of_end(struct trial_problems *problems, const struct study *study,
                           const struct outage_watch *watch) {
  struct text fault = {0};
  /* A trial in which no time has passed gets its warning from CAVEAT_NO_TIME. */
  if (problems->sentences == NULL || study->question != STUDY_NO_QUESTION ||
      (watch->outcome.lasted == 0 && problems->sentences->items.used == 0))
    return;
  if (!study->random && watch->outcome.unplaced == watch->outcome.unplaced_orderly &&
      settling_describe_fault(watch->world, &fault))
    verdict_add(problems->sentences,
                "the trial ended while the cluster had yet to act on a fault: %s. %s.",
                text_get(&fault), horizon_advice(study));
  text_free(&fault);
  say_vms_without_role(watch, problems->sentences);
}

void trial_problems_of_faults(struct trial_problems *problems, const struct study *study,
                              const struct world *world) {
  struct unmet_fault fault;
  problems->faults_unmet += world_unlisted_faults(world);
  for (uint32_t position = 0; world_next_unmet_fault(world, &position, &fault);) {
    struct text sentence = {0};
    problems->faults_unmet += !fault.is_random;
    if (fault.is_random || problems->sentences == NULL)
      continue;
    fault_check_describe(world, &fault, &sentence);
    if (fault.reason == UNMET_AWAITS_TIME)
      text_format(&sentence, " after the trial's end. %s", horizon_advice(study));
    text_add(&sentence, ".");
    verdict_take(problems->sentences, &sentence);
  }
}
