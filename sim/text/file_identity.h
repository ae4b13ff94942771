#ifndef SIM_TEXT_FILE_IDENTITY_H
#define SIM_TEXT_FILE_IDENTITY_H
/* Identifies files regardless of how their paths are spelled. */
#include <stdbool.h>
#include <stdint.h>

enum file_type { FILE_IS_MISSING, FILE_IS_REGULAR, FILE_IS_FOLDER, FILE_IS_DEVICE_OR_PIPE };

struct file_identity {
  enum file_type type;
  uint64_t device, inode, size;
  int permissions;
};

/* Follows symbolic links.  Does not open the file, so it never releases SQLite's POSIX locks. */
struct file_identity file_identify(const char *path);
struct file_identity file_identify_descriptor(int descriptor);

/* True if both are the same regular file, for example through a hard link. */
bool file_is_same(struct file_identity a, struct file_identity b);

enum { FILE_PATH_SIZE = 4096 };

/* Finds the absolute path without links.  The file need not exist, but its folder must.  Returns 0
 * or a libuv error code. */
int file_resolve(const char *path, char resolved[FILE_PATH_SIZE]);

#endif
