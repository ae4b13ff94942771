#ifndef TOOLS_COMMAND_SHELL_SAVED_SESSION_H
#define TOOLS_COMMAND_SHELL_SAVED_SESSION_H
/* The files that the shell's `save` writes (docs/output-files.md). */
#include "sim/text/output_file.h"

/* Replaces only a file that `save` wrote.  Somebody may have edited that file, so it stays as a
 * numbered backup unless it has the content that this process last gave it.  `backup` must be
 * empty, and receives the backup's name.  Returns false and sets `error` on failure. */
bool saved_session_write(const char *path, const struct text *content, struct text *backup,
                         char error[OUTPUT_ERROR_SIZE]);

#endif
