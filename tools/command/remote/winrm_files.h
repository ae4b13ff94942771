#ifndef TOOLS_COMMAND_REMOTE_WINRM_FILES_H
#define TOOLS_COMMAND_REMOTE_WINRM_FILES_H
/* What `wsfcsim winrm` gives to its command: a private folder, and variables that name its files.
 */
#include "sim/testing/winrm/winrm_secrets.h"
#include "sim/text/file_identity.h"

/* Zero at first. */
struct winrm_files {
  char folder[FILE_PATH_SIZE];
  struct text endpoints; /* a line for each host */
  struct text hosts;     /* the inventory's object "hosts", still open */
  struct text ini;       /* the section [windows] of the other inventory */
};

/* The addresses are ADDRESS:PORT. `http` is "" for a host without such a port. */
void winrm_files_add_host(struct winrm_files *files, const char *name, const char *https,
                          const char *http);

/* Writes the files and sets the variables. Returns an exit code. `host` is any host of the server.
 */
int winrm_files_publish(struct winrm_files *files, const char *host,
                        const struct winrm_secrets *secrets);

void winrm_files_remove(struct winrm_files *files);

#endif
