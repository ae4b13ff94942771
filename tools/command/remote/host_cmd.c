#include "tools/command/remote/host_cmd.h"

#ifdef __linux__
#include "model/state/object_name.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/text/file_identity.h"
#include "tools/command/common/host_session.h"
#include "tools/command/remote/cmd_syntax.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { CMD_FAILED = 1, CMD_DEPTH_MAX = 16 };

struct shell {
  struct host_console console;
  long code; /* of the last command */
  bool has_exited;
  unsigned depth;
};

static void print_line(const struct shell *shell, int stream, const char *line) {
  dprintf(stream, "%s%s", line, shell->console.uses_crlf ? "\r\n" : "\n");
}

static long fail_command(const struct shell *shell, const char *message) {
  print_line(shell, shell->console.errors, message);
  return CMD_FAILED;
}

/* --- the programs of a host --- */

static long refuse(const struct shell *shell, const char *feature) {
  remote_add_gap("feature", feature);
  dprintf(shell->console.errors, "The %s", feature);
  return fail_command(shell, " is not modelled.");
}

/* cmd.exe exits with 1. Only its variable ERRORLEVEL would be 9009. */
static long refuse_program(const struct shell *shell, const char *name) {
  remote_add_gap("command", name);
  dprintf(shell->console.errors, "'%s'", name);
  (void)fail_command(shell, " is not recognized as an internal or external command,");
  return fail_command(shell, "operable program or batch file.");
}

/* A program gets its name, and the text after it. */
typedef long host_program(struct shell *shell, const char *name, const char *text);

static long run_powershell(struct shell *shell, const char *name, const char *text) {
  struct string_list arguments = {0};
  bool is_windows_powershell = strcmp(name, "powershell") == 0;
  cmd_split_arguments(text, is_windows_powershell ? CMD_QUOTES_OF_WINDOWS : CMD_QUOTES_OF_C,
                      &arguments);
  long code = host_pwsh_run(&shell->console, &arguments, is_windows_powershell);
  string_list_free(&arguments);
  return code;
}

/* The modules know the files and services of the simulated cluster, so they run these programs. The
 * arguments become literals, because -File would take -r for a parameter. */
static long run_in_modules(struct shell *shell, const char *name, const char *text) {
  struct string_list words = {0}, arguments = {0};
  struct text script = {0};
  cmd_split_arguments(text, CMD_QUOTES_OF_WINDOWS, &words);
  text_format(&script, "exit [Wsfcsim.HostPrograms]::RunForCmd('%s', [string[]]@(", name);
  for (const char *word = NULL; (word = string_list_next(&words, word)) != NULL;) {
    text_add(&script, "'");
    for (const char *at = word; *at != '\0'; at++)
      text_format(&script, "%%%02X", (unsigned char)*at);
    text_add(&script, "';");
  }
  text_add(&script, "))");
  string_list_add(&arguments, "-NoProfile");
  string_list_add(&arguments, text_get(&script));
  long code = script.failed || words.items.failed
                  ? complain("out of memory")
                  : host_pwsh_run(&shell->console, &arguments, true);
  text_free(&script);
  string_list_free(&words);
  string_list_free(&arguments);
  return code;
}

/* The console is always UTF-8. */
static long run_chcp(struct shell *shell, const char *name, const char *text) {
  (void)name;
  long page = strtol(text, NULL, 10);
  if (page != 0 && page != 65001)
    return refuse(shell, "change to a code page other than 65001");
  print_line(shell, shell->console.output, "Active code page: 65001");
  return 0;
}

static long run_echo(struct shell *shell, const char *name, const char *text) {
  (void)name;
  const char *word = text + strspn(text, " \t");
  if (!object_name_is(word, "off") && !object_name_is(word, "on"))
    print_line(shell, shell->console.output, *word == '\0' ? "ECHO is on." : text + 1);
  return 0;
}

static long run_exit(struct shell *shell, const char *name, const char *text) {
  (void)name;
  char *end = NULL;
  text += strspn(text, " \t");
  text += text[0] == '/' && text_lower(text[1]) == 'b' ? 2 : 0;
  long code = strtol(text, &end, 10);
  shell->has_exited = true;
  return end != text ? (int32_t)(uint32_t)code : shell->code;
}

static long run_hostname(struct shell *shell, const char *name, const char *text) {
  (void)name;
  (void)text;
  print_line(shell, shell->console.output, session_variable("WSFCSIM_NODE"));
  return 0;
}

static host_program run_cmd;

static const struct known_program {
  const char *name;
  host_program *run;
  bool is_part_of_cmd;
} programs[] = {{"chcp", run_chcp, false},
                {"cmd", run_cmd, false},
                {"del", run_in_modules, true},
                {"echo", run_echo, true},
                {"erase", run_in_modules, true},
                {"exit", run_exit, true},
                {"hostname", run_hostname, false},
                {"net", run_in_modules, false},
                {"powershell", run_powershell, false},
                {"pwsh", run_powershell, false},
                {"shutdown", run_in_modules, false}};

static const struct known_program *find_program(const char *name) {
  for (size_t i = 0; i < sizeof programs / sizeof programs[0]; i++)
    if (strcmp(name, programs[i].name) == 0)
      return &programs[i];
  return NULL;
}

/* --- variables --- */

static const char *client_variable(const struct string_list *variables, const char *name) {
  for (const char *one = NULL; (one = string_list_next(variables, one)) != NULL;) {
    char given[CMD_NAME_SIZE];
    size_t length = strcspn(one, "=");
    snprintf(given, sizeof given, "%.*s", (int)length, one);
    if (length < sizeof given && object_name_is(name, given))
      return one + length + 1;
  }
  return NULL;
}

static const char *windows_variable(const char *name) {
  static const char *const values[][2] = {{"ComSpec", "C:\\Windows\\System32\\cmd.exe"},
                                          {"OS", "Windows_NT"},
                                          {"PROCESSOR_ARCHITECTURE", "AMD64"},
                                          {"ProgramData", "C:\\ProgramData"},
                                          {"ProgramFiles", "C:\\Program Files"},
                                          {"SystemDrive", "C:"},
                                          {"SystemRoot", "C:\\Windows"},
                                          {"Temp", "C:\\Windows\\Temp"},
                                          {"Tmp", "C:\\Windows\\Temp"},
                                          {"UserName", "Administrator"},
                                          {"UserProfile", SESSION_HOME},
                                          {"WinDir", "C:\\Windows"}};
  for (size_t i = 0; i < sizeof values / sizeof values[0]; i++)
    if (object_name_is(name, values[i][0]))
      return values[i][1];
  return object_name_is(name, "ComputerName") ? session_variable("WSFCSIM_NODE") : NULL;
}

static const char *variable_or_gap(const void *variables, const char *name) {
  char gap[CMD_NAME_SIZE + 32];
  const char *value = client_variable(variables, name);
  if (value == NULL)
    value = windows_variable(name);
  snprintf(gap, sizeof gap, "variable %%%s%% of cmd.exe", name);
  if (value == NULL && cmd_is_variable(name))
    remote_add_gap("feature", gap);
  return value;
}

/* --- redirections --- */

/* Returns a descriptor, or -1 after a message. */
static int open_file(const struct shell *shell, const struct cmd_file *file) {
  struct text name = {0}, located = {0};
  int descriptor = -1;
  for (size_t i = 0; i < file->length; i++)
    text_add_n(&name, file->name + i, file->name[i] != '"');
  if (!session_locate_on_drives(text_get(&name), &located))
    (void)refuse(shell, "redirection of cmd.exe to a share or a device");
  else if (name.failed || located.failed)
    (void)complain("out of memory");
  else if ((descriptor = open(located.bytes,
                              O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NOFOLLOW |
                                  (file->appends ? 0 : O_TRUNC),
                              0666)) < 0)
    (void)fail_command(shell, errno == ENOENT || errno == ENOTDIR
                                  ? "The system cannot find the path specified."
                                  : "Access is denied.");
  text_free(&name);
  text_free(&located);
  return descriptor;
}

/* Stores a descriptor, or -1, for each of the streams from CMD_NUL on. */
static bool open_streams(const struct shell *shell, const struct cmd_command *command,
                         int streams[CMD_STREAM_COUNT]) {
  streams[CMD_NUL] = open("/dev/null", O_RDWR | O_CLOEXEC);
  bool are_open = streams[CMD_NUL] >= 0;
  for (int i = 0; i < CMD_FILE_COUNT; i++) {
    bool is_named = command->files[i].name != NULL;
    streams[CMD_OUTPUT_FILE + i] = is_named && are_open ? open_file(shell, &command->files[i]) : -1;
    are_open = are_open && (!is_named || streams[CMD_OUTPUT_FILE + i] >= 0);
  }
  return are_open;
}

/* --- lines --- */

static long run_program(struct shell *shell, const struct text *command) {
  struct text name = {0}, typed = {0};
  const char *text = cmd_read_program(text_get(command), &name);
  const struct known_program *program = find_program(text_get(&name));
  /* For the path of a Linux program, the name ends at the first slash and is empty. */
  text_add_n(&typed, command->bytes,
             name.used > 0 ? (size_t)(text - command->bytes) : strcspn(command->bytes, " \t"));
  long code = program != NULL ? program->run(shell, program->name, text)
                              : refuse_program(shell, text_get(&typed));
  text_free(&name);
  text_free(&typed);
  return code;
}

/* Files get the line ends of Windows for every client. */
static void run_command(struct shell *shell, const struct cmd_command *command) {
  int streams[CMD_STREAM_COUNT] = {
      [CMD_STDOUT] = shell->console.output, [CMD_STDERR] = shell->console.errors};
  struct shell redirected = *shell;
  bool are_open = open_streams(shell, command, streams);
  redirected.console.input = command->reads_nul ? streams[CMD_NUL] : shell->console.input;
  redirected.console.output = streams[command->output];
  redirected.console.errors = streams[command->errors];
  redirected.console.uses_crlf = shell->console.uses_crlf || command->output >= CMD_OUTPUT_FILE;
  shell->code = are_open ? run_program(&redirected, &command->text) : CMD_FAILED;
  shell->has_exited = redirected.has_exited;
  for (int i = CMD_NUL; i < CMD_STREAM_COUNT; i++)
    if (streams[i] >= 0)
      (void)close(streams[i]);
}

/* cmd.exe reads the whole line before it runs any of it. */
static bool check_syntax(struct shell *shell, const char *line) {
  static const char *const features[] = {[CMD_PIPE] = "pipe of cmd.exe",
                                         [CMD_INPUT_FILE] =
                                             "redirection of cmd.exe to or from a file",
                                         [CMD_BLOCK] = "block of cmd.exe in parentheses"};
  struct cmd_command command = {.link = CMD_THEN};
  enum cmd_syntax syntax = CMD_VALID;
  while (syntax == CMD_VALID && command.link != CMD_END) {
    syntax = cmd_read_command(&line, &command);
    text_free(&command.text);
  }
  if (syntax != CMD_VALID)
    shell->code = syntax == CMD_INVALID
                      ? fail_command(shell, "The syntax of the command is incorrect.")
                      : refuse(shell, features[syntax]);
  return syntax == CMD_VALID;
}

/* && binds more tightly than ||, and that more tightly than &. */
static void run_commands(struct shell *shell, const char *line) {
  struct cmd_command command = {.link = CMD_THEN};
  bool has_succeeded = false, has_failed = false; /* an earlier alternative; this alternative */
  while (command.link != CMD_END && !shell->has_exited) {
    (void)cmd_read_command(&line, &command);
    if (command.text.failed)
      shell->code = complain("out of memory");
    else if (command.text.used > 0 && !has_succeeded && !has_failed)
      run_command(shell, &command);
    text_free(&command.text);
    has_succeeded = command.link != CMD_THEN &&
                    (has_succeeded || (command.link == CMD_IF_FAILED && shell->code == 0));
    has_failed = command.link == CMD_IF_SUCCEEDED && shell->code != 0;
  }
}

static long run_line(const struct shell *caller, const char *line) {
  struct shell shell = *caller;
  struct text expanded = {0};
  shell.code = 0;
  cmd_expand(line, variable_or_gap, shell.console.variables, &expanded);
  if (expanded.failed) {
    shell.code = complain("out of memory");
  } else if (cmd_is_too_long(text_get(&expanded))) {
    shell.code = fail_command(&shell, "The command line is too long.");
  } else if (++shell.depth > CMD_DEPTH_MAX) {
    shell.code = refuse(&shell, "nesting of cmd.exe to this depth");
  } else if (check_syntax(&shell, text_get(&expanded))) {
    run_commands(&shell, text_get(&expanded));
  }
  text_free(&expanded);
  return shell.code;
}

static long run_cmd(struct shell *shell, const char *name, const char *text) {
  (void)name;
  struct text line = {0};
  const char *unmodelled = cmd_read_inner_line(text, &line);
  long code = unmodelled != NULL ? refuse(shell, unmodelled)
              : line.failed      ? complain("out of memory")
                                 : run_line(shell, text_get(&line));
  text_free(&line);
  return code;
}

long host_cmd_run(const struct host_console *console, const char *line) {
  return run_line(&(struct shell){.console = *console}, line);
}

bool host_cmd_start_program(const struct host_console *console, const char *line, long *code) {
  struct text name = {0};
  const char *text = cmd_read_program(line, &name);
  const struct known_program *program = find_program(text_get(&name));
  bool exists = program != NULL && !program->is_part_of_cmd;
  if (exists)
    *code = program->run(&(struct shell){.console = *console}, program->name, text);
  text_free(&name);
  return exists;
}
#endif
