#include "sim/text/used_files.h"
#include "sim/text/file_identity.h"
#include <stdlib.h>
#include <string.h>

struct used_file {
  struct used_file *next;
  enum file_use use;
  char path[]; /* not an inode: a database may be created later, and a scenario replaced */
};

static bool tracking;
static struct used_file *files;

void used_files_track(void) {
  tracking = true;
}

bool used_files_add(const char *path, enum file_use use) {
  char resolved[FILE_PATH_SIZE];
  if (!tracking || file_resolve(path, resolved) != 0)
    return true;
  size_t size = strlen(resolved) + 1;
  struct used_file *file = malloc(sizeof *file + size);
  if (file == NULL)
    return false;
  file->next = files;
  file->use = use;
  memcpy(file->path, resolved, size);
  files = file;
  return true;
}

enum file_use used_files_find(const char *resolved) {
  struct file_identity wanted = file_identify(resolved);
  enum file_use use =
      file_is_same(wanted, file_identify_descriptor(0)) ? FILE_USED_AS_INPUT : FILE_UNUSED;
  for (const struct used_file *file = files; file != NULL; file = file->next)
    if (file->use > use &&
        (strcmp(file->path, resolved) == 0 || file_is_same(wanted, file_identify(file->path))))
      use = file->use;
  return use;
}
