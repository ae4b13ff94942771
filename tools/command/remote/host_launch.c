#include "tools/command/remote/host_launch.h"

#ifdef __linux__
#include "tools/command/common/host_session.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/stand_in_file.h"
#include "tools/command/common/wsl_guard.h"
#include "tools/command/sandbox/bubblewrap.h"
#include "tools/command/sandbox/confinement.h"
#include "tools/command/sandbox/pwsh_installation.h"
#include "tools/command/subcommands.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

#define SANDBOX_SOCKET "/run/wsfcsim/socket"
#define SANDBOX_CACHE  "/run/wsfcsim/cache"
/* In the cache: the methods that pwsh compiles on another core while it starts. */
#define STARTUP_PROFILE "powershell/StartupProfileData-NonInteractive"

struct places {
  char program[FILE_PATH_SIZE], modules[FILE_PATH_SIZE], stand_ins[FILE_PATH_SIZE];
  char pwsh[FILE_PATH_SIZE];
  struct string_list user_modules;
};

/* --- lists --- */

__attribute__((format(printf, 2, 3))) static void add_formatted(struct string_list *list,
                                                                const char *format, ...) {
  char item[8 * FILE_PATH_SIZE];
  va_list arguments;
  va_start(arguments, format);
  if (vsnprintf(item, sizeof item, format, arguments) >= (int)sizeof item)
    list->items.failed = true;
  va_end(arguments);
  string_list_add(list, item);
}

static void pass_variables(struct string_list *environment, const char *const *names) {
  for (; *names != NULL; names++)
    if (getenv(*names) != NULL)
      add_formatted(environment, "%s=%s", *names, session_variable(*names));
}

static void show(struct string_list *arguments, const char *path) {
  ADD_WORDS(arguments, "--ro-bind-try", path, path);
}

/* --- with and without the sandbox --- */

static bool find_user_modules(struct string_list *folders) {
  char given[FILE_PATH_SIZE], folder[FILE_PATH_SIZE];
  for (const char *rest = session_variable("WSFCSIM_MODULE_PATH");
       search_path_next(&rest, given);) {
    if (realpath(given, folder) == NULL || file_identify(folder).type != FILE_IS_FOLDER)
      return complain("remote: WSFCSIM_MODULE_PATH: '%s' is not a folder", given) ==
             EXIT_AS_EXPECTED;
    string_list_add(folders, folder);
  }
  return true;
}

static bool find_places(struct places *places) {
  char modules[FILE_PATH_SIZE], library[FILE_PATH_SIZE + 32];
  size_t size = sizeof places->program;
  if (uv_exepath(places->program, &size) != 0 || !powershell_modules_find(modules) ||
      realpath(modules, places->modules) == NULL)
    return complain("remote: " POWERSHELL_MODULES_MISSING) == EXIT_AS_EXPECTED;
  if (!program_in_path("pwsh", places->pwsh))
    return complain("remote: " POWERSHELL_MISSING) == EXIT_AS_EXPECTED;
  /* Client and server must be one version, so a build folder's own library comes first. */
  if (program_folder_with((const char *const[]){".", NULL}, "libclusapi.so.0", modules)) {
    snprintf(library, sizeof library, "%s/libclusapi.so.0", modules);
    (void)setenv("WSFCSIM_LIBRARY", library, 0);
  }
  return find_user_modules(&places->user_modules) && stand_in_file_find(NULL, places->stand_ins);
}

/* The policy on gaps is not passed on: the server judges them, so a task's output has none. */
static void add_session(const struct remote_host *host, const struct places *places,
                        const char *path, struct string_list *environment) {
  static const char *const passed[] = {"TZ", "WSFCSIM_SKIP_SLEEP", "WSFCSIM_STAND_INS_TIMEOUT",
                                       "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", NULL};
  struct text drives = {0}, modules = {0};
  pass_variables(environment, passed);
  for (const struct dotnet_setting *one = powershell_dotnet_settings; one->name != NULL; one++)
    pass_variables(environment, (const char *const[]){one->name, NULL});
  session_add_host_folder(host->name, strlen(host->name), &drives);
  for (const char *one = NULL; (one = string_list_next(&places->user_modules, one)) != NULL;)
    text_format(&modules, ":%s", one);
  add_formatted(environment, SESSION_DRIVES_VARIABLE "=%s/%s", host->folder, text_get(&drives));
  add_formatted(environment, "PSModulePath=%s%s", places->modules, text_get(&modules));
  add_formatted(environment, "PATH=%s/programs/shell:%s/programs/shell/capitalized:%s",
                places->modules, places->modules, path);
  add_formatted(environment, SESSION_ENDPOINT_VARIABLE "=%s", "Microsoft.PowerShell");
  add_formatted(environment, POWERSHELL_PROGRAM_VARIABLE "=%s", places->program);
  add_formatted(environment, "WSFCSIM_NODE=%s", host->name);
  add_formatted(environment, GAP_STAND_INS_VARIABLE "=%s", places->stand_ins);
  /* A kept sandbox would still see a file that an editor has replaced. This selects a new one. */
  add_formatted(environment, "WSFCSIM_STAND_INS_ID=%ju",
                (uintmax_t)file_identify(places->stand_ins).inode);
  ADD_WORDS(environment, UNCONFINED_VARIABLE "=1"); /* or the modules would ask for a sandbox */
  ADD_WORDS(environment, "OS=Windows_NT", "PROCESSOR_ARCHITECTURE=AMD64");
  ADD_WORDS(environment, "LANG=en_US.UTF-8", "NO_COLOR=1", "TERM=dumb",
            "POWERSHELL_TELEMETRY_OPTOUT=1", "POWERSHELL_UPDATECHECK=Off",
            "DOTNET_EnableDiagnostics=0");
  environment->items.failed = environment->items.failed || drives.failed || modules.failed;
  text_free(&drives);
  text_free(&modules);
}

static void prepare_unconfined(const struct remote_host *host, const struct places *places,
                               struct host_launch *launch) {
  static const char *const passed[] = {"WSFCSIM_SERVER",
                                       "WSFCSIM_LIBRARY",
                                       "HOME",
                                       "XDG_CACHE_HOME",
                                       "TMPDIR",
                                       "DOTNET_ROOT",
                                       "LD_LIBRARY_PATH",
                                       WSL_GUARD_VARIABLE,
                                       WSL_PATH_VARIABLE,
                                       "WSFCSIM_ASSEMBLY",
                                       SANDBOX_VARIABLE, /* so that no keeper outside is shared */
                                       NULL};
  add_formatted(&launch->environment, GAP_SERVER_VARIABLE "=%s",
                session_variable("WSFCSIM_SERVER"));
  if (wsl_guard_export(WSL_GUARD_MANAGEMENT) != 0)
    launch->environment.items.failed = true;
  pass_variables(&launch->environment, passed);
  add_session(host, places, session_variable("PATH"), &launch->environment);
}

/* --- the sandbox --- */

static void add_system(struct string_list *arguments, const struct places *places) {
  bubblewrap_isolate(arguments);
  ADD_WORDS(arguments, "--uid", "1000", "--gid", "1000", "--tmpfs", "/tmp");
  for (const char *const *path = bubblewrap_system_paths; *path != NULL; path++)
    show(arguments, *path);
  string_list_add(arguments, "--ro-bind");
  add_formatted(arguments, "%s/data/sandbox-passwd", places->modules);
  string_list_add(arguments, "/etc/passwd");
}

static bool prepare_sandbox(const struct remote_host *host, const struct places *places,
                            struct host_launch *launch) {
  char bubblewrap[FILE_PATH_SIZE], parent[FILE_PATH_SIZE], search_path[FILE_PATH_SIZE + 64];
  struct pwsh_installation pwsh;
  struct string_list *arguments = &launch->arguments;
  if (!program_in_path("bwrap", bubblewrap))
    return complain("remote: there is no bwrap in PATH; install the package bubblewrap. In a "
                    "container, give --unconfined or set WSFCSIM_UNCONFINED=1") == EXIT_AS_EXPECTED;
  snprintf(parent, sizeof parent, "%.*s", session_parent_length(host->folder), host->folder);
  bool found = pwsh_installation_find(places->pwsh, places->modules, parent, &pwsh);
  if (!found)
    (void)complain("remote: %s cannot load the modules; try 'wsfcsim powershell'", places->pwsh);
  string_list_add(arguments, bubblewrap);
  add_system(arguments, places);
  show(arguments, places->program);
  show(arguments, places->modules);
  if (places->stand_ins[0] != '\0')
    show(arguments, places->stand_ins);
  for (const char *path = NULL; (path = string_list_next(&pwsh.paths, path)) != NULL;)
    show(arguments, path);
  for (const char *path = NULL; (path = string_list_next(&places->user_modules, path)) != NULL;)
    show(arguments, path);
  string_list_add(arguments, "--ro-bind-try");
  add_formatted(arguments, "%s/" STARTUP_PROFILE, pwsh.cache);
  string_list_add(arguments, SANDBOX_CACHE "/" STARTUP_PROFILE);
  ADD_WORDS(arguments, "--ro-bind", session_variable("WSFCSIM_SERVER"), SANDBOX_SOCKET);
  /* At its own path, so that the links between the hosts' drives hold with and without a sandbox.
   */
  ADD_WORDS(arguments, "--bind", host->folder, host->folder);
  ADD_WORDS(arguments, "--remount-ro", "/", "--chdir", "/", "--hostname", host->name, "--");
  for (const char *one = NULL; (one = string_list_next(&pwsh.variables, one)) != NULL;)
    string_list_add(&launch->environment, one);
  ADD_WORDS(&launch->environment, "HOME=/tmp", "XDG_CACHE_HOME=" SANDBOX_CACHE,
            "WSFCSIM_SERVER=" SANDBOX_SOCKET, GAP_SERVER_VARIABLE "=" SANDBOX_SOCKET,
            SESSION_CONFINED_VARIABLE "=1");
  snprintf(search_path, sizeof search_path, "%s/programs/sandbox:/usr/bin:/bin", places->modules);
  add_session(host, places, search_path, &launch->environment);
  pwsh_installation_free(&pwsh);
  return found;
}

bool host_launch_prepare(const struct remote_host *host, bool is_confined,
                         struct host_launch *launch) {
  struct places places = {0};
  *launch = (struct host_launch){.channel = -1, .lifeline = -1};
  bool ok = find_places(&places);
  if (ok && is_confined)
    ok = prepare_sandbox(host, &places, launch);
  else if (ok)
    prepare_unconfined(host, &places, launch);
  memcpy(launch->program, places.program, sizeof launch->program);
  ADD_WORDS(&launch->arguments, places.program, "--as", "host");
  string_list_free(&places.user_modules);
  return ok;
}

void host_launch_free(struct host_launch *launch) {
  string_list_free(&launch->arguments);
  string_list_free(&launch->environment);
}
#endif
