/* wsfcsim serve: one cluster for many programs. */
#include "tools/command/serve/serve_command.h"
#include "sim/requests/world.h"
#include "sim/scenario/default_cluster.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/testing/story/live_story.h"
#include "sim/text/characters.h"
#include "sim/training/labs/lab_description.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_folders.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/options.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/prompt_session.h"
#include "tools/command/common/saved_scenario.h"
#include "tools/command/lab/lab_page.h"
#include "tools/command/sandbox/confinement.h"
#include "tools/command/sandbox/script_sandbox.h"
#include "tools/command/serve/journal_file.h"
#include "tools/command/serve/listeners.h"
#include "tools/command/serve/ready_file.h"
#include "tools/command/serve/resource_hosts.h"
#include "tools/command/serve/serve_address.h"
#include "tools/command/serve/serve_loop.h"
#include "tools/command/serve/serve_tokens.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>

struct serve {
  const char *file, *database, *journal_path, *ready, *socket, *token_file;
  struct server_clock clock;
  bool explain;
  bool is_for_session; /* see serve_database_to_session() */
  bool clients_judge;  /* they are tests of their own, which a person starts from a shell */
  struct confinement_options confinement;
  struct sockaddr_storage listen, http; /* the family is 0 without the option */
  char http_name[SERVE_ADDRESS_SIZE];
  struct journal_buffer entries; /* for HTTP */
  struct serve_tokens tokens;
  uint64_t first_lease;
  FILE *journal;
  struct text first_entries; /* until the journal is opened */
  struct listeners listeners;
  struct text variables;
  struct gap_options gaps;
  struct host_folders host_folders;
  struct resource_hosts resource_hosts;
  char tcp_name[SERVE_ADDRESS_SIZE];
};

/* --- options --- */

static bool read_clock(const struct command_option *option, const char *text, void *field) {
  (void)option;
  return server_clock_parse(text, field);
}

static bool read_address(const struct command_option *option, const char *text, void *field) {
  (void)option;
  return serve_address_parse(text, field);
}

static const struct command_option option_table[] = {
    {"--db", OPTION_TEXT("FILE", struct serve, database), .expected = "a file",
     .help = "Keeps the cluster in this database. An existing one is continued."},
    {"--clock", "NAME", read_clock, OPTION_FIELD(struct serve, clock, struct server_clock),
     .expected = SERVER_CLOCK_NAMES,
     .help = "'slept' (the default) follows the wall clock, and jumps to the next event while a "
             "client waits for its own work. 'virtual' only jumps. 'real' and '20x' never jump. "
             "'watch' runs at 5x, or 'watch:20x' at 20x, while something happens. 'paused' "
             "stands still."},
    {"--explain", OPTION_FLAG(struct serve, explain),
     .help = "Tells on standard error which changes, checks, waits and failed calls the clients "
             "make, and what the cluster does and why."},
    {"--journal", OPTION_NONEMPTY_TEXT("FILE", struct serve, journal_path), .expected = "a file",
     .help = "Writes every change to this file, for 'wsfcsim replay'. An earlier journal is "
             "renamed to FILE.1, FILE.2 and so on."},
    {"--ready", OPTION_NONEMPTY_TEXT("FILE", struct serve, ready), .expected = "a file",
     .help = "Writes the server's variables to this file as 'export' lines when it is ready."},
    {"--unconfined", OPTION_FLAG(struct serve, confinement.unconfined),
     .help = "Lets PowerShell and Ansible run without the sandbox, with your real files and "
             "network. WSFCSIM_UNCONFINED=1 does the same."},
    {0}};

static const struct command_option connection_option_table[] = {
    {"--socket", OPTION_NONEMPTY_TEXT("FILE", struct serve, socket), .expected = "a path",
     .help = "The path of the local socket (default: in a new temporary folder)."},
    {"--listen", "ADDRESS:PORT", read_address,
     OPTION_FIELD(struct serve, listen, struct sockaddr_storage),
     .expected = "an IP address and a port, such as 127.0.0.1:0",
     .help = "Also takes clients over TCP, with a token. Port 0 means any free port."},
    {"--http", "ADDRESS:PORT", read_address,
     OPTION_FIELD(struct serve, http, struct sockaddr_storage),
     .expected = "an IP address and a port, such as 127.0.0.1:0",
     .help = "Also shows the cluster as a web page, and takes commands as HTTP and JSON. Sets "
             "WSFCSIM_URL, WSFCSIM_TOKEN and WSFCSIM_VIEW_TOKEN."},
    {"--token-file", OPTION_NONEMPTY_TEXT("FILE", struct serve, token_file), .expected = "a file",
     .help = "Keeps the tokens in this file, so that they stay valid after a restart."},
    {0}};

static int take_options(const struct command_line *line, struct serve *serve) {
  int result = command_line_store(line, serve);
  if (gap_options_export_with_stand_ins(&serve->gaps) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (line->before_separator > 1)
    return complain("serve: '%s': expected at most one scenario; put -- before a command",
                    line->operands[1]);
  serve->file = line->before_separator == 1 ? line->operands[0] : NULL;
  return confinement_choose("serve", &serve->confinement);
}

static int prepare_serving(struct serve *serve) {
  char error[OUTPUT_ERROR_SIZE];
  if (serve->http.ss_family != 0 && http_missing() != NULL)
    return complain("serve: --http: %s", http_missing());
#ifdef _WIN32
  if (serve->socket != NULL)
    return complain("serve: --socket is not available on Windows; use --listen 127.0.0.1:0");
  if (serve->listen.ss_family == 0)
    (void)serve_address_parse("127.0.0.1:0", &serve->listen);
#endif
  if (uv_random(NULL, NULL, &serve->first_lease, sizeof serve->first_lease, 0, NULL) != 0)
    return complain("serve: the system gives no random numbers");
  int result = resource_hosts_prepare(&serve->resource_hosts, serve->database);
  if (result == EXIT_AS_EXPECTED)
    result = option_check_database("serve", serve->database);
  if (result == EXIT_AS_EXPECTED && serve->ready != NULL && !ready_file_check(serve->ready, error))
    return complain("serve: --ready: %s", error);
  if (result == EXIT_AS_EXPECTED && serve->journal_path != NULL &&
      !journal_file_check(serve->journal_path, error))
    return complain("serve: --journal: %s", error);
  if (result == EXIT_AS_EXPECTED && !serve_tokens_get(serve->token_file, &serve->tokens, error))
    return complain("serve: %s", error);
  return result;
}

/* --- the cluster and its journal --- */

static uint64_t wall_time(void *context) {
  (void)context;
  return uv_hrtime() / 1000;
}

static bool write_entry(FILE *journal, const char *json) {
  return fprintf(journal, "%s\n", json) >= 0 && fflush(journal) == 0;
}

static bool keep_entry(void *context, const struct journal_line *line) {
  struct serve *serve = context;
  if (serve->http.ss_family != 0 && !journal_buffer_add(&serve->entries, line))
    return false;
  if (serve->journal == NULL && serve->journal_path != NULL)
    text_format(&serve->first_entries, "%s%s", line->number > 0 ? "\n" : "", line->json);
  return !serve->first_entries.failed &&
         (serve->journal == NULL || write_entry(serve->journal, line->json));
}

/* An earlier journal is renamed only once this server is sure to run. */
static int open_journal(struct serve *serve) {
  char error[OUTPUT_ERROR_SIZE], earlier[FILE_PATH_SIZE];
  if (serve->journal_path == NULL)
    return EXIT_AS_EXPECTED;
  serve->journal = journal_file_open(serve->journal_path, earlier, error);
  if (serve->journal == NULL)
    return complain("serve: --journal: %s", error);
  if (earlier[0] != '\0')
    (void)complain("serve: the earlier journal is now %s", earlier);
  if (!write_entry(serve->journal, text_get(&serve->first_entries)))
    return complain("serve: --journal: %s cannot be written: %s", serve->journal_path,
                    strerror(errno));
  return EXIT_AS_EXPECTED;
}

static const char *host_folder(void *context) {
  struct serve *serve = context;
  return host_folders_get(&serve->host_folders);
}

static void empty_host_folder(void *context) {
  struct serve *serve = context;
  host_folders_empty(&serve->host_folders);
}

static struct server *open_server(struct serve *serve) {
  struct scenario_file file = {0};
  struct text text = {0};
  struct remote_answer answer = {0};
  struct server *server = NULL;
  bool skips_file =
      serve->file != NULL && serve->database != NULL && world_is_saved_in(serve->database);
  if (serve->file == NULL ||
      scenario_file_read(serve->file, &file, answer.line.error, sizeof answer.line.error)) {
    remote_scenario_text(&file, &text);
    const struct server_options options = {
        .scenario = serve->file == NULL ? DEFAULT_CLUSTER_SCENARIO
                    : text.failed       ? ""
                                        : text_get(&text),
        .lab = lab_has_task(&file) ? serve->file : NULL,
        .file = serve->file != NULL ? &file : NULL,
        .file_path = serve->file,
        .database = serve->database,
        .leaves_database_at_load = serve->is_for_session,
        .records_dashboard = serve->http.ss_family != 0,
        .explains = serve->explain,
        .clock = serve->clock,
        .first_lease = serve->first_lease,
        .context = serve,
        .wall_time = wall_time,
        .host_folder = host_folder,
        .empty_host_folder = empty_host_folder,
        .dlls = serve->resource_hosts.count > 0 ? &serve->resource_hosts.options : NULL,
        .journal = serve->journal_path != NULL || serve->http.ss_family != 0 ? keep_entry : NULL};
    server = server_open(&options, &answer);
    remote_locate_error(serve->file, &file, &answer);
  }
  for (const char *warning = text_get(&answer.line.output); *warning != '\0';
       warning += strcspn(warning, "\n") + 1)
    (void)complain("serve: warning: %.*s", (int)strcspn(warning, "\n"), warning);
  if (server == NULL)
    (void)complain("%s", answer.line.error);
  else if (skips_file && !serve->is_for_session)
    (void)complain("serve: %s contains a cluster, which is continued; %s is not run",
                   serve->database, serve->file);
  remote_answer_free(&answer);
  text_free(&text);
  scenario_file_free(&file);
  return server;
}

/* --- listening --- */

static void export_variable(struct serve *serve, const char *name, const char *value) {
  ready_file_add(&serve->variables, name, value);
  serve->variables.failed = serve->variables.failed || uv_os_setenv(name, value) != 0;
}

static void warn_unless_loopback(const char *option, const struct sockaddr_storage *address) {
  if (!serve_address_is_loopback(address))
    (void)complain("serve: warning: %s: the address is not loopback, and neither the token nor the "
                   "data is encrypted",
                   option);
}

/* Lets [DllImport] find the libraries in the server's command; see packaging/dll_names.cmake. */
static bool export_dll_names(void) {
  static const char *const folders[] = {"dlls", "../lib/wsfcsim", NULL};
  char folder[FILE_PATH_SIZE];
  return !program_folder_with(folders, "clusapi-stub.so", folder) ||
         powershell_modules_prepend("LD_LIBRARY_PATH", folder, "") == 0;
}

/* Without its two variables, an Ansible task that transfers a file would start the real sftp
 * or scp with a simulated host's name. */
static bool export_to_command(void) {
  static const char *const transfers[] = {"ANSIBLE_SFTP_EXECUTABLE", "ANSIBLE_SCP_EXECUTABLE"};
  bool ok = uv_os_setenv(POWERSHELL_NEEDS_CLUSTER_VARIABLE, "1") == 0 && export_dll_names();
  for (size_t i = 0; ok && i < sizeof transfers / sizeof transfers[0]; i++)
    ok = getenv(transfers[i]) != NULL || uv_os_setenv(transfers[i], "/bin/false") == 0;
  return ok;
}

static int open_listeners(struct serve *serve) {
  char error[LISTENER_ERROR_SIZE], *name = serve->tcp_name;
  char database[FILE_PATH_SIZE];
  struct listeners *listeners = &serve->listeners;
#ifndef _WIN32
  if (!listeners_open_local(listeners, serve->socket, error))
    return complain("serve: %s", error);
#endif
  if (serve->listen.ss_family != 0) {
    warn_unless_loopback("--listen", &serve->listen);
    if (!listeners_open_tcp(listeners, &serve->listen, error))
      return complain("serve: %s", error);
    serve_address_name(&serve->listen, name);
  }
  const char *address = listeners->has_local ? listeners->path : name;
  serve->resource_hosts.address = listeners->has_tcp ? name : address; /* Wine needs TCP */
  export_variable(serve, "WSFCSIM_SERVER", address);
  if (serve->gaps.stand_ins_path[0] != '\0')
    export_variable(serve, GAP_STAND_INS_VARIABLE, serve->gaps.stand_ins_path);
  if (serve->database != NULL && file_resolve(serve->database, database) == 0)
    export_variable(serve, SANDBOX_DATABASE_VARIABLE, database);
  /* These variables are not for the ready file. */
  if ((!serve->clients_judge && uv_os_setenv(GAP_SERVER_VARIABLE, address) != 0) ||
      !export_to_command())
    return complain("serve: out of memory");
  if (listeners->has_tcp)
    export_variable(serve, "WSFCSIM_TCP", name);
  if (listeners->has_tcp || serve->http.ss_family != 0)
    export_variable(serve, "WSFCSIM_TOKEN", serve->tokens.full);
  return EXIT_AS_EXPECTED;
}

static int open_http(struct serve *serve, struct serve_loop *serving, size_t connection_limit) {
  char url[SERVE_ADDRESS_SIZE + sizeof "http://"];
  const char *problem = NULL;
  const struct http_options options = {
      .loop = serving->loop,
      .server = serving->server,
      .journal = &serve->entries,
      .policy = {serve->tokens.full, serve->tokens.view,
                 serve_address_is_loopback(&serve->http) ? serve->http_name : NULL},
      .version = WSFCSIM_VERSION,
      .connection_limit = (unsigned)connection_limit,
      .make_page = lab_page_for_server};
  warn_unless_loopback("--http", &serve->http);
  serving->http = http_open(&options, &serve->http, &problem);
  if (serving->http == NULL)
    return complain("serve: --http: %s", problem);
  serve_address_name(&serve->http, serve->http_name);
  snprintf(url, sizeof url, "http://%s", serve->http_name);
  export_variable(serve, "WSFCSIM_URL", url);
  export_variable(serve, "WSFCSIM_VIEW_TOKEN", serve->tokens.view);
  return EXIT_AS_EXPECTED;
}

/* Without a command or a ready file, nobody else could learn the variables. */
static int announce(const struct serve *serve, bool has_command) {
  char error[OUTPUT_ERROR_SIZE];
  if (serve->variables.failed)
    return complain("serve: out of memory");
  if (serve->ready != NULL && !ready_file_write(serve->ready, &serve->variables, error))
    return complain("serve: --ready: %s", error);
  if (serve->http.ss_family != 0)
    fprintf(stderr,
            "wsfcsim: open the cluster in a browser:  http://%s/#token=%s\n"
            "wsfcsim: to only watch, as on a projector: http://%s/#token=%s\n",
            serve->http_name, serve->tokens.full, serve->http_name, serve->tokens.view);
  if (serve->ready == NULL && !has_command)
    fprintf(stderr, "wsfcsim: the server runs until Ctrl-C. Programs use it after:\n%s",
            text_get(&serve->variables));
  return EXIT_AS_EXPECTED;
}

static bool is_pwsh(const char *program) {
  return utf8_is_listed(path_base_name(program), "pwsh pwsh-preview");
}

/* Any other command is the user's own test for Linux, and not a script for Windows. */
static bool is_script_runner(const char *program) {
  const char *suffix = strrchr(program, '.');
  return is_pwsh(program) || utf8_is_listed(path_base_name(program), "ansible ansible-playbook") ||
         (suffix != NULL && utf8_is_listed(suffix, ".ps1"));
}

static int run_server(struct serve *serve, struct server *server, const char **command) {
  char modules[FILE_PATH_SIZE];
  bool runs_script = command[0] != NULL && is_script_runner(command[0]);
  struct serve_loop serving = {.loop = uv_default_loop(),
                               .server = server,
                               .command = command,
                               .confines_command =
                                   runs_script && serve->confinement.chosen != CONFINEMENT_NONE};
  if (runs_script && powershell_modules_find(modules) &&
      powershell_modules_prepend("PSModulePath", modules, "") != 0)
    return complain("serve: out of memory");
  size_t files = serve_open_files_limit();
  serve->listeners = (struct listeners){.loop = serving.loop,
                                        .server = server,
                                        .token = serve->tokens.full,
                                        .connection_limit = files / 2};
  serve->resource_hosts.loop = serving.loop;
  serve->resource_hosts.server = server;
  serve_loop_begin(&serving);
  int result = open_listeners(serve);
  if (result == EXIT_AS_EXPECTED && serve->http.ss_family != 0)
    result = open_http(serve, &serving, files * 2 / 5);
  if (result == EXIT_AS_EXPECTED && !serve_loop_await_dlls(&serving))
    result = EXIT_STOPPED;
  if (result == EXIT_AS_EXPECTED)
    result = open_journal(serve);
  if (result == EXIT_AS_EXPECTED)
    result = announce(serve, command[0] != NULL);
  if (result == EXIT_AS_EXPECTED) {
    result = serve_loop_run(&serving);
    if (serve->ready != NULL)
      ready_file_remove(serve->ready);
    server_dlls_end(server);
    (void)serve_loop_await_dlls(&serving);
  }
  resource_hosts_kill(&serve->resource_hosts);
  if (result == EXIT_AS_EXPECTED && server_dlls_have_faults(server))
    result = EXIT_DIFFERENCE;
  server_finish(server);
  if (server_failure(server) != NULL)
    result = complain("serve: %s; the server stops", server_failure(server));
  if (serving.http != NULL)
    http_close(serving.http);
  listeners_close(&serve->listeners);
  serve_loop_end(&serving);
  return result;
}

static int serve_to_end(struct serve *serve, const char **command) {
  serve->clients_judge = command_is_system_prompt((char *const *)command);
  struct server *server = prepare_serving(serve) == EXIT_AS_EXPECTED ? open_server(serve) : NULL;
  int result = server != NULL ? run_server(serve, server, command) : EXIT_UNUSABLE;
  if (server != NULL) {
    serve->gaps.only_lists =
        command[0] == NULL || command_is_prompt((char *const *)command) || server_has_lab(server);
    result = gap_options_conclude(&serve->gaps, server_gaps(server), result);
  }
  server_close(server);
  host_folders_remove(&serve->host_folders);
  if (serve->journal != NULL && serve->journal != stdout && serve->journal != stderr)
    (void)fclose(serve->journal); /* every entry was flushed */
  text_free(&serve->first_entries);
  journal_buffer_free(&serve->entries);
  text_free(&serve->variables);
  return result;
}

static int serve_command(const struct command_line *line) {
  struct serve serve = {0};
  (void)server_clock_parse("slept", &serve.clock);
  int result = take_options(line, &serve);
  const char **command = line->operands + line->before_separator;
  char modules[FILE_PATH_SIZE];
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (command[0] == NULL || !is_pwsh(command[0]) || !powershell_modules_find(modules))
    return serve_to_end(&serve, command);
  /* Nothing can stand before a script's `param`, whose defaults may read COMPUTERNAME. */
  struct string_list words = {0};
  powershell_modules_add_pwsh(&words, command[0], modules, command + 1);
  char **with_modules = string_list_vector(&words);
  result = with_modules != NULL ? serve_to_end(&serve, (const char **)with_modules)
                                : complain("serve: out of memory");
  free(with_modules);
  string_list_free(&words);
  return result;
}

/* A client may not have the variables that choose a cluster, so the server takes them over. */
int serve_database_to_session(const struct gap_options *gaps, const char **command) {
  char database[FILE_PATH_SIZE];
  char scenario[FILE_PATH_SIZE];
  const char *clock = session_variable("WSFCSIM_CLOCK");
  snprintf(database, sizeof database, "%s", session_variable("WSFCSIM_DB"));
  snprintf(scenario, sizeof scenario, "%s", session_variable("WSFCSIM_SCENARIO"));
  struct serve serve = {.file = scenario[0] == '\0' ? NULL : scenario,
                        .database = database,
                        .explain = strcmp(session_variable(LIVE_STORY_VARIABLE), "1") == 0,
                        .is_for_session = true,
                        .confinement.chosen = CONFINEMENT_KEEPS,
                        .gaps = *gaps};
  serve.gaps.is_client = false;
  if (!server_clock_parse(clock[0] != '\0' ? clock : "slept", &serve.clock))
    return complain("WSFCSIM_CLOCK: expected " SERVER_CLOCK_NAMES);
  (void)uv_os_unsetenv("WSFCSIM_DB");
  (void)uv_os_unsetenv("WSFCSIM_SCENARIO");
  return serve_to_end(&serve, command);
}

const struct subcommand serve_subcommand = {
    .name = "serve",
    .summary = "Run one cluster for many programs",
    .usages = {"[FILE] [OPTIONS] [-- COMMAND...]"},
    .description =
        "Runs the cluster that the scenario FILE builds, or the default cluster. If FILE is a "
        "lab, only its set-up runs. ClusAPI programs, PowerShell, 'shell' and 'capture' use it "
        "when WSFCSIM_SERVER is set. The server runs COMMAND with that variable and ends with "
        "its exit code. If COMMAND is pwsh or ansible-playbook, it runs in the sandbox of 'wsfcsim "
        "powershell'. Without a command the server runs until a signal arrives.",
    .groups = {{"Options", option_table, 0},
               {NULL, gap_option_table, offsetof(struct serve, gaps)},
               {NULL, stand_in_option_table, offsetof(struct serve, gaps)},
               {"Connections", connection_option_table, 0},
               {"Resource DLLs", resource_host_option_table,
                offsetof(struct serve, resource_hosts)}},
    .examples = {{"serve -- ./run-tests.sh", "Runs a test whose programs share one cluster."},
                 {"serve studies/sixteen-hosts.scn --db lab.db --ready lab.env",
                  "Serves a stored cluster to every shell that reads lab.env."}},
    .operands = OPERANDS_FILES,
    .run = serve_command};
