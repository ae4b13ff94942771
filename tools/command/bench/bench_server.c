/* Measurements of `wsfcsim serve`.  The server runs on a thread of this process, so the processor
 * time includes both sides of the socket. */
#include "tools/command/bench/bench.h"

#ifndef _WIN32
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/testing/protocol/remote_functions.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/testing/protocol/remote_socket.h"
#include "tools/command/bench/bench_database.h"
#include "tools/command/bench/bench_world.h"
#include "tools/command/serve/listeners.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BATCH = 200, ECHO_SIZE = 32, SMALL_VMS = 16, CHANGING_CALLS = 300 };

struct watcher {
  struct server_client *client;
  struct server_receiver receiver;
  uint32_t result;
};

struct served {
  uv_loop_t loop;
  uv_async_t stop;
  uv_thread_t thread;
  struct listeners listeners;
  bool runs, over;
  struct watcher *watchers;
  uint32_t watcher_count;
  char folder[BENCH_PATH_SIZE], database[BENCH_PATH_SIZE + 16];
  const struct clusapi_table *api;
};

/* --- the server --- */

static uint64_t wall_time(void *context) {
  (void)context;
  return uv_hrtime() / 1000;
}

static void say(const char *message) {
  (void)message; /* a call that fails ends the measurement with its own error */
}

static void keep_result(void *context, const struct text *frame) {
  struct watcher *watcher = context;
  struct frame_reader reader =
      frame_reader_of(frame->bytes + FRAME_HEADER_SIZE, frame->used - FRAME_HEADER_SIZE);
  watcher->result = (uint32_t)remote_outcome_get(&reader).result;
}

/* The numbers are the arguments as they stand in a frame. */
static void call(struct server *server, struct watcher *watcher, enum remote_function_id id,
                 const uint32_t *numbers, size_t count) {
  struct text request = {0};
  frame_put_u32(&request, 0);
  frame_put_u32(&request, id);
  for (size_t i = 0; i < count; i++)
    frame_put_u32(&request, numbers[i]);
  frame_put_u64(&request, 0);
  struct frame_reader reader = frame_reader_of(request.bytes, request.used);
  (void)server_call(server, watcher->client, &reader, &watcher->receiver);
  text_free(&request);
}

/* Each is a client that waits on a port of its own. */
static bool add_watchers(struct served *served, uint32_t count) {
  struct server *server = served->listeners.server;
  served->watchers = calloc(count + 1, sizeof *served->watchers);
  for (bool ok = served->watchers != NULL; served->watcher_count < count;) {
    uint8_t id[REMOTE_CLIENT_ID_SIZE] = {0};
    memcpy(id, &served->watcher_count, sizeof served->watcher_count);
    struct server_client *client = ok ? server_client_open(server, id) : NULL;
    if (client == NULL)
      return false;
    struct watcher *watcher = &served->watchers[served->watcher_count++];
    *watcher = (struct watcher){.client = client,
                                .receiver = {.context = watcher, .on_call_answer = keep_result}};
    call(server, watcher, REMOTE_OpenCluster, (uint32_t[]){0}, 1);
    call(server, watcher, REMOTE_CreateClusterNotifyPort,
         (uint32_t[]){UINT32_MAX, watcher->result, CLUSTER_CHANGE_NODE_STATE, 0, 0}, 5);
    call(server, watcher, REMOTE_GetClusterNotify,
         (uint32_t[]){watcher->result, 1, 1, 0, 0, INFINITE}, 6);
    if (watcher->receiver.wait == NULL)
      return false;
  }
  return true;
}

static void serve(void *context) {
  struct served *served = context;
  while (!served->over) {
    bool has_work = server_run(served->listeners.server) == 0;
    (void)uv_run(&served->loop, has_work ? UV_RUN_NOWAIT : UV_RUN_ONCE);
  }
}

static void on_stop(uv_async_t *stop) {
  ((struct served *)stop->data)->over = true;
}

static void write_scenario(uint32_t vms, struct text *text) {
  unsigned hosts = vms > SMALL_VMS ? 16 : 2;
  text_add(text, "network LAN bandwidth=10Gbit\n");
  for (unsigned host = 0; host < hosts; host++)
    text_format(text,
                host == 0 ? "host N%u memory=2TiB\nNew-Cluster -Name LAB -Node N%u\n"
                          : "host N%u memory=2TiB\nAdd-ClusterNode N%u\n",
                host, host);
  for (unsigned vm = 0; vm < vms; vm++)
    text_format(text, "vm V%c%u on N%u memory=1GiB\nAdd-ClusterVirtualMachineRole -VMName V%c%u\n",
                'A' + vm % 16, vm / 16, vm % hosts, 'A' + vm % 16, vm / 16);
  text_add(text, "advance 1h\n");
}

/* Call stop() in either case. */
static bool start_server(struct served *served, uint32_t vms, bool database, uint32_t ports) {
  static const struct remote_listener listener = {.say = say};
  struct text scenario = {0};
  struct remote_answer answer = {0};
  char error[LISTENER_ERROR_SIZE] = "the server cannot be started";
  *served = (struct served){.api = remote_clusapi_table(&listener)};
  if (!bench_make_folder(served->folder) || uv_loop_init(&served->loop) != 0)
    return false;
  (void)uv_async_init(&served->loop, &served->stop, on_stop);
  served->stop.data = served;
  snprintf(served->database, sizeof served->database, "%s/lab", served->folder);
  write_scenario(vms, &scenario);
  struct server *server =
      server_open(&(struct server_options){.scenario = text_get(&scenario),
                                           .database = database ? served->database : NULL,
                                           .clock = {.speed = 1, .jumps = true},
                                           .wall_time = wall_time},
                  &answer);
  served->listeners =
      (struct listeners){.loop = &served->loop, .server = server, .connection_limit = 8};
  served->runs = server != NULL && add_watchers(served, ports) &&
                 listeners_open_local(&served->listeners, NULL, error) &&
                 uv_os_setenv("WSFCSIM_SERVER", served->listeners.path) == 0 &&
                 uv_thread_create(&served->thread, serve, served) == 0;
  if (!served->runs)
    (void)complain("bench: %s", server == NULL ? answer.line.error : error);
  remote_answer_free(&answer);
  text_free(&scenario);
  return served->runs;
}

static void stop(struct served *served) {
  struct server *server = served->listeners.server;
  if (served->stop.data == NULL)
    return;
  if (served->runs) {
    (void)uv_async_send(&served->stop);
    (void)uv_thread_join(&served->thread);
  }
  (void)uv_os_unsetenv("WSFCSIM_SERVER");
  listeners_close(&served->listeners);
  uv_close((uv_handle_t *)&served->stop, NULL);
  (void)uv_run(&served->loop, UV_RUN_DEFAULT);
  (void)uv_loop_close(&served->loop);
  for (uint32_t i = 0; i < served->watcher_count; i++) {
    server_abandon(server, &served->watchers[i].receiver);
    server_client_close(server, served->watchers[i].client);
  }
  free(served->watchers);
  server_close(server);
  bench_remove_database(served->database);
  bench_remove_folder(served->folder);
}

/* --- the measurements --- */

/* Returns how often a second `work` succeeds, or 0. */
static double rate_of(bool (*work)(void *context), void *context) {
  double began = bench_processor_time(), count = 0;
  do {
    for (int i = 0; i < BATCH; i++)
      if (!work(context))
        return complain("bench: a request to the server failed") == 0;
    count += BATCH;
  } while (bench_processor_time() - began < bench_duration());
  return count / (bench_processor_time() - began);
}

struct echo {
  int sockets[2];
  uv_thread_t thread;
  struct world *world; /* if it is not NULL, each answer follows a stored command */
};

static void echo_loop(void *context) {
  struct echo *echo = context;
  char bytes[ECHO_SIZE];
  for (uint32_t i = 0; recv(echo->sockets[1], bytes, sizeof bytes, MSG_WAITALL) == ECHO_SIZE &&
                       (echo->world == NULL || bench_stored_command(echo->world, i)) &&
                       send(echo->sockets[1], bytes, sizeof bytes, 0) == ECHO_SIZE;)
    i++;
  remote_socket_close(echo->sockets[1]);
}

static bool start_echo(struct echo *echo) {
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, echo->sockets) != 0)
    return false;
  if (uv_thread_create(&echo->thread, echo_loop, echo) == 0)
    return true;
  remote_socket_close(echo->sockets[0]);
  remote_socket_close(echo->sockets[1]);
  return false;
}

static void stop_echo(struct echo *echo) {
  remote_socket_close(echo->sockets[0]);
  (void)uv_thread_join(&echo->thread);
}

static bool ask_echo(void *context) {
  char bytes[ECHO_SIZE] = {0};
  int socket = ((struct echo *)context)->sockets[0];
  return send(socket, bytes, sizeof bytes, 0) == ECHO_SIZE &&
         recv(socket, bytes, sizeof bytes, MSG_WAITALL) == ECHO_SIZE;
}

static double rate_of_echoes(void) {
  struct echo echo = {0};
  if (!start_echo(&echo))
    return 0;
  double rate = rate_of(ask_echo, &echo);
  stop_echo(&echo);
  return rate;
}

struct reading {
  const struct clusapi_table *api;
  HGROUP group;
};

static bool read_state(void *context) {
  const struct reading *reading = context;
  WCHAR owner[16];
  DWORD units = 16;
  return reading->api->GetClusterGroupState(reading->group, owner, &units) == ClusterGroupOnline;
}

bool bench_server_reads(uint32_t database, uint32_t ports, struct bench_sample *sample) {
  struct served served;
  sample->value = 0;
  if (start_server(&served, SMALL_VMS, database != 0, ports)) {
    HCLUSTER cluster = served.api->OpenCluster(NULL);
    struct reading reading = {served.api, served.api->OpenClusterGroup(cluster, u"VA0")};
    sample->value = rate_of(read_state, &reading);
    (void)served.api->CloseClusterGroup(reading.group);
    (void)served.api->CloseCluster(cluster);
  }
  stop(&served);
  sample->yardstick = rate_of_echoes();
  return sample->value > 0 && sample->yardstick > 0;
}

/* The work of the row "durable commands": a migration is started, and the next call cancels it. */
static double rate_of_changes(const struct clusapi_table *api) {
  HCLUSTER cluster = api->OpenCluster(NULL);
  HRESOURCE vms[SMALL_VMS];
  WCHAR name[] = u"Virtual Machine VA0", peer[] = u"N0";
  DWORD status = 0;
  for (unsigned vm = 0; vm < SMALL_VMS; vm++) {
    name[17] = (WCHAR)('A' + vm);
    vms[vm] = api->OpenClusterResource(cluster, name);
  }
  double began = bench_clock();
  for (unsigned i = 0; status == 0 && i < CHANGING_CALLS; i++) {
    unsigned vm = i / 2 % SMALL_VMS;
    peer[1] = vm % 2 == 0 ? '1' : '0';
    status = i % 2 == 0
                 ? api->ClusterResourceControl(vms[vm], NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION,
                                               peer, sizeof peer, NULL, 0, NULL)
                 : api->ClusterResourceControl(vms[vm], NULL, CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION,
                                               NULL, 0, NULL, 0, NULL);
  }
  double seconds = bench_clock() - began;
  for (unsigned vm = 0; vm < SMALL_VMS; vm++)
    (void)api->CloseClusterResource(vms[vm]);
  (void)api->CloseCluster(cluster);
  return status == 0 ? CHANGING_CALLS / seconds
                     : complain("bench: a call failed with %u", (unsigned)status) == 0;
}

/* The least that a server can do: it reads a few bytes, stores a command, and answers. */
static double rate_of_stored_echoes(void) {
  char folder[BENCH_PATH_SIZE], path[BENCH_PATH_SIZE + 16], error[512];
  if (!bench_make_folder(folder))
    return 0;
  struct echo echo = {.world = bench_world(2, SMALL_VMS)};
  double rate = 0;
  snprintf(path, sizeof path, "%s/lab", folder);
  if (echo.world != NULL && world_save_in(echo.world, path, false, false, error, sizeof error) &&
      world_commit(echo.world, error, sizeof error) && start_echo(&echo)) {
    double began = bench_clock();
    unsigned count = 0;
    while (count < CHANGING_CALLS && ask_echo(&echo))
      count++;
    rate = count == CHANGING_CALLS ? count / (bench_clock() - began) : 0;
    stop_echo(&echo);
  }
  world_destroy(echo.world);
  bench_remove_database(path);
  bench_remove_folder(folder);
  return rate > 0 ? rate : complain("bench: commands could not be stored behind an echo") == 0;
}

static double rate_of_served_changes(void) {
  struct served served;
  double rate = start_server(&served, SMALL_VMS, true, 0) ? rate_of_changes(served.api) : 0;
  stop(&served);
  return rate;
}

static double rate_of_durable_commands(void) {
  struct bench_sample sample;
  return bench_durable_commands(0, 0, &sample) ? sample.value : 0;
}

/* The arguments count what lies between the caller and the stored command: nothing, a socket, or a
 * socket and the server. */
bool bench_server_changes(uint32_t layers, uint32_t yardstick_layers, struct bench_sample *sample) {
  static double (*const rates[])(void) = {rate_of_durable_commands, rate_of_stored_echoes,
                                          rate_of_served_changes};
  sample->yardstick = rates[yardstick_layers]();
  sample->value = sample->yardstick > 0 ? rates[layers]() : 0;
  return sample->value > 0;
}

static bool advance(void *context) {
  struct remote_answer answer;
  (void)context;
  remote_request(REQUEST_LINE, 0, "advance 1ms", &answer);
  bool ok = answer.line.ok;
  remote_answer_free(&answer);
  return ok;
}

static double rate_of_advancing(uint32_t vms) {
  struct served served;
  double rate = start_server(&served, vms, false, 0) ? rate_of(advance, NULL) : 0;
  stop(&served);
  return rate;
}

bool bench_server_advance(uint32_t vms, uint32_t few, struct bench_sample *sample) {
  sample->yardstick = rate_of_advancing(few);
  sample->value = rate_of_advancing(bench_duration() < 0.1 ? vms / 20 : vms); /* --quick */
  return sample->value > 0 && sample->yardstick > 0;
}
#endif
