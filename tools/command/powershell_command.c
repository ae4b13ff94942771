/* wsfcsim powershell: PowerShell with the modules, on the cluster of a scenario. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/testing/story/live_story.h"
#include "tools/command/common/gap_options.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/options.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/prompt_session.h"
#include "tools/command/common/saved_scenario.h"
#include "tools/command/common/wsl_guard.h"
#include "tools/command/sandbox/bubblewrap.h"
#include "tools/command/sandbox/sandbox_session.h"
#include "tools/command/serve/serve_command.h"
#include "tools/command/subcommands.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { PATH_ROOM = 4096, MODULES_ROOM = 2 * PATH_ROOM };

/* The session may change its folder before it opens the scenario. */
static int set_scenario(const char *file) {
  char whole[PATH_ROOM];
  uv_fs_t request;
  int result = uv_fs_realpath(NULL, &request, file, NULL);
  if (result == 0)
    snprintf(whole, sizeof whole, "%s", (const char *)request.ptr);
  uv_fs_req_cleanup(&request);
  return result != 0 ? result : uv_os_setenv("WSFCSIM_SCENARIO", whole);
}

static void keep_end(uv_process_t *process, int64_t status, int signal) {
  int *end = process->data;
  *end = signal != 0 ? EXIT_STOPPED : (int)status;
  uv_close((uv_handle_t *)process, NULL);
}

/* Ctrl-C is for the session, which has the terminal. */
static int run_session(char **arguments) {
  uv_stdio_container_t streams[3];
  for (int i = 0; i < 3; i++)
    streams[i] = (uv_stdio_container_t){.flags = UV_INHERIT_FD, .data.fd = i};
  uv_process_options_t options = {
      .exit_cb = keep_end, .file = "pwsh", .args = arguments, .stdio_count = 3, .stdio = streams};
  int end = EXIT_AS_EXPECTED;
  uv_process_t process = {.data = &end};
  (void)signal(SIGINT, SIG_IGN);
  int result = uv_spawn(uv_default_loop(), &process, &options);
  (void)uv_run(uv_default_loop(), UV_RUN_DEFAULT);
  if (result == UV_ENOENT)
    return complain("powershell: " POWERSHELL_MISSING);
  return result == 0 ? end
                     : complain("powershell: pwsh cannot be started: %s", uv_strerror(result));
}

struct powershell_options {
  const char *node;
  bool skips_sleep, explain;
  struct confinement_options confinement;
  struct gap_options gaps;
};

static const struct command_option powershell_option_table[] = {
    {"--node", OPTION_NONEMPTY_TEXT("NAME", struct powershell_options, node),
     .expected = "a host's name",
     .help = "The host on which the session runs (default: the first node)."},
    {"--skip-sleep", OPTION_FLAG(struct powershell_options, skips_sleep),
     .help = "Makes Start-Sleep pass simulated time without waiting."},
    {"--explain", OPTION_FLAG(struct powershell_options, explain),
     .help = "Tells on standard error which changes, checks, waits and failed calls the session "
             "makes, and what the cluster does and why. WSFCSIM_EXPLAIN=1 does the same for any "
             "program."},
    {"--sandbox", OPTION_FLAG(struct powershell_options, confinement.sandbox),
     .help = "Keeps none of the session's files. It also overrides WSFCSIM_UNCONFINED."},
    {"--unconfined", OPTION_FLAG(struct powershell_options, confinement.unconfined),
     .help = "Runs without the sandbox, with your real files and network. WSFCSIM_UNCONFINED=1 "
             "does the same."},
    {0}};

/* "powershell -- lab.scn" has always named a scenario, and pwsh could not run one. */
static size_t own_operands(const struct command_line *line) {
  const char *extension = line->operand_count == 1 ? strrchr(line->operands[0], '.') : NULL;
  return extension != NULL && strcmp(extension, ".scn") == 0 ? 1 : line->before_separator;
}

static bool make_gap_file(char path[PATH_ROOM]) {
  char folder[PATH_ROOM - 32];
  size_t size = sizeof folder;
  uv_fs_t request;
  if (uv_os_tmpdir(folder, &size) != 0)
    return false;
  snprintf(path, PATH_ROOM, "%s/wsfcsim-gaps-XXXXXX", folder);
  uv_file file = uv_fs_mkstemp(NULL, &request, path, NULL);
  if (file >= 0)
    snprintf(path, PATH_ROOM, "%s", request.path);
  uv_fs_req_cleanup(&request);
  if (file < 0)
    return false;
  (void)uv_fs_close(NULL, &request, file, NULL);
  uv_fs_req_cleanup(&request);
  return true;
}

/* Every process of the session appends its gaps to one file, so none is lost if it is killed. */
static int run_and_report(const struct powershell_options *options, char **command) {
  char path[PATH_ROOM];
  struct gap_record record = {.gaps = NULL};
  struct change_summary changes = {0};
  enum confinement confinement = options->confinement.chosen;
  if (!make_gap_file(path)) { /* the library then judges its own process */
    if (confinement != CONFINEMENT_NONE) {
      (void)confinement_refuse("powershell", "no temporary file can be created.");
      return EXIT_UNUSABLE;
    }
    if (options->gaps.strict && uv_os_setenv(GAP_STRICT_VARIABLE, "1") != 0)
      return complain("out of memory");
    return run_session(command);
  }
  int status = uv_os_setenv(GAP_FILE_VARIABLE, path) != 0 ? complain("out of memory")
               : confinement == CONFINEMENT_NONE
                   ? run_session(command)
                   : sandbox_session_run("powershell", confinement, command, &changes);
  if (!gap_file_read(path, &record) && gap_options_policy(&options->gaps).rule != GAPS_ARE_LISTED &&
      status == EXIT_AS_EXPECTED)
    status = complain(
        "powershell: the record of gaps, %s, can no longer be read; its disk may be full", path);
  (void)remove(path);
  status = gap_options_conclude(&options->gaps, &record, status);
  gap_record_clear(&record);
  return sandbox_session_conclude(confinement, &changes, status);
}

/* A database stays outside the sandbox, so that every change is stored at once. */
static int start_session(const struct powershell_options *options, char **command) {
  char path[FILE_PATH_SIZE];
  enum confinement confinement = options->confinement.chosen;
  if (confinement != CONFINEMENT_NONE && !program_in_path("pwsh", path))
    return complain("powershell: " POWERSHELL_MISSING);
  if (confinement == CONFINEMENT_KEEPS && session_variable("WSFCSIM_DB")[0] != '\0' &&
      !remote_is_named())
    return serve_database_to_session(&options->gaps, (const char **)command);
  return run_and_report(options, command);
}

static int powershell_command(const struct command_line *line) {
  char modules[MODULES_ROOM], error[512];
  struct scenario_file file;
  struct powershell_options options = {.gaps = {.is_client = true, .runs_script = true}};
  size_t own = own_operands(line);
  const char *path = own > 0 ? line->operands[0] : NULL;
  int stored = command_line_store(line, &options);
  if (gap_options_export_with_stand_ins(&options.gaps) != EXIT_AS_EXPECTED ||
      stored != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  if (own > 1)
    return complain(
        "powershell: expected at most one scenario file; put -- before the arguments of pwsh");
  if (confinement_choose("powershell", &options.confinement) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  if (path != NULL && remote_is_named())
    return complain(
        "powershell: WSFCSIM_SERVER is set; give the scenario to 'wsfcsim serve' instead");
  if (path != NULL) {
    bool reads = scenario_file_read(path, &file, error, sizeof error);
    if (reads) /* the modules do not show the library's notes about WSFCSIM_SCENARIO */
      tell_other_release(path, &file);
    scenario_file_free(&file);
    if (!reads)
      return complain("%s", error);
  }
  if (!powershell_modules_find(modules))
    return complain("powershell: " POWERSHELL_MODULES_MISSING);
  int result = wsl_guard_export(WSL_GUARD_MANAGEMENT);
  if (result == 0)
    result = powershell_modules_export(modules);
  if (result == 0)
    result = uv_os_setenv(POWERSHELL_NEEDS_CLUSTER_VARIABLE, "1");
  if (result == 0) /* a session that another one starts is meant to have its own cluster */
    result = uv_os_unsetenv(GAP_SESSION_VARIABLE);
  if (result == 0 && path != NULL)
    result = set_scenario(path);
  if (result == 0 && options.node != NULL)
    result = uv_os_setenv("WSFCSIM_NODE", options.node);
  if (result == 0 && options.node != NULL) /* OwnNode.cs reads this */
    result = uv_os_setenv("WSFCSIM_OWN_NODE", "1");
  if (result == 0 && options.skips_sleep)
    result = uv_os_setenv("WSFCSIM_SKIP_SLEEP", "1");
  if (result == 0 && options.explain)
    result = uv_os_setenv(LIVE_STORY_VARIABLE, "1");
  if (result != 0)
    return complain("powershell: %s", uv_strerror(result));
  struct string_list words = {0};
  powershell_modules_add_pwsh(&words, "pwsh", modules, line->operands + own);
  char **command = string_list_vector(&words);
  options.gaps.only_lists = command != NULL && command_is_prompt(command);
  result = command != NULL ? start_session(&options, command) : complain("out of memory");
  free(command);
  string_list_free(&words);
  return result;
}

const struct subcommand powershell_subcommand = {
    .name = "powershell",
    .summary = "Start PowerShell on a simulated cluster",
    .usages = {"[FILE] [OPTIONS] [-- ARGUMENTS...]"},
    .description = "Starts PowerShell 7.6 or later (pwsh) with the modules FailoverClusters, "
                   "Hyper-V and Wsfcsim, on the cluster that the scenario FILE builds, or on that "
                   "of 'wsfcsim serve'. ARGUMENTS are passed to pwsh. The session runs in a "
                   "sandbox, which has no network. At its end, new files and appended text are "
                   "kept, but none of your files is removed or overwritten.",
    .groups = {{"Options", powershell_option_table, 0},
               {NULL, gap_option_table, offsetof(struct powershell_options, gaps)},
               {NULL, stand_in_option_table, offsetof(struct powershell_options, gaps)}},
    .examples = {{"powershell", "Starts a session on the default cluster."},
                 {"powershell studies/sixteen-hosts.scn -- -File report.ps1",
                  "Runs a script on a cluster of 16 hosts."}},
    .operands = OPERANDS_FILES,
    .run = powershell_command};
