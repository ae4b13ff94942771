#ifndef TOOLS_COMMAND_SANDBOX_OVERLAY_ROOT_H
#define TOOLS_COMMAND_SANDBOX_OVERLAY_ROOT_H
/* A root folder that shows this computer's files through overlays, on Linux. What is written to
 * /a/b below it goes to FOLDER/files/a/b, and the real file does not change. */
#include "sim/text/file_identity.h"
#include "tools/command/sandbox/crowded_folders.h"
#include "tools/command/sandbox/tree_sight.h"

#define OVERLAY_ROOT_NAME "/files"

struct overlay_root {
  /* Set by the owner */
  const char *subcommand;
  const char *folder;               /* an empty one */
  const char *hidden;               /* that folder or one above it, which the root does not show */
  const struct string_list *wanted; /* folders that scripts use; the first is the current one */
  struct crowded_folders *crowded;
  /* Zero at first */
  struct mount_table mounts;
  struct string_list overlays; /* their mount points */
  struct string_list scaffold; /* what we have created below the root, in that order */
  bool is_mounted;
};

/* Gives this process mounts of its own. It must have one thread, so call this before libuv has a
 * loop. Prints a refusal and returns false on failure. */
bool overlay_root_unshare(const char *subcommand);

/* Prints a refusal and returns false on failure. Call overlay_root_unmount() in either case. */
bool overlay_root_mount(struct overlay_root *root);

/* Lets the overlays notice real files that were created or replaced meanwhile. */
void overlay_root_refresh(const struct overlay_root *root);

/* Whether the disk of FOLDER is full. Ask before the unmount, which frees space. */
bool overlay_root_is_full(const struct overlay_root *root);

/* Afterwards FOLDER/files has only what was written, and a whiteout for what was removed. That
 * has failed if `is_mounted` stays set. */
void overlay_root_unmount(struct overlay_root *root);

/* Whether this written folder has replaced the real one, so that it hides the real entries. */
bool overlay_is_opaque(const char *written);

#endif
