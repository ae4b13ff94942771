#include "sim/testing/rehearsal/rehearsal_cluster.h"
#include "sim/planning/whatif/wording.h"
#include "sim/scenario/language/quoting.h"
#include <stdio.h>
#include <string.h>

enum { VMS_OF_A_NODE = 2, VM_NAME_SIZE = 32, LISTED_NAMES_MAX = 8 };

struct built_in_names {
  struct string_list cluster, nodes, vms;
  struct text domain;
};

static void take_name(const char *name, struct string_list *list, struct text *domain) {
  size_t length = strcspn(name, ".");
  text_add_n(&list->items, name, length);
  string_list_add(list, "");
  if (name[length] == '.' && domain->used == 0)
    text_add(domain, name + length + 1);
}

/* Any one node has room for the VMs of three, which the run last-vote needs. */
static void write_built_in_hosts(struct built_in_names *names, struct text *scenario) {
  static const char *const kinds[VMS_OF_A_NODE] = {"SQL", "WEB"};
  static const char *const sizes[VMS_OF_A_NODE] = {"32GiB", "8GiB"};
  unsigned number = 1;
  for (const char *node = NULL; (node = string_list_next(&names->nodes, node)) != NULL;)
    text_format(scenario, "host %s memory=256GiB\n", AS_NAME(node));
  text_add(scenario, "network LAN bandwidth=10Gbit\n");
  for (const char *node = NULL; (node = string_list_next(&names->nodes, node)) != NULL; number++)
    for (size_t i = 0; i < VMS_OF_A_NODE; i++) {
      char vm[VM_NAME_SIZE];
      (void)snprintf(vm, sizeof vm, "%s-VM%u", kinds[i], number);
      string_list_add(&names->vms, vm);
      text_format(scenario, "vm %s on %s memory=%s\n", vm, AS_NAME(node), sizes[i]);
    }
}

static void write_built_in_roles(const struct built_in_names *names, bool spaces_direct,
                                 struct text *scenario) {
  text_format(scenario, "New-Cluster -Name %s -Node ", AS_NAME(text_get(&names->cluster.items)));
  quoting_add_strings(scenario, &names->nodes);
  text_add(scenario,
           " -StaticAddress 10.0.0.50\nSet-ClusterQuorum -FileShareWitness \\\\fs1\\witness\n");
  text_add(scenario, spaces_direct
                         ? "Enable-ClusterS2D\nNew-Volume -FriendlyName Volume1 -Size 1TB\n"
                         : "disk 1 size=4TiB\nGet-ClusterAvailableDisk | Add-ClusterDisk\n"
                           "advance 1min\nAdd-ClusterSharedVolume -Name \"Cluster Disk 1\"\n");
  for (const char *vm = NULL; (vm = string_list_next(&names->vms, vm)) != NULL;)
    text_format(scenario, "volume \"%s\" holds %s\nAdd-ClusterVirtualMachineRole -VMName %s\n",
                spaces_direct ? "Cluster Virtual Disk (Volume1)" : "Cluster Disk 1", vm, vm);
  text_add(scenario, "advance 10min\n");
}

void rehearsal_cluster_write(const struct rehearsal_cluster *cluster, struct text *scenario,
                             struct text *sentence) {
  struct built_in_names names = {0};
  struct text nodes = {0};
  text_add(&nodes, cluster->nodes);
  take_name(cluster->name, &names.cluster, &names.domain);
  for (char *rest = nodes.bytes, *node = NULL;
       rest != NULL && (node = string_list_cut(&rest)) != NULL;)
    take_name(node + strspn(node, " "), &names.nodes, &names.domain);

  text_add(scenario, "level 2022\n");
  if (names.domain.used > 0)
    text_format(scenario, "domain %s\n", AS_NAME(text_get(&names.domain)));
  write_built_in_hosts(&names, scenario);
  write_built_in_roles(&names, cluster->spaces_direct, scenario);
  scenario->failed = scenario->failed || names.nodes.items.failed || names.vms.items.failed;

  text_format(sentence, "The built-in cluster %s has the nodes ", text_get(&names.cluster.items));
  wording_names(sentence, &names.nodes, LISTED_NAMES_MAX);
  text_format(sentence, ", a witness and %s.\nIts VMs are ",
              cluster->spaces_direct ? "Storage Spaces Direct" : "a shared volume");
  wording_names(sentence, &names.vms, LISTED_NAMES_MAX);
  text_add(sentence, ".\n");
  text_free(&nodes);
  text_free(&names.domain);
  string_list_free(&names.cluster);
  string_list_free(&names.nodes);
  string_list_free(&names.vms);
}
