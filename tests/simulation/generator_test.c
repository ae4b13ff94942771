/* Tests of the session generator itself: it covers the language, and its checks can fail. */
#include "sim/requests/world_state.h"
#include "tests/simulation/generator.h"
#include "tests/simulation/liveness.h"
#include "tests/simulation/reopening.h"
#include "tests/simulation/shrink.h"
#include "tests/simulation/template.h"
#include <criterion/criterion.h>
#include <string.h>

enum { COVERAGE_SESSIONS_MAX = 2000 };

static struct script script;

/* --- completeness --- */

static struct requirement {
  const char *name;
  const char *prefix, *word; /* of a fault; NULL for a command */
  bool covered;
} requirements[] = {
#define COMMAND(word, handler, reach, usage, help) {.name = word},
#define CMDLET                                     COMMAND
#include "sim/scenario/cmdlets/cmdlets.def"
#include "sim/scenario/language/commands.def"
#undef CMDLET
#undef COMMAND
#define OR(kind, word, quantity, event, argument, repair)                                          \
  {"fault " kind " " word, "fault " kind " ", word, false},
#include "model/state/fault.def"
#undef FAULT
#undef OR
};

enum { REQUIREMENT_COUNT = sizeof requirements / sizeof requirements[0] };

/* A word with a value, such as slow=N, matches any value. */
static bool starts_with_word(const char *text, const char *word) {
  size_t length = strcspn(word, "=");
  return strncmp(text, word, length) == 0 && strchr(" =", text[length]) != NULL;
}

static bool covers(const char *line, const struct requirement *requirement) {
  if (requirement->prefix == NULL) {
    const char *pipe = strstr(line, "| ");
    return starts_with_word(line, requirement->name) ||
           (pipe != NULL && covers(pipe + 2, requirement));
  }
  if (strncmp(line, requirement->prefix, strlen(requirement->prefix)) != 0)
    return false;
  for (const char *blank = strchr(line, ' '); blank != NULL; blank = strchr(blank + 1, ' '))
    if (starts_with_word(blank + 1, requirement->word))
      return true;
  return false;
}

static void note_coverage(const char *line) {
  for (size_t i = 0; i < REQUIREMENT_COUNT; i++)
    requirements[i].covered = requirements[i].covered || covers(line, &requirements[i]);
}

static bool all_are_covered(void) {
  for (size_t i = 0; i < REQUIREMENT_COUNT; i++)
    if (!requirements[i].covered)
      return false;
  return true;
}

static void exclude(const char *name, const char *reason) {
  size_t i = 0;
  while (i < REQUIREMENT_COUNT && strcmp(requirements[i].name, name) != 0)
    i++;
  cr_assert_lt(i, REQUIREMENT_COUNT, "excluded.def: there is no command or fault '%s'", name);
  cr_assert_str_not_empty(reason, "excluded.def: '%s' needs a reason", name);
  requirements[i].covered = true;
}

/* Only lines that succeed count, so a template with a typing error covers nothing. */
Test(generator, every_command_and_fault_is_generated_or_excluded) {
#define EXCLUDED(name, reason) exclude(name, reason);
#include "tests/simulation/excluded.def"
#undef EXCLUDED
  for (uint64_t seed = 1; seed <= COVERAGE_SESSIONS_MAX && !all_are_covered(); seed++) {
    struct run run;
    run_begin(&run, seed, &script, NULL);
    run.on_accepted = note_coverage;
    generator_run(&run);
    run_end(&run);
  }
  for (size_t i = 0; i < REQUIREMENT_COUNT; i++)
    cr_expect(requirements[i].covered,
              "'%s' never succeeded: add it to tests/simulation/actions.def or excluded.def",
              requirements[i].name);
}

/* --- guarantees --- */

Test(generator, the_manual_lists_exactly_the_guarantees) {
  char line[1024];
  unsigned rows = 0;
  FILE *page = fopen(WSFCSIM_SOURCE "/docs/model/guarantees.md", "r");
  cr_assert_not_null(page);
  while (fgets(line, sizeof line, page) != NULL) {
    char name[64];
    if (sscanf(line, "| `%63[a-z-]` |", name) != 1)
      continue;
    cr_assert_lt(rows, GUARANTEE_COUNT, "guarantees.def has no row for %s", name);
    cr_expect_str_eq(name, guarantee_name((enum guarantee)rows++));
  }
  fclose(page);
  cr_expect_eq(rows, GUARANTEE_COUNT);
}

/* A guarantee whose conditions are never met would check nothing. */
Test(generator, the_conditions_of_every_guarantee_are_met) {
  bool met[GUARANTEE_COUNT] = {false};
  enum guarantee first_unmet = 0;
  for (uint64_t seed = 1; seed <= COVERAGE_SESSIONS_MAX && first_unmet < GUARANTEE_COUNT; seed++) {
    struct run run;
    run_begin(&run, seed, &script, NULL);
    generator_run(&run);
    liveness_check(&run);
    for (enum guarantee i = 0; i < GUARANTEE_COUNT; i++)
      met[i] = met[i] || run.conditions_met[i] || !guarantee_is_in_sessions(i);
    while (first_unmet < GUARANTEE_COUNT && met[first_unmet])
      first_unmet++;
    run_end(&run);
  }
  cr_expect_eq(first_unmet, GUARANTEE_COUNT, "no session meets the conditions of %s",
               guarantee_name(first_unmet % GUARANTEE_COUNT));
}

/* --- reproducibility --- */

Test(generator, a_recorded_script_repeats_its_session) {
  static struct script repeated;
  for (uint64_t seed = 1; seed <= 10; seed++) {
    struct run run;
    run_begin(&run, seed, &script, NULL);
    generator_run(&run);
    liveness_check(&run);
    uint64_t digest = world_digest(run.scenario->world);
    run_end(&run);
    run_begin(&run, seed, &repeated, NULL);
    generator_replay(&run, &script);
    cr_expect_eq(world_digest(run.scenario->world), digest);
    run_end(&run);
  }
}

static void heal_a_long_shutdown(struct isolation *isolation, const void *context) {
  struct run run;
  (void)context;
  isolation_begin_run(isolation, &run, false);
  template_run(&run, "host N1 memory=64GiB\nhost N2 memory=64GiB\nNew-Cluster -Name C -Node N1,N2\n"
                     "provider \"Cluster Name\" offline=90min\nshutdown N1");
  run.guaranteed = false; /* or the session would heal twice */
  liveness_check(&run);
  run_end(&run);
}

Test(generator, healing_brings_back_a_host_whose_shutdown_takes_more_than_an_hour) {
  struct isolation *isolation = isolation_create();
  cr_expect(isolation_run(isolation, heal_a_long_shutdown, NULL), "%s", isolation->message);
  isolation_destroy(isolation);
}

/* --- planted defects --- */

static struct cluster *begin_lab(struct isolation *isolation, struct run *run, bool with_database) {
  isolation_begin_run(isolation, run, with_database);
  template_run(run, "host N1 memory=8GiB\nNew-Cluster -Name C -Node N1\n"
                    "Stop-ClusterResource \"Cluster Name\"\n"
                    "Start-ClusterResource \"Cluster Name\" -Wait 0");
  return run->scenario->world->engine->cluster;
}

static void change_a_field_without_a_commit(struct isolation *isolation, const void *context) {
  struct run run;
  (void)context;
  cluster_resource(begin_lab(isolation, &run, true), 0)->retried = true;
  reopening_check(&run);
}

/* `context` points to whether the guarantees are checked, which come before liveness. */
static void lose_a_timer(struct isolation *isolation, const void *context) {
  struct run run;
  uint32_t name = cluster_find(begin_lab(isolation, &run, false), OBJECT_RESOURCE, "Cluster Name");
  struct engine *engine = run.scenario->world->engine;
  event_queue_cancel(&engine->queue, engine_resource_timer(engine, name));
  run.guaranteed = *(const bool *)context;
  liveness_check(&run);
}

static void break_an_invariant(struct isolation *isolation, const void *context) {
  struct run run;
  (void)context;
  cluster_node(begin_lab(isolation, &run, false), 0)->isolated = true;
  (void)run_line(&run, "show time");
}

Test(generator, each_check_reports_a_planted_defect) {
  static const struct {
    isolated_work *work;
    bool with_guarantees;
    const char *message;
  } defects[] = {{change_a_field_without_a_commit, true, "database: retried differs"},
                 {lose_a_timer, false, "liveness: a group stays pending or queued"},
                 {lose_a_timer, true, "recovery: a resource is not online"},
                 {break_an_invariant, true, "RSL-001"}};
  struct isolation *isolation = isolation_create();
  for (size_t i = 0; i < sizeof defects / sizeof defects[0]; i++) {
    cr_expect_not(isolation_run(isolation, defects[i].work, &defects[i].with_guarantees));
    cr_expect_not_null(strstr(isolation->message, defects[i].message), "%s", isolation->message);
  }
  isolation_destroy(isolation);
}

/* A host that needs ten days to join is a failure of liveness that needs no defect in the model. */
Test(generator, shrinking_keeps_only_the_lines_that_a_failure_needs) {
  static const char *const needed[] = {"timing join=10d", "host N1 memory=8GiB",
                                       "New-Cluster -Name C -Node N1", "fault host N1 crash",
                                       LIVENESS_MARKER};
  enum { NEEDED = sizeof needed / sizeof needed[0], SPACING = 9 };
  for (script.count = 0; script.count < (size_t)NEEDED * SPACING; script.count++)
    snprintf(script.lines[script.count], SCRIPT_LINE_SIZE, "%s",
             script.count % SPACING == 1 ? needed[script.count / SPACING] : "advance 1s");
  struct isolation *isolation = isolation_create();
  cr_assert_not(isolation_replay(isolation, &script));
  shrink_failure(isolation);
  for (size_t i = 0; i < NEEDED; i++)
    cr_expect_str_eq(isolation->script.lines[i], needed[i]);
  isolation_destroy(isolation);
}
