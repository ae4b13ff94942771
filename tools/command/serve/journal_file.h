#ifndef TOOLS_COMMAND_SERVE_JOURNAL_FILE_H
#define TOOLS_COMMAND_SERVE_JOURNAL_FILE_H
/* The file of `serve --journal`.  One server writes it, and no earlier journal is lost. */
#include "sim/text/output_guard.h"

/* Returns false and sets `error` if the path cannot take a journal, or another server writes it. */
bool journal_file_check(const char *path, char error[OUTPUT_ERROR_SIZE]);

/* Opens an empty journal, which is locked until it is closed.  An earlier one is renamed to PATH.1,
 * or to the next free number; `earlier` receives that name, or "".  Returns NULL and sets `error`
 * on failure. */
FILE *journal_file_open(const char *path, char earlier[FILE_PATH_SIZE],
                        char error[OUTPUT_ERROR_SIZE]);

#endif
