#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_VERDICT_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_VERDICT_H
/* Says in words how one run of a rehearsal went. */
#include "tools/command/rehearse/rehearsal_runs.h"
#include "tools/command/rehearse/rehearsal_stage.h"

enum rehearsal_grade { GRADE_OK, GRADE_NOTE, GRADE_FINDING, GRADE_SKIPPED, GRADE_UNJUDGED };

/* Appends lines to `text`, which may begin with a sentence about the run's faults. `cluster`
 * supplies the names of nodes. */
enum rehearsal_grade rehearsal_describe(const struct rehearse_settings *settings,
                                        const struct rehearsal_outcome *outcome,
                                        const struct cluster *cluster, struct text *text);

/* Remembers what was printed, so that what is the same in several runs is said once. */
struct rehearsal_printer {
  struct text details[REHEARSAL_RUN_COUNT];
  struct script_facts facts;
};

/* Prints the name of the run, its grade and the lines, in three columns. */
void rehearsal_print(struct rehearsal_printer *printer, enum rehearsal_run run,
                     enum rehearsal_grade grade, const char *lines);

/* Prints the answered questions and the messages of a run below that. */
void rehearsal_print_facts(struct rehearsal_printer *printer, const struct script_facts *facts);

void rehearsal_printer_free(struct rehearsal_printer *printer);

#endif
