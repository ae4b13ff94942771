/* wsfcsim winrm: the hosts of the server's cluster answer WinRM while a command runs. */
#include "tools/command/common/options.h"
#include "tools/command/remote/remote_run.h"
#include "tools/command/sandbox/sandbox_session.h"
#include "tools/command/subcommands.h"

struct winrm_settings {
  const char *listen;
  struct confinement_options confinement;
  bool keeps_powershell;
};

static const struct command_option winrm_option_table[] = {
    {"--listen", OPTION_NONEMPTY_TEXT("ADDRESS:PORT", struct winrm_settings, listen),
     .expected = "an address and a port, such as 127.0.0.1:5986",
     .help = "Takes clients from outside COMMAND, so only their command lines run in a sandbox. It "
             "gives the address, and the HTTPS port of the first host; further hosts get the "
             "following ports. 127.0.0.1:0 takes free ports. Only loopback has HTTP ports too."},
    {"--unconfined", OPTION_FLAG(struct winrm_settings, confinement.unconfined),
     .help = "Runs COMMAND and the clients' command lines without a sandbox, with all rights of "
             "your account, and listens only on loopback. WSFCSIM_UNCONFINED=1 does the same."},
    {"--keep-powershell", OPTION_FLAG(struct winrm_settings, keeps_powershell),
     .help = "Keeps a pwsh alive for each host, and runs each command in a new runspace of it. "
             "Commands start much sooner, but the types that one has loaded stay for the "
             "next. " KEEP_POWERSHELL_VARIABLE "=1 does the same, also for wsfcsim-ssh."},
    {0}};

#if defined WSFCSIM_WINRM && defined __linux__
#include "sim/testing/protocol/remote_host.h"
#include "sim/testing/winrm/winrm_listener.h"
#include "tools/command/common/host_session.h"
#include "tools/command/remote/winrm_files.h"
#include "tools/command/sandbox/bubblewrap.h"
#include "tools/command/serve/serve_address.h"
#include "tools/command/serve/serve_loop.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct service {
  struct sockaddr_storage address;
  struct string_list hosts;
  char program[FILE_PATH_SIZE];
  struct winrm_options options;
  struct winrm_secrets secrets;
  struct winrm_listener *listener;
  struct winrm_files files;
};

static void warn(const char *message) {
  (void)complain("winrm: %s", message);
}

static int choose_hosts(const struct command_line *line, struct string_list *hosts) {
  char error[REMOTE_ERROR_SIZE];
  struct remote_host host;
  if (!remote_is_named())
    return complain("winrm: WSFCSIM_SERVER is not set; run this as the command of 'wsfcsim serve'");
  if (line->before_separator == 0 && !remote_host_names(hosts, error))
    return complain("winrm: %s", error);
  for (size_t i = 0; i < line->before_separator; i++) {
    if (!remote_host_find(line->operands[i], &host, error))
      return complain("winrm: %s", error);
    for (size_t k = 0; k < i; k++)
      if (strcmp(line->operands[k], line->operands[i]) == 0)
        return complain("winrm: %s is named twice", line->operands[i]);
    string_list_add(hosts, line->operands[i]);
  }
  if (hosts->items.failed)
    return complain("out of memory");
  return hosts->items.used > 0 ? EXIT_AS_EXPECTED : complain("winrm: the server has no hosts");
}

/* Runs one command now, so that the user, and not a client, hears why none can run. */
static int try_command(const struct service *service) {
  const struct winrm_launcher *launcher = &service->options.launcher;
  struct winrm_process *process = winrm_process_start(
      launcher, string_list_next(&service->hosts, NULL), &(struct winrm_setting){0}, "exit");
  if (process == NULL)
    return complain("winrm: %s cannot be started", service->program);
  while (winrm_process_state(process) == WINRM_RUNNING)
    (void)uv_run(launcher->loop, UV_RUN_ONCE);
  bool is_refused = winrm_process_state(process) == WINRM_REFUSED;
  if (is_refused)
    (void)fputs(text_get(winrm_process_output(process, 1)), stderr);
  winrm_process_release(process);
  return is_refused ? EXIT_UNUSABLE : EXIT_AS_EXPECTED;
}

static int open_port(struct service *service, const char *host, unsigned port, bool has_tls,
                     char name[SERVE_ADDRESS_SIZE]) {
  struct sockaddr_storage address = service->address;
  ((struct sockaddr_in *)&address)->sin_port = htons((uint16_t)port); /* sin6_port is there too */
  const char *problem = port > UINT16_MAX
                            ? "there is no such port"
                            : winrm_listener_add(service->listener, host, has_tls, &address);
  if (problem != NULL)
    return complain("winrm: %s cannot listen on port %u: %s", host, port, problem);
  serve_address_name(&address, name);
  return EXIT_AS_EXPECTED;
}

static int open_ports(struct service *service) {
  unsigned port = ntohs(((const struct sockaddr_in *)&service->address)->sin_port);
  const char *problem = winrm_secrets_make(&service->hosts, &service->address, &service->secrets);
  if (problem == NULL)
    service->listener = winrm_listener_open(&service->options, &problem);
  if (problem != NULL)
    return complain("winrm: %s", problem);
  for (const char *host = NULL; (host = string_list_next(&service->hosts, host)) != NULL;) {
    char https[SERVE_ADDRESS_SIZE] = "", http[SERVE_ADDRESS_SIZE] = "";
    int result = open_port(service, host, port, true, https);
    if (result == EXIT_AS_EXPECTED && serve_address_is_loopback(&service->address))
      result = open_port(service, host, 0, false, http);
    if (result != EXIT_AS_EXPECTED)
      return result;
    winrm_files_add_host(&service->files, host, https, http);
    port += port != 0;
  }
  return winrm_files_publish(&service->files, string_list_next(&service->hosts, NULL),
                             &service->secrets);
}

static int run_service(struct service *service, const char **command) {
  struct serve_loop serving = {.loop = service->options.launcher.loop, .command = command};
  (void)serve_open_files_limit();
  int result = try_command(service);
  serve_loop_begin(&serving);
  if (result == EXIT_AS_EXPECTED)
    result = open_ports(service);
  if (result == EXIT_AS_EXPECTED)
    result = serve_loop_run_command(&serving, "winrm");
  winrm_files_remove(&service->files);
  if (service->listener != NULL)
    winrm_listener_close(service->listener);
  serve_loop_end(&serving);
  winrm_secrets_free(&service->secrets);
  return result;
}

/* The ports must be on the loopback of COMMAND, so this whole subcommand runs again inside. */
static int repeat_in_sandbox(const struct command_line *line, const struct winrm_settings *settings,
                             const char *program) {
  struct string_list words = {0};
  ADD_WORDS(&words, program, "winrm");
  if (settings->keeps_powershell)
    string_list_add(&words, "--keep-powershell");
  for (size_t i = 0; i < line->operand_count; i++) {
    if (i == line->before_separator)
      string_list_add(&words, "--");
    string_list_add(&words, line->operands[i]);
  }
  char **command = string_list_vector(&words);
  int result = command != NULL ? sandbox_session_main("winrm", command) : complain("out of memory");
  free(command);
  string_list_free(&words);
  return result;
}

static int serve_winrm(const struct command_line *line, const struct winrm_settings *settings) {
  struct service service = {.listener = NULL};
  size_t size = sizeof service.program;
  bool unconfined = settings->confinement.chosen == CONFINEMENT_NONE;
  if (uv_exepath(service.program, &size) != 0)
    return complain("winrm: the program cannot find its own file");
  if (!unconfined && settings->listen == NULL && remote_is_named())
    return repeat_in_sandbox(line, settings, service.program);
  service.options = (struct winrm_options){
      .launcher = {.loop = uv_default_loop(), .program = service.program, .unconfined = unconfined},
      .secrets = &service.secrets,
      .warn = warn};
  service.options.launcher.keeps_powershell =
      settings->keeps_powershell || strcmp(session_variable(KEEP_POWERSHELL_VARIABLE), "1") == 0;
  if (!serve_address_parse(settings->listen != NULL ? settings->listen : "127.0.0.1:0",
                           &service.address))
    return complain("winrm: --listen: expected %s", winrm_option_table[0].expected);
  if (unconfined && !serve_address_is_loopback(&service.address))
    return complain("winrm: --listen: without the sandbox, only a loopback address is allowed, "
                    "because clients would get all rights of your account");
  uv_file lifeline[2]; /* the end of this process closes it, however that comes */
  if (service.options.launcher.loop == NULL || uv_pipe(lifeline, 0, 0) != 0)
    return complain("winrm: too many files are open");
  service.options.launcher.lifeline = lifeline[0];
  int result = choose_hosts(line, &service.hosts);
  if (result == EXIT_AS_EXPECTED)
    result = run_service(&service, line->operands + line->before_separator);
  string_list_free(&service.hosts);
  return result;
}
#else
static int serve_winrm(const struct command_line *line, const struct winrm_settings *settings) {
  (void)line;
  (void)settings;
  return complain("winrm: this build has no WinRM; it needs Linux, libmicrohttpd-dev, "
                  "libgnutls28-dev, libexpat1-dev and libjansson-dev");
}
#endif

static int winrm_command(const struct command_line *line) {
  struct winrm_settings settings = {0};
  int stored = command_line_store(line, &settings);
  if (stored == EXIT_AS_EXPECTED)
    stored = confinement_choose("winrm", &settings.confinement);
  if (stored != EXIT_AS_EXPECTED)
    return stored;
  if (line->before_separator >= line->operand_count)
    return complain("winrm: expected --, then a command");
  return serve_winrm(line, &settings);
}

const struct subcommand winrm_subcommand = {
    .name = "winrm",
    .summary = "Let simulated hosts answer WinRM while a command runs",
    .usages = {"[NODE...] [OPTIONS] -- COMMAND..."},
    .description =
        "Gives each NODE of the cluster of 'wsfcsim serve', or else every host, a port for the "
        "WinRM shell with Basic authentication. The ports, COMMAND and the clients' command lines "
        "share one sandbox, as "
        "that of 'wsfcsim powershell'. COMMAND finds two Ansible inventories, the addresses, the "
        "password and the "
        "certificate in the files that WSFCSIM_WINRM_INVENTORY, WSFCSIM_WINRM_INVENTORY_INI, "
        "WSFCSIM_WINRM_ENDPOINTS, "
        "WSFCSIM_WINRM_PASSWORD_FILE and WSFCSIM_WINRM_CERTIFICATE name. The exit code is "
        "COMMAND's. It needs Linux, bubblewrap and pwsh.",
    .groups = {{"Options", winrm_option_table, 0}},
    .examples = {{"winrm -- sh -c 'ansible-playbook -i $WSFCSIM_WINRM_INVENTORY patch.yml'",
                  "Runs a play on all hosts."},
                 {"winrm NODE1 --listen 127.0.0.1:5986 -- go test ./...",
                  "Runs tests against NODE1, on the usual port."}},
    .operands = OPERANDS_WORDS,
    .run = winrm_command};
