#ifndef TOOLS_COMMAND_WHATIF_STUDY_FOLDER_H
#define TOOLS_COMMAND_WHATIF_STUDY_FOLDER_H
/* Writes the result folder or a shard folder of a study.  Functions that return int print their
 * own error message and return an exit code. */
#include "sim/planning/planner/question_overview.h"
#include "tools/command/whatif/study_runner.h"

enum { STUDY_PATH_ROOM = 4096 };

/* Creates the folder and its parents. */
int study_folder_make(const char *path);

/* Checks, before the trials run, that writing would destroy nothing.  `shard` is the number of the
 * shard to be written, or 0 for results. */
int study_folder_check(const char *folder, size_t shard);

/* These replace all files of the folder's set or none. */
int study_folder_write(const struct study_order *order, const struct findings *findings);
int study_folder_write_overview(const struct study_order *order, const struct overview *overview);
int study_folder_write_part(const char *folder, const struct findings *findings,
                            const struct study_trials *trials);

/* Writes only the study of a shard, into a temporary folder. */
int study_folder_write_study(const char *path, const struct findings *findings);

/* Creates a temporary folder.  `path` is a buffer of STUDY_PATH_ROOM bytes. */
int study_folder_make_temporary(char *path);

void study_folder_remove_part(const char *folder);
void study_folder_remove(const char *folder);

#endif
