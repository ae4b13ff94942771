/* Migrates WEB to HV2, for movers.sh.  Usage: mover WAIT UNTIL RESULT [POLLS]
 *
 * WAIT: infinite, timed (both on a port), sleep, spin, listener (sleeps beside one), none,
 * patient (until the resource's state has not changed for POLLS seconds), or
 * look (it starts no migration, and only tells whether WEB is on HV2).
 *
 * UNTIL: ended (MigrationState says so), arrived, or moved (it asks for HV3, but accepts HV2 too).
 *
 * RESULT: checked, state (0 is a success), retry (another node, then checked), or ignored.
 *
 * POLLS: the number of its waits after which it gives up. Each sleep takes 0.1 s. */
#include <clusapi.h>
#include <pthread.h>
#include <resapi.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { NODE_BYTES = sizeof u"HV2", STATE_UNKNOWN = 9, TIMED_WAIT_MS = 1000 };
enum { SHORTEST_SETUP_MS = 1000 }; /* a little below the timing of movers.scn */

static HRESOURCE vm;
static HCHANGE port;
static long polls_left = -1; /* negative: no limit */

static bool is(const char *argument, const char *word) {
  return strcmp(argument, word) == 0;
}

static DWORD migration_state(void) {
  DWORD list[4096];
  DWORD size = 0;
  DWORD state = STATE_UNKNOWN;
  if (ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES, NULL, 0, list,
                             sizeof list, &size) == ERROR_SUCCESS)
    (void)ResUtilFindDwordProperty(list, size, u"MigrationState", &state);
  return state;
}

static bool is_online_on(const WCHAR *node) {
  WCHAR owner[64] = {0};
  DWORD units = 64;
  return GetClusterResourceState(vm, owner, &units, NULL, NULL) == ClusterResourceOnline &&
         memcmp(owner, node, NODE_BYTES) == 0;
}

static DWORD await_change(DWORD milliseconds) {
  WCHAR name[256];
  DWORD units = 256;
  DWORD change = 0;
  DWORD_PTR key = 0;
  return GetClusterNotify(port, &key, &change, name, &units, milliseconds);
}

static void *listen_for_ever(void *nothing) {
  while (await_change(INFINITE) == ERROR_SUCCESS)
    continue;
  return nothing;
}

static bool is_over(const char *until, const WCHAR *node) {
  DWORD state = migration_state();
  if (is(until, "moved") && is_online_on(u"HV2"))
    return true;
  return is(until, "ended") ? state < 1 || state > 3 : is_online_on(node);
}

static long long own_milliseconds(void) {
  struct timespec now = {0};
  (void)clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

/* A listener must not run the cluster ahead of the program. The length of a sleep cannot show that:
 * with the fast clock, the whole set-up passes while a busy computer delays us for 12 ms. */
static bool has_setup_ended_early(long long start_ms) {
  return migration_state() != 1 && own_milliseconds() - start_ms < SHORTEST_SETUP_MS;
}

/* Returns false if the migration was refused, or if its set-up took no time. */
static bool migrate(const char *wait, const char *until, WCHAR *node) {
  const struct timespec pause = {.tv_nsec = 100000000};
  long long start_ms = own_milliseconds();
  if (ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, node, NODE_BYTES, NULL,
                             0, NULL) != ERROR_SUCCESS)
    return false;
  if (is(wait, "listener") && (nanosleep(&pause, NULL) != 0 || has_setup_ended_early(start_ms)))
    return false;
  if (is(wait, "patient")) {
    while (!is_over(until, node) && await_change((DWORD)polls_left * 1000) == ERROR_SUCCESS)
      continue;
    return true;
  }
  while (!is(wait, "none") && !is_over(until, node) && polls_left-- != 0)
    if (is(wait, "infinite") || is(wait, "timed"))
      (void)await_change(is(wait, "timed") ? TIMED_WAIT_MS : INFINITE);
    else if (!is(wait, "spin"))
      nanosleep(&pause, NULL);
  return true;
}

int main(int argc, char **argv) {
  WCHAR node[] = u"HV2";
  WCHAR other[] = u"HV3";
  HCLUSTER cluster = OpenCluster(NULL);
  pthread_t listener;
  vm = OpenClusterResource(cluster, u"Virtual Machine WEB");
  if (argc < 4)
    return 2;
  DWORD properties = is(argv[1], "patient") ? 0 : CLUSTER_CHANGE_RESOURCE_PROPERTY;
  port = CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster,
                                 CLUSTER_CHANGE_RESOURCE_STATE | properties, 0);
  if (is(argv[1], "listener") && pthread_create(&listener, NULL, listen_for_ever, NULL) != 0)
    return 2;
  if (is(argv[1], "look"))
    return is_online_on(node) ? 0 : 1;
  if (argc > 4)
    polls_left = strtol(argv[4], NULL, 10);
  if (is(argv[2], "moved"))
    return migrate(argv[1], argv[2], other) && is_over(argv[2], other) ? 0 : 1;
  bool has_begun = migrate(argv[1], argv[2], node);
  if (is(argv[3], "ignored"))
    return 0;
  if (is(argv[3], "state"))
    return has_begun && migration_state() == 0 ? 0 : 1;
  if (has_begun && is_online_on(node))
    return 0;
  return is(argv[3], "retry") && migrate(argv[1], argv[2], other) && is_online_on(other) ? 0 : 1;
}
