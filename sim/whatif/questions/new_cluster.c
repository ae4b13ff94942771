#include "sim/whatif/questions/new_cluster.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/virtual_machine.h"
#include "model/state/release_defaults.h"
#include "sim/scenario/language/quoting.h"
#include "sim/whatif/questions/capacity.h"
#include <inttypes.h>

static uint64_t processors_of(const struct cluster *cluster, uint32_t vm) {
  return hardware_number(cluster, hardware_of_vm(vm), HW_VM_PROCESSORS);
}

static uint64_t memory_of(const struct cluster *cluster, uint32_t vm) {
  uint64_t startup = vm_memory_startup(cluster, vm), assigned = cluster_vm(cluster, vm)->memory;
  return startup > assigned ? startup : assigned;
}

static bool takes_memory(const struct cluster *cluster, uint32_t vm) {
  return virtual_machine_has_partition(cluster_vm(cluster, vm)->state);
}

static uint64_t find_most(const struct cluster *cluster,
                          uint64_t (*value)(const struct cluster *cluster, uint32_t vm),
                          uint32_t *vm) {
  uint64_t most = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (takes_memory(cluster, i) && value(cluster, i) > most) {
      most = value(cluster, i);
      *vm = i;
    }
  return most;
}

uint64_t new_cluster_widest_vm(const struct cluster *cluster, uint32_t *vm) {
  return find_most(cluster, processors_of, vm);
}

uint64_t new_cluster_largest_vm(const struct cluster *cluster, uint32_t *vm) {
  return find_most(cluster, memory_of, vm);
}

static void write_hosts(const struct cluster *cluster, const struct size_request *request,
                        uint32_t hosts, struct text *scenario) {
  uint32_t widest = 0;
  uint64_t processors = request->processors;
  if (processors == 0 && /* an unknown count must not keep a VM from starting */
      new_cluster_widest_vm(cluster, &widest) > item_definitions[HW_HOST_PROCESSORS].initial)
    processors = processors_of(cluster, widest);
  if (cluster->defaults != release_defaults_newest())
    text_format(scenario, "defaults %s\n", release_defaults_name(cluster->defaults));
  text_format(scenario, "level %s\n", functional_level(cluster->level)->name);
  for (uint32_t i = 1; i <= hosts; i++) {
    text_format(scenario, "host HOST%02" PRIu32 " memory=%s", i,
                wording_exact_size(request->memory).text);
    if (request->reserve > 0)
      text_format(scenario, " reserve=%s", wording_exact_size(request->reserve).text);
    if (processors > 0)
      text_format(scenario, " processors=%" PRIu64, processors);
    text_add(scenario, "\n");
  }
  text_add(scenario, "network \"Live Migration\" bandwidth=10Gbit\n");
}

static void write_vm(const struct cluster *cluster, uint32_t vm, uint32_t host,
                     struct text *scenario) {
  static const struct {
    const char *key;
    enum hardware_item setting;
  } sizes[] = {{"minimum", HW_VM_MEMORY_MINIMUM},
               {"maximum", HW_VM_MEMORY_MAXIMUM},
               {"demand", HW_VM_MEMORY_DEMAND}};
  uint32_t owner = hardware_of_vm(vm);
  text_format(scenario, "vm %s on HOST%02" PRIu32 " memory=%s",
              AS_NAME(cluster_name(cluster, OBJECT_VM, vm)), host + 1,
              wording_exact_size(vm_memory_startup(cluster, vm)).text);
  if (processors_of(cluster, vm) > 1)
    text_format(scenario, " processors=%" PRIu64, processors_of(cluster, vm));
  if (hardware_is_set(cluster, owner, HW_VM_DYNAMIC_MEMORY)) {
    text_format(scenario, " dynamic=yes buffer=%" PRIu64,
                hardware_number(cluster, owner, HW_VM_MEMORY_BUFFER));
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++)
      if (hardware_is_set(cluster, owner, sizes[i].setting))
        text_format(scenario, " %s=%s", sizes[i].key,
                    wording_exact_size(hardware_number(cluster, owner, sizes[i].setting)).text);
  }
  text_add(scenario, takes_memory(cluster, vm) ? "\n" : " off\n");
}

static bool write_vms(const struct cluster *cluster, const struct size_request *request,
                      uint32_t hosts, struct text *scenario) {
  uint64_t usable = request->memory - request->reserve, used[NODES_MAX] = {0};
  uint32_t count[NODES_MAX] = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    uint32_t host = 0;
    if (cluster_vm(cluster, i)->deleted)
      continue;
    for (uint32_t other = 1; other < hosts; other++)
      host = used[other] < used[host] ? other : host;
    write_vm(cluster, i, host, scenario);
    if (!takes_memory(cluster, i))
      continue;
    if (memory_of(cluster, i) > usable - used[host])
      return false;
    used[host] =
        ++count[host] < VMS_PER_NODE_MAX ? used[host] + cluster_vm(cluster, i)->memory : usable;
  }
  return true;
}

bool new_cluster_write(const struct cluster *cluster, const struct size_request *request,
                       uint32_t hosts, struct text *scenario) {
  write_hosts(cluster, request, hosts, scenario);
  if (!write_vms(cluster, request, hosts, scenario))
    return false;
  text_add(scenario, "New-Cluster -Name CLUSTER -Node ");
  for (uint32_t i = 1; i <= hosts; i++)
    text_format(scenario, "%sHOST%02" PRIu32, i > 1 ? "," : "", i);
  text_add(scenario, "\nSet-ClusterQuorum -FileShareWitness \\\\witness\\quorum\n");
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    uint32_t group = cluster_vm(cluster, i)->group;
    const char *name = cluster_name(cluster, OBJECT_VM, i);
    if (cluster_vm(cluster, i)->deleted || group == CLUSTER_NONE)
      continue;
    text_format(scenario, "Add-ClusterVirtualMachineRole -VMName %s\n", AS_NAME(name));
    if (cluster_group(cluster, group)->priority != PRIORITY_MEDIUM)
      text_format(scenario, "(Get-ClusterGroup %s).Priority = %d\n", AS_PATTERN(name),
                  (int)cluster_group(cluster, group)->priority);
  }
  return true;
}
