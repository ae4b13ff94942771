#include "sim/text/output_guard.h"
#include "sim/text/used_files.h"
#include <string.h>
#include <uv.h>

enum { HEAD_SIZE = 4096 };

/* Dropping NUL and CR lets plain strings describe UTF-16, SQLite and CRLF files. */
static bool is_of_kind(const char *path, const struct output_kind *kind) {
  char head[HEAD_SIZE + 1];
  FILE *stream = fopen(path, "rb");
  if (stream == NULL)
    return false;
  size_t size = fread(head, 1, HEAD_SIZE, stream), kept = 0;
  (void)fclose(stream);
  for (size_t i = 0; i < size; i++)
    if (head[i] != '\0' && head[i] != '\r')
      head[kept++] = head[i];
  head[kept] = '\0';
  return (kind->prefix == NULL || strncmp(head, kind->prefix, strlen(kind->prefix)) == 0) &&
         (kind->marker == NULL || strstr(head, kind->marker) != NULL) &&
         (kind->recognize == NULL || kind->recognize(path));
}

static bool exists_with_suffix(const char *path, const char *suffix) {
  char name[FILE_PATH_SIZE + 16];
  (void)snprintf(name, sizeof name, "%s%s", path, suffix);
  return file_identify(name).type != FILE_IS_MISSING;
}

/* Call this before reading a file: closing any descriptor of a database releases the POSIX locks
 * that SQLite holds on it in this process. */
static bool is_open_database(const char *resolved) {
  return used_files_find(resolved) == FILE_USED_AS_DATABASE ||
         (file_identify(resolved).type == FILE_IS_REGULAR &&
          (exists_with_suffix(resolved, "-wal") || exists_with_suffix(resolved, "-journal")));
}

/* A database's logs and locks are often empty or absent, so they are recognized by name. */
static bool is_database_companion(const char *resolved) {
  static const char *const suffixes[] = {"-wal", "-shm", "-journal", "-owner"};
  static const struct output_kind sqlite = {.prefix = "SQLite format 3"};
  const char *suffix = strrchr(resolved, '-');
  for (size_t i = 0; suffix != NULL && i < sizeof suffixes / sizeof suffixes[0]; i++) {
    char name[FILE_PATH_SIZE], database[FILE_PATH_SIZE];
    if (strcmp(suffix, suffixes[i]) != 0)
      continue;
    (void)snprintf(name, sizeof name, "%.*s", (int)(suffix - resolved), resolved);
    return file_resolve(name, database) == 0 &&
           (is_open_database(database) ||
            (file_identify(database).type == FILE_IS_REGULAR && is_of_kind(database, &sqlite)));
  }
  return false;
}

static bool check_file(const char *path, const struct output_kind *kind,
                       struct output_target *target, char error[OUTPUT_ERROR_SIZE]) {
  char reason[256];
  int status =
      target->existing.type == FILE_IS_FOLDER ? UV_EISDIR : file_resolve(path, target->path);
  if (status != 0)
    return output_fail(path, uv_strerror(status), error);
  if (is_open_database(target->path))
    return output_fail(path, "it is a database that is in use", error);
  if (is_database_companion(target->path))
    return output_fail(path, "it is the log or lock file of a database", error);
  enum file_use use = used_files_find(target->path);
  if (use == FILE_USED_AS_GUESSED_SCENARIO)
    return output_fail(path, "it was loaded with text that is not UTF-8, which would be damaged",
                       error);
  bool is_loaded = use == FILE_USED_AS_MAIN_SCENARIO;
  if (is_loaded && kind->onto_scenario == ONTO_SCENARIO_ALWAYS)
    return true;
  if (is_loaded ? kind->onto_scenario == ONTO_SCENARIO_NEVER : use != FILE_UNUSED)
    return output_fail(path, "it is an input of this command", error);
  if (target->existing.size == 0 || is_of_kind(target->path, kind))
    return true;
  (void)snprintf(reason, sizeof reason,
                 "the file exists and is not %s; remove it or write to another place", kind->name);
  return output_fail(path, reason, error);
}

/* /dev/stdout looks like a regular file when standard output is redirected to one. */
static FILE *standard_stream(const char *path, struct file_identity file) {
  if (strncmp(path, "/dev/", strlen("/dev/")) != 0 &&
      strncmp(path, "/proc/", strlen("/proc/")) != 0)
    return NULL;
  if (file_is_same(file, file_identify_descriptor(1)))
    return stdout;
  return file_is_same(file, file_identify_descriptor(2)) ? stderr : NULL;
}

bool output_check(const char *path, const struct output_kind *kind, struct output_target *target,
                  char error[OUTPUT_ERROR_SIZE]) {
  struct output_target found = {.existing = file_identify(path)};
  found.stream = standard_stream(path, found.existing);
  bool ok = found.stream != NULL || found.existing.type == FILE_IS_DEVICE_OR_PIPE ||
            check_file(path, kind, &found, error);
  if (target != NULL)
    *target = found;
  return ok;
}

bool output_reserve_database(const char *path, char error[OUTPUT_ERROR_SIZE]) {
  char resolved[FILE_PATH_SIZE];
  if (file_resolve(path, resolved) == 0 && is_database_companion(resolved))
    return output_fail(path, "it is the log or lock file of another database", error);
  return used_files_add(path, FILE_USED_AS_DATABASE) || output_fail(path, "out of memory", error);
}
