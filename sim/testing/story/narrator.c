/* Runs the commands of a scenario, tells those that matter, and passes the rest to the story. */
#include "sim/testing/story/narrator.h"
#include "model/storage/pool.h"
#include "sim/engine/engine.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_questions.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/gap_summary.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/scenario/scenario.h"
#include "sim/testing/story/story.h"
#include "sim/testing/story/vm_chart.h"
#include "sim/training/dashboard/event_recorder.h"
#include "sim/training/dashboard/mark_recorder.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ALIKE_COMMANDS_TOLD = 8, COMMAND_WORDS_MAX = 32, COMMAND_WORD_BYTES = 64 };

/* Commands with the same first word, since something else was last told. */
struct alike_commands {
  char word[COMMAND_WORD_BYTES];
  size_t count;
};

struct narrator {
  struct narrator_options options;
  uint64_t origin; /* the time of the world at which that of the story is 0 */
  struct story story;
  struct event_recorder events;
  struct mark_recorder marks;
  bool cluster_may_differ; /* in the present instant */
  bool has_told_migration_code;
  struct alike_commands alike[COMMAND_WORDS_MAX];
  size_t alike_count;
  struct alike_commands *held; /* of the running command, if it was counted and not printed */
  const char *command;
  uint64_t command_time;
  uint64_t steps; /* of the world, when it was last seen */
  bool pauses;
  bool has_missed_steps; /* it has paused, or the world has gone back */
};

/* --- commands --- */

static void print_command(struct narrator *run) {
  struct text text = {0};
  text_add(&text, run->command);
  story_line(&run->story.lines, run->command_time, STORY_COMMAND, &text);
}

static void print_held_commands(struct narrator *run) {
  for (size_t i = 0; i < run->alike_count; i++) {
    struct text text = {0};
    if (run->alike[i].count <= ALIKE_COMMANDS_TOLD)
      continue;
    text_format(&text, "%s ... (%zu more like these)", run->alike[i].word,
                run->alike[i].count - ALIKE_COMMANDS_TOLD);
    story_line(&run->story.lines, run->story.lines.time, STORY_COMMAND, &text);
    run->alike[i].count = ALIKE_COMMANDS_TOLD;
  }
}

/* A command that was held back is printed after all if something follows from it. */
static void end_alike_commands(void *context) {
  struct narrator *run = context;
  if (run->held != NULL)
    run->held->count--;
  print_held_commands(run);
  if (run->held != NULL)
    print_command(run);
  run->held = NULL;
  run->alike_count = 0;
}

/* An inventory has thousands of lines "vm ...", of which the first few are enough. */
static void tell_command(struct narrator *run) {
  char word[COMMAND_WORD_BYTES];
  size_t i = 0;
  story_end_chapter(&run->story);
  if (run->command_time != run->story.lines.time || run->alike_count == COMMAND_WORDS_MAX)
    end_alike_commands(run);
  (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(run->command, " \t"), run->command);
  while (i < run->alike_count && strcmp(run->alike[i].word, word) != 0)
    i++;
  if (i == run->alike_count) {
    run->alike[run->alike_count++].count = 0;
    memcpy(run->alike[i].word, word, sizeof word);
  }
  if (++run->alike[i].count > ALIKE_COMMANDS_TOLD) {
    run->held = &run->alike[i];
    return;
  }
  print_held_commands(run);
  print_command(run);
}

/* The length of a failed cmdlet's errors, without the table of objects that may follow them. */
static size_t length_before_table(const char *output) {
  const char *end = strstr(output, "\n--");
  if (end == NULL)
    return strlen(output);
  while (end > output && end[-1] != '\n')
    end--;
  return (size_t)(end - output);
}

/* The objects that a cmdlet returns repeat what the story tells, but its errors and warnings do
 * not.  Requests print a status; checks and waits print only if they fail. */
static enum story_sign select_output(const struct line_outcome *outcome, const char *line,
                                     bool is_told, struct text *text) {
  static const char warning[] = "WARNING: ";
  const char *output = outcome->output;
  struct words words;
  if (!outcome->is_invalid &&
      (words_begin(line, "control", &words) || words_begin(line, "move", &words))) {
    if (is_told && output[0] != '\0')
      text_format(text, "The request returned %s", output);
    return STORY_PLAIN;
  }
  if (outcome->is_invalid || outcome->refused || outcome->failed)
    text_add_n(text, output, length_before_table(output));
  else if (is_told && strncmp(output, warning, strlen(warning)) == 0)
    text_add_n(text, output, strcspn(output, "\n"));
  return STORY_PROBLEM;
}

static void tell_refusal(struct narrator *run, const char *output) {
  struct words words;
  if (run->story.world == NULL || run->pauses ||
      !words_begin(scenario_line_command(run->command), "control", &words))
    return;
  struct migration_verdict verdict = world_migration_verdict(run->story.world);
  const char *status = strchr(output, '('); /* as in "ERROR_BUSY (170)" */
  if (verdict.reason == NULL || status == NULL || strtoul(status + 1, NULL, 10) != verdict.status)
    return;
  struct text text = {0};
  text_format(&text, "Why: %s", verdict.reason);
  story_tell(&run->story, STORY_DETAIL, &text);
}

/* A command that only reads or waits is told if it fails, or if its output is not as expected. */
static void tell_output(struct narrator *run, const struct line_outcome *outcome, bool is_told) {
  const struct scenario_command *command = outcome->command;
  bool differs = command != NULL && strcmp(outcome->output, command->expected) != 0 &&
                 scenario_output_is_compared(command);
  struct text text = {0};
  enum story_sign sign =
      select_output(outcome, scenario_line_command(run->command), is_told, &text);
  if (!is_told && (text.used > 0 || differs)) {
    run->command_time = run->story.time;
    tell_command(run);
  }
  if (text.used > 0)
    story_tell(&run->story, sign, &text);
  text_free(&text);
  if (is_told && !outcome->is_invalid)
    tell_refusal(run, outcome->output);
  if (differs) {
    text_format(&text, "The scenario expects another output in line %zu%s%s; see below.",
                command->line, command->path != NULL ? " of " : "",
                command->path != NULL ? command->path : "");
    story_tell(&run->story, STORY_PROBLEM, &text);
  }
}

static void tell_migration_code(struct narrator *run, const struct scenario *scenario) {
  struct text text = {0};
  if (run->has_told_migration_code || !scenario->gaps.has_migration_code)
    return;
  run->has_told_migration_code = true;
  text_add(&text, "Note: " MIGRATION_CODE_NOTE);
  story_tell(&run->story, STORY_PLAIN, &text);
}

/* --- watching --- */

/* A trial can last a year without a command, so each of its days is a chapter. */
static void move_story_to(struct narrator *run, uint64_t time_of_world) {
  uint64_t time = time_of_world - run->origin;
  if (time != run->story.time)
    story_end_moment(&run->story);
  if (run->story.is_of_trial && time / STORY_DAY != run->story.time / STORY_DAY)
    story_end_chapter(&run->story);
  run->story.time = time;
}

static void pass_event_on(void *context, const struct shown_event *event) {
  struct narrator *run = context;
  story_take_event(&run->story, event);
}

static void pass_mark_on(void *context, const struct mark *mark) {
  struct narrator *run = context;
  struct mark shifted = *mark;
  shifted.time -= run->origin;
  vm_tracks_add(&run->story.tracks, run->story.world, &shifted);
}

/* Most steps are about roles and VMs, and reading all nodes after each of them would be slow. */
static bool concerns_more_than_roles(const struct cluster *cluster, const struct record *record) {
  enum event_kind kind = record->event->kind;
  for (uint32_t i = 0; i < record->effects->change_count; i++) {
    const struct change *change = &record->effects->changes[i];
    enum object_kind owner = property_owner(change->property);
    if (owner == OBJECT_CLUSTER || owner == OBJECT_NODE ||
        change->property == PROPERTY_RESOURCE_WITNESS ||
        (owner == OBJECT_RESOURCE && change->subject == cluster->witness))
      return true;
  }
  if (event_subject(kind) == OBJECT_NODE)
    return kind != EVENT_DEFINE_VM && kind != EVENT_CREATE_GROUP;
  return event_subject(kind) == OBJECT_CLUSTER || event_subject(kind) == OBJECT_NETWORK ||
         (event_subject(kind) == OBJECT_RESOURCE && pool_exists(cluster));
}

/* Watchers do not hear of world_restore(), so it is recognised by the number of steps. */
static bool follows_world(struct narrator *run, uint64_t steps) {
  run->has_missed_steps |= world_history_replays(run->story.world) || steps != run->steps;
  if (!run->has_missed_steps)
    run->steps = world_record_count(run->story.world);
  return !run->has_missed_steps;
}

static void watch_step(void *context, const struct record *record) {
  struct narrator *run = context;
  run->has_missed_steps |= run->pauses;
  if (run->options.is_live && !follows_world(run, record->number))
    return;
  move_story_to(run, record->at);
  if (!record->legal)
    return;
  if (run->story.expects_change) {
    story_end_chapter(&run->story);
    run->story.expects_change = false;
    run->story.holds_lines = true;
    run->story.change_time = run->story.time;
  }
  event_recorder_step(&run->events, run->story.world, record);
  if (run->story.brief != NULL)
    return;
  mark_recorder_step(&run->marks, record);
  run->cluster_may_differ |= concerns_more_than_roles(world_cluster(run->story.world), record);
}

/* Takes the states of the world as they are now.  Only later changes of them are told. */
static void rejoin_world(struct narrator *run) {
  struct story *story = &run->story;
  story_end_chapter(story);
  run->has_missed_steps = false;
  run->steps = world_record_count(story->world);
  story->time = world_now(story->world);
  event_recorder_go_back(&run->events, story->world, run->steps, 0);
  vm_tracks_free(&story->tracks);
  mark_recorder_free(&run->marks);
  run->marks.list = (struct mark_list){.on_mark = pass_mark_on, .context = run};
  run->marks.all_changed = true;
  mark_recorder_flush(&run->marks, story->world);
  story_forget_states(story);
  story_look_at_cluster(story);
  story->is_cut_short = true;
  story_tell_states(story);
  story->is_cut_short = false;
}

static void watch_instant(void *context) {
  struct narrator *run = context;
  if (run->pauses || run->story.world == NULL || world_history_replays(run->story.world))
    return;
  if (run->options.is_live && !follows_world(run, world_record_count(run->story.world))) {
    struct text text = {0};
    if (world_record_count(run->story.world) < run->steps)
      text_add(&text, "The cluster is back at this time. What followed has been undone.");
    rejoin_world(run);
    if (text.used > 0)
      story_tell(&run->story, STORY_PLAIN, &text);
  }
  move_story_to(run, world_now(run->story.world));
  if (run->story.brief != NULL)
    return;
  mark_recorder_flush(&run->marks, run->story.world);
  if (run->cluster_may_differ)
    story_look_at_cluster(&run->story);
  run->cluster_may_differ = false;
}

static void watch_waiting(void *context) {
  struct narrator *run = context;
  story_end_moment(&run->story);
  (void)fflush(stdout);
}

static void watch_world(struct narrator *run, struct world *world) {
  run->story.world = world;
  world_watch_instants(
      world,
      &(struct world_watcher){.context = run, .on_record = watch_step, .on_time = watch_waiting},
      watch_instant);
}

void narrator_watch(void *context, struct world *world) {
  struct narrator *run = context;
  uint64_t begin = 0;
  run->origin = run->story.is_of_trial ? world_now(world) : 0;
  run->story.time = world_now(world) - run->origin;
  world_log_range(world, &begin, &run->events.lines); /* what a database holds is not told again */
  watch_world(run, world);
  run->has_missed_steps = run->options.is_live;
  if (run->options.continues) {
    struct text text = {0};
    text_add(&text, "The run continues from its database. What happened before is left out.");
    story_tell(&run->story, STORY_PLAIN, &text);
  }
  run->marks.all_changed = run->cluster_may_differ = true;
  watch_instant(run);
  story_end_moment(&run->story);
}

void narrator_begin_anew(struct narrator *run, struct world *world, const char *after,
                         bool hides_notes) {
  struct text text = {0};
  if (world != NULL)
    watch_world(run, world);
  run->pauses = hides_notes;
  run->story.time = world_now(run->story.world);
  event_recorder_free(&run->events);
  if (hides_notes)
    text_add(&text, "This lab hides its notes, so it has no story.");
  else
    text_format(&text, "The story begins after %s.", after);
  story_tell(&run->story, STORY_PLAIN, &text);
  if (hides_notes)
    return;
  rejoin_world(run);
  story_print_problems(&run->story, "At the start:");
}

void narrator_pause(struct narrator *run, bool pauses) {
  run->pauses = pauses;
}

void narrator_catch_up(struct narrator *run) {
  watch_instant(run);
  story_end_moment(&run->story);
}

struct story *narrator_story(struct narrator *run) {
  return &run->story;
}

/* --- lines --- */

bool narrator_before_line(struct narrator *run, const char *line) {
  struct words words;
  bool is_told = scenario_line_effect(line) == LINE_CHANGES || words_begin(line, "task", &words);
  run->held = NULL;
  run->command = line;
  run->command_time = run->story.time;
  if (is_told)
    tell_command(run);
  return is_told;
}

static void tell_outcome(struct narrator *run, bool is_told, const struct line_outcome *outcome) {
  watch_instant(run);
  /* What a command did comes before its error, but a status comes before what follows from it. */
  if (outcome != NULL && !outcome->refused && is_told)
    tell_output(run, outcome, is_told);
  story_end_moment(&run->story);
  if (outcome != NULL && (outcome->refused || !is_told))
    tell_output(run, outcome, is_told);
}

void narrator_after_line(struct narrator *run, const char *line, bool is_told,
                         const struct line_outcome *outcome) {
  run->command = line;
  tell_outcome(run, is_told, outcome);
  run->held = NULL;
}

bool narrator_execute(void *context, struct scenario *scenario, const char *line) {
  struct narrator *run = context;
  const struct scenario_file *file = run->options.file;
  bool is_told = narrator_before_line(run, line);
  bool ok = scenario_execute(scenario, line);
  const struct line_outcome outcome = {
      .output = text_get(&scenario->output),
      .refused = scenario->refused,
      .failed = scenario->failed,
      .command = ok && file != NULL ? &file->commands[scenario->current] : NULL};
  tell_outcome(run, is_told, ok ? &outcome : NULL);
  tell_migration_code(run, scenario);
  run->held = NULL;
  return ok;
}

/* --- beginning and end --- */

struct narrator *narrator_new(const struct narrator_options *options) {
  struct narrator *run = calloc(1, sizeof *run);
  if (run == NULL)
    return NULL;
  run->options = *options;
  run->story.is_told_whole = options->is_told_whole;
  run->story.is_of_trial = options->file == NULL && !options->is_live;
  run->story.lines.is_live = options->is_live;
  run->story.brief = options->brief;
  run->story.before_line = end_alike_commands;
  run->story.context = run;
  run->events.list.on_event = pass_event_on;
  run->marks.list.on_mark = pass_mark_on;
  run->events.list.context = run->marks.list.context = run;
  return run;
}

void narrator_finish(struct narrator *run) {
  story_end_moment(&run->story); /* a trial goes on after its last command */
  story_end_chapter(&run->story);
  end_alike_commands(run);
}

void narrator_print_summary(struct narrator *run, uint64_t now, struct text *ending) {
  struct story *story = &run->story;
  if (!story->tracks.failed) {
    if (story->lines.count > 0)
      printf("\n");
    vm_chart_print(&story->lines, &story->tracks, story->node_names, now - run->origin);
    story_print_problems(story, "At the end:");
    story_paragraph(&story->lines, ending);
  }
  text_free(ending);
}

bool narrator_close(struct narrator *run) {
  if (run == NULL)
    return false;
  bool failed = run->story.lines.failed || run->story.tracks.failed || run->events.list.failed ||
                run->marks.list.failed;
  story_free(&run->story);
  event_recorder_free(&run->events);
  mark_recorder_free(&run->marks);
  free(run);
  return !failed;
}
