/* What it costs that a change can be taken back, in processor time.  The server is called without a
 * socket, and the library's lines run without its lock. */
#include "sim/requests/world.h"
#include "sim/scenario/session.h"
#include "sim/scenario/world_line.h"
#include "sim/testing/server/server.h"
#include "tools/command/bench/bench.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <string.h>

enum {
  HISTORY_HOSTS = 16,
  FEW_VMS = 80,
  HISTORY_UNDOS = 10,
  LINE_SIZE = 128,
  HISTORY_ERROR_SIZE = 512
};

/* It has either a session, as the library has, or a server. */
struct subject {
  struct session *session;
  struct server *server;
  struct server_client *client;
  struct server_receiver receiver;
  uint32_t vms;
  bool failed; /* the error was printed, and further commands are skipped */
};

static uint32_t scaled(uint32_t count) {
  return bench_duration() < 0.1 ? count / 50 : count; /* --quick */
}

static void check_history(struct subject *subject, const struct world_line *answer) {
  if (!subject->failed && (!answer->ok || answer->refused))
    (void)complain("bench: %s", answer->ok ? text_get(&answer->output) : answer->error);
  subject->failed = subject->failed || !answer->ok || answer->refused;
}

static void on_answer(void *context, const struct remote_answer *answer) {
  check_history(context, &answer->line);
}

static void write_history_scenario(uint32_t vms, struct text *text) {
  text_add(text, "network LAN bandwidth=10Gbit\n");
  for (unsigned host = 0; host < HISTORY_HOSTS; host++) {
    text_format(text, "host N%u memory=2TiB\n", host);
    text_format(text, host == 0 ? "New-Cluster -Name LAB -Node N%u\n" : "Add-ClusterNode N%u\n",
                host);
  }
  for (unsigned vm = 0; vm < vms; vm++)
    text_format(text, "vm V%u on N%u memory=1GiB\nAdd-ClusterVirtualMachineRole -VMName V%u\n", vm,
                vm % HISTORY_HOSTS, vm);
}

static bool open_server(struct subject *subject, const char *scenario) {
  struct remote_answer answer;
  subject->server = server_open(&(struct server_options){.scenario = scenario,
                                                         .clock = {.jumps = true},
                                                         .records_dashboard = true},
                                &answer);
  remote_answer_free(&answer);
  if (subject->server != NULL)
    subject->client = server_client_open(subject->server, (uint8_t[REMOTE_CLIENT_ID_SIZE]){0});
  subject->receiver = (struct server_receiver){.context = subject, .on_answer = on_answer};
  return subject->client != NULL;
}

static bool open_session(struct subject *subject, const char *scenario) {
  char error[HISTORY_ERROR_SIZE], line[LINE_SIZE];
  subject->session = session_open(&(struct scenario_options){0}, error, sizeof error);
  bool ok = subject->session != NULL;
  if (ok)
    session_hold(subject->session);
  for (const char *at = scenario; ok && *at != '\0'; at += strcspn(at, "\n") + 1) {
    (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
    ok = session_run(subject->session, line, false).ok;
  }
  return ok && world_line_begin_history(session_observed_world(subject->session), NULL);
}

static void open_subject(struct subject *subject, bool is_server, uint32_t vms) {
  struct text scenario = {0};
  *subject = (struct subject){.vms = vms};
  write_history_scenario(vms, &scenario);
  subject->failed =
      scenario.failed || !(is_server ? open_server : open_session)(subject, text_get(&scenario));
  if (subject->failed)
    (void)complain("bench: the cluster could not be created");
  text_free(&scenario);
}

static bool close_subject(struct subject *subject) {
  if (subject->client != NULL)
    server_client_close(subject->server, subject->client);
  server_close(subject->server);
  session_close(subject->session);
  return !subject->failed;
}

static void run_history(struct subject *subject, const char *line) {
  struct world_line answer;
  if (subject->failed)
    return;
  if (subject->server != NULL) {
    server_request(subject->server, subject->client, REQUEST_LINE, 0, line, &subject->receiver);
    while (subject->receiver.wait != NULL)
      (void)server_run(subject->server);
    return;
  }
  world_line_run(session_observed_world(subject->session), line, &answer);
  check_history(subject, &answer);
  world_line_free(&answer);
}

/* Returns the seconds that they take. */
static double change_properties(struct subject *subject, uint32_t count) {
  char line[LINE_SIZE];
  double began = bench_processor_time();
  for (unsigned i = 0; i < count; i++) {
    (void)snprintf(line, sizeof line, "(Get-ClusterGroup V%u).FailoverThreshold = %u", i % FEW_VMS,
                   i);
    run_history(subject, line);
  }
  return bench_processor_time() - began;
}

/* There are enough lines for a checkpoint of the largest cluster, so its cost is included. */
static bool measure_lines(bool is_server, uint32_t vms, double *rate) {
  struct subject subject;
  uint32_t lines = scaled(6000);
  open_subject(&subject, is_server, vms);
  *rate = lines / change_properties(&subject, lines);
  return close_subject(&subject);
}

bool bench_changing_lines(uint32_t is_server, uint32_t vms, struct bench_sample *sample) {
  return measure_lines(is_server != 0, FEW_VMS, &sample->yardstick) &&
         measure_lines(is_server != 0, scaled(vms), &sample->value);
}

bool bench_server_undo(uint32_t changes, uint32_t unused, struct bench_sample *sample) {
  struct subject subject;
  (void)unused;
  open_subject(&subject, true, FEW_VMS);
  double seconds = change_properties(&subject, changes), began = bench_processor_time();
  for (unsigned i = 0; i < HISTORY_UNDOS; i++)
    run_history(&subject, "undo");
  sample->yardstick = changes / seconds;
  sample->value = changes / (seconds + bench_processor_time() - began);
  return close_subject(&subject);
}

/* Undoes every entry, so it meets the largest gap between two checkpoints. */
bool bench_longest_undo(uint32_t entries, uint32_t unused, struct bench_sample *sample) {
  struct subject subject;
  char line[LINE_SIZE];
  (void)unused;
  entries = scaled(entries) / (bench_duration() < 0.1 ? 10 : 1);
  open_subject(&subject, true, FEW_VMS);
  for (unsigned i = 0; i < entries; i++) {
    (void)snprintf(line, sizeof line, "Move-ClusterVirtualMachineRole V%u -Node N%u", i % FEW_VMS,
                   (i + i / FEW_VMS + 1) % HISTORY_HOSTS);
    run_history(&subject, line);
  }
  sample->value = 0;
  for (unsigned i = 0; i < entries; i++) {
    double began = bench_processor_time();
    run_history(&subject, "undo");
    double milliseconds = 1000 * (bench_processor_time() - began);
    sample->value = milliseconds > sample->value ? milliseconds : sample->value;
  }
  return close_subject(&subject);
}
