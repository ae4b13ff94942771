/* Whatever a command does to the world is in the log of its history.  Each scenario runs with a
 * history, which is replayed every few commands and must arrive at the same state.
 * Usage: logged_changes SCENARIO... */
#include "sim/requests/world_history.h"
#include "tests/support/world_fingerprint.h"
#include "tests/sweeps/sweep_run.h"
#include <stdio.h>

enum { COMMANDS_PER_REPLAY = 16, CHECKPOINTS = 2 };

struct trial {
  struct world *world;
  const char *path;
  size_t commands, command_count;
  unsigned replays, violations;
};

static void on_world(void *context, struct world *world) {
  struct trial *trial = context;
  trial->world = world;
  trial->violations += !world_history_begin(world, 0, CHECKPOINTS, NULL);
}

static void on_command(void *context, uint64_t now, const char *command) {
  struct trial *trial = context;
  size_t position = ++trial->commands;
  (void)now;
  if (trial->world == NULL ||
      (position % COMMANDS_PER_REPLAY != 0 && position != trial->command_count))
    return;
  uint64_t before = world_fingerprint(trial->world);
  bool marked = world_history_mark(trial->world, position);
  world_set_sender_limit(trial->world, 1); /* a change to take back */
  trial->replays++;
  if (marked && world_history_go_back(trial->world, position) == position &&
      world_fingerprint(trial->world) == before)
    return;
  printf("%s: a change before '%s' is not in the log\n", trial->path, command);
  trial->violations++;
}

int main(int count, char **arguments) {
  unsigned replays = 0, violations = 0;
  for (int i = 1; i < count; i++) {
    struct scenario_file file;
    sweep_read(arguments[i], &file);
    struct trial trial = {.path = arguments[i], .command_count = file.count};
    const struct scenario_options options = {.limits = &sweep_lab_limits,
                                             .on_world = on_world,
                                             .on_command = on_command,
                                             .context = &trial};
    struct scenario_result result = scenario_run(arguments[i], &file, &options);
    if (result.end != SCENARIO_AS_EXPECTED)
      fputs(text_get(&result.report), stdout);
    replays += trial.replays;
    violations += trial.violations + (result.end != SCENARIO_AS_EXPECTED);
    scenario_result_free(&result);
    scenario_file_free(&file);
  }
  printf("%u replays in %d scenarios, %u violations\n", replays, count - 1, violations);
  return replays > 0 && violations == 0 ? 0 : 1;
}
