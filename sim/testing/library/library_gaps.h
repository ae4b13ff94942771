#ifndef SIM_TESTING_LIBRARY_LIBRARY_GAPS_H
#define SIM_TESTING_LIBRARY_LIBRARY_GAPS_H
/* The gaps of this process. They also go to its server, and to `wsfcsim powershell` if that started
 * it. Call these functions without the library's lock. They need no cluster, and leave the last
 * error as it is. */
#include "sim/scenario/world_line.h"

/* A ClusAPI function answered ERROR_CALL_NOT_IMPLEMENTED. `code` is its control code, or 0. */
void library_gap_of_call(const char *function, uint32_t code);

/* Records the gaps that a command or a call met, which are lines of gap_record.h. */
void library_gaps_of_lines(const char *lines);

/* Answers `show gaps` and `clear gaps`, and returns false for other lines. */
bool library_gaps_answer(const char *line, struct world_line *answer);

/* While the cluster is that of a lab, its gaps are only listed. */
void library_gaps_set_lab(bool is_in_lab);

/* Whether a person types the lines of this process, at the prompt of PowerShell. */
bool library_gaps_is_at_prompt(void);

/* Call this as soon as the end of the process may have something to record. */
void library_gaps_prepare_exit(void);

/* Lists the gaps. If one fails the run, the process ends here, and nothing else runs. */
void library_gaps_judge_at_exit(void);

#endif
