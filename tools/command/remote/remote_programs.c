#include "tools/command/remote/remote_programs.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/testing/protocol/remote_lines.h"
#include "tools/command/common/host_session.h"
#include "tools/command/remote/host_shell.h"
#include "tools/command/remote/keeper.h"
#include "tools/command/sandbox/sandbox_init.h"
#include "tools/command/sandbox/sandbox_session.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <string.h>

int remote_run_words(const struct remote_run *run, const char *const *words) {
  /* Older versions of Ansible put this before the lines for a host whose shell is PowerShell. */
  static const char ansible_prefix[] = "chcp.com 65001 > $null ; ";
  struct text line = {0};
  for (; *words != NULL; words++)
    text_format(&line, "%s%s", *words, words[1] != NULL ? " " : "");
  if (strncmp(text_get(&line), ansible_prefix, strlen(ansible_prefix)) == 0)
    text_skip(&line, strlen(ansible_prefix));
  const char *const arguments[] = {"-Command", text_get(&line), NULL};
  struct remote_run joined = *run;
  joined.arguments = strcmp(run->program, "cmd") == 0 ? arguments + 1 : arguments;
  int result = line.failed ? complain("out of memory") : remote_run(&joined);
  text_free(&line);
  return result;
}

/* --- wsfcsim-ssh --- */

struct ssh_line {
  const char *destination;
  char **command;     /* ends with NULL */
  char other_request; /* the letter of an option that asks for anything but a command, or NUL */
};

/* ssh takes options before and after the destination. Returns false if one lacks its value. */
static bool read_ssh_line(char **at, struct ssh_line *line) {
  static const char with_value[] = "BbcDEeFIiJLlmOoPpQRSWw", other_requests[] = "DGLNOQRVWs";
  bool takes_options = true;
  for (; *at != NULL; at++) {
    const char *letters = *at + 1;
    if (takes_options && strcmp(*at, "--") == 0) {
      takes_options = false;
    } else if (takes_options && **at == '-') {
      size_t flags = strcspn(letters, with_value), other = strcspn(letters, other_requests);
      if (other <= flags && letters[other] != '\0')
        line->other_request = letters[other];
      if (letters[flags] != '\0' && letters[flags + 1] == '\0' && *++at == NULL)
        return false;
    } else if (line->destination == NULL) {
      line->destination = *at;
    } else {
      break;
    }
  }
  line->command = at;
  return true;
}

static int refuse_ssh(const char *problem) {
  (void)complain("wsfcsim-ssh: %s", problem);
  return EXIT_NO_ANSWER;
}

static int ssh_main(char **arguments) {
  char node[256];
  struct ssh_line line = {0};
  const char *shell = session_variable("WSFCSIM_SSH_SHELL");
  if (!read_ssh_line(arguments, &line))
    return refuse_ssh("the last option needs a value");
  if (line.other_request == 'V')
    return fputs("wsfcsim-ssh " WSFCSIM_VERSION "\n", stderr) < 0;
  if (line.other_request != '\0')
    return refuse_ssh("it only runs commands; there is no sftp, forwarding or master connection");
  if (line.destination == NULL || line.command[0] == NULL)
    return refuse_ssh("expected [SSH OPTIONS] [USER@]HOST COMMAND; there is no interactive shell");
  if (shell[0] != '\0' && strcmp(shell, "cmd") != 0 && strcmp(shell, "powershell") != 0)
    return refuse_ssh("WSFCSIM_SSH_SHELL: expected cmd or powershell");
  bool is_address = strncmp(line.destination, "ssh://", 6) == 0;
  const char *user_end = strrchr(line.destination, '@'),
             *host = user_end != NULL ? user_end + 1 : line.destination + (is_address ? 6 : 0);
  snprintf(node, sizeof node, "%.*s", (int)strcspn(host, is_address ? ":/" : ""), host);
  const struct remote_run run = {.node = node,
                                 .program = shell[0] != '\0' ? shell : "cmd",
                                 .uses_crlf = true,
                                 .keeps_powershell =
                                     strcmp(session_variable(KEEP_POWERSHELL_VARIABLE), "1") == 0,
                                 .refusal_code = EXIT_NO_ANSWER};
  return remote_run_words(&run, (const char *const *)line.command);
}

/* --- wsfcsim-pwsh --- */

static int pwsh_main(char **arguments) {
  struct remote_answer first = {0};
  struct remote_run run = {.node = session_variable("WSFCSIM_NODE"),
                           .program = "pwsh",
                           .arguments = (const char *const *)arguments,
                           .refusal_code = EXIT_UNUSABLE};
  if (run.node[0] == '\0' && remote_is_named()) {
    remote_request(REQUEST_COMPUTER_NAME, 0, "", &first);
    run.node = text_get(&first.line.output);
  }
  int result = remote_run(&run);
  remote_answer_free(&first);
  return result;
}

/* --- a command of a WinRM client; see winrm_process_start() --- */

static int winrm_main(char **arguments) {
  const char *const line[] = {arguments[3], NULL};
  const struct remote_run run = {.node = arguments[0],
                                 .program = "cmd",
                                 .status_file = "/dev/fd/3",
                                 .lifeline = 4,
                                 .options = (const char *const *)arguments + 4,
                                 .unconfined = strcmp(arguments[1], "unconfined") == 0,
                                 .uses_crlf = true,
                                 .keeps_powershell = strcmp(arguments[2], "kept") == 0,
                                 .refusal_code = EXIT_UNUSABLE};
  return remote_run_words(&run, line);
}

int remote_program_main(int count, char **arguments) {
  const char *name = count > 0 ? arguments[0] : "";
  if (strcmp(name, "ssh") == 0)
    return ssh_main(arguments + 1);
  if (strcmp(name, "pwsh") == 0)
    return pwsh_main(arguments + 1);
  if (strcmp(name, "winrm-command") == 0 && count > 4)
    return winrm_main(arguments + 1);
  if (strcmp(name, "sandbox") == 0 && count > 2) {
    sandbox_session_end_with_parent(); /* the parent has the script's cluster */
    return sandbox_session_main(arguments[1], arguments + 2);
  }
#ifdef __linux__
  if (strcmp(name, "init") == 0 && count > 2)
    return sandbox_init_main(arguments + 1);
  if (strcmp(name, "keeper") == 0 && count == 3)
    return remote_run_keeper(arguments[1], strcmp(arguments[2], "unconfined") != 0);
  if (strcmp(name, "messenger") == 0 && count > 1)
    return keeper_messenger_main(arguments + 1);
  if (strcmp(name, "program") == 0 && count == 2)
    return host_shell_program_main(arguments[1]);
  if (strcmp(name, "host") == 0)
    return host_shell_main(count - 1, arguments + 1);
  if (strcmp(name, "powershell") == 0)
    return host_shell_powershell_main(count - 1, arguments + 1);
#endif
  return complain("--as: expected ssh or pwsh");
}
