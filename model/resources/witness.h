#ifndef MODEL_RESOURCES_WITNESS_H
#define MODEL_RESOURCES_WITNESS_H
/* The quorum resource: a disk, a file share or a storage account that has a vote while the number
 * of voting nodes is even (model/quorum/quorum.h), or a disk that has the only vote. */
#include "model/resources/volume.h"
#include "model/state/effects.h"

/* Whether a resource of this type can be the witness (MS-CMRP 2.2.2.4, CLUS_CHAR_QUORUM). */
static inline bool witness_is_capable(enum resource_type type) {
  return type == TYPE_PHYSICAL_DISK || type == TYPE_FILE_SHARE_WITNESS ||
         type == TYPE_CLOUD_WITNESS;
}

/* Where a disk keeps its copy of the cluster database: "Q:\Cluster\".  "" for a file share, and for
 * a disk without a drive letter. */
enum { WITNESS_PATH_BYTES = VOLUME_PATH_BYTES + 8 };
const char *witness_path(const struct cluster *cluster, char room[WITNESS_PATH_BYTES]);

/* Like group_owner_refusal(), for one resource: a paused node brings the witness online and
 * nothing else (MS-CMRP 3.1.4.1.70). */
uint32_t witness_owner_refusal(const struct cluster *cluster, uint32_t resource);

/* Starts the witness if it is in this group, is meant to be online, and its owner allows that. */
void witness_restore(struct cluster *cluster, uint32_t group, struct effects *effects);

/* Values of SET_WITNESS. */
enum witness_role { WITNESS_NONE, WITNESS_VOTES, WITNESS_DECIDES_ALONE };

/* Event handler, see event.def. */
bool witness_set(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
