#ifndef TOOLS_COMMAND_REHEARSE_SANDBOX_VIEW_H
#define TOOLS_COMMAND_REHEARSE_SANDBOX_VIEW_H
/* Chooses the files that a command sees in the sandbox, on Linux. All keep their real paths. */
#include <stdbool.h>
#include <stddef.h>

/* If a path is wanted in several ways, the first of these wins. */
enum sight {
  SIGHT_SHALLOW,   /* a throw-away copy without subfolders and hidden files */
  SIGHT_EMPTY,     /* a throw-away folder */
  SIGHT_INSTALLED, /* programs and libraries: read-only, even inside a copy */
  SIGHT_COPY,      /* a throw-away copy */
  SIGHT_READ,      /* read-only; its sockets must be covered */
  SIGHT_LINK       /* a symbolic link on the way to another path */
};

enum { SANDBOX_PATHS_MAX = 2000 };

/* Zero at first. */
struct sandbox_view {
  /* A folder comes before its content. No path leads through a link. */
  struct seen_path {
    char *path;
    enum sight sight;
  } paths[SANDBOX_PATHS_MAX];
  size_t count;
  bool failed;
};

/* Does nothing unless `given` is a folder or a regular file. */
void sandbox_view_add(struct sandbox_view *view, const char *given, enum sight sight);

/* Adds the system, wsfcsim, the user's programs and modules, and the files of `command`. */
void sandbox_view_complete(struct sandbox_view *view, const char *modules, char *const *command);

/* Whether a complete view shows this file. The path must lead through no link. */
bool sandbox_view_shows(const struct sandbox_view *view, const char *path);

/* Cuts `folder` down to the nearest folder that also contains `path`. Returns false if that is one
 * whose subfolders the sandbox leaves out, as the home folder is. */
bool sandbox_view_widen(char *folder, const char *path);

void sandbox_view_free(struct sandbox_view *view);

#endif
