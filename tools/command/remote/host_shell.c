#include "tools/command/remote/host_shell.h"

#ifdef __linux__
#include "sim/testing/protocol/remote_lines.h"
#include "sim/text/characters.h"
#include "sim/text/file_identity.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/state_folder.h"
#include "tools/command/remote/command_remains.h"
#include "tools/command/remote/descriptor_message.h"
#include "tools/command/remote/host_cmd.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { EXIT_NO_FOLDER = 267 }; /* ERROR_DIRECTORY */

/* --- one request --- */

/* With a client's value for one of these, PowerShell would not find itself or the modules. */
static void add_variable(const char *variable, struct string_list *variables) {
  static const char *const reserved[] = {
      "PATH=", "PSModulePath=", "HOME=", "TEMP=", "TMP=", "LD_", "XDG_", "DOTNET_", "WSFCSIM_"};
  for (size_t i = 0; i < sizeof reserved / sizeof reserved[0]; i++)
    if (utf8_after_prefix(variable, reserved[i], false) != NULL) {
      char gap[96];
      snprintf(gap, sizeof gap, "WinRM setting of the variable %.*s", (int)strcspn(variable, "="),
               variable);
      remote_add_gap("feature", gap);
      return;
    }
  string_list_add(variables, variable);
}

static bool enter_folder(const char *path) {
  struct text located = {0};
  bool has_entered =
      session_locate_on_drives(path, &located) && !located.failed && chdir(located.bytes) == 0;
  text_free(&located);
  return has_entered;
}

/* The modules make the other folders, but a client may write to these before any PowerShell. */
static bool enter_home(void) {
  static const char *const folders[] = {"C/Users/Administrator", "C/Windows/Temp", "C/Temp"};
  char path[STATE_PATH_SIZE];
  for (size_t i = 0; i < sizeof folders / sizeof folders[0]; i++) {
    snprintf(path, sizeof path, "%s/%s/.", session_variable(SESSION_DRIVES_VARIABLE), folders[i]);
    (void)state_make_folders(path);
  }
  return enter_folder(SESSION_HOME);
}

static long run_named_program(const struct host_console *console, const struct string_list *request,
                              const char *program) {
  struct string_list given = {0};
  for (const char *at = program; (at = string_list_next(request, at)) != NULL;)
    string_list_add(&given, at);
  long code = strcmp(program, "cmd") == 0
                  ? host_cmd_run(console, text_get(&given.items))
                  : host_pwsh_run(console, &given, strcmp(program, "powershell") == 0);
  string_list_free(&given);
  return code;
}

/* Reports the start and the exit code, and returns that. */
static long run_request(const struct string_list *request, const int *descriptors) {
  struct string_list variables = {0};
  struct host_console console = {descriptors[0], descriptors[1], descriptors[2],
                                 .variables = &variables};
  const char *at = NULL, *folder = SESSION_HOME, *value = NULL;
  long code = EXIT_UNUSABLE;
  dprintf(descriptors[SESSION_REPORT_DESCRIPTOR], SESSION_STARTED);
  while ((at = string_list_next(request, at)) != NULL && at[0] == '-') {
    console.uses_crlf = console.uses_crlf || strcmp(at, SESSION_CRLF_OPTION) == 0;
    if ((value = utf8_after_prefix(at, SESSION_FOLDER_OPTION, true)) != NULL)
      folder = value;
    if ((value = utf8_after_prefix(at, SESSION_VARIABLE_OPTION, true)) != NULL)
      add_variable(value, &variables);
  }
  if (!enter_home()) {
    dprintf(console.errors, "wsfcsim: remote: the host's folder %s cannot be used: %s\n",
            SESSION_HOME, strerror(errno));
  } else if (!enter_folder(folder)) {
    dprintf(console.errors, "The directory name is invalid.\r\n");
    code = EXIT_NO_FOLDER;
  } else if (at != NULL) {
    code = run_named_program(&console, request, at);
  }
  dprintf(descriptors[SESSION_REPORT_DESCRIPTOR], "%ld\n", code);
  string_list_free(&variables);
  return code;
}

/* --- entry points --- */

/* Ending this process ends the sandbox, so that is the answer to whatever cannot be cleaned up. */
static int serve_requests(void) {
  /* Not dumpable, so that a script cannot take this process's channel. */
  (void)prctl(PR_SET_DUMPABLE, 0);
  (void)fcntl(SESSION_CHANNEL_DESCRIPTOR, F_SETFD, FD_CLOEXEC);
  host_pwsh_keep();
  command_remains_begin(session_variable(SESSION_CONFINED_VARIABLE)[0] != '\0');
  for (;;) {
    struct string_list request = {0};
    int descriptors[SESSION_DESCRIPTOR_COUNT];
    if (!descriptor_message_receive(SESSION_CHANNEL_DESCRIPTOR, &request, descriptors,
                                    SESSION_DESCRIPTOR_COUNT))
      return EXIT_AS_EXPECTED;
    (void)run_request(&request, descriptors);
    string_list_free(&request);
    for (int i = 0; i < SESSION_DESCRIPTOR_COUNT; i++)
      (void)close(descriptors[i]);
    if (!command_remains_remove(host_pwsh_kept()) || write(SESSION_CHANNEL_DESCRIPTOR, "", 1) != 1)
      return EXIT_AS_EXPECTED;
  }
}

/* This process leads the group of all that it has started. */
static void end_group(int number) {
  (void)number;
  (void)kill(0, SIGKILL);
}

static void list_arguments(int count, char **arguments, struct string_list *list) {
  for (int i = 0; i < count; i++)
    string_list_add(list, arguments[i]);
}

int host_shell_main(int count, char **arguments) {
  static const int descriptors[] = {0, 1, 2, SESSION_REPORT_DESCRIPTOR};
  struct string_list request = {0};
  if (count < 1 || session_variable(SESSION_DRIVES_VARIABLE)[0] == '\0')
    return complain("only 'wsfcsim remote' starts this program");
  /* A sandbox ends with `wsfcsim remote` even if that is killed. Without one, this process sees to
   * it. */
  (void)signal(SIGTERM, end_group);
  (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
  (void)fcntl(SESSION_REPORT_DESCRIPTOR, F_SETFD, FD_CLOEXEC);
  if (strcmp(arguments[0], SESSION_KEPT) == 0)
    return serve_requests();
  list_arguments(count, arguments, &request);
  long code = run_request(&request, descriptors);
  string_list_free(&request);
  return session_exit_status(code);
}

static bool is_file(const char *path) {
  return file_identify(path).type == FILE_IS_REGULAR;
}

/* A bare argument that names a file is run as with -File. */
int host_shell_powershell_main(int count, char **arguments) {
  const struct pwsh_dialect dialect = {true, session_locate, is_file};
  struct string_list given = {0};
  list_arguments(count, arguments, &given);
  int result = host_pwsh_become(&given, &dialect);
  string_list_free(&given);
  return result;
}

int host_shell_program_main(const char *line) {
  const struct string_list none = {0};
  const struct host_console console = {0, 1, 2, .uses_crlf = true, .variables = &none};
  long code = 0;
  int file = open(session_variable(SESSION_EXIT_FILE_VARIABLE), O_WRONLY | O_CLOEXEC);
  if (file < 0 || session_variable(SESSION_DRIVES_VARIABLE)[0] == '\0')
    return complain("only the PowerShell modules on a simulated host start this program");
  if (host_cmd_start_program(&console, line, &code))
    dprintf(file, "%ld", code);
  (void)close(file);
  return session_exit_status(code);
}
#endif
