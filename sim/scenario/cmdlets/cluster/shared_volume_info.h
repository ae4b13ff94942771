#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_SHARED_VOLUME_INFO_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_SHARED_VOLUME_INFO_H
/* (Get-ClusterSharedVolume NAME).SharedVolumeInfo, and its Partition: how administrators read sizes
 * and free space. */
#include "sim/scenario/language/scenario_state.h"

/* Prints SharedVolumeInfo, or its Partition, for each volume of the disk. Returns a Win32
 * status. */
uint32_t shared_volume_info_print(struct scenario *scenario, HCLUSTER cluster, const char *disk,
                                  bool partition);

#endif
