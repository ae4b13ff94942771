#include "tools/command/rehearse/rehearsal_stage.h"

#ifndef _WIN32
#include "model/storage/pool_repair.h"
#include "sim/requests/missing_vm.h"
#include "sim/scenario/gap_summary.h"
#include "sim/testing/rehearsal/rehearsal_hosts.h"
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include "sim/testing/rehearsal/rehearsal_polling.h"
#include "sim/testing/rehearsal/rehearsal_steps.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_folders.h"
#include "tools/command/rehearse/rehearsal_evidence.h"
#include "tools/command/rehearse/rehearsal_litter.h"
#include "tools/command/rehearse/rehearsal_real_time.h"
#include "tools/command/rehearse/rehearsal_tasks.h"
#include "tools/command/rehearse/rehearsal_worker.h"
#include "tools/command/rehearse/rehearsed_process.h"
#include "tools/command/rehearse/run_stopwatch.h"
#include "tools/command/serve/listeners.h"
#include "tools/command/serve/serve_loop.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* All times are microseconds. */
#define ONE_SECOND UINT64_C(1000000)
#define ONE_MINUTE (60 * ONE_SECOND)
#define WAIT_LIMIT (60 * ONE_MINUTE * REHEARSAL_WAIT_HOURS)

/* A client that sleeps in real time, as Ansible does, cannot move the clock. When the clock has
 * stood for a while, each real second therefore lets NUDGE pass. That begins at once while a host
 * restarts. Otherwise it begins late, or it would finish a drain that the client forgot to await.
 */
#define NUDGE           (20 * ONE_SECOND)
#define NUDGE_AT_LATEST (30 * ONE_SECOND)

/* A program that passes its standard input on is told from a prompt by its next call. */
#define PROMPT_SILENCE (5 * ONE_SECOND)

/* After the command, so much time passes beyond each shutdown, up to SETTLING_ROUNDS times. */
#define SETTLING_TIME (10 * ONE_MINUTE)

enum { SETTLING_ROUNDS = 1000, LOOK_MILLISECONDS = 200 };

struct stage {
  const struct rehearsal_order *order;
  const struct rehearsal_judge *healthy;
  struct rehearsal_outcome *outcome;
  struct server *server;
  struct host_folders host_folders;
  struct rehearsed_process process;
  struct rehearsal_tasks tasks;
  size_t jobs;         /* of a script that sleeps */
  uint64_t jobs_until; /* on the stopwatch */
  struct polling polling;
  struct real_time real_time;
  uint64_t polls_since; /* the simulated time of the change before that */
  bool is_watched, has_called, has_ended;
  uint64_t client; /* that made the last request */
  struct run_stopwatch stopwatch;
  uint64_t started, last_call, read_input, awaits_clock_since; /* on the stopwatch */
  uint64_t last_nudge, clock_stands_since;                     /* on the wall clock */
  uint64_t standing_clock; /* the simulated time at which it stands */
};

/* --- for the server --- */

static uint64_t real_time(void *context) {
  (void)context;
  return uv_hrtime() / 1000;
}

static uint64_t stopwatch_time(const struct stage *stage) {
  return run_stopwatch_read(&stage->stopwatch);
}

static const char *stage_host_folder(void *context) {
  struct stage *stage = context;
  return host_folders_get(&stage->host_folders);
}

static void begin_judging(void *context, struct world *world) {
  struct stage *stage = context;
  stage->is_watched = rehearsal_judge_begin(&stage->outcome->judge, world, stage->healthy);
}

/* Time passes only while the script, each of its jobs and each task wait. */
static struct task_counts count_waiters(struct stage *stage) {
  struct task_counts tasks = rehearsal_tasks_watch(&stage->tasks);
  if (stage->jobs > 0 && stopwatch_time(stage) >= stage->jobs_until)
    stage->jobs = 0;
  server_require_waits(stage->server, stage->process.runs + stage->jobs + tasks.running);
  return tasks;
}

static void serve_polling(struct stage *stage, const char *line) {
  static const char sleep[] = "advance ";
  const struct rehearsal_judge *judge = &stage->outcome->judge;
  const struct cluster *cluster = world_view(judge->world, 0);
  if (strncmp(line, sleep, strlen(sleep)) == 0 || stage->polls_since != judge->last_change)
    stage->polling = (struct polling){0};
  stage->polls_since = judge->last_change;
  if (count_waiters(stage).working > (judge->hears_task ? 1 : 0) || stage->real_time.is_only_clock)
    return;
  uint64_t step = polling_hear(&stage->polling, line,
                               cluster->count[OBJECT_NODE] + cluster->count[OBJECT_RESOURCE]);
  if (step > 0 && world_now(judge->world) < judge->last_change + WAIT_LIMIT)
    server_advance(stage->server, step);
}

/* What the script misses after a finding cannot have caused it. */
static void count_causes(struct stage *stage) {
  struct rehearsal_outcome *outcome = stage->outcome;
  if (outcome->judge.finding.used > 0)
    return;
  outcome->gaps_before_finding = server_gaps(stage->server)->count;
  for (enum script_fact fact = 0; fact < FACT_COUNT; fact++)
    outcome->precedes_finding[fact] = script_facts_first(&outcome->facts, fact) != NULL;
}

/* The jobs count for a while after a sleep.  Otherwise, on a busy computer, a job's wait would move
 * the clock before the script's next sleep begins. */
static void hear_of_jobs(struct stage *stage, const char *jobs) {
  bool is_awake = strcmp(jobs, "awake") == 0;
  stage->jobs_until = is_awake ? stopwatch_time(stage) + UINT64_C(2) * ONE_SECOND : UINT64_MAX;
  if (!is_awake)
    stage->jobs = strtoul(jobs, NULL, 10);
}

static void hear_client(void *context, uint64_t client, const char *line) {
  struct stage *stage = context;
  char *place = stage->outcome->judge.place;
  const char *path = script_fact_text(line, "at"), *jobs = script_fact_text(line, "jobs");
  const char *resume = script_fact_text(line, "resumes");
  const char *unknown = script_fact_text(line, "not-found");
  const char *open_job = script_fact_text(line, "open-job");
  script_facts_hear(&stage->outcome->facts, line);
  if (unknown != NULL && !rehearsal_allows_gap("command", unknown))
    script_facts_add(&stage->outcome->facts, FACT_UNEXCUSED, unknown);
  count_causes(stage);
  stage->outcome->judge.hears_task = rehearsal_tasks_have_client(&stage->tasks, client);
  if (jobs != NULL)
    hear_of_jobs(stage, jobs);
  real_time_hear(&stage->real_time, client, line);
  if (server_generation(stage->server) == 0) {
    real_time_count_call(&stage->real_time, &stage->outcome->judge, real_time(NULL));
    real_time_update(&stage->real_time, stage->server, &stage->outcome->judge, real_time(NULL));
    serve_polling(stage, line);
  }
  if (resume != NULL)
    rehearsal_judge_expect_resume(&stage->outcome->judge, path_base_name(resume));
  if (path != NULL)
    snprintf(place, REHEARSAL_PLACE_SIZE, "%s", path_base_name(path));
  else if (client != stage->client)
    place[0] = '\0';
  if (server_generation(stage->server) == 0)
    rehearsal_hosts_hear_line(&stage->outcome->judge, line);
  if (open_job != NULL && !stage->outcome->judge.hears_task)
    rehearsal_steps_hear_job(&stage->outcome->judge, open_job);
  if (stage->read_input != 0 && stage->process.runs && !stage->has_ended)
    rehearsed_process_forget_read(&stage->process);
  stage->read_input = 0;
  stage->client = client;
  stage->has_called = true;
  stage->last_call = stopwatch_time(stage);
}

static bool answer_client(void *context, uint64_t client, const char *line, struct text *output) {
  struct stage *stage = context;
  const char *host = script_fact_text(line, "is-installing");
  if (host == NULL || server_generation(stage->server) != 0)
    return rehearsal_tasks_answer(&stage->tasks, client, line, output);
  const struct rehearsal_judge *judge = &stage->outcome->judge;
  uint32_t node = cluster_find(world_view(judge->world, 0), OBJECT_NODE, host);
  text_add(output, rehearsal_hosts_is_installing(judge, node) ? "yes" : "no");
  return true;
}

static uint64_t waiting_ends(const struct stage *stage) {
  return stage->outcome->judge.last_change + WAIT_LIMIT;
}

/* The server asks before each step, so a task ends in the instant in which its host goes off. */
static uint64_t limit_of_jump(void *context) {
  struct stage *stage = context;
  return stage->has_ended || count_waiters(stage).ending > 0 ? 0 : waiting_ends(stage);
}

/* --- while the command runs --- */

static void nudge_clock(struct stage *stage, uint64_t now) {
  const struct rehearsal_judge *judge = &stage->outcome->judge;
  uint64_t clock = world_now(judge->world);
  /* Neither the millisecond of each call nor the wall clock counts as driving the clock. */
  uint64_t undriven = ONE_SECOND + (stage->real_time.follows ? now - stage->clock_stands_since : 0);
  if (count_waiters(stage).working > 0 || !stage->has_called || stage->real_time.is_only_clock ||
      clock >= stage->standing_clock + undriven || judge->last_change > stage->standing_clock) {
    stage->standing_clock = clock;
    stage->clock_stands_since = now;
    stage->awaits_clock_since = stopwatch_time(stage);
  }
  bool is_alone = stage->jobs == 0 && stage->tasks.newest == NULL;
  uint64_t patience =
      rehearsal_judge_sees_restart(judge) && is_alone ? ONE_SECOND : NUDGE_AT_LATEST;
  if (stopwatch_time(stage) - stage->awaits_clock_since < patience ||
      now - stage->last_nudge < ONE_SECOND)
    return;
  server_advance(stage->server, NUDGE);
  stage->standing_clock = world_now(judge->world);
  stage->last_nudge = now;
}

/* Returns false if the run goes on. */
static bool find_ending(struct stage *stage, enum rehearsal_ending *ending) {
  uint64_t now = stopwatch_time(stage);
  uint64_t silence = now - stage->last_call;
  if (stage->read_input == 0 && rehearsed_process_has_read(&stage->process))
    stage->read_input = now;
  if (server_generation(stage->server) != 0)
    *ending = ENDING_REPLACED_CLUSTER;
  else if (!stage->process.runs && count_waiters(stage).running == 0)
    *ending = ENDING_EXITED;
  else if (stage->read_input != 0 &&
           (now - stage->read_input >= PROMPT_SILENCE ||
            script_facts_first(&stage->outcome->facts, FACT_ASKS) != NULL))
    *ending = ENDING_ASKS;
  else if (world_now(stage->outcome->judge.world) >= waiting_ends(stage))
    *ending = ENDING_WAITS;
  else if (real_time_is_up(&stage->real_time, stage->server, stage->process.child.pid,
                           real_time(NULL), silence))
    *ending = ENDING_POLLS;
  else if (silence >= REHEARSAL_SILENT_MINUTES * ONE_MINUTE &&
           !(stage->real_time.follows && rehearsal_moves_are_under_way(&stage->outcome->judge)))
    *ending = ENDING_SILENT;
  else if (now - stage->started >= stage->order->time_limit)
    *ending = ENDING_TOO_LONG;
  else
    return false;
  return true;
}

/* Simulated hours prove nothing about a command that may count real ones. */
static bool has_no_time_limit(const struct stage *stage) {
  if (real_time_has_script(&stage->real_time, stage->server))
    return script_facts_first(&stage->outcome->facts, FACT_REAL_CLOCK) == NULL;
  return server_has_endless_wait(stage->server);
}

static void wake_loop(uv_timer_t *timer) {
  run_stopwatch_look(timer->data);
  uv_stop(timer->loop);
}

static enum rehearsal_ending serve_command_to_end(struct stage *stage, struct serve_loop *serving) {
  enum rehearsal_ending ending = ENDING_EXITED;
  run_stopwatch_look(&stage->stopwatch);
  stage->started = stage->last_call = stopwatch_time(stage);
  while (!find_ending(stage, &ending)) {
    real_time_update(&stage->real_time, stage->server, &stage->outcome->judge, real_time(NULL));
    nudge_clock(stage, real_time(NULL));
    serve_loop_take_turn(serving);
    if (serving->over || rehearsal_worker_is_orphan())
      return ENDING_INTERRUPTED;
    if (server_failure(stage->server) != NULL) {
      (void)complain("rehearse: %s", server_failure(stage->server));
      return ENDING_BROKEN;
    }
  }
  if (ending == ENDING_WAITS && has_no_time_limit(stage))
    rehearsal_moves_judge_wait(&stage->outcome->judge);
  return ending;
}

/* --- the whole run --- */

/* What the command has set in motion, such as `shutdown /r /t 60`, is its doing too. */
static void conclude_run(struct stage *stage) {
  struct rehearsal_outcome *outcome = stage->outcome;
  bool was_shutting_down = true;
  outcome->exit_code = stage->process.exit_code;
  outcome->signal = stage->process.signal;
  if (outcome->ending >= ENDING_REPLACED_CLUSTER)
    return;
  count_causes(stage);
  outcome->is_repairing = pool_repair_is_running(world_view(outcome->judge.world, 0));
  rehearsal_judge_end(&outcome->judge, outcome->ending != ENDING_EXITED ? COMMAND_CUT_SHORT
                                       : outcome->exit_code == 0        ? COMMAND_SUCCEEDED
                                                                        : COMMAND_FAILED);
  for (int round = 0; was_shutting_down && round < SETTLING_ROUNDS; round++) {
    was_shutting_down = rehearsal_judge_sees_shutdown(&outcome->judge);
    server_advance(stage->server, SETTLING_TIME);
  }
  rehearsal_judge_conclude(&outcome->judge);
  outcome->has_failed_move = stage->healthy != NULL && rehearsal_moves_met_fault(&outcome->judge);
}

static bool announce_server(struct listeners *listeners) {
  char error[LISTENER_ERROR_SIZE] = "out of memory";
  if (listeners_open_local(listeners, NULL, error) &&
      uv_os_setenv("WSFCSIM_SERVER", listeners->path) == 0 &&
      uv_os_setenv(GAP_SERVER_VARIABLE, listeners->path) == 0)
    return true;
  (void)complain("rehearse: %s", error);
  return false;
}

static bool prepare_sandbox(struct stage *stage) {
  const struct rehearsal_order *order = stage->order;
  if (order->sandbox == NULL)
    return true;
  const char *const shared[] = {host_folders_get(&stage->host_folders), order->clock_files[0],
                                order->clock_files[1], NULL};
  return script_sandbox_begin_run(order->sandbox, shared);
}

static void serve_run(struct stage *stage) {
  struct serve_loop serving = {.loop = uv_default_loop(), .server = stage->server};
  struct listeners listeners = {.loop = serving.loop,
                                .server = stage->server,
                                .token = "",
                                .connection_limit = serve_open_files_limit() / 2};
  char **command = stage->order->command;
  struct script_sandbox *sandbox = stage->order->sandbox;
  uv_timer_t look = {.data = &stage->stopwatch};
  serve_loop_begin(&serving);
  rehearsal_worker_defer_signals(false);
  if (sandbox == NULL)
    rehearsal_litter_begin(&stage->host_folders);
  (void)uv_timer_init(serving.loop, &look);
  (void)uv_timer_start(&look, wake_loop, LOOK_MILLISECONDS, LOOK_MILLISECONDS);
  bool listens = announce_server(&listeners) && prepare_sandbox(stage);
  int failure =
      listens ? rehearsed_process_start(&stage->process, serving.loop, sandbox, command) : 0;
  if (failure != 0)
    (void)complain("rehearse: %s cannot be started: %s", command[0], uv_strerror(failure));
  else if (listens)
    stage->outcome->ending = serve_command_to_end(stage, &serving);
  stage->has_ended = true;
  rehearsal_worker_defer_signals(true);
  rehearsal_litter_note_processes();
  rehearsed_process_complete_tail(&stage->process);
  listeners_close(&listeners); /* what a command does while it is being ended does not count */
  rehearsal_tasks_end(&stage->tasks);
  conclude_run(stage);
  if (listens)
    rehearsed_process_end(&stage->process, serving.loop);
  rehearsal_litter_remove(&stage->host_folders);
  script_sandbox_end_run(sandbox, false, stage->healthy == NULL ? &stage->outcome->changes : NULL);
  if (serving.over)
    stage->outcome->ending = ENDING_INTERRUPTED;
  server_finish(stage->server);
  uv_close((uv_handle_t *)&look, NULL);
  serve_loop_end(&serving);
}

void rehearsal_add_gaps(const struct gap_record *from, struct gap_record *to) {
  struct text lines = {0};
  gap_record_write(from, &lines);
  gap_record_read(to, text_get(&lines));
  to->unlisted += lines.failed;
  text_free(&lines);
}

static bool has_command_gap(const struct gap_record *gaps, const char *name) {
  for (size_t i = 0; i < gaps->count; i++)
    if (strcmp(gaps->gaps[i].kind, "command") == 0 && object_name_is(gaps->gaps[i].name, name))
      return true;
  return false;
}

/* The modules take an unknown command such as Get-ClusterHealth for a mistake, and record no gap.
 * But it may be the user's own, from a file that only the real hosts have. So may a task's script.
 */
static void add_missing_code(const struct script_facts *facts, struct gap_record *gaps) {
  const char *task = script_facts_first(facts, FACT_UNSTARTED_TASK);
  for (const char *name = NULL;
       (name = string_list_next(&facts->lists[FACT_NOT_FOUND], name)) != NULL;)
    if (!has_command_gap(gaps, name))
      gap_record_add(gaps, "command", name, NULL, 1);
  if (task != NULL)
    gap_record_add(gaps, "behaviour", REHEARSAL_TASK_GAP, task, 1);
}

/* The summary has all gaps, but a verdict sees only those that the user has not accepted. */
static void collect_gaps(struct stage *stage) {
  struct rehearsal_outcome *outcome = stage->outcome;
  const struct rehearsal_judge *judge = &outcome->judge;
  struct gap_record *gaps = &outcome->gaps;
  size_t before_finding = outcome->gaps_before_finding, kept = 0;
  rehearsal_add_gaps(server_gaps(stage->server), gaps);
  if (judge->survival.node != CLUSTER_NONE)
    gap_record_add(gaps, "behaviour", REHEARSAL_SURVIVAL_GAP, judge->survival.place, 1);
  if (judge->overtaken_job.name[0] != '\0')
    gap_record_add(gaps, "behaviour", REHEARSAL_JOB_GAP, judge->overtaken_job.place, 1);
  add_missing_code(&outcome->facts, gaps);
  rehearsal_add_gaps(gaps, stage->order->gaps);
  for (size_t i = 0; i < gaps->count; i++)
    if (!rehearsal_allows_gap(gaps->gaps[i].kind, gaps->gaps[i].name))
      gaps->gaps[kept++] = gaps->gaps[i];
    else if (i < before_finding)
      outcome->gaps_before_finding--;
  gaps->count = kept;
}

void rehearsal_stage_run(const struct rehearsal_order *order, const struct world *world,
                         const struct rehearsal_judge *healthy, struct rehearsal_outcome *outcome) {
  struct stage stage = {.order = order,
                        .healthy = healthy,
                        .outcome = outcome,
                        .real_time.is_off = strcmp(order->command[0], "pwsh") == 0,
                        .real_time.healthy = order->healthy_clock,
                        .process.shows_output = order->shows_output};
  struct remote_answer answer = {0};
  struct server_options options = {.world = world,
                                   .context = &stage,
                                   .wall_time = real_time,
                                   .host_folder = stage_host_folder,
                                   .watch = begin_judging,
                                   .hear = hear_client,
                                   .answer = answer_client,
                                   .jump_limit = limit_of_jump};
  *outcome = (struct rehearsal_outcome){.ending = ENDING_BROKEN};
  (void)server_clock_parse("virtual", &options.clock);
  stage.server = server_open(&options, &answer);
  if (stage.server == NULL || !stage.is_watched) {
    (void)complain("rehearse: %s", stage.server == NULL ? answer.line.error : "out of memory");
  } else {
    stage.tasks = (struct rehearsal_tasks){.server = stage.server,
                                           .sandbox = order->sandbox,
                                           .facts = &outcome->facts,
                                           .shows_output = order->shows_output};
    request_missing_vm[0] = '\0';
    serve_run(&stage);
    if (request_missing_vm[0] != '\0')
      script_facts_add(&outcome->facts, FACT_NO_VM, request_missing_vm);
    collect_gaps(&stage);
  }
  script_output_add_plain(&outcome->tail, text_get(&stage.process.tail));
  text_free(&stage.process.tail);
  run_stopwatch_free(&stage.stopwatch);
  outcome->judge.world = NULL;
  outcome->clock = stage.real_time;
  server_close(stage.server);
  host_folders_remove(&stage.host_folders);
  remote_answer_free(&answer);
}

void rehearsal_outcome_free(struct rehearsal_outcome *outcome) {
  rehearsal_judge_free(&outcome->judge);
  text_free(&outcome->tail);
  change_summary_free(&outcome->changes);
  script_facts_free(&outcome->facts);
  gap_record_clear(&outcome->gaps);
}
#endif
