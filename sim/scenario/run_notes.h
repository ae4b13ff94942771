#ifndef SIM_SCENARIO_RUN_NOTES_H
#define SIM_SCENARIO_RUN_NOTES_H
/* What a scenario's author may not know, beside the differences: a fault that never happened, a
 * refused line of an included file, or the note of a line. */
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
};

void run_notes_after_command(struct run_notes *notes, const struct scenario *scenario,
                             const struct scenario_command *command);

/* Reports each line whose fault has not happened, unless `world` is NULL: in `failures` if that is
 * given, and otherwise as a note.  Frees `notes`. */
void run_notes_end(struct run_notes *notes, const struct world *world, struct gap_record *failures);

/* Whether the command that has just run was refused, in an included file that expects no output. */
bool run_refusal_is_unjudged(const struct scenario *scenario,
                             const struct scenario_command *command);

#endif
