#include "sim/requests/windows_types.h"
#include "model/resources/resource_types.h"
#include "model/state/object_name.h"
#include "sim/requests/world_differences.h"
#include <string.h>

/* The SDK's CLUS_RESTYPE_NAME constants that the model lacks.  An empty name ends the list. */
static const char lacking_types[] =
    "ClusterAwareUpdatingResource\0Container\0Cross Cluster Dependency Orchestrator\0"
    "DFS Replicated Folder\0DHCP Service\0Disjoint IPv4 Address\0Disjoint IPv6 Address\0"
    "Distributed File System\0Distributed Network Name\0Distributed Transaction Coordinator\0"
    "File Server\0File Share\0HCS Virtual Machine\0Health Service\0IPv6 Address\0"
    "IPv6 Tunnel Address\0Key Value Store\0MSMQ\0MSMQTriggers\0Microsoft Message Queue Server\0"
    "Microsoft iSNS\0NFS Multi Server Namespace\0NFS Share\0Nat\0Network File System\0"
    "Print Spooler\0Provider Address\0SDDC Management\0Scale Out File Server\0Scaleout Master\0"
    "Scaleout Worker\0Storage Policies\0Storage Replica\0Task Scheduler\0"
    "Virtual Machine Replication Broker\0Virtual Machine Replication Coordinator\0"
    "Volume Shadow Copy Service Task\0WINS Service\0iSCSI Target Server\0";

uint32_t world_meet_type(struct world *world, const char *name) {
  uint32_t type = cluster_type_named(world_cluster(world), name);
  for (const char *one = lacking_types; type == CLUSTER_NONE && *one != '\0';
       one += strlen(one) + 1)
    if (object_name_is(name, one))
      world_meet_difference(world, DIFFERENCE_LACKING_TYPE);
  return type;
}
