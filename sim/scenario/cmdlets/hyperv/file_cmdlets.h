#ifndef SIM_SCENARIO_CMDLETS_HYPERV_FILE_CMDLETS_H
#define SIM_SCENARIO_CMDLETS_HYPERV_FILE_CMDLETS_H
/* The folders and files that the model knows. */
#include "model/state/cluster.h"

/* `file` is a device (disk_file.h), or CLUSTER_NONE for a folder. */
typedef void file_item_visit(void *context, const char *path, uint32_t volume, uint32_t file);

/* Visits the Cluster Shared Volumes, the folders of VMs and of New-Item, disks and ISO images. */
void file_items_each(const struct cluster *cluster, file_item_visit *visit, void *context);

#endif
