#include "tools/command/sandbox/pwsh_installation.h"

#ifdef __linux__
#include "tools/command/common/file_lock.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/state_folder.h"
#include "tools/command/sandbox/confinement.h"
#include "tools/command/subcommands.h"
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

enum { LOCK_PAUSE_MILLISECONDS = 50, FOLDER_DEPTH_MAX = 4 };

/* --- noticing a change --- */

/* NOLINTNEXTLINE(misc-no-recursion): `depth` bounds it */
static uint64_t mix_files(uint64_t hash, const char *path, unsigned depth) {
  struct string_list entries = {0};
  struct stat status;
  char facts[96];
  if (stat(path, &status) != 0)
    return hash;
  snprintf(facts, sizeof facts, "%jd %jd %ld", (intmax_t)status.st_size,
           (intmax_t)status.st_ctim.tv_sec, status.st_ctim.tv_nsec);
  hash = session_hash(session_hash(hash, path), facts);
  if (S_ISDIR(status.st_mode) && depth > 0)
    (void)folder_list(path, &entries);
  for (const char *entry = NULL; (entry = string_list_next(&entries, entry)) != NULL;)
    hash = mix_files(hash, entry, depth - 1);
  string_list_free(&entries);
  return hash;
}

/* --- the cached answer --- */

/* Its first line is `state`. Every other line is a path or NAME=VALUE. */
static bool read_answer(const char *file, const char *state,
                        struct pwsh_installation *installation) {
  char line[2 * FILE_PATH_SIZE];
  FILE *answer = fopen(file, "re");
  bool is_current =
      answer != NULL && fgets(line, sizeof line, answer) != NULL && strcmp(line, state) == 0;
  pwsh_installation_free(installation);
  while (is_current && fgets(line, sizeof line, answer) != NULL) {
    line[strcspn(line, "\n")] = '\0';
    string_list_add(line[0] == '/' ? &installation->paths : &installation->variables, line);
    is_current = line[0] != '/' || access(line, F_OK) == 0; /* .NET may have been updated */
  }
  if (answer != NULL)
    (void)fclose(answer);
  return is_current && installation->paths.items.used > 0;
}

/* This pwsh runs only the project's own script, on the default cluster and outside every host's
 * folder. XDG_DATA_HOME is changed because PowerShell would prefer the user's modules in it. */
static bool ask(const char *pwsh, const char *modules, const char *cache, const char *file,
                const char *state) {
  static const char *const unset[] = {
      "WSFCSIM_SERVER",        "WSFCSIM_NODE",          "WSFCSIM_STRICT",    "WSFCSIM_GAP_FILE",
      "WSFCSIM_SESSION",       SESSION_DRIVES_VARIABLE, "WSFCSIM_STAND_INS", "WSFCSIM_REHEARSAL",
      "WSFCSIM_NEEDS_CLUSTER", "WSFCSIM_SCENARIO",      "WSFCSIM_DB",        "WSFCSIM_CLOCK",
      "WSFCSIM_CALL",          "WSFCSIM_EXPLAIN",       "WSFCSIM_OWN_NODE"};
  char script[FILE_PATH_SIZE + 32], configuration[FILE_PATH_SIZE + 32];
  int status = 0;
  snprintf(script, sizeof script, "%s/installation.ps1", modules);
  snprintf(configuration, sizeof configuration, "%s/session.pssc", modules);
  pid_t child = fork();
  if (child == 0) {
    for (size_t i = 0; i < sizeof unset / sizeof unset[0]; i++)
      (void)unsetenv(unset[i]);
    int nothing = open("/dev/null", O_RDWR); /* its warnings are not the command's output */
    if (dup2(nothing, 0) == 0 && dup2(nothing, 1) == 1 && setenv("PSModulePath", modules, 1) == 0 &&
        setenv("XDG_CACHE_HOME", cache, 1) == 0 && setenv("XDG_DATA_HOME", cache, 1) == 0 &&
        setenv(UNCONFINED_VARIABLE, "1", 1) == 0)
      (void)execl(pwsh, pwsh, "-ConfigurationFile", configuration, "-NoProfile", "-NonInteractive",
                  "-File", script, file, state, (char *)NULL);
    _exit(EXIT_UNUSABLE);
  }
  return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}

static bool use_cache(const char *base, const char *below, char cache[FILE_PATH_SIZE]) {
  char inside[FILE_PATH_SIZE + 32];
  snprintf(cache, FILE_PATH_SIZE, "%s%s", base, below);
  snprintf(inside, sizeof inside, "%s/wsfcsim/remote/.", cache);
  return base[0] == '/' && state_make_folders(inside) && access(inside, W_OK) == 0;
}

bool pwsh_installation_find(const char *pwsh, const char *modules, const char *fallback,
                            struct pwsh_installation *installation) {
  char file[FILE_PATH_SIZE + 64], lock_file[FILE_PATH_SIZE + 80], state[32];
  char *cache = installation->cache;
  *installation = (struct pwsh_installation){0};
  uint64_t identity = session_hash(session_hash(session_hash(1, pwsh), modules),
                                   session_variable("WSFCSIM_LIBRARY"));
  if (!use_cache(session_variable("XDG_CACHE_HOME"), "", cache) &&
      !use_cache(session_variable("HOME"), "/.cache", cache) && !use_cache(fallback, "", cache))
    return false;
  snprintf(file, sizeof file, "%s/../../model/state/status.def", modules); /* of a checkout */
  snprintf(state, sizeof state, "%016" PRIx64 "\n",
           mix_files(mix_files(mix_files(1, pwsh, 0), file, 0), modules, FOLDER_DEPTH_MAX));
  snprintf(file, sizeof file, "%s/wsfcsim/remote/%016" PRIx64, cache, identity);
  if (read_answer(file, state, installation))
    return true;
  snprintf(lock_file, sizeof lock_file, "%s.lock", file);
  int lock = FILE_LOCK_IN_USE;
  while ((lock = file_lock(lock_file, S_IRUSR | S_IWUSR)) == FILE_LOCK_IN_USE)
    uv_sleep(LOCK_PAUSE_MILLISECONDS);
  bool found = read_answer(file, state, installation) ||
               (ask(pwsh, modules, cache, file, state) && read_answer(file, state, installation));
  if (lock >= 0)
    file_unlock(lock);
  return found;
}

void pwsh_installation_free(struct pwsh_installation *installation) {
  string_list_free(&installation->paths);
  string_list_free(&installation->variables);
}
#endif
