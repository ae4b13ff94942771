#ifndef MODEL_MACHINES_START_STORAGE_H
#define MODEL_MACHINES_START_STORAGE_H
/* A VM and its configuration resource come online only while their node reaches their files.  They
 * wait for storage that is starting, and fail without storage that stays offline
 * (docs/fidelity/storage.md, "start-needs-files"). */
#include "model/state/effects.h"

/* From the best to the worst.  A VM has the worst state among the volumes of its files. */
enum start_storage {
  START_STORAGE_READY,
  START_STORAGE_COMING,    /* a disk is starting, moving or restarting, or waits for its node */
  START_STORAGE_OFFLINE,   /* a disk stays offline or failed, or the node has no path to it */
  START_STORAGE_ELSEWHERE, /* the files are on a disk or a local drive of another host */
};

/* The state of the cluster disks that the VM needs in order to start on its host.  Missing files
 * and local drives are the subject of compatibility.def. */
enum start_storage start_storage_of_vm(const struct cluster *cluster, uint32_t vm);

/* The same for the resource of a VM.  Its configuration resource needs only the configuration's
 * folder, and every other resource is READY. */
enum start_storage start_storage_of(const struct cluster *cluster, uint32_t resource);

/* Marks a group as waiting for storage, or ends that. */
void start_storage_set_wait(struct cluster *cluster, uint32_t group, bool waits,
                            struct effects *effects);

/* Called after each step while a group waits.  Disks, nodes, networks and files can all end the
 * wait, so their rules need not know about it. */
void start_storage_follow_step(struct cluster *cluster, const struct event *event,
                               struct effects *effects);

/* The handler of SWEEP_AWAITED_STORAGE. */
bool start_storage_sweep(struct cluster *cluster, const struct event *event,
                         struct effects *effects);

#endif
