#include "tests/simulation/generator.h"
#include "tests/simulation/full_cluster.h"
#include "tests/simulation/liveness.h"
#include "tests/simulation/reopening.h"
#include "tests/simulation/template.h"
#include <string.h>

enum { STEPS_MIN = 20, STEPS_MAX = 100, FIRST_HOSTS_MAX = 8 };

enum feature {
#define FEATURE(id, percentage) FEATURE_##id,
#include "tests/simulation/features.def"
#undef FEATURE
  FEATURE_COUNT
};

static const uint32_t percentages[FEATURE_COUNT] = {
#define FEATURE(id, percentage) percentage,
#include "tests/simulation/features.def"
#undef FEATURE
};

static const struct {
  enum feature feature;
  uint32_t minimum, maximum;
  const char *pattern;
} setup[] = {
#define SETUP(feature, minimum, maximum, pattern) {FEATURE_##feature, minimum, maximum, pattern},
#include "tests/simulation/setup.def"
#undef SETUP
};

static const struct {
  enum feature feature;
  uint32_t weight;
  const char *pattern;
} actions[] = {
#define ACTION(feature, weight, pattern) {FEATURE_##feature, weight, pattern},
#include "tests/simulation/actions.def"
#undef ACTION
};

static uint32_t between(struct run *run, uint32_t minimum, uint32_t maximum) {
  return minimum + run_random(run, maximum - minimum + 1);
}

static bool adds_too_many_hosts(const struct run *run, const char *pattern) {
  return strncmp(pattern, "host ", strlen("host ")) == 0 && run->scenario->world != NULL &&
         world_cluster(run->scenario->world)->count[OBJECT_NODE] == FIRST_HOSTS_MAX;
}

static void build_cluster(struct run *run, const uint32_t emphasis[FEATURE_COUNT]) {
  for (size_t i = 0; i < sizeof setup / sizeof setup[0]; i++) {
    uint32_t left =
        emphasis[setup[i].feature] > 0 ? between(run, setup[i].minimum, setup[i].maximum) : 0;
    for (; left > 0 && !adds_too_many_hosts(run, setup[i].pattern); left--)
      template_run(run, setup[i].pattern);
  }
  if (emphasis[FEATURE_FULL_CLUSTER] > 0)
    full_cluster_fill(run);
}

static const char *choose_action(struct run *run, const uint32_t emphasis[FEATURE_COUNT]) {
  /* A cluster without quorum refuses nearly everything, so sessions do not stay there for long. */
  if (world_cluster(run->scenario->world)->quorum_lost && run_random(run, 4) == 0)
    return "<recovery>";
  uint32_t total = 0;
  for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++)
    total += emphasis[actions[i].feature] * actions[i].weight;
  size_t row = 0;
  for (uint32_t left = run_random(run, total);
       left >= emphasis[actions[row].feature] * actions[row].weight; row++)
    left -= emphasis[actions[row].feature] * actions[row].weight;
  return actions[row].pattern;
}

void generator_run(struct run *run) {
  uint32_t emphasis[FEATURE_COUNT] = {0}; /* multiplies the weights of a feature; 0: not used */
  for (size_t i = 0; i < FEATURE_COUNT; i++)
    if (run_random(run, 100) < percentages[i])
      emphasis[i] = run_random(run, 3) == 0 ? 5 : 1;
  build_cluster(run, emphasis);
  uint32_t steps = between(run, STEPS_MIN, STEPS_MAX);
  for (uint32_t step = 1; step <= steps; step++) {
    template_run(run, choose_action(run, emphasis));
    if (step == steps / 2 || step == steps)
      reopening_check(run);
  }
}

void generator_replay(struct run *run, const struct script *script) {
  for (size_t i = 0; i < script->count; i++) {
    const char *line = script->lines[i];
    if (strcmp(line, LIVENESS_MARKER) == 0) {
      liveness_check(run);
      return;
    }
    if (strcmp(line, REOPEN_MARKER) == 0)
      reopening_check(run);
    else
      (void)run_line(run, line);
  }
}
