#include "sim/testing/library/library_cluster.h"
#include "model/quorum/quorum.h"
#include "model/state/status.h"
#include "sim/clusapi/notify_ports.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/course.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/testing/library/cluster_verdict.h"
#include "sim/testing/library/hosts_clock.h"
#include "sim/testing/library/library_await.h"
#include "sim/testing/library/library_exit.h"
#include "sim/testing/library/library_gaps.h"
#include "sim/testing/library/library_lock.h"
#include "sim/testing/library/library_opening.h"
#include "sim/testing/library/library_server.h"
#include "sim/testing/library/library_story.h"
#include "sim/testing/library/notify_events.h"
#include "sim/testing/library/port_listeners.h"
#include "sim/testing/library/slept_time.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/process_forks.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/text/environment.h"
#include "sim/training/labs/watched_lab.h"
#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { WAIT_SLICE_NS = 5000000, QUIET_NS = 5000000, IDLE_STEP = 1000000 /* microseconds */ };
enum { REAL_SPEED = 100, LIBRARY_HAS_ENDED = WIN32_RPC_S_SERVER_UNAVAILABLE };

static struct {
  uv_once_t once;
  struct library_choice choice; /* allocated; what library_choose() was given */
  bool chosen;                  /* or else the environment says it */
  struct library_opened cluster;
  uint32_t status;           /* why there is no cluster */
  uint32_t refusal;          /* why the last call could not be kept */
  bool unusable;             /* there is no lock either */
  bool orphan;               /* forked from the process whose database it is */
  uint64_t speed;            /* percent of the wall clock; 0: virtual */
  bool sleeps;               /* virtual time, and the time that the program slept */
  uint64_t call_cost;        /* microseconds of virtual time */
  uint64_t last_call;        /* when one ended, on the wall clock, nanoseconds */
  uint64_t records;          /* world_record_count() before the call could change anything */
  struct watched_line *jobs; /* those of the paused lines that have WATCH_JOB */
  unsigned paused_lines;     /* lines that use the world, but have released the lock */
  bool ended;                /* the process ends */
  uint64_t started;          /* on the wall clock, nanoseconds */
  uint64_t started_here;     /* the cluster's time then, microseconds */
  struct live_story *story;  /* NULL unless WSFCSIM_EXPLAIN asks for it */
  const struct clusapi_table *telling_table; /* NULL without a story */
} library = {.once = UV_ONCE_INIT};

static atomic_bool has_opened_database;
static _Thread_local unsigned own_paused_lines; /* this thread's share of library.paused_lines */

/* --- the beginning --- */

static bool fail(uint32_t status, const char *sentence) {
  library_say(sentence);
  library.status = status;
  return false;
}

/* slept, virtual, real, 10x.  False where it is none of them, and the clock is as it was. */
static bool set_clock(const char *clock) {
  char *end = NULL;
  uint64_t speed = 0;
  bool sleeps = strcmp(clock, "slept") == 0;
  if (strcmp(clock, "real") == 0) {
    speed = REAL_SPEED;
  } else if (!sleeps && strcmp(clock, "virtual") != 0) {
    unsigned long times = strtoul(clock, &end, 10);
    if (end == clock || strcmp(end, "x") != 0 || times == 0 || times > 100000)
      return false;
    speed = 100 * (uint64_t)times;
  }
  library.speed = speed;
  library.sleeps = sleeps;
  return true;
}

static bool read_clock(void) {
  const char *clock = environment_value("WSFCSIM_CLOCK"), *cost = environment_value("WSFCSIM_CALL");
  char *end = NULL;
  library.call_cost = 1000;
  if (cost != NULL) {
    unsigned long milliseconds = strtoul(cost, &end, 10);
    if (end == cost || *end != '\0' || milliseconds > 60000)
      return fail(WIN32_INVALID_PARAMETER, "WSFCSIM_CALL: expected milliseconds, 0 to 60000");
    library.call_cost = 1000 * (uint64_t)milliseconds;
  }
  return set_clock(clock == NULL ? "slept" : clock) ||
         fail(WIN32_INVALID_PARAMETER,
              "WSFCSIM_CLOCK: expected slept, virtual, real or 2x to 100000x");
}

static void start_clock(void) {
  library.started = uv_hrtime();
  library.started_here = world_now(library.cluster.world);
}

/* A test may ask later what has happened since now.  Without memory for that, it gets an error. */
static void begin_cluster(void) {
  if (!world_has_history(library.cluster.world))
    (void)world_line_begin_history(library.cluster.world, NULL);
  if (remote_clusapi_modules_flag() != 0) /* a single cmdlet may make a hundred calls */
    live_story_be_brief(library.story);
  live_story_begin(library.story, library.cluster.world, "the set-up",
                   watched_lab_hides_notes(library.cluster.lab));
  library_gaps_set_lab(library.cluster.lab != NULL);
  library_await_begin_cluster();
  cluster_verdict_begin(&library.cluster);
  if (library.cluster.database != NULL)
    has_opened_database = true;
  start_clock();
  listeners_reset();
  hosts_clock_begin(library.started / 1000, library.started_here, library.speed > REAL_SPEED);
}

static void open_cluster(void) {
  struct library_choice choice = library.chosen ? library.choice : library_choice_of_environment();
  library.refusal = WIN32_SUCCESS;
  library.status = library_open(&choice, &library.cluster);
  if (library.status != WIN32_SUCCESS)
    return;
  begin_cluster();
  if (!library.chosen)
    cluster_verdict_of_environment(&library.cluster);
}

static void close_cluster(void) {
  live_story_end(library.story);
  library.cluster.later = false;
  library_close(&library.cluster);
}

/* --- processes --- */

static void end_own_cluster(bool process_exits) {
  if (!process_exits && library.paused_lines == 0) {
    close_cluster();
    library.status = LIBRARY_HAS_ENDED;
    return;
  }
  live_story_end(library.story);
  if (library.cluster.world == NULL || library.cluster.database == NULL)
    return;
  world_close_database(library.cluster.world);
  library.status = LIBRARY_HAS_ENDED; /* a later change could not be stored */
}

/* Only a database is worth a long wait for another thread's call.  A process that was forked leaves
 * the database to the one that it came from. */
void library_end(bool process_exits) {
  if (!library_lock_at_end(has_opened_database ? 10 : 1))
    return;
  struct text failures = {.bytes = NULL};
  cluster_verdict_end(&library.cluster, &failures);
  if (!library.orphan)
    end_own_cluster(process_exits);
  library.ended = true;
  bool pumps = notify_events_pumps();
  library_unlock();
  library_gaps_of_lines(text_get(&failures));
  text_free(&failures);
  if (pumps)
    notify_events_join_pump();
}

static void wait_for_present_call(void) {
  if (library_lock())
    library_unlock();
}

/* It has a copy of everything: a cluster in memory is its own now, a database is not.  Of the
 * threads, it has only the one that has forked. */
static void in_forked(void) {
  library.orphan = library.orphan || library.cluster.database != NULL;
  cluster_verdict_forked(&library.cluster);
  library.paused_lines = own_paused_lines;
  library.jobs = NULL;
  library_lock_forked();
  library_await_forked();
  listeners_reset();
  notify_events_forked();
}

static void start(void) {
  static const struct fork_handlers fork_handlers = {wait_for_present_call, in_forked};
  if (!library_lock_create()) {
    library_say("out of memory");
    library.unusable = true;
    return;
  }
  process_forks_watch(FORK_LOCK_CLUSTER, &fork_handlers);
  notify_events_offer();
  if (library_story_is_wanted() && (library.story = live_story_new()) != NULL)
    library.telling_table = library_story_table(library.story);
  library.cluster.later = read_clock(); /* the first call opens it */
  library_exit_watch();
}

/* Returns 0 with the lock, or why it cannot be had. */
static uint32_t start_and_lock(void) {
  uv_once(&library.once, start);
  if (library.unusable)
    return WIN32_NOT_ENOUGH_MEMORY;
  return library_lock() ? WIN32_SUCCESS : WIN32_BUSY;
}

/* This waits for the turn of an `await`, which ends within seconds.  It cannot wait for a line that
 * has paused for a callback, because the callback may be the caller. */
static bool refuses_replacement(void) {
  while (library_await_holds_clock())
    library_lock_wait(LIBRARY_WAIT_FOR_EVER);
  if (library.paused_lines > 0)
    library_say("the cluster cannot be replaced while a command waits");
  return library.paused_lines > 0;
}

/* The cluster so far is over, with every handle to it. */
uint32_t library_start(const char *scenario) {
  uint32_t status = start_and_lock();
  if (status != WIN32_SUCCESS)
    return status;
  if (refuses_replacement()) {
    library_unlock();
    return WIN32_BUSY;
  }
  cluster_verdict_replace(&library.cluster);
  if (!library.orphan)
    close_cluster();
  library.orphan = false;
  library.status = library_open_text(scenario, &library.cluster);
  if (library.status == WIN32_SUCCESS)
    begin_cluster();
  status = library.status;
  library_unlock();
  return status;
}

/* --- another cluster --- */

/* The database of the cluster so far can be opened again only when it is closed. */
static bool is_open(const char *database) {
  return !library.orphan && database != NULL && library.cluster.database != NULL &&
         strcmp(library.cluster.database, database) == 0;
}

/* Takes the choice, or leaves everything as it is.  A database that was closed for it is opened
 * again by the next call. */
static uint32_t change_cluster(const struct library_choice *choice) {
  struct library_opened next;
  if (is_open(choice->database)) {
    close_cluster();
    library.cluster.later = true;
  }
  uint32_t status = library_open(choice, &next);
  if (status != WIN32_SUCCESS) {
    (void)simulated_clusapi_attach(library.cluster.world);
    return status;
  }
  cluster_verdict_replace(&library.cluster);
  if (!library.orphan) {
    library_close(&library.cluster);
    (void)simulated_clusapi_attach(next.world);
  }
  library_choice_free(&library.choice);
  library.choice = *choice;
  library.chosen = true;
  library.orphan = false;
  library.cluster = next;
  library.status = library.refusal = WIN32_SUCCESS;
  begin_cluster();
  return status;
}

uint32_t library_choose(const struct library_choice *choice, const char *clock) {
  struct library_choice own;
  if (!library_choice_copy(choice, &own))
    return WIN32_NOT_ENOUGH_MEMORY;
  uint32_t status = start_and_lock();
  if (status != WIN32_SUCCESS) {
    library_choice_free(&own);
    return status;
  }
  bool is_busy = refuses_replacement();
  uint64_t speed = library.speed;
  bool sleeps = library.sleeps;
  status = WIN32_INVALID_PARAMETER;
  if (is_busy)
    status = WIN32_BUSY;
  else if (clock != NULL && !set_clock(clock))
    library_say("the clock: expected slept, virtual, real or 2x to 100000x");
  else
    status = change_cluster(&own);
  if (status != WIN32_SUCCESS) {
    library.speed = speed;
    library.sleeps = sleeps;
    library_choice_free(&own);
  }
  library_unlock();
  return status;
}

/* --- what is said --- */

static void start_silently(void) {
  library_say_nothing();
  start();
}

void library_be_silent(void) {
  uv_once(&library.once, start_silently);
  if (start_and_lock() != WIN32_SUCCESS)
    return;
  library_say_nothing();
  library_unlock();
}

static void tell_with_lock(void (*tell)(const char *text), const char *text) {
  if (start_and_lock() != WIN32_SUCCESS)
    return;
  tell(text);
  library_unlock();
}

void library_tell(const char *sentence) {
  tell_with_lock(library_say, sentence);
}

void library_tell_of_mixed_handles(const char *function) {
  tell_with_lock(library_warn_of_mixed_handles, function);
}

void library_sentences(struct text *sentences, struct text *last) {
  if (start_and_lock() != WIN32_SUCCESS)
    return;
  text_add(last, library_said(sentences));
  library_unlock();
}

/* --- time --- */

uint64_t library_time(void) {
  return world_now(library.cluster.world);
}

/* At a high speed, the limit of an `await` would be over before the turn of the other threads. */
static uint64_t time_by_wall_clock(uint64_t wall) {
  uint64_t speed = library_await_holds_clock() ? REAL_SPEED : library.speed;
  return library.started_here + (wall / 1000 - library.started / 1000) * speed / 100;
}

/* A wait or a line also calls this first, so that its jump is not set off against earlier sleep. */
static void note_hosts_clock(uint64_t wall) {
  hosts_clock_note(wall / 1000, library.speed > 0 ? time_by_wall_clock(wall) : library_time());
}

void library_note_fast_clock(void) {
  if (!library_lock())
    return;
  if (library.speed > 0)
    note_hosts_clock(uv_hrtime());
  library_unlock();
}

/* A clock that is real, or a multiple of it, has gone on since the last call. */
static void keep_up(void) {
  (void)world_run(library.cluster.world, time_by_wall_clock(uv_hrtime()), NULL, NULL);
}

/* A call that waits comes here for each try, and must count the same sleep only once. */
static void catch_up_with_sleep(void) {
  uint64_t slept = slept_time();
  if (slept == 0)
    return;
  (void)world_run(library.cluster.world, world_now(library.cluster.world) + slept, NULL, NULL);
  slept_time_begin(uv_hrtime());
}

static void catch_up_with_wall_clock(void) {
  if (library.speed > 0)
    keep_up();
  else if (listeners_have_asked() &&
           listeners_follow(library.cluster.world, library.last_call, uv_hrtime()))
    slept_time_begin(uv_hrtime());
  else if (library.sleeps)
    catch_up_with_sleep();
}

/* Whether a call that waits makes the clock jump. */
static bool clock_jumps(void) {
  return library.speed == 0 && !library_await_holds_clock();
}

/* Whether listeners and the events of ports follow the wall clock, although other waits jump. */
static bool listening_takes_real_time(void) {
  return library.sleeps && !remote_clusapi_drives();
}

static bool thread_listens(void) {
  return listeners_include_this_thread() && listening_takes_real_time();
}

/* Why there is no cluster for a call.  What was wrong with a database may be over. */
static uint32_t refusal(void) {
  if (library.orphan) {
    char sentence[600];
    snprintf(sentence, sizeof sentence,
             "%s: the database belongs to the process that opened it, not to one forked from it",
             library.cluster.database);
    library_say(sentence);
    return WIN32_SHARING_VIOLATION;
  }
  if (library.cluster.later)
    open_cluster();
  return library.status;
}

/* Nothing is begun that could not be kept: taking it back costs far more than this look. */
static bool refuses_still(void) {
  if (library.refusal != WIN32_SUCCESS && world_takes_commits(library.cluster.world))
    library.refusal = WIN32_SUCCESS;
  return library.refusal != WIN32_SUCCESS;
}

static uint32_t enter(bool to_close) {
  uint32_t status = start_and_lock();
  if (status != WIN32_SUCCESS)
    return status;
  status = refusal();
  if (status == WIN32_SUCCESS && !to_close && refuses_still())
    status = library.refusal;
  if (status != WIN32_SUCCESS) {
    library_unlock();
    if (status == LIBRARY_HAS_ENDED)
      library_exit_delay_thread();
    return status;
  }
  simulated_clusapi_begin_call();
  catch_up_with_wall_clock();
  library.records = world_record_count(library.cluster.world);
  return WIN32_SUCCESS;
}

/* As with a server, a thread that polls can be cancelled in any call. */
uint32_t library_enter(void) {
  TEST_CANCEL();
  return enter(false);
}

uint32_t library_enter_to_close(void) {
  return enter(true);
}

void library_note_call(void) {
  library_await_note_user();
  if (world_history_is_unwatched(library.cluster.world) && remote_clusapi_modules_flag() == 0)
    world_history_set_unwatched(library.cluster.world, false);
}

/* What has happened is kept, or else it has not happened: why not. */
static uint32_t keep(void) {
  struct world *world = library.cluster.world;
  char error[512];
  error[0] = '\0'; /* clearing all of it would be a twentieth of a call */
  if (world_commit(world, error, sizeof error))
    return WIN32_SUCCESS;
  library.refusal = world_refusal(world);
  library_say(error);
  if (world_go_back(world, error, sizeof error)) {
    simulated_clusapi_take_back();
    return library.refusal;
  }
  library_say(error);
  if (library.paused_lines == 0) { /* otherwise the last of those lines gets here again */
    close_cluster();
    library.cluster.later = true;
  }
  return library.status = library.refusal;
}

static uint32_t commit_and_unlock(void) {
  struct world *world = library.cluster.world;
  int number = errno; /* the call's, for runtimes that read that */
  world_line_mark(world);
  if (library.story != NULL)
    live_story_catch_up(library.story);
  if (quorum_lacks_witness(world_cluster(world)))
    library_say(QUORUM_WITHOUT_WITNESS);
  struct text gaps = library.cluster.failed_lines;
  library.cluster.failed_lines = (struct text){.bytes = NULL};
  gap_lines_of_differences(world, &gaps);
  uint32_t status = library.status == LIBRARY_HAS_ENDED ? library.status : keep();
  errno = number;
  library.last_call = uv_hrtime();
  if (status == WIN32_SUCCESS)
    note_hosts_clock(library.last_call);
  if (library.sleeps)
    slept_time_begin(library.last_call);
  (void)simulated_clusapi_tell_events();
  bool may_fail_at_exit = cluster_verdict_needs_faults(&library.cluster);
  library_lock_wake();
  library_unlock();
  if (may_fail_at_exit)
    library_gaps_prepare_exit();
  if (gaps.used > 0) {
    library_gaps_of_lines(text_get(&gaps));
    text_free(&gaps);
  }
  if (status == LIBRARY_HAS_ENDED) /* while a line had paused */
    library_exit_delay_thread();
  return status;
}

uint32_t library_leave(void) {
  if (world_record_count(library.cluster.world) != library.records)
    listeners_note_change();
  if (clock_jumps())
    (void)world_run(library.cluster.world, library_time() + library.call_cost, NULL, NULL);
  return commit_and_unlock();
}

/* --- lines of the language --- */

enum { CALLBACK_PAUSE_MS = 10 };

struct watched_line {
  const struct line_watcher *watcher;
  char progress[SCENARIO_PROGRESS_SIZE];
  const char *why_stopped; /* NULL while the line goes on */
  uint64_t deadline;       /* of a job's wait */
  struct watched_line *next_job;
};

struct paused_line library_pause_line(void) {
  struct world *world = library.cluster.world;
  struct paused_line paused = {.standpoint = world_standpoint(world),
                               .place = world_history_pause_line(world)};
  world_look_from(world, CLUSTER_NONE);
  if (library_await_holds_clock())
    start_clock(); /* the line has made it jump */
  library.paused_lines++;
  own_paused_lines++;
  paused.status = commit_and_unlock();
  return paused;
}

uint32_t library_resume_line(struct paused_line paused) {
  library.paused_lines--;
  own_paused_lines--;
  uint32_t status = paused.status != WIN32_SUCCESS ? paused.status : library.status;
  if (library_await_holds_clock() && status == WIN32_SUCCESS)
    catch_up_with_wall_clock();
  simulated_clusapi_begin_call();
  world_look_from(library.cluster.world, paused.standpoint);
  world_history_resume_line(library.cluster.world, paused.place);
  return status;
}

static bool follows_wall_clock(const struct watched_line *line) {
  enum line_watch watch = line->watcher->watch;
  return library.speed > 0 && (watch == WATCH_CHANGES || watch == WATCH_EVERY_WAIT);
}

/* The callback and other threads may use the cluster meanwhile. */
static void call_back(struct watched_line *line) {
  bool rests = follows_wall_clock(line);
  if (line->watcher->watch == WATCH_EVERY_JUMP)
    start_clock(); /* the line has made it jump */
  struct paused_line paused = library_pause_line();
  if (paused.status == WIN32_SUCCESS &&
      !line->watcher->goes_on(line->watcher->context, line->progress))
    line->why_stopped = LINE_ABANDONED;
  if (rests)
    uv_sleep(CALLBACK_PAUSE_MS);
  (void)library_lock();
  uint32_t status = library_resume_line(paused);
  if (status != WIN32_SUCCESS)
    line->why_stopped = win32_status_sentence(status);
}

/* A job's wait can time out between two events. */
static uint64_t next_callback_time(const struct world *world) {
  uint64_t time = world_next_time(world);
  for (const struct watched_line *job = library.jobs; job != NULL; job = job->next_job)
    if (job->deadline > world_now(world) && job->deadline < time)
      time = job->deadline;
  return time;
}

static enum world_run wait_and_call_back(void *context, struct world *world, uint64_t deadline,
                                         world_condition *condition, void *condition_context) {
  struct watched_line *line = context;
  for (uint64_t until = 0; line->why_stopped == NULL;) {
    until = until < deadline ? until : deadline;
    until = until > world_now(world) ? until : world_now(world);
    enum world_run end = world_run(world, until, condition, condition_context);
    if (end != WORLD_TIME_UP || until >= deadline)
      return end;
    call_back(line);
    until = follows_wall_clock(line) ? time_by_wall_clock(uv_hrtime()) : next_callback_time(world);
  }
  world_keep_together(world, false);
  return WORLD_STOPPED;
}

static void pause_job(struct watched_line *line) {
  line->next_job = library.jobs;
  library.jobs = line;
  call_back(line);
  struct watched_line **link = &library.jobs;
  while (*link != line)
    link = &(*link)->next_job;
  *link = line->next_job;
}

static enum world_run wait_as_job(void *context, struct world *world, uint64_t deadline,
                                  world_condition *condition, void *condition_context) {
  struct watched_line *line = context;
  line->deadline = deadline;
  while (line->why_stopped == NULL) {
    if (condition != NULL && condition(world, condition_context))
      return WORLD_MET;
    if (world_now(world) >= deadline)
      return WORLD_TIME_UP;
    world_keep_together(world, false); /* the script's other commands must be committed */
    pause_job(line);
  }
  return WORLD_STOPPED;
}

/* Whatever it waited for has taken its time: a real clock goes on from there. */
void library_command(const char *text, const struct line_watcher *watcher,
                     struct world_line *answer) {
  struct watched_line line = {.watcher = watcher};
  bool is_job = watcher != NULL && watcher->watch == WATCH_JOB;
  const struct scenario_host host = {.context = &line,
                                     .wait = is_job ? wait_as_job : wait_and_call_back,
                                     .progress = line.progress,
                                     .is_local = true};
  bool is_watched = watcher != NULL &&
                    (watcher->watch != WATCH_CHANGES || scenario_line_effect(text) == LINE_CHANGES);
  struct library_await await;
  uint64_t records = library.records;
  library_await_note_user();
  note_hosts_clock(uv_hrtime());
  const struct scenario_host *await_host = library_await_host(&await, text);
  if (remote_clusapi_modules_flag() == 0)
    course_note_line(library.cluster.world, text);
  bool is_told = live_story_before_line(library.story, text);
  watched_lab_line(library.cluster.lab, library.cluster.world, text,
                   is_watched ? &host : await_host, answer);
  if (library.cluster.lab == NULL && !library_gaps_is_at_prompt())
    world_line_require_proof(answer);
  if (await.status != WIN32_SUCCESS)
    line.why_stopped = win32_status_sentence(await.status);
  if (line.why_stopped != NULL)
    (void)snprintf(answer->error, sizeof answer->error, "%s", line.why_stopped);
  else if (!answer->ok)
    simulated_clusapi_take_back();
  live_story_after_line(library.story, text, is_told, answer);
  library.records = world_record_count(library.cluster.world);
  if (library.records != records && answer->ok && scenario_line_effect(text) == LINE_CHANGES)
    listeners_note_change();
  start_clock();
}

/* --- time while nobody calls --- */

static bool something_waits(const struct world *world, void *context) {
  (void)world;
  (void)context;
  return simulated_clusapi_tell_events();
}

/* Nothing shows whether the program waits for an event, so the clock follows the wall clock.  If it
 * must jump instead, a program that has made no call for a while counts as waiting. */
static void pass_time(void) {
  uint64_t wall = uv_hrtime();
  if (library.speed > 0) {
    keep_up();
  } else if (listening_takes_real_time()) {
    listeners_ask_for_time(wall);
    catch_up_with_wall_clock();
  } else if (wall - library.last_call >= QUIET_NS && clock_jumps() &&
             !simulated_clusapi_tell_events()) {
    note_hosts_clock(wall);
    (void)world_run(library.cluster.world, library_time() + IDLE_STEP, something_waits, NULL);
    note_hosts_clock(wall);
  }
  if (world_refusal(library.cluster.world) != WIN32_SUCCESS)
    (void)keep();
  live_story_catch_up(library.story);
  (void)simulated_clusapi_tell_events();
  library_lock_wake();
}

bool library_idle(void) {
  (void)library_lock();
  bool goes_on = !library.ended;
  if (goes_on && library.status == WIN32_SUCCESS && library.cluster.world != NULL)
    pass_time();
  library_unlock();
  return goes_on;
}

const struct clusapi_table *library_table(void) {
  return library.telling_table != NULL ? library.telling_table : simulated_clusapi_table();
}

void library_tell_stopped_call(const char *function, uint32_t code, uint32_t status,
                               const char *why) {
  if (!library_story_is_wanted() || library_server_table() != NULL)
    return;
  if (start_and_lock() != WIN32_SUCCESS)
    return;
  live_story_stopped_call(library.story, function, code, status, why);
  library_unlock();
}

/* --- waiting --- */

struct library_wait library_wait_begin(uint32_t milliseconds) {
  return (struct library_wait){.milliseconds = milliseconds, .began = uv_hrtime()};
}

uint32_t library_wait_slice(struct library_wait *wait) {
  library_await_note_user();
  if (wait->deadline == 0)
    wait->deadline = library_time() + UINT64_C(1000) * wait->milliseconds;
  uint64_t wall = uv_hrtime();
  note_hosts_clock(wall);
  if (!thread_listens())
    return clock_jumps() ? wait->milliseconds : 0;
  if (wait->milliseconds > 0)
    listeners_ask_for_time(wall);
  return 0;
}

/* Virtual: time went on as far as anything was to happen; only another thread can bring more. Real:
 * a little later, as long as the time-out allows. */
bool library_wait_again(const struct library_wait *wait, uint32_t *status) {
  bool for_ever = wait->milliseconds == INFINITE;
  bool waits = *status == WAIT_TIMEOUT && world_refusal(library.cluster.world) == WIN32_SUCCESS;
  bool again = waits && for_ever;
  bool listens = thread_listens(), jumps = !listens && clock_jumps();
  if (listens && waits && !for_ever) {
    again = library_time() < wait->deadline;
  } else if (!jumps && waits && !for_ever) {
    uint64_t speed = library.speed > 0 ? library.speed : REAL_SPEED;
    again = (uv_hrtime() - wait->began) / 1000000 * speed / 100 < wait->milliseconds;
  }
  if (again) {
    library_lock_wait_or_cancel(jumps ? LIBRARY_WAIT_FOR_EVER : WAIT_SLICE_NS);
    library_unlock();
    return true;
  }
  if (library.story != NULL)
    library_story_end_wait();
  library.records = world_record_count(library.cluster.world); /* waiting is no change */
  uint32_t refused = library_leave();
  if (refused != WIN32_SUCCESS)
    *status = refused;
  return false;
}

bool library_jump_to_event(HANDLE event, uint32_t milliseconds) {
  if (library_enter() != WIN32_SUCCESS)
    return false;
  struct notify_port *port = clusapi_port_of_event(event);
  if (port != NULL)
    library_await_note_user();
  if (port != NULL && clock_jumps() && !thread_listens()) {
    note_hosts_clock(uv_hrtime());
    notify_events_jump(library.cluster.world, port, milliseconds);
  }
  (void)commit_and_unlock();
  return port != NULL;
}
