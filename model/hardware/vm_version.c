/* Source: "Upgrade virtual machine version in Hyper-V on Windows or Windows Server". */
#include "model/hardware/vm_version.h"
#include "model/hardware/hardware.h"

static const struct {
  uint8_t oldest, newest;
} supported[LEVEL_COUNT] = {[LEVEL_WS2012R2] = {50, 50},
                            [LEVEL_WS2016] = {50, 80},
                            [LEVEL_WS2019] = {50, 90},
                            [LEVEL_WS2022] = {80, 100},
                            [LEVEL_WS2025] = {80, 120}};

enum functional_level host_os(const struct cluster *cluster, uint32_t node) {
  uint64_t own = hardware_number(cluster, hardware_of_host(node), HW_HOST_OS);
  return own == 0 ? cluster->level : (enum functional_level)(own - 1);
}

uint32_t vm_version_of_level(enum functional_level level) {
  assert((unsigned)level < LEVEL_COUNT);
  return supported[level].newest;
}

uint32_t vm_version_default(const struct cluster *cluster, uint32_t node) {
  bool is_limited = cluster->switches[SWITCH_NODE_RELEASES] == NODE_RELEASES_CHECKED &&
                    cluster_node(cluster, node)->state != NODE_NONE &&
                    host_os(cluster, node) > cluster->level;
  return vm_version_of_level(is_limited ? cluster->level : host_os(cluster, node));
}

uint32_t vm_version(const struct cluster *cluster, uint32_t vm) {
  uint32_t own = (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_VERSION);
  return own == 0 ? vm_version_of_level(cluster->level) : own;
}

const char *vm_version_name(uint32_t version) {
  static const char *const names[] = {
      [50] = "Microsoft Windows 8.1/Server 2012 R2",
      [62] = "Microsoft Windows 10 1507/Server 2016 Technical Preview 3",
      [70] = "Microsoft Windows 10 1511/Server 2016 Technical Preview 4",
      [71] = "Microsoft Windows Server 2016 Technical Preview 5",
      [80] = "Microsoft Windows 10 Anniversary Update/Server 2016",
      [81] = "Microsoft Windows 10 Creators Update",
      [82] = "Microsoft Windows 10 Fall Creators Update/Server 1709",
      [83] = "Microsoft Windows 10 April 2018 Update/Server 1803",
      [90] = "Microsoft Windows 10 October 2018 Update/Server 2019",
      [91] = "Microsoft Windows 10 May 2019 Update/Server 1903",
      [92] = "Microsoft Windows 10 May 2020 Update/Server 2004",
      [93] = "Microsoft Windows 10 (Manganese)",
      [100] = "Microsoft Windows Server 2022",
      [110] = "Microsoft Windows 11 22H2",
      [120] = "Microsoft Windows Server 2025",
  };
  return version < sizeof names / sizeof names[0] ? names[version] : NULL;
}

bool vm_version_is_supported(const struct cluster *cluster, uint32_t node, uint32_t version) {
  enum functional_level os = host_os(cluster, node);
  if (version == 0) /* a VM of Windows Server 2012 or earlier */
    return os <= LEVEL_WS2012R2;
  return version >= supported[os].oldest && version <= supported[os].newest;
}
