#ifndef TOOLS_COMMAND_COMMON_STAND_IN_FILE_H
#define TOOLS_COMMAND_COMMON_STAND_IN_FILE_H
/* The user's file of stand-ins (docs/stand-ins.md). On failure these print an error and return
 * false. */
#include "sim/scenario/gap_summary.h"
#include "sim/text/file_identity.h"

/* Finds the full path of `given`, or else of the variable's file. It is empty without either. */
bool stand_in_file_find(const char *given, char path[FILE_PATH_SIZE]);

/* Checks that the file does not exist, and that its folder does. */
bool stand_in_file_is_new(const char *path);

/* Creates a file with a commented line for each gap. */
bool stand_in_file_write(const char *path, const struct gap_record *record);

#endif
