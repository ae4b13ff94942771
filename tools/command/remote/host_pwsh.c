#include "tools/command/remote/host_pwsh.h"

#ifdef __linux__
#include "tools/command/common/host_session.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/remote/descriptor_message.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PWSH_EXIT_SIGNAL = 128 };

static struct {
  bool is_wanted;
  pid_t process;
  int channel;
} kept_pwsh;

/* --- arguments and variables --- */

static bool add_pwsh_arguments(const struct string_list *given, const struct pwsh_dialect *dialect,
                               struct string_list *arguments) {
  char modules[FILE_PATH_SIZE], configuration[FILE_PATH_SIZE + 16];
  if (!powershell_modules_find(modules))
    return false;
  snprintf(configuration, sizeof configuration, "%s/session.pssc", modules);
  string_list_add(arguments, "-ConfigurationFile");
  string_list_add(arguments, configuration);
  pwsh_translate_arguments(given, dialect, arguments);
  return true;
}

static void add_pwsh_variables(const struct host_console *console, const char *exit_file,
                               struct string_list *variables) {
  char variable[FILE_PATH_SIZE + 32];
  for (const char *one = NULL; (one = string_list_next(console->variables, one)) != NULL;)
    string_list_add(variables, one);
  snprintf(variable, sizeof variable, SESSION_EXIT_FILE_VARIABLE "=%s", exit_file);
  string_list_add(variables, variable);
  if (console->uses_crlf)
    string_list_add(variables, SESSION_CRLF_VARIABLE "=1");
}

/* --- a new process --- */

int host_pwsh_become(const struct string_list *given, const struct pwsh_dialect *dialect) {
  const char *program = session_variable(SESSION_PWSH_VARIABLE),
             *assembly = session_variable(SESSION_PWSH_DLL_VARIABLE);
  struct string_list arguments = {0};
  string_list_add(&arguments, program[0] != '\0' ? program : "pwsh");
  if (assembly[0] != '\0')
    string_list_add(&arguments, assembly);
  bool has_modules = add_pwsh_arguments(given, dialect, &arguments);
  char **vector = has_modules ? string_list_vector(&arguments) : NULL;
  if (vector != NULL)
    (void)execvp(vector[0], vector);
  int result = has_modules ? complain("pwsh cannot be started: %s", strerror(errno))
                           : complain(POWERSHELL_MODULES_MISSING);
  free(vector);
  string_list_free(&arguments);
  return result;
}

static pid_t start_pwsh(const struct host_console *console, const struct string_list *variables,
                        const struct string_list *given, const struct pwsh_dialect *dialect) {
  pid_t child = variables->items.failed ? -1 : fork();
  if (child != 0)
    return child;
  int errors = fcntl(console->errors, F_DUPFD_CLOEXEC, 3); /* it may be descriptor 1 */
  bool is_ready =
      dup2(console->input, 0) == 0 && dup2(console->output, 1) == 1 && dup2(errors, 2) == 2;
  for (const char *one = NULL; (one = string_list_next(variables, one)) != NULL;)
    is_ready = is_ready && putenv((char *)one) == 0;
  _exit(is_ready ? host_pwsh_become(given, dialect) : EXIT_UNUSABLE);
}

static long reported_exit_code(int file) {
  char text[32] = "";
  return pread(file, text, sizeof text - 1, 0) > 0 ? strtol(text, NULL, 10) : 0;
}

/* The file has nothing, or another process's code, if pwsh was killed or ended early. */
static long await_pwsh(pid_t child, int file) {
  int status = 0;
  if (child <= 0 || waitpid(child, &status, 0) != child)
    return complain("pwsh cannot be started: %s", strerror(errno));
  if (WIFSIGNALED(status))
    return PWSH_EXIT_SIGNAL + WTERMSIG(status);
  long code = reported_exit_code(file);
  return (int)((unsigned long)code & 0xFF) == WEXITSTATUS(status) ? code : WEXITSTATUS(status);
}

/* --- the kept process; KeptPowerShell.cs is the other side --- */

void host_pwsh_keep(void) {
  kept_pwsh.is_wanted = true;
}

int host_pwsh_kept(void) {
  return kept_pwsh.process;
}

/* The channel is its standard input at first. It has no variable of any client. */
static bool start_kept_pwsh(const struct pwsh_dialect *dialect) {
  struct string_list arguments = {0};
  struct string_list variables = {0};
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
    return false;
  for (const struct dotnet_setting *one = powershell_dotnet_settings; one->name != NULL; one++) {
    char variable[64];
    (void)snprintf(variable, sizeof variable, "%s=%s", one->name, one->value);
    string_list_add(&variables, variable);
  }
  string_list_add(&arguments, "-NoProfile");
  string_list_add(&arguments, "-Command");
  string_list_add(&arguments, "[Wsfcsim.KeptPowerShell]::Serve()");
  pid_t child = start_pwsh(&(struct host_console){.input = ends[1], .output = 1, .errors = 2},
                           &variables, &arguments, dialect);
  string_list_free(&arguments);
  string_list_free(&variables);
  (void)close(ends[1]);
  if (child < 0)
    (void)close(ends[0]);
  kept_pwsh.process = child > 0 ? child : 0;
  kept_pwsh.channel = ends[0];
  return child > 0;
}

/* The message has the current folder, the variables, an empty string, and the arguments. */
static bool send_to_kept_pwsh(const struct host_console *console, struct string_list *variables,
                              const struct string_list *given, const struct pwsh_dialect *dialect) {
  char folder[FILE_PATH_SIZE];
  struct string_list message = {0};
  const int streams[] = {console->input, console->output, console->errors};
  if (getcwd(folder, sizeof folder) == NULL ||
      (kept_pwsh.process == 0 && !start_kept_pwsh(dialect)))
    return false;
  string_list_add(&message, folder);
  for (const char *one = NULL; (one = string_list_next(variables, one)) != NULL;)
    string_list_add(&message, one);
  string_list_add(&message, "");
  bool is_sent = add_pwsh_arguments(given, dialect, &message) &&
                 descriptor_message_send(kept_pwsh.channel, &message, streams, 3);
  string_list_free(&message);
  return is_sent;
}

/* It answers if it can take another command. Otherwise it exits with the command's code. */
static long await_kept_pwsh(int file) {
  char answer = 0;
  siginfo_t change;
  pid_t process = kept_pwsh.process;
  (void)kill(process, SIGCONT);
  if (read(kept_pwsh.channel, &answer, 1) == 1 && kill(process, SIGSTOP) == 0 &&
      waitid(P_PID, (id_t)process, &change, WSTOPPED | WEXITED | WNOWAIT) == 0)
    return reported_exit_code(file);
  (void)close(kept_pwsh.channel);
  kept_pwsh.process = 0;
  return await_pwsh(process, file);
}

long host_pwsh_run(const struct host_console *console, const struct string_list *given,
                   bool is_windows_powershell) {
  const struct pwsh_dialect dialect = {is_windows_powershell, session_locate, NULL};
  struct string_list variables = {0};
  char path[FILE_PATH_SIZE];
  snprintf(path, sizeof path, "%s/exit-XXXXXX", session_variable(SESSION_DRIVES_VARIABLE));
  int file = mkostemp(path, O_CLOEXEC);
  if (file < 0)
    return complain("pwsh cannot be started: %s", strerror(errno));
  add_pwsh_variables(console, path, &variables);
  long code = kept_pwsh.is_wanted && send_to_kept_pwsh(console, &variables, given, &dialect)
                  ? await_kept_pwsh(file)
                  : await_pwsh(start_pwsh(console, &variables, given, &dialect), file);
  string_list_free(&variables);
  (void)close(file);
  (void)unlink(path);
  return code;
}
#endif
