#include "tests/simulation/generator.h"
#include "tests/simulation/liveness.h"
#include "tests/simulation/reopening.h"
#include "tests/simulation/template.h"
#include <string.h>

enum { STEPS_MIN = 20, STEPS_MAX = 100 };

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

static void build_cluster(struct run *run, const bool enabled[FEATURE_COUNT]) {
  for (size_t i = 0; i < sizeof setup / sizeof setup[0]; i++)
    if (enabled[setup[i].feature])
      for (uint32_t left = between(run, setup[i].minimum, setup[i].maximum); left > 0; left--)
        template_run(run, setup[i].pattern);
}

static const char *choose_action(struct run *run, const bool enabled[FEATURE_COUNT]) {
  const char *chosen = NULL;
  uint32_t total = 0;
  for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++) {
    if (!enabled[actions[i].feature])
      continue;
    total += actions[i].weight;
    if (run_random(run, total) < actions[i].weight)
      chosen = actions[i].pattern;
  }
  return chosen;
}

void generator_run(struct run *run) {
  bool enabled[FEATURE_COUNT];
  for (size_t i = 0; i < FEATURE_COUNT; i++)
    enabled[i] = run_random(run, 100) < percentages[i];
  build_cluster(run, enabled);
  uint32_t steps = between(run, STEPS_MIN, STEPS_MAX);
  for (uint32_t step = 1; step <= steps; step++) {
    template_run(run, choose_action(run, enabled));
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
