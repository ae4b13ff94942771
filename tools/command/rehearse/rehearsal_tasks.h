#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_TASKS_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_TASKS_H
/* The scheduled tasks that a script starts during one run. Each is a PowerShell process on its
 * host. clients/powershell/source/Rehearsal/HostTasks.cs sends these lines:
 *
 *   #task-start ID HOST DRIVES FOLDER PLACE ARGUMENT...   quoted as a command line of Windows
 *   #task-stop ID
 *   #task-result ID                                       answered with its LastTaskResult
 *   #task-begins ID, and #task-exits CODE                 from the task itself
 */
#include "sim/testing/rehearsal/script_facts.h"
#include "sim/testing/server/server.h"
#include "tools/command/sandbox/script_sandbox.h"

struct rehearsal_tasks {
  /* Set by the owner */
  struct server *server;
  const struct script_sandbox *sandbox; /* or NULL */
  struct script_facts *facts;           /* receives those about each task that fails */
  bool shows_output;
  /* Zero at first */
  struct rehearsal_task *newest;
};

/* Takes any request's line. Returns false unless it is one of those above. */
bool rehearsal_tasks_answer(struct rehearsal_tasks *tasks, uint64_t client, const char *line,
                            struct text *answer);

bool rehearsal_tasks_have_client(const struct rehearsal_tasks *tasks, uint64_t client);

struct task_counts {
  size_t running; /* their process or their connection is still there */
  size_t working; /* of them, those that do not wait for simulated time */
  size_t ending;  /* of them, those that have been killed or have exited */
};

/* Ends the tasks whose host has gone off, and counts all. */
struct task_counts rehearsal_tasks_watch(struct rehearsal_tasks *tasks);

/* Ends all tasks. The loop frees them. */
void rehearsal_tasks_end(struct rehearsal_tasks *tasks);

#endif
