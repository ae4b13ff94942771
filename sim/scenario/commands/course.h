#ifndef SIM_SCENARIO_COMMANDS_COURSE_H
#define SIM_SCENARIO_COMMANDS_COURSE_H
/* Observes what has happened since a lab's task, or else since the start.  The world's history is
 * replayed in memory with callbacks.  Where it does not tell enough, as in a lab, the commands so
 * far run again instead. */
#include "sim/scenario/language/scenario_host.h"
#include "sim/scenario/language/scenario_state.h"

struct course_watch {
  void *context;
  /* Called at the beginning and after every later step. All callbacks may be NULL. */
  void (*on_step)(void *context, struct scenario *past);
  /* Each command since the task, without the checks. */
  void (*on_command)(void *context, const char *line);
  /* Called before each report, for what happens without a step. */
  void (*on_report)(void *context, struct scenario *past);
};

/* Call this before a line of the user runs. See world_history_set_unwatched(). */
void course_note_line(struct world *world, const char *line);

bool course_has_task(struct scenario *scenario);

/* Also true in the set-up of a lab, before its task. */
bool course_is_of_lab(struct scenario *scenario);

/* `lasted` is the time since the task or the start.  Returns false with an error on failure. */
bool course_watch(struct scenario *scenario, const struct course_watch *watch, uint64_t *lasted);

/* Repeats the commands up to the last Get-ClusterLog, and visits each log that they write.  Returns
 * false with an error if that fails. */
bool course_repeat_logs(struct scenario *scenario, written_log_visit *visit, void *context);

#endif
