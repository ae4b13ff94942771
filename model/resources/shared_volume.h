#ifndef MODEL_RESOURCES_SHARED_VOLUME_H
#define MODEL_RESOURCES_SHARED_VOLUME_H
/* Cluster Shared Volumes: disks that every node reads and writes.  The node that owns the disk
 * coordinates; a node that loses its own path to the storage reaches the volume through the
 * coordinator, over the network; while the disk changes its node, or is restarted, what is read and
 * written waits (windowsserver "failover-cluster-csvs"). */
#include "model/state/effects.h"

/* CLUSTER_SHARED_VOLUME_STATE (sdk-api ne-clusapi-cluster_shared_volume_state): a volume, as a node
 * sees it. */
enum shared_volume_state {
  SHARED_VOLUME_UNAVAILABLE = 0,
  SHARED_VOLUME_PAUSED = 1, /* reads and writes wait */
  SHARED_VOLUME_ACTIVE = 2,
  SHARED_VOLUME_FILE_SYSTEM_REDIRECTED = 3, /* on request, or because of ReFS */
  SHARED_VOLUME_BLOCK_REDIRECTED = 4,       /* the node has no path of its own */
};

enum { SHARED_VOLUME_NAME_MAX = 32 }; /* bytes of "C:\ClusterStorage\Volume16064" */

/* Whether the group is that of a Cluster Shared Volume.  It then takes no other resource and cannot
 * be destroyed (docs/fidelity/storage.md, shared-volume-group). */
bool shared_volume_occupies(const struct cluster *cluster, uint32_t group);

/* The disk is one. */
static inline bool shared_volume_exists(const struct cluster *cluster, uint32_t resource) {
  return cluster_resource(cluster, resource)->shared_volume != 0;
}

/* Whether the disk is tried again and again after it has failed (docs/fidelity/storage.md,
 * shared-volume-retry). */
static inline bool shared_volume_is_retried(const struct cluster *cluster, uint32_t resource) {
  return cluster->level >= LEVEL_WS2025 && shared_volume_exists(cluster, resource);
}

enum shared_volume_state shared_volume_state(const struct cluster *cluster, uint32_t resource,
                                             uint32_t node);

/* The same for one volume of the disk, counted from 0.  A ReFS volume has no direct I/O
 * (windowsserver "refs-overview"). */
enum shared_volume_state shared_volume_state_at(const struct cluster *cluster, uint32_t resource,
                                                uint32_t place, uint32_t node);

/* Whether the disk is not online only because it is on its way to a node that can start it. */
bool shared_volume_changes_owner(const struct cluster *cluster, uint32_t resource);

/* GET_SHARED_VOLUME_INFO and GET_DISK_INFO_EX take no input, and describe only the volumes of an
 * online disk.  With this byte as their input, they also describe one that changes its owner, as
 * SharedVolumeInfo must (docs/fidelity/storage.md, shared-volume-info). */
enum { SHARED_VOLUME_DURING_MOVE = 0xC5 };

bool shared_volume_is_described(const struct cluster *cluster, uint32_t resource, const uint8_t *in,
                                size_t in_size);

/* "C:\ClusterStorage\Volume1", of the first volume of the disk, or the ones behind it.
 * A renamed folder or a volume of the pool can have a longer path, which is not in `room`. */
const char *shared_volume_path(const struct cluster *cluster, uint32_t resource, uint32_t place,
                               char room[SHARED_VOLUME_NAME_MAX]);

/* Why a disk cannot be a shared volume, whatever group it is in; 0 where it can. */
uint32_t shared_volume_refusal(const struct cluster *cluster, uint32_t resource);

/* Something a volume's machines depend on has changed: of one volume, or of all. */
void shared_volume_look_again(const struct cluster *cluster, uint32_t resource,
                              struct effects *effects);
void shared_volume_look_at_all(const struct cluster *cluster, struct effects *effects);

/* For a resource whose start or restart was cancelled.  A paused volume then becomes unavailable,
 * although the state of its disk does not change. */
void shared_volume_look_if_given_up(const struct cluster *cluster, uint32_t resource,
                                    struct effects *effects);

/* Event handlers, see event.def. */
bool shared_volume_add(struct cluster *cluster, const struct event *event, struct effects *effects);
bool shared_volume_remove(struct cluster *cluster, const struct event *event,
                          struct effects *effects);
bool shared_volume_redirect(struct cluster *cluster, const struct event *event,
                            struct effects *effects);
bool shared_volume_hold(struct cluster *cluster, const struct event *event,
                        struct effects *effects);
bool shared_volume_stall(struct cluster *cluster, const struct event *event,
                         struct effects *effects);
bool shared_volume_sweep(struct cluster *cluster, const struct event *event,
                         struct effects *effects);
bool shared_volume_sweep_all(struct cluster *cluster, const struct event *event,
                             struct effects *effects);

#endif
