#ifndef TOOLS_COMMAND_WHATIF_STUDY_FOLDER_H
#define TOOLS_COMMAND_WHATIF_STUDY_FOLDER_H
/* The folders that a study writes: its results, and parts of them.  Functions give an exit code,
 * and have said why where it is not EXIT_AS_EXPECTED. */
#include "sim/whatif/findings.h"

enum { STUDY_PATH_ROOM = 4096 };

int study_folder_make(const char *path);

/* trials.csv, outages.csv, summary.json, results.db and report.html. */
int study_folder_write(const char *folder, const struct findings *findings);

/* What --merge needs of a part. */
int study_folder_write_part(const char *folder, const struct findings *findings,
                            const struct study_trials *trials);

/* A folder of its own for what is not kept, or found no other place, in a room of STUDY_PATH_ROOM.
 */
int study_folder_make_temporary(char *path);
void study_folder_remove_part(const char *folder);
void study_folder_remove(const char *folder);

#endif
