#include "sim/planning/whatif/questions/trouble.h"
#include "model/quorum/quorum.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/loss.h"
#include "sim/scenario/language/quoting.h"

enum { TROUBLE_HOSTS_NAMED = 8, TROUBLE_VMS_NAMED = 3 };

static uint64_t paused_nodes(const struct cluster *cluster) {
  return capacity_running_nodes(cluster) & ~capacity_open_nodes(cluster);
}

/* Without quorum, a witness that works is offline too. */
static bool witness_is_lost(const struct cluster *cluster) {
  return cluster->witness != CLUSTER_NONE && !quorum_has_witness(cluster) &&
         capacity_running_nodes(cluster) != 0;
}

static bool vm_is_paused(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  return vm->state == VM_PAUSED || vm->state == VM_PAUSING;
}

static bool vm_has_failed_alone(const struct cluster *cluster, uint32_t vm) {
  uint32_t group = cluster_vm(cluster, vm)->group;
  return capacity_vm_is_off(cluster, vm) && group != CLUSTER_NONE &&
         cluster_group(cluster, group)->state == GROUP_FAILED;
}

static bool vm_could_start(const struct cluster *cluster, uint32_t vm) {
  return capacity_vm_is_stranded(cluster, vm) &&
         loss_obstacle_to_start(cluster, vm) == OBSTACLE_POLICY;
}

/* Appends the names of the VMs that pass the test, and returns their number. */
static size_t name_troubled_vms(const struct cluster *cluster,
                                bool (*test)(const struct cluster *cluster, uint32_t vm),
                                struct text *text) {
  struct string_list names = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (test(cluster, i))
      string_list_add(&names, cluster_name(cluster, OBJECT_VM, i));
  size_t count = wording_list_length(&names);
  wording_names(text, &names, TROUBLE_VMS_NAMED);
  string_list_free(&names);
  return count;
}

bool trouble_is_unsettled(const struct cluster *cluster) {
  for (uint64_t rest = capacity_down_nodes(cluster); rest != 0; rest &= rest - 1) {
    uint32_t node = node_set_first(rest);
    if (!cluster_host(cluster, node)->powered && cluster_node(cluster, node)->state != NODE_DOWN)
      return true;
  }
  return false;
}

/* --- cautions --- */

static void doubt_hosts(const struct cluster *cluster, uint64_t hosts, const char *state,
                        struct verdict *verdict) {
  struct text names = {0};
  bool one = node_set_count(hosts) == 1;
  wording_hosts(&names, cluster, hosts, TROUBLE_HOSTS_NAMED);
  if (hosts != 0)
    verdict_doubt(verdict, "%s %s %s and %s no VMs", text_get(&names), one ? "is" : "are", state,
                  one ? "takes" : "take");
  text_free(&names);
}

static void doubt_vms(const struct cluster *cluster,
                      bool (*test)(const struct cluster *cluster, uint32_t vm), const char *state,
                      struct verdict *verdict) {
  struct text names = {0};
  size_t count = name_troubled_vms(cluster, test, &names);
  if (count > 0)
    verdict_doubt(verdict, "%s %s %s, so %s downtime is not counted", text_get(&names),
                  count == 1 ? "is" : "are", state, count == 1 ? "its" : "their");
  text_free(&names);
}

void trouble_doubt(const struct cluster *cluster, struct verdict *verdict) {
  doubt_hosts(cluster, capacity_down_nodes(cluster), "already down", verdict);
  doubt_hosts(cluster, paused_nodes(cluster), "paused for maintenance", verdict);
  if (witness_is_lost(cluster))
    verdict_doubt(verdict, "the witness %s",
                  cluster_resource(cluster, cluster->witness)->state == RESOURCE_OFFLINE
                      ? "is offline"
                      : "has failed");
  doubt_vms(cluster, vm_is_paused, "paused", verdict);
  doubt_vms(cluster, vm_has_failed_alone, "in the state Failed", verdict);
}

/* --- repairs --- */

static void add_host_repair(const struct cluster *cluster, const char *before, uint64_t hosts,
                            const char *after, struct string_list *repairs) {
  struct text names = {0};
  wording_hosts(&names, cluster, hosts, TROUBLE_HOSTS_NAMED);
  if (hosts != 0)
    verdict_add(repairs, "%s%s%s", before, text_get(&names), after);
  text_free(&names);
}

void trouble_list_repairs(const struct cluster *cluster, struct text *text) {
  struct string_list repairs = {0};
  struct text names = {0};
  add_host_repair(cluster, "bring ", capacity_down_nodes(cluster), " back", &repairs);
  add_host_repair(cluster, "resume ", paused_nodes(cluster), "", &repairs);
  if (witness_is_lost(cluster))
    string_list_add(&repairs, "repair the witness");
  if (name_troubled_vms(cluster, vm_could_start, &names) > 0)
    verdict_add(&repairs, "start %s", text_get(&names));
  wording_names(text, &repairs, SIZE_MAX);
  string_list_free(&repairs);
  text_free(&names);
}

void trouble_advise_repairs(const char *repairs, bool before_purchase, struct string_list *lines) {
  verdict_add(lines, "%s %s, and ask again.",
              before_purchase ? "Before you buy anything," : "First", repairs);
}

/* --- commands --- */

void trouble_write_starts(const struct cluster *cluster, struct text *commands) {
  size_t before = commands->used;
  if (capacity_down_nodes(cluster) == 0)
    return;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (!vm_could_start(cluster, i))
      continue;
    /* A role that lacks memory moves by itself.  One that stays down shows in the next test. */
    const char *role = AS_NAME(cluster_name(cluster, OBJECT_GROUP, vm->group));
    if (obstacle_of_role(cluster, i, vm->host) != OBSTACLE_NONE)
      text_format(commands, "Move-ClusterGroup -Name %s -ErrorAction SilentlyContinue\n", role);
    text_format(commands, "Start-ClusterGroup -Name %s -Wait 0 -ErrorAction SilentlyContinue\n",
                role);
  }
  text_add(commands, commands->used > before ? TROUBLE_SETTLE "\n" : "");
}
