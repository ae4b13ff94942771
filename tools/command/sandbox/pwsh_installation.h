#ifndef TOOLS_COMMAND_SANDBOX_PWSH_INSTALLATION_H
#define TOOLS_COMMAND_SANDBOX_PWSH_INSTALLATION_H
/* The files that PowerShell and the modules need, which a sandbox must therefore show. pwsh may be
 * a wrapper, a tool of .NET or a package of conda, so it is asked once, and its answer is kept in
 * the user's cache until pwsh or the modules change. That run also compiles the modules of a
 * checkout.
 */
#include "sim/text/file_identity.h"
#include "sim/text/string_list.h"

struct pwsh_installation {
  struct string_list paths;     /* files and folders to mount */
  struct string_list variables; /* NAME=VALUE */
  char cache[FILE_PATH_SIZE];   /* the value of XDG_CACHE_HOME with which it was asked */
};

/* `fallback` is a folder to use if the user has no cache. Returns false on failure.
 * Call pwsh_installation_free() in either case. */
bool pwsh_installation_find(const char *pwsh, const char *modules, const char *fallback,
                            struct pwsh_installation *installation);

void pwsh_installation_free(struct pwsh_installation *installation);

#endif
