/* Any bytes as what resource hosts write to their server, and as a format of LogEvent.  The input
 * is then also a series of two-byte moves: a command, a host's answer, its end, or a time-out. */
#include "model/state/cluster.h"
#include "sim/testing/protocol/dll_message.h"
#include "sim/testing/resource_host/log_inserts.h"
#include "sim/testing/server/server_dlls.h"
#include "tests/support/small_limits.h"
#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

static const char scenario[] = "host N1 memory=64GiB\nhost N2 memory=64GiB\n"
                               "network LAN bandwidth=10Gbit\nvm V on N1 memory=1GiB\n"
                               "New-Cluster -Name LAB -Node N1,N2\n"
                               "Add-ClusterVirtualMachineRole -VMName V\n"
                               "Add-ClusterResourceType -Name T -Dll t.dll\n"
                               "Add-ClusterResource -Name A -Group V -ResourceType T\n"
                               "Add-ClusterResource -Name B -Group V -ResourceType T\n"
                               "Add-ClusterResourceDependency -Resource B -Provider A\n"
                               "Start-ClusterResource B\n";

static const char *const lines[] = {
    "advance 1s",
    "advance 400s",
    "Start-ClusterResource B -Wait 0",
    "Stop-ClusterResource A -Wait 0",
    "Move-ClusterGroup V -Wait 0",
    "Move-ClusterVirtualMachineRole V -Wait 0",
    "Add-ClusterResourceDependency -Resource \"Virtual Machine V\" -Provider A",
    "Remove-ClusterResource B -Force",
    "Add-ClusterResource -Name B -Group V -ResourceType T",
    "Test-ClusterResourceFailure A",
    "fault host N1 crash for=1s",
    "fault host N2 crash for=60s",
    "fault network LAN down for=30s",
    "Stop-ClusterNode N1 -Wait 0",
    "Start-ClusterNode N1 -FixQuorum -Wait 0",
    "reset"};

static struct fake_hosts {
  uint64_t wall;
  bool runs[NODES_MAX], is_called;
  uint32_t node;
  enum dll_message_kind request;
} hosts;

static uint64_t wall_time(void *context) {
  (void)context;
  return hosts.wall += 2000;
}

static const char *start(void *context, uint32_t node, const char *name, uint64_t ticket) {
  (void)context;
  (void)ticket;
  assert(!hosts.runs[node] && name[0] == 'N');
  hosts.runs[node] = true;
  return NULL;
}

/* Only one call runs at a time in the whole cluster. */
static void send(void *context, uint32_t node, const struct text *frame) {
  struct text copy = {0};
  struct dll_message request;
  (void)context;
  text_add_n(&copy, frame->bytes, frame->used);
  enum dll_reception reception = dll_message_take(&copy, &request);
  assert(reception == DLL_RECEIVED && copy.used == 0 && hosts.runs[node] && !hosts.is_called);
  hosts.is_called = true;
  hosts.node = node;
  hosts.request = request.kind;
  dll_message_free(&request);
  text_free(&copy);
}

static void kill_host(void *context, uint32_t node) {
  (void)context;
  hosts.runs[node] = false;
  hosts.is_called = hosts.is_called && hosts.node != node;
}

static void say(void *context, const char *message) {
  (void)context;
  (void)message;
}

static void ignore_answer(void *context, const struct remote_answer *answer) {
  (void)context;
  (void)answer;
}

static void answer(struct server *server, uint32_t status) {
  struct text frame = {0};
  hosts.is_called = false;
  dll_message_put(&frame, &(struct dll_message){.kind = DLL_ANSWER, .code = status});
  if (hosts.request == DLL_EXIT)
    server_dll_host_ended(server, hosts.node, 0, 0);
  else
    server_dll_receive(server, hosts.node, frame.bytes, frame.used);
  text_free(&frame);
  (void)server_run(server);
}

static void answer_well(struct server *server, unsigned count) {
  while (count-- > 0 && hosts.is_called && server_failure(server) == NULL)
    answer(server, 0);
}

static void play(struct server *server, const uint8_t *bytes, size_t size) {
  static const uint32_t statuses[] = {1, 2, 3, 997};
  struct server_client *client = server_client_open(server, (uint8_t[REMOTE_CLIENT_ID_SIZE]){1});
  struct server_receiver receiver = {.on_answer = ignore_answer};
  for (size_t at = 0; at + 1 < size && at < 400 && server_failure(server) == NULL; at += 2) {
    uint8_t move = bytes[at] % 8, value = bytes[at + 1];
    if (move < 2) {
      server_abandon(server, &receiver);
      server_request(server, client, REQUEST_LINE, 0, lines[value % 16], &receiver);
    } else if (move < 5) {
      answer_well(server, value % 32);
    } else if (move == 5 && hosts.is_called) {
      answer(server, statuses[value % 4]);
    } else if (move == 6 && hosts.runs[value % 2]) {
      server_dll_host_ended(server, value % 2, 0, 6);
    } else if (move == 7 && value % 2 == 0) {
      hosts.wall += UINT64_C(1000000000);
    } else if (move == 7 && hosts.is_called) {
      hosts.is_called = false;
      server_dll_receive(server, hosts.node, bytes + at + 2, size - at - 2);
      hosts.wall += UINT64_C(1000000000); /* in case the message is incomplete */
    }
    (void)server_run(server);
  }
  server_abandon(server, &receiver);
  server_client_close(server, client);
}

static void format_line(const uint8_t *bytes, size_t size) {
  static const WCHAR text[] = {'a', 0xD800, 'b', 0};
  WCHAR format[1024] = {0};
  uint64_t inserts[LOG_INSERTS_MAX];
  char line[LOG_LINE_SIZE];
  for (size_t i = 0; i < size && i + 1 < sizeof format / sizeof format[0]; i++)
    format[i] = (WCHAR)(bytes[i] < 0xD8 ? bytes[i] : bytes[i] << 8);
  for (size_t i = 0; i < LOG_INSERTS_MAX; i++)
    inserts[i] = (uintptr_t)text;
  assert(log_insert_count(format) <= LOG_INSERTS_MAX);
  log_format(format, inserts, line);
  assert(object_text_is_utf8(line) && strchr(line, '\n') == NULL);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  static const struct resource_dll dll = {"T", "t.dll"};
  static const struct server_dll_options dlls = {&dll, 1, NULL, start, send, kill_host, say};
  struct remote_answer opened;
  format_line(bytes, size);
  hosts = (struct fake_hosts){0};
  struct server *server = server_open(&(struct server_options){.scenario = scenario,
                                                               .limits = &small_limits,
                                                               .clock.jumps = true,
                                                               .wall_time = wall_time,
                                                               .dlls = &dlls},
                                      &opened);
  assert(server != NULL);
  remote_answer_free(&opened);
  (void)server_run(server);
  answer_well(server, 100);
  play(server, bytes, size);
  server_dlls_end(server);
  (void)server_run(server);
  answer_well(server, 100);
  assert(server_failure(server) != NULL || (!hosts.runs[0] && !hosts.runs[1]));
  server_close(server);
  return 0;
}
