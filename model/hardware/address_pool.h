#ifndef MODEL_HARDWARE_ADDRESS_POOL_H
#define MODEL_HARDWARE_ADDRESS_POOL_H
/* The ranges from which a host assigns MAC addresses and World Wide Names. */
#include "model/hardware/item.h"

/* The value of a setting from HW_HOST_MAC_MINIMUM to HW_HOST_WWNN, or the host's default. */
uint64_t host_pool_address(const struct cluster *cluster, uint32_t node,
                           enum hardware_item setting);

#endif
