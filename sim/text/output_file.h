#ifndef SIM_TEXT_OUTPUT_FILE_H
#define SIM_TEXT_OUTPUT_FILE_H
/* Writes output files, after output_check(), completely or not at all.  A replaced file keeps its
 * permissions, a symbolic link stays a link, and a device or pipe is written to directly. */
#include "sim/text/output_guard.h"
#include "sim/text/text.h"

struct output_file {
  const char *path;
  const struct output_kind *kind;
  const struct text *content; /* NULL: the new set has no such file, so an old one is removed */
};

/* Replaces all files or none.  Returns false and sets `error` on failure.  Even if the process is
 * killed, old and new files are never mixed, and the last file exists only in a complete set.
 * Unless `kept` is NULL, the old files of a set stay as NAME.old<N>, and it receives N if there are
 * any. */
bool output_write_set(const struct output_file *files, size_t count, int *kept,
                      char error[OUTPUT_ERROR_SIZE]);

/* Writes a single file atomically. */
bool output_write(const char *path, const struct output_kind *kind, const struct text *content,
                  char error[OUTPUT_ERROR_SIZE]);

/* The same, but the old content stays in a numbered backup (numbered_backup.h).  `backup` must be
 * empty, and receives the name if there was any content to keep. */
bool output_write_with_backup(const struct output_file *file, struct text *backup,
                              char error[OUTPUT_ERROR_SIZE]);

#endif
