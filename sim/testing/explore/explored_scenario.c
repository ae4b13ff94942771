#include "sim/testing/explore/explored_scenario.h"
#include "model/machines/vm_move.h"
#include "sim/engine/engine.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/set_up.h"
#include "sim/testing/explore/caught_assertion.h"
#include "sim/testing/explore/state_identity.h"
#include "sim/testing/explore/state_walk.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct scenario_options in_memory;

/* Runs the file's commands in a new scenario. On failure, returns NULL and sets `error`. */
static struct scenario *carry_out(const char *path, const struct scenario_file *file,
                                  struct text *warnings, char *error, size_t room) {
  const struct set_up_report report = {
      .path = path, .prefix = "wsfcsim: warning: ", .warnings = warnings};
  struct scenario *scenario = scenario_new(&in_memory);
  if (scenario == NULL) {
    snprintf(error, room, "out of memory");
    return NULL;
  }
  scenario->file = file;
  for (size_t i = 0; i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    if (set_up_run_line(scenario, i)) {
      set_up_judge_line(scenario, command, &report);
      continue;
    }
    snprintf(error, room, "%s:%zu: %s", command->path != NULL ? command->path : path, command->line,
             scenario->error);
    scenario_free(scenario);
    return NULL;
  }
  if (scenario->world != NULL && world_cluster(scenario->world)->created)
    return scenario;
  snprintf(error, room, "%s: expected a scenario that creates a cluster", path);
  scenario_free(scenario);
  return NULL;
}

struct cluster *explored_scenario_cluster(const char *path, const struct scenario_file *file,
                                          struct text *warnings, char *error, size_t room) {
  struct scenario *scenario = carry_out(path, file, warnings, error, room);
  if (scenario == NULL)
    return NULL;
  if (vm_move_next(world_cluster(scenario->world), &(struct vm_move){.device = CLUSTER_NONE})) {
    snprintf(error, room, "%s: expected a scenario in which Move-VM and Move-VMStorage have ended",
             path);
    scenario_free(scenario);
    return NULL;
  }
  if (world_view_count(scenario->world) > 1) {
    snprintf(error, room,
             "%s: expected a scenario that ends with one side; a forced start has left %u", path,
             (unsigned)world_view_count(scenario->world));
    scenario_free(scenario);
    return NULL;
  }
  struct cluster *small = state_identity_small(world_cluster(scenario->world));
  if (small == NULL)
    snprintf(error, room, "out of memory");
  scenario_free(scenario);
  return small;
}

/* --- replaying a path in simulated time --- */

/* The longest wait for a timer of the path. */
#define WAIT_MAX (UINT64_C(31) * 24 * 3600 * 1000000)

enum { CAME_MAX = 4096 };

struct play {
  struct scenario *scenario;
  const struct explored_events *events;
  const uint32_t *path;
  uint32_t length;
  bool *done;            /* per event of the path: it has occurred */
  struct text *commands; /* what brings them about */
  const char *lines;     /* NULL while these are still being found */
  uint64_t led_to;       /* simulated time that the commands lead to */
  uint32_t *came;        /* every event that did something, in the order of the trial run */
  uint32_t came_count;
  bool failed; /* an unknown event occurred, or a command was invalid */
};

static bool is_event(const struct event *a, const struct event *b) {
  return a->kind == b->kind && a->subject == b->subject && a->argument == b->argument;
}

static void hear(void *context, const struct record *record) {
  struct play *play = context;
  const struct event *events = play->events->events;
  uint32_t event = 0, place = 0;
  if (record->follow_up || !record->legal ||
      record->event->kind == EVENT_CONFIGURATION_CHANGED) /* no explored event reads a copy */
    return;
  while (event < play->events->count && !is_event(record->event, &events[event]))
    event++;
  if (event == play->events->count || play->came_count == CAME_MAX) {
    play->failed = play->failed || record->effects->change_count > 0;
    return;
  }
  play->came[play->came_count++] = event;
  while (place < play->length &&
         (play->done[place] || !is_event(record->event, &events[play->path[place]])))
    place++;
  if (place < play->length)
    play->done[place] = true;
}

static bool has_come(const struct world *world, void *context) {
  (void)world;
  return *(const bool *)context;
}

static void let_time_pass(struct play *play) {
  uint64_t passed = world_now(play->scenario->world) - play->led_to, second = 1000000;
  if (passed > 0 && passed % second == 0)
    text_format(play->commands, "advance %llus\n", (unsigned long long)(passed / second));
  else if (passed > 0)
    text_format(play->commands, "advance %lluus\n", (unsigned long long)passed);
  play->led_to += passed;
}

static bool execute(struct scenario *scenario, const char *line) {
  text_clear(&scenario->output);
  scenario->issued = false;
  scenario->started_at = world_now(scenario->world);
  return scenario_execute(scenario, line);
}

/* Generates the commands, waiting for each timer of the path. Other timers may expire first. */
static void find_commands(void *context) {
  struct play *play = context;
  struct world *world = play->scenario->world;
  for (uint32_t i = 0; i < play->length && !play->failed; i++) {
    if (explored_event_is_timer(play->events, play->path[i])) {
      (void)world_run(world, world_now(world) + WAIT_MAX, has_come, &play->done[i]);
      play->failed = play->failed || !play->done[i];
      continue;
    }
    struct text line = {0};
    let_time_pass(play);
    explored_event_write(play->events, world_cluster(world), play->path[i], &line);
    text_format(play->commands, "%s\n", text_get(&line));
    play->failed = !execute(play->scenario, text_get(&line)) || play->failed;
    text_free(&line);
  }
}

/* Runs the generated commands. */
static void carry_out_commands(void *context) {
  struct play *play = context;
  char line[WORDS_TEXT_MAX];
  for (const char *at = play->lines; *at != '\0' && !play->failed; at += strcspn(at, "\n") + 1) {
    snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
    play->failed = !execute(play->scenario, line) || play->failed;
  }
}

/* False if an assertion failed on the way. */
static bool play_all(struct play *play, const char *path, const struct scenario_file *file) {
  char error[512];
  play->scenario = carry_out(path, file, NULL, error, sizeof error);
  play->failed = play->scenario == NULL;
  if (play->failed)
    return true;
  struct world *world = play->scenario->world;
  memset(play->done, 0, play->length * sizeof *play->done);
  play->came_count = 0;
  play->led_to = world_now(world);
  world_watch(world, &(struct world_watcher){.context = play, .on_record = hear});
  bool whole =
      caught_assertion_none(play->lines == NULL ? find_commands : carry_out_commands, play);
  if (play->lines == NULL)
    let_time_pass(play);
  scenario_free(play->scenario);
  return whole;
}

/* Whether the commands reproduce a violation: an assertion in the trial run, or a transition rule
 * when its events are replayed. */
static bool is_confirmed(struct play *play, const char *path, const struct scenario_file *file,
                         const struct cluster *cluster) {
  const struct state_walk walk = {.events = play->events->events,
                                  .event_count = play->events->count};
  const char *broken = NULL;
  (void)play_all(play, path, file);
  play->lines = text_get(play->commands);
  if (play->failed || play->commands->failed)
    return false;
  if (!play_all(play, path, file))
    return true;
  return !play->failed && state_walk_follow(cluster, &walk, play->came, play->came_count, NULL,
                                            &broken) == WALK_BROKEN;
}

bool explored_scenario_write(const char *path, const struct scenario_file *file,
                             const struct cluster *cluster, const struct explored_events *events,
                             const uint32_t *way, uint32_t length, struct text *commands) {
  struct play play = {.events = events,
                      .path = way,
                      .length = length,
                      .done = calloc(length, sizeof *play.done),
                      .came = calloc(CAME_MAX, sizeof *play.came),
                      .commands = commands};
  bool ok = play.done != NULL && play.came != NULL && is_confirmed(&play, path, file, cluster);
  free(play.done);
  free(play.came);
  return ok;
}
