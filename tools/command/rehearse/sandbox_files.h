#ifndef TOOLS_COMMAND_REHEARSE_SANDBOX_FILES_H
#define TOOLS_COMMAND_REHEARSE_SANDBOX_FILES_H
/* Finds what a script has done to the throw-away files of a sandbox, on Linux. It compares two
 * listings of the copies, because the real files may change meanwhile. */
#include "sim/text/string_list.h"
#include <time.h>

/* Zero at first. */
struct sandbox_files {
  struct sandbox_file {
    char *path;              /* as the script sees it */
    struct timespec changed; /* its ctime, which no script can set */
  } * files;
  size_t count;
  bool failed;
};

/* What does not count, besides hidden files and the hosts' drives. */
struct sandbox_exceptions {
  const struct string_list *files;
  const char *folder;
};

/* Adds the files and links below `folder`, which the script sees as `seen`. */
void sandbox_files_add(struct sandbox_files *files, const char *folder, const char *seen,
                       const struct sandbox_exceptions *exceptions);

/* Appends a line about the removed files and one about the written files, if there are any. It
 * sorts both listings. */
void sandbox_files_compare(struct sandbox_files *before, struct sandbox_files *after,
                           struct text *lines);

void sandbox_files_free(struct sandbox_files *files);

#endif
