/* Linked into a copy of the program with --wrap, to cause failures that no input should cause.
 *
 *   FAIL_TRIALS="a8 s9 e10 k11"  the trial with that seed aborts, gets SIGSEGV, has an invalid
 *                                command, or kills its process
 *   FAIL_TRIALS="i8 t9"          the process gets SIGINT or SIGTERM in that trial
 *   FAIL_HOSTS=3                 only in arms with that many hosts
 *   FAIL_AFTER=1                 only after that many trials of the process
 *   FAIL_RENAME=4                the fourth rename of a file fails
 *   FAIL_LINKS=1                 the file system has no hard links
 *   FAIL_TYPES=1                 folders give no types of their entries, as on some file systems */
#include "sim/planning/whatif/arm_world.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <uv.h>

typedef bool try_function(struct arm_world *arm, uint64_t seed, struct outcome *outcome,
                          char *error, size_t size);
typedef bool lose_function(struct arm_world *arm, uint32_t node, struct outcome *outcome);
typedef int rename_function(uv_loop_t *loop, uv_fs_t *request, const char *from, const char *to,
                            uv_fs_cb done);
typedef int entry_function(uv_fs_t *request, uv_dirent_t *entry);

try_function real_try __asm__("__real_arm_world_try");
try_function failing_try __asm__("__wrap_arm_world_try");
lose_function real_lose __asm__("__real_arm_world_lose");
lose_function failing_lose __asm__("__wrap_arm_world_lose");
rename_function real_rename __asm__("__real_uv_fs_rename");
rename_function failing_rename __asm__("__wrap_uv_fs_rename");
rename_function real_link __asm__("__real_uv_fs_link");
rename_function failing_link __asm__("__wrap_uv_fs_link");
entry_function real_entry __asm__("__real_uv_fs_scandir_next");
entry_function failing_entry __asm__("__wrap_uv_fs_scandir_next");

static unsigned long setting(const char *name) {
  const char *value = getenv(name);
  return value == NULL ? 0 : strtoul(value, NULL, 10);
}

static char failure_of(const struct arm_world *arm, uint64_t seed) {
  unsigned long hosts = setting("FAIL_HOSTS");
  if (hosts != 0 && hosts != world_cluster(arm_world_watch(arm)->world)->count[OBJECT_NODE])
    return '\0';
  for (char *rest = getenv("FAIL_TRIALS"); rest != NULL && *rest != '\0'; rest += *rest == ' ') {
    char kind = *rest;
    if (strtoull(rest + 1, &rest, 10) == seed)
      return kind;
  }
  return '\0';
}

bool failing_try(struct arm_world *arm, uint64_t seed, struct outcome *outcome, char *error,
                 size_t size) {
  bool ok = real_try(arm, seed, outcome, error, size);
  static unsigned long count;
  if (count++ < setting("FAIL_AFTER"))
    return ok;
  char kind = failure_of(arm, seed);
  if (kind == 'a')
    abort();
  if (kind == 's' || kind == 'k')
    (void)raise(kind == 's' ? SIGSEGV : SIGKILL);
  if (kind == 'i' || kind == 't')
    (void)raise(kind == 'i' ? SIGINT : SIGTERM);
  if (kind == 'e')
    (void)snprintf(error, size, "an \"invalid\" command, injected");
  return ok && kind != 'e';
}

/* The report's simulations of host crashes use the seed 1. */
bool failing_lose(struct arm_world *arm, uint32_t node, struct outcome *outcome) {
  if (node == 0 && setting("FAIL_AFTER") == 0 && failure_of(arm, 1) == 'a')
    abort();
  return real_lose(arm, node, outcome);
}

int failing_rename(uv_loop_t *loop, uv_fs_t *request, const char *from, const char *to,
                   uv_fs_cb done) {
  static unsigned long count;
  return real_rename(loop, request, ++count == setting("FAIL_RENAME") ? "" : from, to, done);
}

int failing_link(uv_loop_t *loop, uv_fs_t *request, const char *from, const char *to,
                 uv_fs_cb done) {
  if (setting("FAIL_LINKS") == 0)
    return real_link(loop, request, from, to, done);
  (void)real_link(loop, request, "", "", done); /* it prepares the request for its clean-up */
  return UV_EPERM;
}

int failing_entry(uv_fs_t *request, uv_dirent_t *entry) {
  int result = real_entry(request, entry);
  if (setting("FAIL_TYPES") != 0)
    entry->type = UV_DIRENT_UNKNOWN;
  return result;
}
