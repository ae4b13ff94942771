#include "tools/command/serve/resource_hosts.h"
#include "model/resources/resource.h"
#include "sim/testing/protocol/dll_message.h"
#include "sim/text/file_identity.h"
#include "sim/text/string_list.h"
#include "tools/command/subcommands.h"
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

/* Beside this program.  In the zip file for Windows it is beside the simulator's clusapi.dll. */
#ifdef _WIN32
static const char *const host_programs[] = {"simulator\\wsfcsim-resource-host.exe",
                                            "wsfcsim-resource-host.exe"};
#else
static const char *const host_programs[] = {"wsfcsim-resource-host"};
#endif

/* --- options --- */

static bool read_dll(const struct command_option *option, const char *text, void *field) {
  struct resource_hosts *hosts = field;
  size_t length = strcspn(text, "=");
  (void)option;
  if (hosts->count == REGISTERED_TYPES_MAX || length >= NAME_BYTES_MAX || text[length] == '\0' ||
      text[length + 1] == '\0')
    return false;
  struct resource_dll *dll = &hosts->dlls[hosts->count++];
  snprintf(dll->type, sizeof dll->type, "%.*s", (int)length, text);
  dll->library = text + length + 1;
  return object_name_check(dll->type, RESOURCE_NAME_UNITS_MAX) == NULL;
}

const struct command_option resource_host_option_table[] = {
    {"--resource-dll", "TYPE=LIBRARY", read_dll, 0,
     .expected = "a resource type and a library, such as \"My Type=./libmytype.so\"",
     .help = "Lets this library implement the resources of the type, in one process for each node. "
             "Give it once for each type."},
    {"--resource-host", OPTION_NONEMPTY_TEXT("COMMAND", struct resource_hosts, command),
     .expected = "a command",
     .help = "Starts these processes with this command instead of wsfcsim-resource-host, for "
             "example to run them under Wine or valgrind."},
    {0}};

static int check_types(const struct resource_hosts *hosts) {
  for (size_t i = 0; i < hosts->count; i++) {
    const char *type = hosts->dlls[i].type;
    if (resource_type_by_name(type) != TYPE_COUNT)
      return complain("serve: --resource-dll: the built-in type '%s' cannot be replaced; register "
                      "a type of your own with Add-ClusterResourceType",
                      type);
    for (size_t earlier = 0; earlier < i; earlier++)
      if (object_name_equal(hosts->dlls[earlier].type, type))
        return complain("serve: --resource-dll: the type '%s' is given twice", type);
  }
  return EXIT_AS_EXPECTED;
}

/* If there is none, the error of its start names the last place. */
static void find_host_program(struct words *words) {
  char folder[FILE_PATH_SIZE] = "";
  size_t length = sizeof folder;
  bool found = false;
  if (uv_exepath(folder, &length) != 0)
    length = 0;
  while (length > 0 && folder[length - 1] != '/' && folder[length - 1] != '\\')
    length--;
  for (size_t i = 0; !found && i < sizeof host_programs / sizeof host_programs[0]; i++) {
    uv_fs_t request;
    snprintf(words->text, sizeof words->text, "%.*s%s", (int)length, folder, host_programs[i]);
    found = uv_fs_stat(NULL, &request, words->text, NULL) == 0;
    uv_fs_req_cleanup(&request);
  }
  words->word[0].text = words->text;
  words->count = 1;
}

/* Blanks separate words, and double quotes hold them together.  A backslash is part of a path. */
static bool split_command(const char *command, struct words *words) {
  char *next = words->text;
  if (strlen(command) >= sizeof words->text)
    return false;
  while (*(command += strspn(command, " \t")) != '\0') {
    bool is_quoted = false;
    if (words->count == WORDS_MAX)
      return false;
    words->word[words->count++].text = next;
    for (; *command != '\0' && (is_quoted || strchr(" \t", *command) == NULL); command++)
      if (*command == '"')
        is_quoted = !is_quoted;
      else
        *next++ = *command;
    *next++ = '\0';
    if (is_quoted)
      return false;
  }
  return words->count > 0;
}

/* --- processes --- */

struct host_child {
  struct resource_hosts *hosts;
  uint32_t node;
  uv_process_t process;
  uv_pipe_t input, output;
  int open_handles;
  bool runs;
};

struct host_write {
  uv_write_t request;
  char bytes[];
};

static bool is_current(const struct host_child *child) {
  return child->hosts->children[child->node] == child;
}

static void on_host_closed(uv_handle_t *handle) {
  struct host_child *child = handle->data;
  if (--child->open_handles == 0)
    free(child);
}

/* A host ends when its input does, even where the signal reaches only Wine or a container's client.
 */
static void kill_host(void *context, uint32_t node) {
  struct resource_hosts *hosts = context;
  struct host_child *child = hosts->children[node];
  if (child == NULL)
    return;
  hosts->children[node] = NULL;
  uv_close((uv_handle_t *)&child->input, on_host_closed);
  uv_close((uv_handle_t *)&child->output, on_host_closed);
  if (!child->runs)
    return;
#ifdef _WIN32
  (void)uv_process_kill(&child->process, SIGKILL);
#else
  (void)uv_kill(-child->process.pid, SIGKILL); /* with the programs that the DLL has started */
#endif
}

static void on_exit_of_host(uv_process_t *process, int64_t code, int signal_number) {
  struct host_child *child = process->data;
  child->runs = false;
  uv_close((uv_handle_t *)process, on_host_closed);
  if (is_current(child))
    server_dll_host_ended(child->hosts->server, child->node, code, signal_number);
}

static void lend_host_buffer(uv_handle_t *pipe, size_t suggested, uv_buf_t *buffer) {
  static char bytes[65536];
  (void)pipe;
  (void)suggested;
  *buffer = uv_buf_init(bytes, sizeof bytes);
}

/* The end of the output says nothing, because Wine's services may keep it open. */
static void on_host_read(uv_stream_t *stream, ssize_t count, const uv_buf_t *buffer) {
  struct host_child *child = stream->data;
  if (count < 0)
    (void)uv_read_stop(stream);
  else if (count > 0 && is_current(child))
    server_dll_receive(child->hosts->server, child->node, buffer->base, (size_t)count);
}

static void on_host_written(uv_write_t *request, int status) {
  (void)status; /* a host that does not read has ended, or will time out */
  free(request);
}

static void send_host_frame(void *context, uint32_t node, const struct text *frame) {
  struct resource_hosts *hosts = context;
  struct host_write *write = malloc(sizeof *write + frame->used);
  if (write == NULL)
    return;
  uv_buf_t buffer =
      uv_buf_init(memcpy(write->bytes, frame->bytes, frame->used), (unsigned)frame->used);
  if (uv_write(&write->request, (uv_stream_t *)&hosts->children[node]->input, &buffer, 1,
               on_host_written) != 0)
    free(write);
}

/* Returns the server's environment with the variables of a host, or NULL.  It points into `list`.
 */
static char **host_environment(const struct resource_hosts *hosts, const char *node_name,
                               uint64_t ticket, struct string_list *list) {
  static const char *const own[] = {"WSFCSIM_NODE", "WSFCSIM_SERVER", DLL_TICKET_VARIABLE};
  uv_env_item_t *items = NULL;
  int count = 0;
  if (uv_os_environ(&items, &count) != 0)
    return NULL;
  for (int i = 0; i < count; i++)
    if (strcmp(items[i].name, own[0]) != 0 && strcmp(items[i].name, own[1]) != 0 &&
        strcmp(items[i].name, own[2]) != 0)
      text_format(&list->items, "%s=%s%c", items[i].name, items[i].value, 0);
  uv_os_free_environ(items, count);
  text_format(&list->items, "%s=%s%c%s=%s%c%s=%" PRIu64 "%c", own[0], node_name, 0, own[1],
              hosts->address, 0, own[2], ticket, 0);
  char **environment = list->items.failed ? NULL : calloc((size_t)count + 4, sizeof *environment);
  const char *item = NULL;
  for (size_t i = 0; environment != NULL && (item = string_list_next(list, item)) != NULL; i++)
    environment[i] = (char *)item;
  return environment;
}

static int spawn(struct host_child *child, char **environment) {
  const struct resource_hosts *hosts = child->hosts;
  char *arguments[WORDS_MAX + 1] = {NULL};
  for (size_t i = 0; i < hosts->words.count; i++)
    arguments[i] = (char *)hosts->words.word[i].text;
  (void)uv_pipe_init(hosts->loop, &child->input, 0);
  (void)uv_pipe_init(hosts->loop, &child->output, 0);
  child->process.data = child->input.data = child->output.data = child;
  uv_stdio_container_t streams[] = {
      {.flags = UV_CREATE_PIPE | UV_READABLE_PIPE, .data.stream = (uv_stream_t *)&child->input},
      {.flags = UV_CREATE_PIPE | UV_WRITABLE_PIPE, .data.stream = (uv_stream_t *)&child->output},
      {.flags = UV_INHERIT_FD, .data.fd = 2}};
  uv_process_options_t options = {.exit_cb = on_exit_of_host,
                                  .file = arguments[0],
                                  .args = arguments,
                                  .env = environment,
                                  .stdio_count = 3,
                                  .stdio = streams};
#ifndef _WIN32
  options.flags = UV_PROCESS_DETACHED; /* Ctrl-C must not look like a crash */
#endif
  int result = uv_spawn(hosts->loop, &child->process, &options);
  child->runs = result == 0;
  if (result != 0)
    uv_close((uv_handle_t *)&child->process, on_host_closed);
  return result != 0 ? result
                     : uv_read_start((uv_stream_t *)&child->output, lend_host_buffer, on_host_read);
}

static const char *start_host(void *context, uint32_t node, const char *node_name,
                              uint64_t ticket) {
  struct resource_hosts *hosts = context;
  struct string_list variables = {0};
  char **environment = host_environment(hosts, node_name, ticket, &variables);
  struct host_child *child = environment != NULL ? malloc(sizeof *child) : NULL;
  int result = UV_ENOMEM;
  if (child != NULL) {
    *child = (struct host_child){.hosts = hosts, .node = node, .open_handles = 3};
    hosts->children[node] = child;
    result = spawn(child, environment);
  }
  free(environment);
  string_list_free(&variables);
  snprintf(hosts->problem, sizeof hosts->problem, "the resource host %.300s cannot be started: %s",
           hosts->words.word[0].text, result != 0 ? uv_strerror(result) : "");
  return result != 0 ? hosts->problem : NULL;
}

static void say(void *context, const char *message) {
  (void)context;
  (void)complain("serve: %s", message);
}

int resource_hosts_prepare(struct resource_hosts *hosts, const char *database) {
  if (hosts->count == 0)
    return hosts->command == NULL ? EXIT_AS_EXPECTED
                                  : complain("serve: --resource-host needs --resource-dll");
  if (database != NULL)
    return complain("serve: --db is not available with --resource-dll: a database cannot keep the "
                    "state of a resource DLL");
  if (hosts->command == NULL)
    find_host_program(&hosts->words);
  else if (!split_command(hosts->command, &hosts->words))
    return complain("serve: --resource-host: expected a program and at most %d arguments, with "
                    "double quotes in pairs",
                    WORDS_MAX - 1);
  hosts->options = (struct server_dll_options){.dlls = hosts->dlls,
                                               .count = hosts->count,
                                               .context = hosts,
                                               .start = start_host,
                                               .send = send_host_frame,
                                               .kill = kill_host,
                                               .say = say};
  return check_types(hosts);
}

void resource_hosts_kill(struct resource_hosts *hosts) {
  for (uint32_t node = 0; node < NODES_MAX; node++)
    kill_host(hosts, node);
}
