/* Runs random sessions and prints each kind of failure as a short scenario.
 * See docs/development/simulation-testing.md. */
#include "tests/simulation/generator.h"
#include "tests/simulation/liveness.h"
#include "tests/simulation/shrink.h"
#include <inttypes.h>
#include <string.h>
#include <time.h>

enum { KINDS_MAX = 128, EXIT_USAGE = 2 };

struct plan {
  uint64_t seed, sessions, seconds, database_every, examples, guarantees, print;
  time_t began;
};

static struct failure_kind {
  char message[MESSAGE_SIZE];
  uint64_t first_seed, count;
} kinds[KINDS_MAX];
static size_t kind_count;

static bool parse_option(struct plan *plan, const char *name, const char *value) {
  const struct {
    const char *name;
    uint64_t *value;
  } options[] = {{"--seed", &plan->seed},         {"--sessions", &plan->sessions},
                 {"--seconds", &plan->seconds},   {"--database-every", &plan->database_every},
                 {"--examples", &plan->examples}, {"--guarantees", &plan->guarantees},
                 {"--print", &plan->print}};
  for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
    if (strcmp(name, options[i].name) == 0)
      return value != NULL && quantity_parse(value, QUANTITY_COUNT, options[i].value);
  return false;
}

static bool is_finished(const struct plan *plan, uint64_t seed) {
  return plan->seconds != 0 ? difftime(time(NULL), plan->began) >= (double)plan->seconds
                            : seed - plan->seed >= plan->sessions;
}

static void print_scenario(const struct isolation *isolation) {
  printf("# seed %" PRIu64 "\n", isolation->seed);
  for (const char *line = isolation->message; *line != '\0'; line += strspn(line, "\n")) {
    size_t length = strcspn(line, "\n");
    printf("# %.*s\n", (int)length, line);
    line += length;
  }
  for (size_t i = 0; i < isolation->script.count; i++)
    printf("%s%s\n", isolation->script.invalid[i] ? "# invalid: " : "", isolation->script.lines[i]);
  putchar('\n');
  (void)fflush(stdout); /* a session's process ends without it */
}

/* One process runs sessions until one fails: a process for each would cost more than a session. */
static void run_sessions(struct isolation *isolation, const void *context) {
  const struct plan *plan = context;
  for (; !is_finished(plan, isolation->seed); isolation->seed++) {
    struct run run;
    isolation_begin_run(isolation, &run,
                        plan->database_every != 0 && isolation->seed % plan->database_every == 0);
    generator_run(&run);
    liveness_check(&run);
    run_end(&run);
    if (plan->print != 0)
      print_scenario(isolation);
    for (size_t i = 0; i < GUARANTEE_COUNT; i++)
      isolation->conditions_met[i] += run.conditions_met[i];
  }
}

/* Returns how often this kind of failure has occurred. */
static uint64_t count_failure(const struct isolation *isolation) {
  size_t i = 0;
  while (i < kind_count && !isolation_same_failure(kinds[i].message, isolation->message))
    i++;
  if (i == kind_count) {
    memcpy(kinds[i].message, isolation->message, MESSAGE_SIZE);
    kinds[i].first_seed = isolation->seed;
    kind_count++;
  }
  return ++kinds[i].count;
}

static void print_guarantees(const struct isolation *isolation) {
  puts("guarantee            sessions that met its conditions");
  for (enum guarantee i = 0; i < GUARANTEE_COUNT; i++)
    if (guarantee_is_in_sessions(i))
      printf("%-20s %" PRIu64 "\n", guarantee_name(i), isolation->conditions_met[i]);
}

static void print_summary(uint64_t first_seed, uint64_t sessions) {
  uint64_t failures = 0;
  for (const struct failure_kind *kind = kinds; kind < kinds + kind_count; kind++) {
    printf("%" PRIu64 " failed, first with --seed %" PRIu64 ": %.*s\n", kind->count,
           kind->first_seed, (int)strcspn(kind->message, "\n"), kind->message);
    failures += kind->count;
  }
  printf("%" PRIu64 " sessions from seed %" PRIu64 ", %" PRIu64 " failed\n", sessions, first_seed,
         failures);
}

int main(int count, char **arguments) {
  struct plan plan = {.seed = 1,
                      .sessions = 1,
                      .database_every = 25,
                      .examples = 1,
                      .guarantees = 1,
                      .began = time(NULL)};
  for (int i = 1; i < count; i += 2)
    if (!parse_option(&plan, arguments[i], arguments[i + 1])) {
      fputs("usage: random_sessions [--seed FIRST] [--sessions N | --seconds N]"
            " [--database-every N] [--examples N] [--guarantees 0] [--print 1]\n",
            stderr);
      return EXIT_USAGE;
    }
  struct isolation *isolation = isolation_create();
  isolation->seed = plan.seed;
  isolation->without_guarantees = plan.guarantees == 0;
  while (kind_count < KINDS_MAX && !is_finished(&plan, isolation->seed) &&
         !isolation_run(isolation, run_sessions, &plan)) {
    printf("seed %" PRIu64 " failed: %.*s\n", isolation->seed,
           (int)strcspn(isolation->message, "\n"), isolation->message);
    (void)fflush(stdout); /* the next session's process must not print it again */
    if (count_failure(isolation) <= plan.examples) {
      shrink_failure(isolation);
      print_scenario(isolation);
    }
    isolation->seed++;
  }
  if (!isolation->without_guarantees)
    print_guarantees(isolation);
  print_summary(plan.seed, isolation->seed - plan.seed);
  isolation_destroy(isolation);
  return kind_count == 0 ? 0 : 1;
}
