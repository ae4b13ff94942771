#ifndef TOOLS_COMMAND_COMMON_HOST_FOLDERS_H
#define TOOLS_COMMAND_COMMON_HOST_FOLDERS_H
/* The temporary folder in which `wsfcsim remote` keeps the files of a server's hosts. Scripts write
 * into it, so the server only creates and removes it, and follows no link there. */
#include "sim/text/file_identity.h"

/* Zero at first. */
struct host_folders {
  const char *purpose;          /* for the name of `parent`; NULL means "hosts" */
  char parent[FILE_PATH_SIZE];  /* no sandbox of `remote` has it, so none can replace `current` */
  char current[FILE_PATH_SIZE]; /* "" until it is asked for */
  unsigned count;
};

/* Returns the folder, and creates it if necessary. Returns NULL if that fails. */
const char *host_folders_get(struct host_folders *folders);

/* Removes the files. The next folder has another name, so commands that are still being ended
 * cannot write into it. */
void host_folders_empty(struct host_folders *folders);

void host_folders_remove(struct host_folders *folders);

#endif
