#ifndef SIM_PLANNING_WHATIF_SUMMARY_H
#define SIM_PLANNING_WHATIF_SUMMARY_H
/* Writes summary.json.  Durations are in hours, and shares range from 0 to 1.  The bounds of an
 * interval are null if there are too few trials. */
#include "sim/planning/whatif/findings.h"

/* Returns false if memory runs out. */
bool summary_write(const struct findings *findings, const char *version, struct text *text);

/* The same as one compact value, for a larger document. */
bool summary_write_compact(const struct findings *findings, const char *version, struct text *json);

/* That with what only the report.html of a study shows: its outages, its question, and `input`,
 * which names its files. */
bool summary_write_for_report(const struct findings *findings, const char *version,
                              const char *input, struct text *json);

#endif
