#ifndef TOOLS_COMMAND_SANDBOX_FILE_TRANSFER_H
#define TOOLS_COMMAND_SANDBOX_FILE_TRANSFER_H
/* Compares and copies a regular file or a link, on Linux. No link is followed. The functions that
 * write return 0 or an errno value, and leave the target as it was on failure. */
#include "sim/text/file_identity.h"
#include <sys/types.h>

enum file_likeness {
  LIKENESS_NONE, /* also if one of the two cannot be read */
  LIKENESS_SAME,
  LIKENESS_LONGER /* the source begins with all bytes of the target */
};

/* `length` receives the size of the target. */
enum file_likeness file_compare(const char *source, const char *target, off_t *length);

/* Appends what the source has after `length` bytes. */
int file_append_rest(const char *source, const char *target, off_t length);

/* Copies the source, with its permissions and times, to a hidden name in the target's folder.
 * `staged` receives that name, or "" on failure. */
int file_stage(const char *source, const char *target, bool syncs, char staged[FILE_PATH_SIZE]);

/* Renames a staged file, unless the target exists. */
int file_place(const char *staged, const char *target);

#endif
