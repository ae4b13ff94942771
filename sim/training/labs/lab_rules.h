#ifndef SIM_TRAINING_LABS_LAB_RULES_H
#define SIM_TRAINING_LABS_LAB_RULES_H
/* What a trainee may do in a lab: whatever an administrator can do, and faults (lab_offers.h).
 * Commands that redefine the simulation, such as `vm` and `timing`, need a `permit` line in the
 * lab, or a solution that uses them. The shell, the page, the server and the grader all ask here.
 */
#include "sim/training/labs/lab_description.h"

/* Returns false and sets `error` if the lab does not permit the line. */
bool lab_permits(const struct lab *lab, const char *line, char error[LAB_ERROR_SIZE]);

/* The part of lab_permits() that lab_offers.h decides.  With `skips_witness`, a line that
 * configures the witness may name any share or storage account. */
bool lab_offers(const struct lab *lab, const char *line, bool skips_witness,
                char error[LAB_ERROR_SIZE]);

/* Returns the command of the line that needs a permit, or NULL. */
const char *lab_restricted_word(const char *line);

/* False for comments, checks and the texts of a lab. They change nothing, `check commands` does not
 * see them, and a submission leaves them out. */
bool lab_line_is_work(const char *line);

/* Whether the lab has the line `permit WORD`, or its solution implies it.  `lab` may be NULL. */
bool lab_has_permit(const struct lab *lab, const char *word);

#endif
