#include "tools/command/sandbox/tree_sight.h"

#ifdef __linux__
#include "sim/text/characters.h"
#include "tools/command/common/folder_listing.h"
#include <mntent.h>
#include <stdio.h>
#include <string.h>

#define NETWORK_TYPES  "9p afs ceph cifs coda fuse lustre nfs nfs4 smb3"
#define PIPELESS_TYPES "cifs drvfs exfat msdos smb3 vfat"

/* WSL 2 serves the drives of Windows over 9p or virtiofs. FUSE appends the name of its program. */
static const char *type_of_mount(const struct mntent *mount) {
  if (strstr(mount->mnt_opts, "aname=drvfs") != NULL ||
      (utf8_is_listed(mount->mnt_type, "9p virtiofs") &&
       strncmp(mount->mnt_fsname, "drvfs", strlen("drvfs")) == 0))
    return "drvfs";
  return strncmp(mount->mnt_type, "fuse.", strlen("fuse.")) == 0 ? "fuse" : mount->mnt_type;
}

bool mount_table_read(const char *file, struct mount_table *table) {
  FILE *mounts = setmntent(file, "r");
  if (mounts == NULL)
    return false;
  for (const struct mntent *mount = NULL; (mount = getmntent(mounts)) != NULL;) {
    string_list_add(&table->points, mount->mnt_dir);
    string_list_add(&table->types, type_of_mount(mount));
  }
  (void)endmntent(mounts);
  return !table->points.items.failed && !table->types.items.failed;
}

void mount_table_free(struct mount_table *table) {
  string_list_free(&table->points);
  string_list_free(&table->types);
}

static bool holds_one_of(const char *folder, const struct string_list *paths) {
  const char *path = string_list_next(paths, NULL);
  while (path != NULL && !path_lies_within(path, folder))
    path = string_list_next(paths, path);
  return path != NULL;
}

enum tree_sight tree_sight_of(const struct mount_table *table, const struct string_list *wanted,
                              const char *path) {
  const char *own_point = "";
  const char *own_type = "";
  const char *type = NULL;
  bool has_mount_below = false;
  for (const char *point = NULL; (point = string_list_next(&table->points, point)) != NULL;) {
    type = string_list_next(&table->types, type);
    if (!path_lies_within(path, point)) {
      has_mount_below = has_mount_below || path_lies_within(point, path);
    } else if (strlen(point) >= strlen(own_point)) {
      own_point = point;
      own_type = type;
    }
  }
  if (path_lies_within(path, "/proc") || path_lies_within(path, "/dev") ||
      path_lies_within(path, "/sys"))
    return TREE_EMPTY;
  /* Opening any folder of autofs would mount it. */
  if ((strcmp(own_type, "autofs") == 0 && !holds_one_of(path, wanted)) ||
      (utf8_is_listed(own_type, NETWORK_TYPES) && !holds_one_of(own_point, wanted)))
    return TREE_EMPTY;
  if (has_mount_below)
    return TREE_REBUILT;
  return utf8_is_listed(own_type, PIPELESS_TYPES) ? TREE_OVERLAY_OR_READ_ONLY : TREE_OVERLAY;
}
#endif
