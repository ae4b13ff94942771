#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_VERDICT_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_VERDICT_H
/* Says in words how one run of a rehearsal went. */
#include "tools/command/rehearse/rehearsal_evidence.h"
#include "tools/command/rehearse/rehearsal_runs.h"

enum rehearsal_grade { GRADE_OK, GRADE_NOTE, GRADE_FINDING, GRADE_SKIPPED, GRADE_UNJUDGED };

struct rehearsal_verdict {
  enum rehearsal_grade grade;
  bool stops;          /* the further runs would prove nothing */
  bool lacks_evidence; /* the run was cut short, or met a gap that prevents a pass */
  struct text *text;   /* lines, which may begin with a sentence about the run's faults */
  /* Where these begin in it */
  size_t summary; /* the sentence of the finding, or else 0 */
  size_t remarks; /* the lines that no other run repeats */
};

/* Appends to the verdict's text, and sets its other members. `cluster` supplies the names of nodes.
 */
void rehearsal_describe(const struct rehearse_settings *settings,
                        const struct rehearsal_outcome *outcome, const struct cluster *cluster,
                        struct rehearsal_evidence *evidence, struct rehearsal_verdict *verdict);

/* Remembers what was printed, so that what is the same in several runs is said once. */
struct rehearsal_printer {
  struct text details[REHEARSAL_RUN_COUNT];
  struct script_facts facts;
  bool has_long_names; /* of the runs for a mover */
};

/* Prints the name of the run, its grade and the lines, in three columns. */
void rehearsal_print(struct rehearsal_printer *printer, enum rehearsal_run run,
                     const struct rehearsal_verdict *verdict);

/* Prints the answered questions and the messages of a run below that. */
void rehearsal_print_facts(struct rehearsal_printer *printer, const struct script_facts *facts);

void rehearsal_printer_free(struct rehearsal_printer *printer);

#endif
