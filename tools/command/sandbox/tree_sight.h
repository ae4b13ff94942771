#ifndef TOOLS_COMMAND_SANDBOX_TREE_SIGHT_H
#define TOOLS_COMMAND_SANDBOX_TREE_SIGHT_H
/* Decides how the sandbox shows a folder. It goes by the table of mounts alone, because a look at
 * a dead network mount would hang. All paths are full, and lead through no link. */
#include "sim/text/string_list.h"

enum tree_sight {
  TREE_EMPTY,
  TREE_REBUILT, /* entry by entry, because Linux refuses an overlay above another mount */
  TREE_OVERLAY,
  TREE_OVERLAY_OR_READ_ONLY /* it can have no socket or named pipe, which would lead out */
};

/* Zero at first. */
struct mount_table {
  struct string_list points, types; /* in the order of mounting */
};

/* Reads a file in the form of /proc/self/mounts. Returns false and sets errno on failure. */
bool mount_table_read(const char *file, struct mount_table *table);

void mount_table_free(struct mount_table *table);

/* A network mount is shown only if it holds one of the `wanted` paths. */
enum tree_sight tree_sight_of(const struct mount_table *table, const struct string_list *wanted,
                              const char *path);

#endif
