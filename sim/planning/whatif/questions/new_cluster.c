#include "sim/planning/whatif/questions/new_cluster.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_memory.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/changes.h"
#include "sim/planning/whatif/questions/spaces_direct.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/language/saved_lines.h"
#include <inttypes.h>
#include <stdlib.h>

static uint64_t new_processors_of(const struct cluster *cluster, uint32_t vm) {
  return hardware_number(cluster, hardware_of_vm(vm), HW_VM_PROCESSORS);
}

/* The demand that the model follows.  It is the measured one where that is lower, because nothing
 * suggests that a new host would assign more. */
static uint64_t simulated_demand(const struct cluster *cluster, uint32_t vm) {
  uint64_t demand = hardware_number(cluster, hardware_of_vm(vm), HW_VM_MEMORY_DEMAND);
  uint64_t measured = hardware_number(cluster, hardware_of_vm(vm), HW_VM_MEASURED_DEMAND);
  return measured > 0 && measured < demand ? measured : demand;
}

/* What a VM occupies on its new host when it has started. */
static uint64_t settled_memory(const struct cluster *cluster, uint32_t vm) {
  uint64_t wanted = vm_memory_for(cluster, vm, simulated_demand(cluster, vm));
  uint64_t demand = vm_memory_demanded(cluster, vm);
  return wanted > demand ? wanted : demand;
}

/* What it cannot do without. */
static uint64_t memory_of(const struct cluster *cluster, uint32_t vm) {
  uint64_t startup = vm_memory_startup(cluster, vm), demand = vm_memory_demanded(cluster, vm);
  return startup > demand ? startup : demand;
}

static bool exists(const struct cluster *cluster, uint32_t vm) {
  return !cluster_vm(cluster, vm)->deleted;
}

static bool takes_memory(const struct cluster *cluster, const struct size_request *request,
                         uint32_t vm) {
  return exists(cluster, vm) && (request->limits.include_off || !capacity_vm_is_off(cluster, vm));
}

static uint64_t find_most(const struct cluster *cluster, const struct size_request *request,
                          uint64_t (*value)(const struct cluster *cluster, uint32_t vm),
                          uint32_t *vm) {
  uint64_t most = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (takes_memory(cluster, request, i) && value(cluster, i) > most) {
      most = value(cluster, i);
      *vm = i;
    }
  return most;
}

uint64_t new_cluster_widest_vm(const struct cluster *cluster, const struct size_request *request,
                               uint32_t *vm) {
  return find_most(cluster, request, new_processors_of, vm);
}

uint64_t new_cluster_largest_vm(const struct cluster *cluster, const struct size_request *request,
                                uint32_t *vm) {
  return find_most(cluster, request, memory_of, vm);
}

static void write_hosts(const struct cluster *cluster, const struct size_request *request,
                        uint32_t hosts, struct text *scenario) {
  uint32_t widest = 0;
  uint64_t processors = request->processors;
  if (processors == 0 && /* an unknown count must not keep a VM from starting */
      new_cluster_widest_vm(cluster, request, &widest) >
          item_definitions[HW_HOST_PROCESSORS].initial)
    processors = new_processors_of(cluster, widest);
  saved_lines_name_writer(scenario);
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
  text_format(scenario, "network \"Live Migration\" bandwidth=%s\n",
              request->of_all ? request->bandwidth : "10Gbit");
}

static void write_vm(const struct cluster *cluster, const struct size_request *request, uint32_t vm,
                     uint32_t host, struct text *scenario) {
  static const struct {
    const char *key;
    enum hardware_item setting;
  } sizes[] = {{"minimum", HW_VM_MEMORY_MINIMUM},
               {"maximum", HW_VM_MEMORY_MAXIMUM},
               {"measured-demand", HW_VM_MEASURED_DEMAND}};
  uint32_t owner = hardware_of_vm(vm);
  text_format(scenario, "vm %s on HOST%02" PRIu32 " memory=%s",
              AS_NAME(cluster_name(cluster, OBJECT_VM, vm)), host + 1,
              wording_exact_size(vm_memory_startup(cluster, vm)).text);
  if (new_processors_of(cluster, vm) > 1)
    text_format(scenario, " processors=%" PRIu64, new_processors_of(cluster, vm));
  if (hardware_is_set(cluster, owner, HW_VM_DYNAMIC_MEMORY)) {
    text_format(scenario, " dynamic=yes buffer=%" PRIu64,
                hardware_number(cluster, owner, HW_VM_MEMORY_BUFFER));
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++)
      if (hardware_is_set(cluster, owner, sizes[i].setting))
        text_format(scenario, " %s=%s", sizes[i].key,
                    wording_exact_size(hardware_number(cluster, owner, sizes[i].setting)).text);
    if (simulated_demand(cluster, vm) > 0)
      text_format(scenario, " demand=%s", wording_exact_size(simulated_demand(cluster, vm)).text);
  }
  text_format(scenario, "%s%s\n", request->of_all ? request->vm_options : "",
              takes_memory(cluster, request, vm) ? "" : " off");
}

struct new_hosts {
  uint32_t count;
  uint64_t usable, used[NODES_MAX];
  uint32_t vms[NODES_MAX];
};

static bool write_vms(const struct cluster *cluster, const struct size_request *request,
                      const struct vm_size *sizes, size_t count, struct new_hosts *hosts,
                      struct text *scenario) {
  for (size_t i = 0; i < count; i++) {
    uint32_t host = 0, vm = sizes[i].vm;

    for (uint32_t other = 1; other < hosts->count; other++)
      host = hosts->used[other] < hosts->used[host] ? other : host;
    write_vm(cluster, request, vm, host, scenario);
    if (!takes_memory(cluster, request, vm))
      continue;
    if (hosts->used[host] + memory_of(cluster, vm) > hosts->usable)
      return false;
    uint64_t memory = settled_memory(cluster, vm); /* its buffer may find no space */
    hosts->used[host] =
        ++hosts->vms[host] < VMS_PER_NODE_MAX ? hosts->used[host] + memory : hosts->usable;
  }
  return true;
}

static void write_role(const struct cluster *cluster, uint32_t vm, struct text *scenario) {
  uint32_t group = cluster_vm(cluster, vm)->group;
  const char *name = cluster_name(cluster, OBJECT_VM, vm);
  if (group == CLUSTER_NONE)
    return;
  text_format(scenario, "Add-ClusterVirtualMachineRole -VMName %s\n", AS_NAME(name));
  if (cluster_group(cluster, group)->priority != PRIORITY_MEDIUM)
    text_format(scenario, "(Get-ClusterGroup %s).Priority = %d\n", AS_PATTERN(name),
                (int)cluster_group(cluster, group)->priority);
}

bool new_cluster_write(const struct cluster *cluster, const struct size_request *request,
                       uint32_t hosts, bool with_spare, struct text *scenario) {
  struct new_hosts filled = {.count = hosts, .usable = request->memory - request->reserve};
  size_t count = 0;
  struct vm_size *sizes = changes_list_vms(cluster, exists, &count);
  uint32_t largest = 0;
  scenario->failed = scenario->failed || sizes == NULL;
  for (uint32_t i = 0; with_spare && i < request->limits.tolerate && i < hosts; i++)
    filled.used[hosts - 1 - i] = new_cluster_largest_vm(cluster, request, &largest);
  write_hosts(cluster, request, hosts, scenario);
  bool fits = write_vms(cluster, request, sizes, count, &filled, scenario);
  text_format(scenario, "New-Cluster -Name %s -Node ",
              request->of_all ? AS_NAME(cluster_name(cluster, OBJECT_CLUSTER, 0)) : "CLUSTER");
  for (uint32_t i = 1; i <= hosts; i++)
    text_format(scenario, "%sHOST%02" PRIu32, i > 1 ? "," : "", i);
  text_add(scenario, "\nSet-ClusterQuorum -FileShareWitness \\\\witness\\quorum\n");
  for (size_t i = 0; i < count; i++)
    write_role(cluster, sizes[i].vm, scenario);
  if (request->spaces_direct && hosts > 1)
    spaces_direct_write_default(cluster, false, scenario);
  free(sizes);
  return fits;
}
