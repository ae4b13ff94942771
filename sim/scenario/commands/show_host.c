#include "sim/scenario/commands/show_host.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/network_address.h"
#include "model/hardware/vm_version.h"
#include "model/nodes/network.h"
#include "model/resources/ip_address.h"
#include "sim/requests/server_names.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include <stdio.h>

struct target {
  uint32_t node;
  uint32_t network; /* CLUSTER_NONE: any */
  bool offline;     /* the name or address belongs to a resource that is not online */
};

static bool has_name(const struct cluster *cluster, uint32_t index, const char *name) {
  const struct resource *resource = cluster_resource(cluster, index);
  return ip_address_is(cluster, index, name) ||
         (resource->type == TYPE_NETWORK_NAME && !resource->deleted &&
          cluster_group(cluster, resource->group)->type == GROUP_TYPE_CORE_CLUSTER &&
          server_names_find(cluster, OBJECT_CLUSTER, name) != CLUSTER_NONE);
}

static struct target resolve(const struct cluster *cluster, const char *name) {
  struct target target = {server_names_find(cluster, OBJECT_NODE, name), CLUSTER_NONE, false};
  uint32_t address = 0;
  if (ipv4_parse(name, &address))
    target.network = network_with_address(cluster, address);
  for (uint32_t i = 0; target.node == CLUSTER_NONE && i < cluster->count[OBJECT_RESOURCE]; i++)
    if (has_name(cluster, i, name)) {
      const struct resource *resource = cluster_resource(cluster, i);
      target.node = cluster_group(cluster, resource->group)->owner;
      target.offline = resource->state != RESOURCE_ONLINE;
    }
  return target;
}

static bool reaches(const struct cluster *cluster, uint32_t from, struct target target) {
  if (target.offline || !cluster_host(cluster, target.node)->powered)
    return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if ((target.network == CLUSTER_NONE || target.network == i) &&
        network_connects(cluster, i, from, target.node))
      return true;
  return from == target.node || cluster->count[OBJECT_NETWORK] == 0;
}

static void add_system(struct hardware_object *object, const struct world *world, uint32_t node) {
  static const char *const versions[LEVEL_COUNT] = {
#define WINDOWS_VERSION(level, version, upgrade, major, minor, build)                              \
  [LEVEL_##level] = #major "." #minor "." #build,
#include "model/properties/windows_version.def"
#undef WINDOWS_VERSION
  };
  const struct cluster *cluster = world_view_of_host(world, node);
  const struct host *host = cluster_host(cluster, node);
  enum functional_level os = host_os(cluster, node);
  uint32_t owner = hardware_of_host(node);
  hardware_object_add(
      object,
      MEMBERS(member_text("Name", cluster_name(cluster, OBJECT_NODE, node)),
              member_text("Domain", hardware_text(cluster, HARDWARE_CLUSTER, HW_DOMAIN)),
              member_text("WindowsServer", functional_level(os)->name),
              member_text("Version", versions[os]), member_bool("Powered", host->powered),
              member_seconds("BootTime", world_host_booted_at(world, node)),
              member_number("Memory", hardware_host_memory(cluster, node)),
              member_number("FreeMemory", hardware_host_free_memory(cluster, node)),
              member_number("DriveSize", hardware_number(cluster, owner, HW_HOST_DRIVE_SIZE)),
              member_number("DriveFree", file_volume_free(cluster, file_volume_local(node, 'C'))),
              member_number("Processors", hardware_number(cluster, owner, HW_HOST_PROCESSORS)),
              member_number("Features", hardware_number(cluster, owner, HW_HOST_FEATURE_LEVEL))));
  hardware_object_add_choice(object, "Vendor", HW_HOST_VENDOR,
                             hardware_number(cluster, owner, HW_HOST_VENDOR));
}

bool show_host(struct scenario *scenario, const struct word *name) {
  const struct cluster *cluster = world_cluster(scenario->world);
  struct target target = resolve(cluster, name->text);
  if (target.node == CLUSTER_NONE)
    return scenario_bad(scenario, name->column,
                        "'%s': expected the name or address of a host or of the cluster",
                        name->text);
  struct hardware_object object = {0};
  struct string_list networks = {0}, addresses = {0}, peers = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    char address[IPV4_TEXT_SIZE], with_length[2 * IPV4_TEXT_SIZE];
    snprintf(with_length, sizeof with_length, "%s/%u",
             ipv4_format(host_address(cluster, target.node, i), address),
             network_subnet(cluster, i).prefix_length);
    string_list_add(&networks, cluster_name(cluster, OBJECT_NETWORK, i));
    string_list_add(&addresses, with_length);
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (reaches(cluster, i, target))
      string_list_add(&peers, cluster_name(cluster, OBJECT_NODE, i));
  add_system(&object, scenario->world, target.node);
  hardware_object_add(&object, MEMBERS(member_list("Networks", &networks),
                                       member_list("Addresses", &addresses),
                                       member_list("ReachedFrom", &peers)));
  scenario_print_list(scenario, object.members);
  string_list_free(&networks);
  string_list_free(&addresses);
  string_list_free(&peers);
  return true;
}
