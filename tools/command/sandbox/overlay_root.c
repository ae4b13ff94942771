#include "tools/command/sandbox/overlay_root.h"

#ifdef __linux__
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/temporary_folder.h"
#include "tools/command/sandbox/confinement.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <unistd.h>

enum { OVERLAY_FLAGS = MS_NOSUID | MS_NODEV, INNER_PATH_SIZE = 2 * FILE_PATH_SIZE + 16 };

/* --- namespaces --- */

static bool write_process_setting(const char *file, const char *value) {
  int descriptor = open(file, O_WRONLY | O_CLOEXEC);
  bool ok = descriptor >= 0 && write(descriptor, value, strlen(value)) > 0;
  if (descriptor >= 0)
    (void)close(descriptor);
  return ok;
}

static bool unshare_as_user(void) {
  char user[64];
  char group[64];
  snprintf(user, sizeof user, "%u %u 1", geteuid(), geteuid());
  snprintf(group, sizeof group, "%u %u 1", getegid(), getegid());
  return unshare(CLONE_NEWUSER | CLONE_NEWNS) == 0 &&
         write_process_setting("/proc/self/uid_map", user) &&
         write_process_setting("/proc/self/setgroups", "deny") &&
         write_process_setting("/proc/self/gid_map", group);
}

bool overlay_root_unshare(const char *subcommand) {
  char reason[128];
  /* Keep the old mount namespace open. Otherwise, in a container's first process, its mounts would
   * end, and /proc/self/exe would lose its path. */
  (void)open("/proc/self/ns/mnt", O_RDONLY | O_CLOEXEC);
  if ((unshare(CLONE_NEWNS) == 0 || unshare_as_user()) &&
      mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL) == 0)
    return true;
  snprintf(reason, sizeof reason, "the system denies a namespace (%s)", strerror(errno));
  return confinement_refuse_namespaces(subcommand, reason);
}

/* --- the scaffold: folders, links and mount points that stand for real ones --- */

static const char *below_root(const struct overlay_root *root, const char *path,
                              char inner[INNER_PATH_SIZE]) {
  snprintf(inner, INNER_PATH_SIZE, "%s" OVERLAY_ROOT_NAME "%s", root->folder, path);
  return inner;
}

/* The copy is the user's own, so its owner gets the rights that the user has in the real folder. */
static bool imitate_folder(struct overlay_root *root, const char *path) {
  char inner[INNER_PATH_SIZE];
  struct stat real;
  if (mkdir(below_root(root, path, inner), S_IRWXU) != 0)
    return errno == EEXIST;
  string_list_add(&root->scaffold, inner);
  if (stat(path, &real) != 0)
    return false;
  mode_t rights = (access(path, R_OK) == 0 ? S_IRUSR : 0) |
                  (access(path, W_OK) == 0 ? S_IWUSR : 0) | (access(path, X_OK) == 0 ? S_IXUSR : 0);
  return chmod(inner, (real.st_mode & (S_ISVTX | S_IRWXG | S_IRWXO)) | rights) == 0 &&
         utimensat(AT_FDCWD, inner, (struct timespec[]){real.st_atim, real.st_mtim}, 0) == 0;
}

/* Before a write, an overlay copies the folders above the file. It cannot copy one of another
 * owner, such as /var/tmp, so the ways to the folders that scripts use are made for it. */
static void imitate_way(struct overlay_root *root, const char *folder) {
  char step[FILE_PATH_SIZE];
  for (const char *end = folder; *end != '\0';) {
    end += 1 + strcspn(end + 1, "/");
    snprintf(step, sizeof step, "%.*s", (int)(end - folder), folder);
    if (tree_sight_of(&root->mounts, root->wanted, step) == TREE_EMPTY ||
        !imitate_folder(root, step))
      return;
  }
}

/* The time 0 tells our links and files from those that a script puts in their place. */
static void mark_as_scaffold(struct overlay_root *root, const char *inner) {
  (void)utimensat(AT_FDCWD, inner, (struct timespec[2]){{0}}, AT_SYMLINK_NOFOLLOW);
  string_list_add(&root->scaffold, inner);
}

bool overlay_is_opaque(const char *written) {
  char value = 0;
  return lgetxattr(written, "user.overlay.opaque", &value, 1) == 1 && value == 'y';
}

/* rmdir() leaves the folders in which a script has changed something. */
static void remove_scaffold(const struct string_list *scaffold) {
  char **paths = string_list_vector(scaffold);
  size_t count = 0;
  while (paths != NULL && paths[count] != NULL)
    count++;
  while (count-- > 0) {
    struct stat status;
    if (lstat(paths[count], &status) != 0)
      continue;
    if (S_ISDIR(status.st_mode) && !overlay_is_opaque(paths[count]))
      (void)rmdir(paths[count]);
    else if (status.st_mtime == 0)
      (void)unlink(paths[count]);
  }
  free(paths);
}

/* --- mounts --- */

/* Descriptors name the layers, because a path may contain the separators of the options. */
static bool mount_overlay(struct overlay_root *root, const char *path, const char *inner) {
  char work[FILE_PATH_SIZE];
  char options[160];
  bool has_work = temporary_folder_make(root->folder, "work", work) == 0;
  const char *const names[] = {path, inner, has_work ? work : ""};
  int layers[3];
  for (size_t i = 0; i < 3; i++)
    layers[i] = open(names[i], O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  snprintf(options, sizeof options,
           "lowerdir=/proc/self/fd/%d,upperdir=/proc/self/fd/%d,workdir=/proc/self/fd/%d,"
           "userxattr,volatile",
           layers[0], layers[1], layers[2]);
  int error = mount("overlay", inner, "overlay", OVERLAY_FLAGS, options) == 0 ? 0 : errno;
  for (size_t i = 0; i < 3; i++)
    if (layers[i] >= 0)
      (void)close(layers[i]);
  if (error == 0)
    string_list_add(&root->overlays, inner);
  errno = error;
  return error == 0;
}

/* Returns false only if the real file has stayed writable. A user may not take noexec away. */
static bool mount_read_only(const struct overlay_root *root, const char *path, const char *inner) {
  struct statvfs system;
  if (mount(path, inner, NULL, MS_BIND, NULL) != 0)
    return true;
  unsigned long flags = MS_REMOUNT | MS_BIND | MS_RDONLY | OVERLAY_FLAGS;
  if (statvfs(inner, &system) == 0 && (system.f_flag & ST_NOEXEC) != 0)
    flags |= MS_NOEXEC;
  return mount(NULL, inner, NULL, flags, NULL) == 0 ||
         confinement_refuse(root->subcommand, "%s cannot be mounted read-only (%s).", path,
                            strerror(errno));
}

static bool is_needed_tree(const struct overlay_root *root, const char *path) {
  return path_lies_within(string_list_next(root->wanted, NULL), path) ||
         path_lies_within("/usr/bin", path);
}

static bool show_tree(struct overlay_root *root, const char *path, enum tree_sight sight) {
  char inner[INNER_PATH_SIZE];
  if (imitate_folder(root, path) && mount_overlay(root, path, below_root(root, path, inner)))
    return true;
  if (sight == TREE_OVERLAY_OR_READ_ONLY)
    return mount_read_only(root, path, below_root(root, path, inner));
  return !is_needed_tree(root, path) ||
         confinement_refuse(root->subcommand,
                            "%s takes no overlay (%s). That needs Linux 5.13, and a TMPDIR on a "
                            "local disk or in memory.",
                            path, strerror(errno));
}

static bool show_entry(struct overlay_root *root, const char *path);

static bool is_crowded(DIR *folder) {
  int count = -2; /* for "." and ".." */
  while (count <= CROWDED_FOLDER_ENTRIES && readdir(folder) != NULL)
    count++;
  rewinddir(folder);
  return count > CROWDED_FOLDER_ENTRIES;
}

/* In a folder that cannot be listed, the ways to the wanted folders are all that is known. */
/* NOLINTNEXTLINE(misc-no-recursion): the depth of the mount points bounds it */
static bool rebuild_folder(struct overlay_root *root, const char *path) {
  char inner[INNER_PATH_SIZE];
  bool ok = true;
  (void)imitate_folder(root, path);
  DIR *folder = opendir(access(path, R_OK) == 0 ? path : below_root(root, path, inner));
  if (folder == NULL)
    return true;
  if (is_crowded(folder))
    crowded_folders_add(root->crowded, path);
  for (const struct dirent *entry = NULL; ok && (entry = readdir(folder)) != NULL;) {
    char other[FILE_PATH_SIZE + sizeof entry->d_name];
    snprintf(other, sizeof other, "%s/%s", path[1] != '\0' ? path : "", entry->d_name);
    if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0 &&
        !crowded_folders_hide(root->crowded, other))
      ok = show_entry(root, other);
  }
  (void)closedir(folder);
  return ok;
}

/* Sockets, named pipes and devices are left out, and so is what vanishes meanwhile. */
/* NOLINTNEXTLINE(misc-no-recursion): as above */
static bool show_entry(struct overlay_root *root, const char *path) {
  char inner[INNER_PATH_SIZE];
  char target[FILE_PATH_SIZE] = "";
  struct stat real;
  enum tree_sight sight = tree_sight_of(&root->mounts, root->wanted, path);
  (void)below_root(root, path, inner);
  if (sight == TREE_EMPTY) {
    if (mkdir(inner, S_IRUSR | S_IXUSR) == 0)
      string_list_add(&root->scaffold, inner);
    return !is_needed_tree(root, path) ||
           confinement_refuse(root->subcommand, "it does not show %s; start in another folder.",
                              path);
  }
  if (lstat(path, &real) != 0)
    return true;
  if (S_ISDIR(real.st_mode))
    return sight == TREE_REBUILT ? rebuild_folder(root, path) : show_tree(root, path, sight);
  if (S_ISLNK(real.st_mode) && readlink(path, target, sizeof target - 1) > 0 &&
      symlink(target, inner) == 0)
    mark_as_scaffold(root, inner);
  if (!S_ISREG(real.st_mode) || mknod(inner, S_IFREG, 0) != 0)
    return true;
  mark_as_scaffold(root, inner);
  return mount_read_only(root, path, inner);
}

bool overlay_root_mount(struct overlay_root *root) {
  char inner[INNER_PATH_SIZE];
  /* All other mounts are below this one, and end with it. */
  root->is_mounted = mount_table_read("/proc/self/mounts", &root->mounts) &&
                     mount(root->folder, root->folder, NULL, MS_BIND, NULL) == 0;
  if (!root->is_mounted || !imitate_folder(root, "/")) {
    snprintf(inner, sizeof inner, "the system denies a mount (%s)", strerror(errno));
    return confinement_refuse_namespaces(root->subcommand, inner);
  }
  for (const char *folder = NULL; (folder = string_list_next(root->wanted, folder)) != NULL;)
    imitate_way(root, folder);
  /* A whiteout, because a script that lists /tmp would get an error for each layer. */
  if (mknod(below_root(root, root->hidden, inner), S_IFCHR, 0) == 0)
    mark_as_scaffold(root, inner);
  return rebuild_folder(root, "/") &&
         (!root->scaffold.items.failed || confinement_refuse(root->subcommand, "out of memory."));
}

/* A remount drops the names that the kernel has cached. */
void overlay_root_refresh(const struct overlay_root *root) {
  for (const char *point = NULL; (point = string_list_next(&root->overlays, point)) != NULL;)
    (void)mount(NULL, point, NULL, MS_REMOUNT | OVERLAY_FLAGS, NULL);
}

/* A trial also meets a quota, or a lack of inodes. It asks for more than one block, because a
 * script frees a few when it ends. */
bool overlay_root_is_full(const struct overlay_root *root) {
  enum { FREE_BYTES_MIN = 256 * 1024 };
  int trial = open(root->folder, O_TMPFILE | O_WRONLY | O_CLOEXEC, S_IRUSR | S_IWUSR);
  int error = trial < 0 ? errno : posix_fallocate(trial, 0, FREE_BYTES_MIN);
  if (trial >= 0)
    (void)close(trial);
  return error == ENOSPC || error == EDQUOT;
}

void overlay_root_unmount(struct overlay_root *root) {
  root->is_mounted = root->is_mounted && umount2(root->folder, MNT_DETACH) != 0;
  if (!root->is_mounted)
    remove_scaffold(&root->scaffold);
  mount_table_free(&root->mounts);
  string_list_free(&root->overlays);
  string_list_free(&root->scaffold);
}
#endif
