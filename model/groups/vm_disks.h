#ifndef MODEL_GROUPS_VM_DISKS_H
#define MODEL_GROUPS_VM_DISKS_H
/* An ordinary cluster disk, unlike a Cluster Shared Volume, is mounted on one node.  So a disk that
 * holds files of a clustered VM belongs to the VM's role, and the VM depends on it
 * (docs/fidelity/virtual-disks.md, "ordinary-disks").  A disk is the number of its resource. */
#include "model/state/effects.h"
#include "model/state/member_set.h"

/* The first ordinary disk, from the number `first` on, that holds a file of the VM.  CLUSTER_NONE
 * if there is none. */
uint32_t vm_disks_next(const struct cluster *cluster, uint32_t vm, uint32_t first);

/* Whether another VM has files on the disk too, and one of the two is clustered. */
bool vm_disks_is_contested(const struct cluster *cluster, uint32_t vm, uint32_t disk);

/* Whether the disk holds files of the VM, is in its role, and is a provider of the VM. */
bool vm_disks_is_taken(const struct cluster *cluster, uint32_t vm, uint32_t disk);

/* The members of the VM's role that hold its files.  Pass the result from before a change of the
 * files to vm_disks_follow() after it. */
struct member_set vm_disks_in_role(const struct cluster *cluster, uint32_t vm);
void vm_disks_follow(const struct cluster *cluster, uint32_t vm, struct member_set before,
                     struct effects *effects);

/* The group Available Storage, or CLUSTER_NONE. */
uint32_t vm_disks_available_storage(const struct cluster *cluster);

/* For a member of a role that is being destroyed.  If it is a disk with files of a VM, moves it to
 * Available Storage and returns true. */
bool vm_disks_spare(struct cluster *cluster, uint32_t resource, struct effects *effects);

/* For a disk that was a Cluster Shared Volume.  Moves it to Available Storage, unless it or its
 * group is busy.  A group that the cluster made for the volume is deleted. */
void vm_disks_make_available(struct cluster *cluster, uint32_t disk, struct effects *effects);

/* Event handlers, see event.def. */
bool vm_disks_return(struct cluster *cluster, const struct event *event, struct effects *effects);
bool vm_disks_update(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
