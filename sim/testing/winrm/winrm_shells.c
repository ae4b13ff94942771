#include "sim/testing/winrm/winrm_shells.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/testing/winrm/tls_library.h"
#include "sim/testing/winrm/wsman_reply.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { SHELLS_MAX = 1024, COMMANDS_MAX = 256, PROCESSES_MAX = 64, LINE_BYTES_MAX = 65536 };
enum { IDLE_MILLISECONDS = 15 * 60 * 1000, ABANDONED_MILLISECONDS = 2000 };
enum { ENVELOPE_OVERHEAD = 5000 }; /* of a reply to Receive, with the longest MessageID */

struct shell {
  char id[WSMAN_ID_SIZE]; /* "" if the slot is free */
  char host[NAME_BYTES_MAX];
  uint64_t booted_at, generation; /* of the host; a restart ends its shells */
  uint64_t used_at;
  struct winrm_setting setting;
};

struct command {
  struct shell *shell; /* NULL if the slot is free */
  char id[WSMAN_ID_SIZE];
  struct winrm_process *process;
  uint64_t ends_at;  /* 0 unless it is abandoned */
  uint64_t spent_at; /* 0 until the client has its result or has ended it */
};

struct winrm_shells {
  const struct winrm_launcher *launcher;
  struct shell shells[SHELLS_MAX];
  struct command commands[COMMANDS_MAX];
};

struct call {
  struct winrm_shells *all;
  const struct remote_host *host;
  const struct wsman_request *request;
  struct text *reply;
  struct shell *shell;
  struct command *command;
};

static uint64_t now(const struct winrm_shells *all) {
  return uv_now(all->launcher->loop);
}

static void remove_command(struct command *command) {
  if (command->shell != NULL)
    winrm_process_release(command->process);
  *command = (struct command){.shell = NULL};
}

static void remove_shell(struct winrm_shells *all, struct shell *shell) {
  for (size_t i = 0; i < COMMANDS_MAX; i++)
    if (all->commands[i].shell == shell)
      remove_command(&all->commands[i]);
  shell->id[0] = '\0';
  shell->used_at = 0;
  text_free(&shell->setting.folder);
  string_list_free(&shell->setting.variables);
}

static struct shell *find_shell(struct winrm_shells *all, const char *id) {
  for (size_t i = 0; *id != '\0' && i < SHELLS_MAX; i++)
    if (strcasecmp(all->shells[i].id, id) == 0)
      return &all->shells[i];
  return NULL;
}

static struct command *find_command(struct winrm_shells *all, const char *id) {
  for (size_t i = 0; *id != '\0' && i < COMMANDS_MAX; i++)
    if (strcasecmp(all->commands[i].id, id) == 0)
      return &all->commands[i];
  return NULL;
}

static enum winrm_outcome fault(const struct call *call, enum wsman_fault kind,
                                const char *message) {
  wsman_reply_fault(call->reply, call->request, kind, message);
  return WINRM_FAULT;
}

static enum winrm_outcome not_modelled(const struct call *call, const char *what,
                                       const char *name) {
  struct text gap = {0}, message = {0};
  text_format(&gap, "WinRM %s %s", what, name);
  remote_add_gap("feature", text_get(&gap));
  text_format(&message,
              "The %s is not modelled. wsfcsim has only the WinRM shell for command lines, as in "
              "Ansible's connection 'winrm'.",
              text_get(&gap));
  (void)fault(call, WSMAN_NOT_SUPPORTED, text_get(&message));
  text_free(&gap);
  text_free(&message);
  return WINRM_FAULT;
}

/* --- the actions; each appends the content of its reply's body --- */

/* Clients that never delete their shells must not lock others out, so the longest unused one goes.
 */
static enum winrm_outcome create_shell(struct call *call) {
  struct shell *shell = call->all->shells;
  const struct text *variables = &call->request->variables.items;
  for (size_t i = 0; i < SHELLS_MAX; i++)
    if (call->all->shells[i].used_at < shell->used_at)
      shell = &call->all->shells[i];
  remove_shell(call->all, shell);
  *shell = (struct shell){.booted_at = call->host->booted_at,
                          .generation = call->host->generation,
                          .used_at = now(call->all)};
  memcpy(shell->host, call->host->name, sizeof shell->host);
  text_add(&shell->setting.folder, wsman_field(call->request, WSMAN_FOLDER));
  text_add_n(&shell->setting.variables.items, text_get(variables), variables->used);
  if (!wsman_new_id(shell->id))
    return fault(call, WSMAN_INTERNAL, "The system gives no random numbers.");
  text_format(call->reply,
              "<x:ResourceCreated><a:Address>" WSMAN_ADDRESSING "/role/anonymous</a:Address>"
              "<a:ReferenceParameters><w:ResourceURI>" WSMAN_SHELL "/cmd</w:ResourceURI>"
              "<w:SelectorSet><w:Selector Name=\"ShellId\">%s</w:Selector></w:SelectorSet>"
              "</a:ReferenceParameters></x:ResourceCreated><rsp:Shell><rsp:ShellId>%s</rsp:ShellId>"
              "<rsp:ResourceUri>" WSMAN_SHELL "/cmd</rsp:ResourceUri><rsp:InputStreams>stdin"
              "</rsp:InputStreams><rsp:OutputStreams>stdout stderr</rsp:OutputStreams></rsp:Shell>",
              shell->id, shell->id);
  return WINRM_REPLY;
}

static enum winrm_outcome delete_shell(struct call *call) {
  remove_shell(call->all, call->shell);
  return WINRM_REPLY;
}

static enum winrm_outcome start_command(struct call *call) {
  struct command *slot = NULL;
  size_t running = 0;
  if (call->request->fields[WSMAN_LINE].used > LINE_BYTES_MAX)
    return fault(call, WSMAN_MALFORMED, "The command line is too long.");
  for (struct command *one = call->all->commands; one < call->all->commands + COMMANDS_MAX; one++) {
    running += one->shell != NULL && winrm_process_state(one->process) == WINRM_RUNNING;
    if ((one->shell == NULL || one->spent_at != 0) &&
        (slot == NULL || one->spent_at < slot->spent_at))
      slot = one;
  }
  if (slot == NULL)
    return fault(call, WSMAN_QUOTA, "Nobody has received the results of 256 earlier commands.");
  if (running >= PROCESSES_MAX)
    return WINRM_WAIT;
  remove_command(slot);
  if (wsman_new_id(slot->id))
    slot->process =
        winrm_process_start(call->all->launcher, call->shell->host, &call->shell->setting,
                            wsman_field(call->request, WSMAN_LINE));
  if (slot->process == NULL) {
    remove_command(slot);
    return fault(call, WSMAN_INTERNAL, "wsfcsim cannot start another process.");
  }
  slot->shell = call->shell;
  text_format(call->reply,
              "<rsp:CommandResponse><rsp:CommandId>%s</rsp:CommandId></rsp:CommandResponse>",
              slot->id);
  return WINRM_REPLY;
}

static enum winrm_outcome send_input(struct call *call) {
  if (!winrm_process_send(call->command->process, &call->request->input, call->request->ends_input))
    return WINRM_WAIT;
  text_add(call->reply, "<rsp:SendResponse/>");
  return WINRM_REPLY;
}

static enum winrm_outcome receive_output(struct call *call) {
  static const char *const names[WINRM_OUTPUT_COUNT] = {"stdout", "stderr"};
  struct command *command = call->command;
  const char *wanted = wsman_field(call->request, WSMAN_STREAMS);
  enum winrm_state state = winrm_process_state(command->process);
  uint64_t room = (call->request->envelope_limit - ENVELOPE_OVERHEAD) / 8 * 3; /* for each stream */
  bool is_done = state != WINRM_RUNNING, has_news = is_done;
  if (state == WINRM_LOST) {
    command->spent_at = now(call->all);
    return WINRM_SILENCE;
  }
  text_add(call->reply, "<rsp:ReceiveResponse>");
  for (int i = 0; i < WINRM_OUTPUT_COUNT; i++) {
    const struct text *output = winrm_process_output(command->process, i);
    size_t count = output->used < room ? output->used : (size_t)room;
    bool is_last = state != WINRM_RUNNING && count == output->used;
    if ((*wanted != '\0' && strstr(wanted, names[i]) == NULL) || (count == 0 && !is_last))
      continue;
    text_format(call->reply, "<rsp:Stream Name=\"%s\" CommandId=\"%s\"%s>", names[i], command->id,
                is_last ? " End=\"true\"" : "");
    tls_base64_encode(output->bytes, count, call->reply);
    text_add(call->reply, "</rsp:Stream>");
    winrm_process_consume(command->process, i, count);
    is_done = is_done && is_last;
    has_news = true;
  }
  text_format(call->reply,
              "<rsp:CommandState CommandId=\"%s\" State=\"" WSMAN_SHELL "/CommandState/%s\">",
              command->id, is_done ? "Done" : "Running");
  if (is_done) {
    text_format(call->reply, "<rsp:ExitCode>%" PRIu32 "</rsp:ExitCode>",
                (uint32_t)winrm_process_exit_code(command->process));
    command->spent_at = now(call->all);
  }
  text_add(call->reply, "</rsp:CommandState></rsp:ReceiveResponse>");
  return has_news ? WINRM_REPLY : WINRM_WAIT;
}

static enum winrm_outcome signal_command(struct call *call) {
  winrm_process_stop(call->command->process);
  call->command->spent_at = now(call->all);
  text_add(call->reply, "<rsp:SignalResponse/>");
  return WINRM_REPLY;
}

#define ACTION(uri) uri, uri "Response"
static const struct action {
  const char *uri, *reply_uri;
  enum { NEEDS_NOTHING, NEEDS_SHELL, NEEDS_COMMAND } needs;
  enum winrm_outcome (*run)(struct call *call);
} actions[] = {{ACTION(WSMAN_TRANSFER "/Create"), NEEDS_NOTHING, create_shell},
               {ACTION(WSMAN_TRANSFER "/Delete"), NEEDS_SHELL, delete_shell},
               {ACTION(WSMAN_SHELL "/Command"), NEEDS_SHELL, start_command},
               {ACTION(WSMAN_SHELL "/Send"), NEEDS_COMMAND, send_input},
               {ACTION(WSMAN_SHELL "/Receive"), NEEDS_COMMAND, receive_output},
               {ACTION(WSMAN_SHELL "/Signal"), NEEDS_COMMAND, signal_command},
               {NULL, NULL, NEEDS_NOTHING, NULL}};
#undef ACTION

/* Fills in the shell and the command of the call. Returns a message if one does not exist. */
static const char *select_objects(struct call *call, const struct action *action) {
  if (action->needs == NEEDS_NOTHING)
    return NULL;
  struct shell *shell = find_shell(call->all, wsman_field(call->request, WSMAN_SHELL_ID));
  bool is_here = shell != NULL && strcmp(shell->host, call->host->name) == 0;
  if (is_here &&
      (shell->booted_at != call->host->booted_at || shell->generation != call->host->generation))
    remove_shell(call->all, shell);
  if (!is_here || shell->id[0] == '\0')
    return "The shell was not found on the server. It was deleted or idle, or the host restarted.";
  call->shell = shell;
  shell->used_at = now(call->all);
  if (action->needs == NEEDS_SHELL)
    return NULL;
  call->command = find_command(call->all, wsman_field(call->request, WSMAN_COMMAND_ID));
  if (call->command == NULL || call->command->shell != shell)
    return "The command was not found in this shell.";
  call->command->ends_at = 0;
  return NULL;
}

enum winrm_outcome winrm_shells_answer(struct winrm_shells *shells, const struct remote_host *host,
                                       const struct wsman_request *request, struct text *reply) {
  static const char powershell[] = "http://schemas.microsoft.com/powershell/";
  struct call call = {.all = shells, .host = host, .request = request, .reply = reply};
  const char *resource = wsman_field(request, WSMAN_RESOURCE),
             *uri = wsman_field(request, WSMAN_ACTION);
  const struct action *action = actions;
  while (action->uri != NULL && strcmp(action->uri, uri) != 0)
    action++;
  if (strncasecmp(resource, powershell, strlen(powershell)) == 0)
    return not_modelled(&call, "protocol", "PSRP (PowerShell remoting)");
  if (*uri == '\0' || *resource == '\0')
    return not_modelled(&call, "request", "without Action or ResourceURI, such as Identify,");
  if (strcasecmp(resource, WSMAN_SHELL "/cmd") != 0)
    return not_modelled(&call, "resource", resource);
  if (action->uri == NULL)
    return not_modelled(&call, "action", uri);
  const char *missing = select_objects(&call, action);
  if (missing != NULL)
    return fault(&call, WSMAN_NOT_FOUND, missing);
  wsman_reply_begin(reply, request, action->reply_uri);
  enum winrm_outcome outcome = action->run(&call);
  if (outcome == WINRM_REPLY)
    wsman_reply_end(reply);
  else if (outcome != WINRM_FAULT)
    text_clear(reply);
  return outcome;
}

/* --- lifetimes --- */

void winrm_shells_abandon(struct winrm_shells *shells, const struct wsman_request *request) {
  struct command *command = find_command(shells, wsman_field(request, WSMAN_COMMAND_ID));
  if (command != NULL)
    command->ends_at = now(shells) + ABANDONED_MILLISECONDS;
}

void winrm_shells_expire(struct winrm_shells *shells) {
  for (size_t i = 0; i < COMMANDS_MAX; i++)
    if (shells->commands[i].ends_at != 0 && shells->commands[i].ends_at <= now(shells))
      remove_command(&shells->commands[i]);
  for (struct shell *shell = shells->shells; shell < shells->shells + SHELLS_MAX; shell++)
    if (shell->used_at != 0 && shell->used_at + IDLE_MILLISECONDS <= now(shells))
      remove_shell(shells, shell);
}

struct winrm_shells *winrm_shells_open(const struct winrm_launcher *launcher) {
  struct winrm_shells *shells = calloc(1, sizeof *shells);
  if (shells != NULL)
    shells->launcher = launcher;
  return shells;
}

void winrm_shells_close(struct winrm_shells *shells) {
  for (size_t i = 0; i < SHELLS_MAX; i++)
    remove_shell(shells, &shells->shells[i]);
  free(shells);
}
