/* Calls and names that differ between releases.  All of them compile, and give their released
 * results. */
#include <assert.h>
#include <clusapi.h>
#include <model/dependency.h>
#include <model/digest.h>
#include <model/event_log.h>
#include <model/host_usage.h>
#include <model/shared_volume.h>
#include <resapi.h>
#include <sim/requests/world.h>
#include <stdlib.h>
#include <string.h>

_Static_assert(LOG_ERROR == 2 && LOG_WARNING == 3 && LOG_INFORMATION == 4,
               "levels of the event log");
_Static_assert(LOG_SEVERE == 3, "level of a resource DLL");
_Static_assert(sizeof(struct CREATE_CLUSTER_CONFIG) == sizeof(struct _CREATE_CLUSTER_CONFIG),
               "tags");
_Static_assert(sizeof(struct CLUSTER_CREATE_GROUP_INFO) ==
                   sizeof(struct _CLUSTER_CREATE_GROUP_INFO),
               "tags");

enum { HOST_MEMORY = 1 << 30, VM_MEMORY = 1 << 20 };

static void check_host_usage(struct cluster *cluster) {
  cluster_vm(cluster, 0)->state = VM_ENABLED;
  host_usage_count(cluster, 0);
  assert(host_usage_free_memory(cluster, 0) == HOST_MEMORY - VM_MEMORY);
  host_usage_count(cluster, 0, false);
  assert(host_usage_free_memory(cluster, 0) == HOST_MEMORY);
  host_usage_count(cluster, 0, true);
  assert(host_usage_free_memory(cluster, 0) == HOST_MEMORY - VM_MEMORY);
}

static void check_volume_path(struct cluster *cluster) {
  char path[SHARED_VOLUME_NAME_MAX];
  cluster->count[OBJECT_RESOURCE] = 1;
  *cluster_resource(cluster, 0) = (struct resource){.shared_volume = 12};
  assert(strcmp(shared_volume_path(cluster, 0, path), "C:\\ClusterStorage\\Volume12") == 0);
  assert(strcmp(shared_volume_path(cluster, 0, 1, path), "C:\\ClusterStorage\\Volume13") == 0);
}

static bool is_online(enum resource_state state) {
  return state == RESOURCE_ONLINE;
}

static void check_masks(struct cluster *cluster) {
  cluster->count[OBJECT_GROUP] = 1;
  cluster->count[OBJECT_RESOURCE] = 2;
  *cluster_group(cluster, 0) = (struct group){.resource_count = 2, .resources = {0, 1}};
  *cluster_resource(cluster, 0) = (struct resource){.state = RESOURCE_OFFLINE};
  *cluster_resource(cluster, 1) = (struct resource){.state = RESOURCE_ONLINE};
  dependency_put_set(cluster_resource(cluster, 0), 0, member_set_of(1));
  assert(dependency_providers(cluster, 0) == 2 && dependency_dependents(cluster, 1) == 1);
  assert(dependency_in_state(cluster, 0, is_online) == 2);
  assert(dependency_holds(cluster, 0, 2) && !dependency_holds(cluster, 0, 1));
}

/* Only compiled and linked: other tests cover what these functions do. */
LONG calls_with_earlier_types(struct world *world, const struct world *copy, HKEY key,
                              LPVOID security) {
  world_restore(world, copy);
  return ClusterRegCreateKey(key, u"Key", 0, 0, security, &key, NULL);
}

/* The expected value comes from the first release. */
static void check_digest(void) {
  static const struct event event = {.subject = 1, .argument = 2, .value = 3, .name = "VM1"};
  static const struct effects effects = {
      .status = 5, .change_count = 1, .changes = {{.before = 6, .after = 7}}};
  assert(digest_step(DIGEST_START, &event, &effects) == UINT64_C(0x37303B689F8623A5));
}

int main(void) {
  const struct cluster_settings settings = {
      .limits = {.nodes = 1, .networks = 1, .groups = 1, .resources = 2, .vms = 1},
      .level = LEVEL_WS2022};
  size_t size = model_size(&settings.limits);
  void *memory = malloc(size);
  assert(memory != NULL);
  struct cluster *cluster = model_init(memory, size, &settings);
  const struct event host = {
      .kind = EVENT_DEFINE_HOST, .argument = 2, .value = HOST_MEMORY, .name = "NODE1"};
  const struct event vm = {.kind = EVENT_DEFINE_VM, .value = VM_MEMORY, .name = "VM1"};
  struct effects effects;
  bool defined = model_step(cluster, &host, &effects) && model_step(cluster, &vm, &effects);
  assert(defined);
  check_host_usage(cluster);
  check_volume_path(cluster);
  check_masks(cluster);
  check_digest();
  assert(event_log_number(LOG_ID_MIGRATION_FAILED_THERE) == 21024);
  assert(!functional_level(LEVEL_WS2012)->drains_on_stop &&
         functional_level(LEVEL_WS2012R2)->drains_on_stop);
  free(memory);
  return 0;
}
