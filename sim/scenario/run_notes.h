#ifndef SIM_SCENARIO_RUN_NOTES_H
#define SIM_SCENARIO_RUN_NOTES_H
/* Notes about a scenario that passes for reasons that its author may not know: a fault that never
 * happened, a refused line of an included file, or a check that can never fail or comes early. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_state.h"

struct run_notes {
  const char *path;
  struct text *lines;
  struct fault_line {
    const struct scenario_command *command;
    uint32_t last_number; /* of its faults; those before belong to earlier lines */
  } * faults;
  size_t fault_count;
  struct text last_of_assertion;
  const struct scenario_command *first_left_out; /* on a real cluster */
};

void run_notes_after_command(struct run_notes *notes, const struct scenario *scenario,
                             const struct scenario_command *command);

/* Adds a note if a run on a real cluster has left out `count` commands. */
void run_notes_of_left_out(struct run_notes *notes, size_t count);

/* Adds a note for each line whose fault has not happened, unless `world` is NULL.  Frees `notes`.
 */
void run_notes_end(struct run_notes *notes, const struct world *world);

/* Whether the command that has just run was refused, in an included file that expects no output. */
bool run_refusal_is_unjudged(const struct scenario *scenario,
                             const struct scenario_command *command);

#endif
