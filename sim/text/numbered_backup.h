#ifndef SIM_TEXT_NUMBERED_BACKUP_H
#define SIM_TEXT_NUMBERED_BACKUP_H
/* Keeps the content of a file that is about to be replaced, as `cp --backup=numbered` does. */
#include "sim/text/text.h"

/* Gives an existing file the second name PATH.~N~, with N one above the highest existing number.
 * That is a hard link, or a copy where the file system has no links, so the caller must replace
 * PATH by a rename and not write into it.  Returns 0 and sets `backup` to the new name.  On
 * failure, returns an errno value, leaves no new file and empties `backup`. */
int numbered_backup_make(const char *path, struct text *backup);

/* The same for a caller that knows the last number, so that the folder need not be read.  N is the
 * first free number above `*number`, which receives it. */
int numbered_backup_make_after(const char *path, unsigned long long *number, struct text *backup);

#endif
