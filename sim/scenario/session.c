#include "sim/scenario/session.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/course.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/scenario/session_file.h"
#include "sim/scenario/world_line.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* When the last line of a world began in which none is left. */
enum { NEVER = -1 };

/* Fifty years: what one line lets pass at the most. */
#define PASSED_MAX (UINT64_C(50) * 365 * 24 * 3600 * 1000000)

struct snapshot {
  char *name;
  struct transcript transcript;
  struct snapshot *next;
};

/* An observer can keep its state for two checkpoints: SESSION_START and SESSION_REPLAY_POINT. */
enum { CHECKPOINTS = 4, OBSERVED_CHECKPOINTS = 2 };

struct session {
  struct scenario_options options;
  struct scenario *scenario;
  struct world *base; /* what the database held at the beginning; NULL: nothing */
  struct transcript transcript;
  struct transcript before_restore; /* while the last thing done was a restore */
  bool restored, just_restored;     /* at most one line was run since; none was */
  uint32_t refusal;                 /* of the last line, by the database */
  bool held;                        /* nothing is kept before session_keep() */
  bool kept;                        /* the database has something of this session */
  bool failed;                      /* it cannot go on: only saving is left */
  struct snapshot *snapshots;
  size_t start;      /* the number of lines when the observer joined; 0: there is no observer */
  bool before_start; /* these lines run again, which the observer must not see */
  enum session_point next_checkpoint;
  struct session_observer observer;
  bool watching; /* the world calls on_record() */
  uint64_t at;   /* time at the end of the last command: what passed since has no line yet */
  char error[640];
};

/* --- answers --- */

static struct session_answer refuse(struct session *session, size_t column, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static struct session_answer refuse(struct session *session, size_t column, const char *format,
                                    ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(session->error, sizeof session->error, format, arguments);
  va_end(arguments);
  return (struct session_answer){.output = "", .error = session->error, .column = column};
}

static struct session_answer accept(const struct session *session) {
  const struct world *world = session->scenario->world;
  return (struct session_answer){.ok = true,
                                 .hurried = world != NULL && world_hurried(world),
                                 .output = text_get(&session->scenario->output),
                                 .refused = session->scenario->refused,
                                 .failed = session->scenario->failed};
}

static struct session_answer broken(struct session *session) {
  return (struct session_answer){.output = "", .error = session->error};
}

/* --- opening --- */

/* What the database holds is the session's world, or blank where all of it was undone. */
static void take_kept(struct scenario *scenario, struct world *world) {
  bool blank = world_bookmark(world, "started") == NEVER;
  scenario->world = blank ? NULL : world;
  scenario->blank = blank ? world : NULL;
  if (!blank)
    scenario->level = world_cluster(world)->level;
}

/* The database holds a cluster: go on with it. */
static bool open_database(struct session *session, char *error, size_t room) {
  struct scenario *scenario = session->scenario;
  struct world *world =
      world_open(session->options.database, session->options.durable, error, room);
  if (world == NULL)
    return false;
  if (!scenario_pace(scenario, world)) {
    snprintf(error, room, "%s", scenario->error);
    world_destroy(world);
    return false;
  }
  session->kept = true;
  take_kept(scenario, world);
  if (scenario->world == NULL)
    return true;
  scenario_adopt(scenario, world);
  world_history_set_unwatched(world, true);
  session->base = world_copy(world);
  session->at = world_now(world);
  if (session->base == NULL)
    snprintf(error, room, "out of memory");
  return session->base != NULL;
}

struct session *session_open(const struct scenario_options *options, char *error, size_t room) {
  struct session *session = calloc(1, sizeof *session);
  assert(options != NULL && room > 0);
  if (session != NULL) {
    session->options = *options;
    session->scenario = scenario_new(&session->options);
  }
  if (session == NULL || session->scenario == NULL) {
    snprintf(error, room, "out of memory");
  } else if (!options->resume || open_database(session, error, room)) {
    return session;
  }
  session_close(session);
  return NULL;
}

static void forget_snapshots(struct session *session) {
  transcript_free(&session->before_restore);
  session->restored = session->just_restored = false;
  while (session->snapshots != NULL) {
    struct snapshot *next = session->snapshots->next;
    transcript_free(&session->snapshots->transcript);
    free(session->snapshots->name);
    free(session->snapshots);
    session->snapshots = next;
  }
}

void session_close(struct session *session) {
  if (session == NULL)
    return;
  scenario_free(session->scenario);
  world_destroy(session->base);
  transcript_free(&session->transcript);
  forget_snapshots(session);
  free(session);
}

const struct world *session_world(const struct session *session) {
  return session->scenario->world;
}

const struct scenario *session_scenario(const struct session *session) {
  return session->scenario;
}

const struct transcript *session_transcript(const struct session *session) {
  return &session->transcript;
}

/* --- the observer --- */

static bool is_observed(const struct session *session) {
  return session->start > 0 && !session->before_start;
}

static void on_record(void *context, const struct record *record) {
  const struct session *session = context;
  (void)record;
  if (is_observed(session))
    session->observer.on_step(session->observer.context);
}

static void tell_of_line(void *context, const char *line) {
  const struct session *session = context;
  session->observer.on_line(session->observer.context, line);
}

static void announce(struct session *session, const char *line) {
  if (!is_observed(session))
    return;
  tell_of_line(session, line);
  world_history_note(session->scenario->world, line);
}

static void remember(const struct session *session, enum session_point point) {
  if (is_observed(session))
    session->observer.remember(session->observer.context, point);
}

static void recall(const struct session *session, enum session_point point) {
  if (is_observed(session))
    session->observer.recall(session->observer.context, point);
}

static void remember_at_checkpoint(void *context, void *state) {
  struct session *session = context;
  enum session_point *point = state;
  *point = session->next_checkpoint;
  session->next_checkpoint = SESSION_REPLAY_POINT;
  remember(session, *point);
}

static void recall_from_checkpoint(void *context, const void *state) {
  const enum session_point *point = state;
  recall(context, *point);
}

static bool begin_observed_history(struct session *session) {
  const struct world_companion observer = {.context = session,
                                           .size = sizeof(enum session_point),
                                           .remember = remember_at_checkpoint,
                                           .recall = recall_from_checkpoint,
                                           .on_note = tell_of_line};
  session->next_checkpoint = SESSION_START;
  session->scenario->history_is_course = false;
  return world_history_begin(session->scenario->world, session->start, OBSERVED_CHECKPOINTS,
                             &observer);
}

struct world *session_observed_world(struct session *session) {
  return session->scenario->world;
}

bool session_observe(struct session *session, const struct session_observer *observer) {
  struct world *world = session->scenario->world;
  if (is_observed(session) && world != NULL)
    world_history_end(world);
  session->start = 0;
  session->before_start = false;
  if (observer == NULL)
    return true;
  assert(world != NULL && session->kept && session->transcript.count > 0);
  session->start = session->transcript.count;
  session->observer = *observer;
  if (!begin_observed_history(session)) {
    session->start = 0;
    return false;
  }
  if (!session->watching) /* a watcher cannot be removed, and a kept world is never replaced */
    world_watch(world, &(struct world_watcher){.context = session, .on_record = on_record});
  session->watching = true;
  forget_snapshots(session);
  remember(session, SESSION_COMMITTED);
  return true;
}

/* --- going back --- */

static const char *line_of_transcript(const void *from, size_t index) {
  const struct transcript *transcript = from;
  return transcript->lines[index].command;
}

/* The lines that the next one follows: the first `count` of a transcript. */
static void follow(struct session *session, const struct transcript *transcript, size_t count) {
  session->scenario->course =
      (struct scenario_course){line_of_transcript, transcript, count, session->base};
}

/* A line whose waiting begins now.  A comment is a line as well. */
static bool execute(struct scenario *scenario, const char *line) {
  text_clear(&scenario->output);
  if (line[strspn(line, " \t")] == '#')
    return true;
  scenario->refusal = WIN32_SUCCESS;
  scenario->issued = false;
  scenario->started_at = scenario->world == NULL ? 0 : world_now(scenario->world);
  if (!scenario_execute(scenario, line))
    return false;
  return !scenario->output.failed || scenario_bad(scenario, 0, "out of memory");
}

/* Makes the session's world, if there is one, what it was when the session began. */
static bool go_back(struct session *session) {
  struct scenario *scenario = session->scenario;
  struct world *world = scenario->world != NULL ? scenario->world : scenario->blank;
  scenario->level = session->base != NULL ? world_cluster(session->base)->level : LEVEL_WS2022;
  scenario->seed = session->options.seed_given ? session->options.seed : 1;
  text_clear(&scenario->early_cautions.items);
  if (world == NULL)
    return true;
  struct world *nothing = session->base == NULL ? scenario_new_world(scenario) : NULL;
  const struct world *beginning = session->base != NULL ? session->base : nothing;
  bool restored = beginning != NULL && world_restore(world, beginning);
  world_destroy(nothing);
  if (!restored)
    return scenario_bad(scenario, 0, "out of memory");
  scenario->world = session->base != NULL ? world : NULL;
  scenario->blank = session->base != NULL ? NULL : world;
  if (scenario->blank != NULL)
    world_set_bookmark(world, "started", NEVER);
  return true;
}

/* The database refused the first thing it was to keep: there is no world again, only what lines
 * before it have set. */
static bool begin_again(struct session *session) {
  scenario_free(session->scenario);
  session->scenario = scenario_new(&session->options);
  bool ok = session->scenario != NULL;
  for (size_t i = 0; ok && i < session->transcript.count; i++)
    ok = execute(session->scenario, session->transcript.lines[i].command);
  return ok && session->scenario->world == NULL;
}

/* The session becomes what the database holds; false where that is the middle of a line. */
static bool return_to_kept(struct session *session) {
  struct scenario *scenario = session->scenario;
  struct world *world = scenario->world != NULL ? scenario->world : scenario->blank;
  char cause[sizeof session->error];
  if (!session->kept)
    return !session->held && begin_again(session);
  if (!world_go_back(world, cause, sizeof cause) || world_bookmark(world, "issued") != 0)
    return false;
  take_kept(scenario, world);
  recall(session, SESSION_COMMITTED);
  return true;
}

/* False with a sentence when the database refuses.  The session then goes on from what was kept. */
static bool commit(struct session *session) {
  struct world *world =
      session->scenario->world != NULL ? session->scenario->world : session->scenario->blank;
  session->refusal = WIN32_SUCCESS;
  if (world == NULL || (session->held && world_refusal(world) == WIN32_SUCCESS))
    return true;
  if (world_commit(world, session->error, sizeof session->error)) {
    remember(session, SESSION_COMMITTED);
    return session->kept = true;
  }
  size_t used = strlen(session->error);
  session->refusal = world_refusal(world);
  session->failed = !return_to_kept(session);
  snprintf(session->error + used, sizeof session->error - used, "%s",
           !session->failed ? ": nothing was changed"
           : session->kept  ? ": the session ends here"
                            : "");
  return false;
}

/* Whether each step so far has defined a host or a network.  No check of the history counts those.
 */
static bool has_only_hardware(const struct world *world) {
  const uint32_t *count = world_cluster(world)->count;
  return world_now(world) == 0 &&
         world_record_count(world) == count[OBJECT_NODE] + count[OBJECT_NETWORK];
}

/* Marks the world as the result of `count` lines.  If that fails, going back only takes longer. */
static void mark(struct session *session, size_t count) {
  struct world *world = session->scenario->world;
  if (session->before_start && count == session->start) {
    session->before_start = false;
    recall(session, SESSION_START);
    (void)begin_observed_history(session);
  }
  if (world == NULL || session->held)
    return;
  if (world_has_history(world))
    (void)world_history_mark(world, count);
  else if (session->start == 0)
    session->scenario->history_is_course =
        world_history_begin(world, count, CHECKPOINTS, NULL) &&
        (count == 0 || (session->base == NULL && has_only_hardware(world)));
}

static size_t common_lines(const struct transcript *a, const struct transcript *b) {
  size_t count = a == b ? a->count : 0;
  while (count < a->count && count < b->count &&
         strcmp(a->lines[count].command, b->lines[count].command) == 0)
    count++;
  return count;
}

/* Goes back to where `transcript` and the session's part, and sets `count` to the lines that lead
 * there.  A history starts only once there is a world, and a refused commit ends it; then this goes
 * back to the beginning. */
static bool go_back_for(struct session *session, const struct transcript *transcript,
                        size_t *count) {
  struct world *world = session->scenario->world;
  *count = world == NULL
               ? WORLD_NO_POSITION
               : world_history_go_back(world, common_lines(transcript, &session->transcript));
  if (*count != WORLD_NO_POSITION)
    return true;
  *count = 0;
  session->before_start = session->start > 0;
  return go_back(session);
}

/* Makes the world the result of a transcript, at once; the database follows in one transaction. */
static bool replay(struct session *session, const struct transcript *transcript) {
  struct scenario *scenario = session->scenario;
  uint64_t at = session->at;
  struct world *world = scenario->world != NULL ? scenario->world : scenario->blank;
  size_t first = 0;
  const struct gap_record gaps = scenario->gaps; /* these lines have been counted before */
  scenario->gaps = (struct gap_record){.gaps = NULL};
  if (world != NULL)
    world_at_once(world, true);
  bool ok = go_back_for(session, transcript, &first);
  scenario->accepts_any_value = true; /* the files that these lines came from are not known now */
  for (size_t i = first; ok && i < transcript->count; i++) {
    const struct transcript_line *line = &transcript->lines[i];
    mark(session, i);
    follow(session, transcript, i);
    announce(session, line->command);
    ok = execute(scenario, line->command);
    /* The same commands from the same beginning print the same. */
    assert(!ok || strcmp(text_get(&scenario->output), line->output) == 0 ||
           gap_command_of(line->command) == GAP_COMMAND_SHOW);
  }
  scenario->accepts_any_value = scenario->failed = false;
  gap_record_clear(&scenario->gaps);
  scenario->gaps = gaps;
  if (ok)
    mark(session, transcript->count);
  if (scenario->world != NULL && transcript->count > 0)
    scenario_mark(scenario, 0, 0); /* as after a typed line */
  if (world != NULL)
    world_at_once(world, false);
  session->at = world == NULL ? 0 : world_now(world);
  text_clear(&scenario->output);
  if (!ok)
    snprintf(session->error, sizeof session->error, "%s: the session ends here", scenario->error);
  session->failed = session->failed || !ok;
  if (ok && commit(session))
    return true;
  session->at = at;
  return false;
}

/* Takes `transcript`. On success the former one replaces `former`, unless that is NULL. */
static struct session_answer go_to(struct session *session, struct transcript *transcript,
                                   struct transcript *former) {
  text_clear(&session->scenario->output);
  if (!replay(session, transcript)) {
    transcript_free(transcript);
    return broken(session);
  }
  transcript_free(former != NULL ? former : &session->transcript);
  if (former != NULL)
    *former = session->transcript;
  session->transcript = *transcript;
  return accept(session);
}

struct session_answer session_undo(struct session *session) {
  struct transcript shorter = {0};
  if (session->failed)
    return broken(session);
  if (session->just_restored) {
    shorter = session->before_restore;
    session->before_restore = (struct transcript){0};
    session->just_restored = session->restored = false;
    return go_to(session, &shorter, NULL);
  }
  size_t count = transcript_without_last(&session->transcript);
  if (count == session->transcript.count)
    return refuse(session, 0, "nothing to undo: this is the start of the session");
  if (count < session->start)
    return refuse(session, 0, "nothing to undo: this is the start of the lab");
  if (!transcript_copy(&shorter, &session->transcript, count))
    return refuse(session, 0, "out of memory: nothing was undone");
  struct session_answer answer = go_to(session, &shorter, NULL);
  session->just_restored = session->restored && answer.ok;
  return answer;
}

struct session_answer session_clear(struct session *session) {
  assert(!is_observed(session));
  if (session->failed)
    return broken(session);
  forget_snapshots(session);
  return go_to(session, &(struct transcript){0}, NULL);
}

/* --- time at the prompt --- */

void session_keep_up(struct session *session) {
  if (!session->failed && session->scenario->world != NULL &&
      world_keep_up(session->scenario->world)) {
    scenario_note_differences(session->scenario);
    (void)commit(session);
  }
}

bool session_has_failed(const struct session *session) {
  return session->failed;
}

bool session_terminated(const struct session *session) {
  return session->scenario->world != NULL && world_terminated(session->scenario->world);
}

static bool add_line(struct session *session, const char *line, const char *output,
                     bool with_previous) {
  struct transcript *transcript = &session->transcript;
  if (!transcript_add(transcript, line, output, with_previous))
    return false;
  transcript->lines[transcript->count - 1].began = session->at;
  return true;
}

/* What passed at the prompt becomes a line of its own, or several: a duration has its limit. */
static bool note_passed_time(struct session *session) {
  char command[64];
  bool ok = true;
  if (session->scenario->world == NULL)
    return true;
  uint64_t now = world_now(session->scenario->world);
  while (ok && session->at < now) {
    uint64_t passed = now - session->at < PASSED_MAX ? now - session->at : PASSED_MAX;
    snprintf(command, sizeof command, "advance %lluus", (unsigned long long)passed);
    ok = add_line(session, command, "", true);
    session->at += passed;
  }
  return ok;
}

/* --- lines --- */

void session_hold(struct session *session) {
  assert(!session->kept);
  session->held = true;
}

uint32_t session_refusal(const struct session *session) {
  return session->refusal;
}

bool session_keep(struct session *session, char *error, size_t room) {
  session->held = false;
  if (commit(session))
    return true;
  snprintf(error, room, "%s", session->error);
  return false;
}

static bool is_empty(const char *line) {
  return line[strspn(line, " \t\r\n")] == '\0';
}

/* Only the line itself adds to `typed`, not those that are repeated to take it back. */
static bool execute_typed(struct scenario *scenario, const char *line, struct typed_answer *typed) {
  scenario->answer = typed;
  bool ok = execute(scenario, line);
  scenario->answer = NULL;
  return ok && (typed == NULL || !typed_answer_failed(typed) ||
                scenario_bad(scenario, 0, "out of memory"));
}

/* Answers a line that has ended with an error.  It may have begun before it went wrong. */
static struct session_answer roll_back_line(struct session *session, const char *line) {
  struct scenario *scenario = session->scenario;
  uint32_t refusal = scenario->refusal;
  char error[sizeof scenario->error];
  memcpy(error, scenario->error, sizeof error);
  size_t column = scenario->error_column;
  if (scenario->stopped)
    return refuse(session, 0, "the command was interrupted");
  if (scenario->world != NULL && world_refusal(scenario->world) != WIN32_SUCCESS) {
    (void)commit(session);
    return broken(session);
  }
  (void)replay(session, &session->transcript);
  session->refusal = refusal;
  if (session->failed)
    return broken(session);
  text_clear(&session->scenario->note); /* of a line that was repeated */
  memcpy(session->scenario->error, error, sizeof error);
  if (refusal != WIN32_SUCCESS || !saved_line_excuse(session->scenario, line))
    return refuse(session, column, "%s", error);
  struct session_answer answer = accept(session);
  answer.excused = true;
  return answer;
}

static struct session_answer run(struct session *session, const char *line, bool with_previous,
                                 struct typed_answer *typed) {
  struct scenario *scenario = session->scenario;
  assert(line != NULL);
  if (session->failed)
    return broken(session);
  text_clear(&scenario->output);
  scenario->refused = scenario->failed = false; /* also for a line that is not executed */
  scenario->error_status = WIN32_SUCCESS;
  course_note_line(scenario->world, line);
  if (is_empty(line) || gap_command_run(line, &scenario->gaps, &scenario->output, typed))
    return accept(session);
  const char *objection =
      is_observed(session) ? session->observer.objection(session->observer.context, line) : NULL;
  if (objection != NULL)
    return refuse(session, 0, "%s", objection);
  if (!note_passed_time(session))
    return refuse(session, 0, "out of memory: the line was not run");
  mark(session, session->transcript.count);
  follow(session, &session->transcript, session->transcript.count);
  announce(session, line);
  if (!execute_typed(scenario, line, typed))
    return roll_back_line(session, line);
  if (scenario->world != NULL)
    scenario_mark(scenario, 0, 0); /* no scenario goes on from here */
  if (!commit(session))
    return broken(session);
  if (!add_line(session, line, text_get(&scenario->output), with_previous)) {
    session->failed = true;
    return refuse(session, 0, "out of memory: the session ends here");
  }
  if (!session->just_restored && !with_previous) { /* a restore is undone by what follows it only */
    transcript_free(&session->before_restore);
    session->restored = false;
  }
  session->just_restored = false;
  if (scenario->world != NULL)
    session->at = world_now(scenario->world);
  return accept(session);
}

struct session_answer session_run(struct session *session, const char *line, bool with_previous) {
  return run(session, line, with_previous, NULL);
}

struct session_answer session_run_of_file(struct session *session, const struct scenario_file *file,
                                          const char *line, bool with_previous) {
  if (session->failed)
    return broken(session);
  session->scenario->file = file;
  struct session_answer answer = run(session, line, with_previous, NULL);
  if (session->scenario != NULL)
    session->scenario->file = NULL;
  return answer;
}

struct session_answer session_run_typed(struct session *session, const char *line,
                                        bool with_previous, struct world_line *typed) {
  *typed = (struct world_line){.ok = false};
  struct session_answer answer = run(session, line, with_previous, &typed->typed);
  text_add(&typed->output, answer.output);
  typed->ok = answer.ok && !typed->output.failed;
  typed->refused = answer.refused;
  typed->failed = answer.failed;
  typed->error_status = answer.ok ? session->scenario->error_status : (uint32_t)WIN32_SUCCESS;
  typed->column = answer.column;
  if (!typed->ok)
    snprintf(typed->error, sizeof typed->error, "%s", answer.ok ? "out of memory" : answer.error);
  return answer;
}

void session_read(struct session *session, const char *line, struct world_line *answer) {
  if (!session->failed) {
    world_line_read(session->scenario, line, answer);
    return;
  }
  *answer = (struct world_line){.ok = false};
  snprintf(answer->error, sizeof answer->error, "%.*s", (int)sizeof answer->error - 1,
           session->error);
}

void session_note_gap(struct session *session, const char *kind, const char *name) {
  gap_record_add(&session->scenario->gaps, kind, name, NULL, 1);
}

/* --- snapshots --- */

static struct snapshot *find(const struct session *session, const char *name) {
  struct snapshot *snapshot = session->snapshots;
  while (snapshot != NULL && strcmp(snapshot->name, name) != 0)
    snapshot = snapshot->next;
  return snapshot;
}

struct session_answer session_snapshot(struct session *session, const char *name) {
  assert(name != NULL);
  text_clear(&session->scenario->output);
  session->scenario->failed = false;
  if (session->failed)
    return broken(session);
  if (find(session, name) != NULL)
    return refuse(session, 0, "the snapshot '%s' already exists", name);
  struct snapshot *snapshot = calloc(1, sizeof *snapshot);
  char *copy = malloc(strlen(name) + 1);
  if (snapshot == NULL || copy == NULL || !note_passed_time(session) ||
      !transcript_copy(&snapshot->transcript, &session->transcript, session->transcript.count)) {
    free(snapshot);
    free(copy);
    return refuse(session, 0, "out of memory: there is no snapshot");
  }
  snapshot->name = strcpy(copy, name);
  snapshot->next = session->snapshots;
  session->snapshots = snapshot;
  return accept(session);
}

struct session_answer session_restore(struct session *session, const char *name) {
  struct transcript copy = {0};
  assert(name != NULL);
  if (session->failed)
    return broken(session);
  const struct snapshot *snapshot = find(session, name);
  if (snapshot == NULL && session->snapshots == NULL)
    return refuse(session, 0, "there is no snapshot '%s': no snapshot was saved yet", name);
  if (snapshot == NULL) {
    struct session_answer answer =
        refuse(session, 0, "there is no snapshot '%s'; the snapshots are", name);
    for (const struct snapshot *s = session->snapshots; s != NULL; s = s->next) {
      size_t used = strlen(session->error);
      snprintf(session->error + used, sizeof session->error - used, " '%s'", s->name);
    }
    return answer;
  }
  if (!note_passed_time(session) ||
      !transcript_copy(&copy, &snapshot->transcript, snapshot->transcript.count))
    return refuse(session, 0, "out of memory: nothing was restored");
  struct session_answer answer = go_to(session, &copy, &session->before_restore);
  session->just_restored = session->restored = answer.ok;
  return answer;
}

/* --- saving --- */

struct session_answer session_save(struct session *session, struct text *text) {
  if (session->base != NULL)
    return refuse(session, 0,
                  "the session started with the content of %s; only a session that started empty "
                  "can be saved as a scenario",
                  session->options.database);
  if (!note_passed_time(session))
    return refuse(session, 0, "out of memory: nothing was saved");
  if (session->transcript.count == 0)
    return refuse(session, 0, "there is nothing to save yet");
  transcript_save(&session->transcript, text);
  if (text->failed || text->used > SCENARIO_BYTES_MAX)
    return refuse(session, 0, "%s: nothing was saved",
                  text->failed ? "out of memory" : "a scenario has at most 16 MiB");
  return (struct session_answer){.ok = true, .output = ""};
}
