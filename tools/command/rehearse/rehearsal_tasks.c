#include "tools/command/rehearse/rehearsal_tasks.h"

#ifndef _WIN32
#include "sim/requests/world_hardware.h"
#include "tools/command/rehearse/rehearsal_litter.h"
#include "tools/command/remote/cmd_syntax.h"
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

/* SCHED_S_TASK_RUNNING, SCHED_S_TASK_TERMINATED and ERROR_SUCCESS_REBOOT_REQUIRED */
enum { TASK_IS_RUNNING = 0x41301, TASK_WAS_TERMINATED = 0x41306, TASK_NEEDS_RESTART = 3010 };

/* Each takes about 100 MB, and a task can start others. */
enum { RUNNING_TASKS_MAX = NODES_MAX };

enum task_word { WORD_ID, WORD_HOST, WORD_DRIVES, WORD_FOLDER, WORD_PLACE, WORD_ARGUMENTS };

/* It takes the words of a task. Nobody answers a task's questions on Windows either. */
static const char task_launcher[] =
    "export WSFCSIM_REHEARSAL_TASK=\"$1\" WSFCSIM_NODE=\"$2\" WSFCSIM_DRIVES=\"$3\" "
    "WSFCSIM_REHEARSAL_TASK_PLACE=\"$5\"; "
    "unset WSFCSIM_REHEARSAL_YES WSFCSIM_REHEARSAL_ANSWERS WSFCSIM_SESSION_DRIVES; "
    "cd \"$4\" && shift 5 && exec powershell -NoProfile -NonInteractive \"$@\"";

struct rehearsal_task {
  uv_process_t child; /* first, so that callbacks find the task */
  struct rehearsal_task *older;
  struct string_list words;
  struct script_facts *facts;
  uint32_t node, result;
  uint64_t booted_at; /* its host, when the task was started */
  uint64_t client;    /* 0 until PowerShell has connected */
  bool runs, is_killed;
};

/* Returns "" if the line was too short. */
static const char *task_word(const struct rehearsal_task *task, enum task_word word) {
  const char *text = string_list_next(&task->words, NULL);
  for (enum task_word i = 0; text != NULL && i < word; i++)
    text = string_list_next(&task->words, text);
  return text != NULL ? text : "";
}

/* --- its process --- */

static void note_task_exit(uv_process_t *child, int64_t status, int number) {
  struct rehearsal_task *task = (struct rehearsal_task *)child;
  struct text sentence = {0};
  task->runs = false;
  if (task->is_killed || number != 0)
    task->result = TASK_WAS_TERMINATED;
  else if ((uint8_t)task->result != status) /* the task has not told all 32 bits */
    task->result = (uint32_t)status;
  if (task->is_killed || task->result == 0 || task->result == TASK_NEEDS_RESTART)
    return;
  text_format(&sentence, "A task (%s) ", task_word(task, WORD_PLACE));
  if (task->client == 0) {
    text_add(&sentence, "did not start. Its script or folder may not exist on the simulated host.");
    script_facts_add(task->facts, FACT_UNSTARTED_TASK, task_word(task, WORD_PLACE));
  } else {
    text_format(&sentence, "ended with the exit code %u.", task->result);
  }
  script_facts_add(task->facts, FACT_TASK_PROBLEM, text_get(&sentence));
  text_free(&sentence);
}

static bool spawn_task(const struct rehearsal_tasks *tasks, struct rehearsal_task *task) {
  static const char *const shell[] = {"/bin/sh", "-c", task_launcher, "task", NULL};
  struct string_list command = {0};
  script_sandbox_wrap(tasks->sandbox, SANDBOX_SILENT, (char *const *)shell, &command);
  text_add_n(&command.items, text_get(&task->words.items), task->words.items.used);
  char **vector = string_list_vector(&command);
  const uv_stdio_container_t output = {tasks->shows_output ? UV_INHERIT_FD : UV_IGNORE, {.fd = 1}};
  uv_stdio_container_t streams[] = {{.flags = UV_IGNORE}, output, output};
  const uv_process_options_t options = {.exit_cb = note_task_exit,
                                        .file = text_get(&command.items),
                                        .args = vector,
                                        .flags = UV_PROCESS_DETACHED,
                                        .stdio_count = 3,
                                        .stdio = streams};
  bool ok = vector != NULL && uv_spawn(uv_default_loop(), &task->child, &options) == 0;
  free(vector);
  string_list_free(&command);
  return ok;
}

static void start_task(struct rehearsal_tasks *tasks, const char *line) {
  const struct world *world = server_world(tasks->server);
  struct rehearsal_task *task = calloc(1, sizeof *task);
  if (task == NULL) {
    script_facts_add(tasks->facts, FACT_TASK_PROBLEM, "A task did not start: out of memory.");
    script_facts_add(tasks->facts, FACT_UNSTARTED_TASK, "");
    return;
  }
  cmd_split_arguments(line, CMD_QUOTES_OF_C, &task->words);
  task->facts = tasks->facts;
  task->node = cluster_find(world_cluster(world), OBJECT_NODE, task_word(task, WORD_HOST));
  task->runs = task->node != CLUSTER_NONE && task_word(task, WORD_ARGUMENTS)[0] != '\0' &&
               rehearsal_tasks_watch(tasks).running < RUNNING_TASKS_MAX && spawn_task(tasks, task);
  if (task->runs)
    task->booted_at = world_host_booted_at(world, task->node);
  else
    note_task_exit(&task->child, 1, 0);
  task->older = tasks->newest;
  tasks->newest = task;
}

static void kill_task(struct rehearsal_task *task) {
  if (!task->runs || task->is_killed)
    return;
  assert(task->child.pid > 1);
  rehearsal_litter_note_processes();
  (void)kill(-task->child.pid, SIGKILL);
  task->is_killed = true;
}

/* --- all tasks --- */

static bool names_task(const char *line, const char *word, const struct rehearsal_task *task) {
  const char *id = script_fact_text(line, word);
  return id != NULL && strcmp(id, task_word(task, WORD_ID)) == 0;
}

bool rehearsal_tasks_answer(struct rehearsal_tasks *tasks, uint64_t client, const char *line,
                            struct text *answer) {
  const char *start = script_fact_text(line, "task-start");
  const char *code = script_fact_text(line, "task-exits");
  if (strncmp(line, "#task-", strlen("#task-")) != 0)
    return false;
  if (start != NULL)
    start_task(tasks, start);
  for (struct rehearsal_task *task = tasks->newest; task != NULL; task = task->older)
    if (names_task(line, "task-stop", task))
      kill_task(task);
    else if (names_task(line, "task-result", task))
      text_format(answer, "%u", task->runs ? (uint32_t)TASK_IS_RUNNING : task->result);
    else if (names_task(line, "task-begins", task))
      task->client = client;
    else if (code != NULL && task->client == client)
      task->result = (uint32_t)strtoul(code, NULL, 10);
  return true;
}

bool rehearsal_tasks_have_client(const struct rehearsal_tasks *tasks, uint64_t client) {
  const struct rehearsal_task *task = tasks->newest;
  while (task != NULL && task->client != client)
    task = task->older;
  return task != NULL;
}

static bool has_lost_host(const struct rehearsal_task *task, const struct world *world) {
  return !cluster_host(world_view_of_host(world, task->node), task->node)->powered ||
         world_host_booted_at(world, task->node) != task->booted_at;
}

struct task_counts rehearsal_tasks_watch(struct rehearsal_tasks *tasks) {
  struct task_counts counts = {0};
  for (struct rehearsal_task *task = tasks->newest; task != NULL; task = task->older) {
    enum server_client_state client = server_client_state(tasks->server, task->client);
    if (!task->runs && client == SERVER_CLIENT_GONE)
      continue;
    if (task->runs &&
        (server_generation(tasks->server) != 0 || has_lost_host(task, server_world(tasks->server))))
      kill_task(task);
    bool is_ending = task->is_killed || !task->runs;
    counts.running++;
    counts.ending += is_ending;
    counts.working += is_ending || client != SERVER_CLIENT_WAITS;
  }
  return counts;
}

static void free_task(uv_handle_t *child) {
  struct rehearsal_task *task = (struct rehearsal_task *)child;
  string_list_free(&task->words);
  free(task);
}

void rehearsal_tasks_end(struct rehearsal_tasks *tasks) {
  for (struct rehearsal_task *task = tasks->newest; task != NULL; task = task->older)
    kill_task(task);
  for (struct rehearsal_task *task = NULL; (task = tasks->newest) != NULL;) {
    while (task->runs)
      (void)uv_run(uv_default_loop(), UV_RUN_ONCE);
    tasks->newest = task->older;
    if (task->child.type == UV_PROCESS)
      uv_close((uv_handle_t *)&task->child, free_task);
    else
      free_task((uv_handle_t *)&task->child);
  }
}
#endif
