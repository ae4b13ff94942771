#include "model/hardware/address_pool.h"
#include "model/hardware/hardware.h"

/* The prefixes are Microsoft's.  The host's number keeps the default ranges apart. */
uint64_t host_pool_address(const struct cluster *cluster, uint32_t node,
                           enum hardware_item setting) {
  uint64_t own = hardware_number(cluster, hardware_of_host(node), setting), number = node + 1;
  if (own != 0)
    return own;
  if (setting == HW_HOST_MAC_MINIMUM || setting == HW_HOST_MAC_MAXIMUM)
    return UINT64_C(0x00155D000000) | number << 16 | (setting == HW_HOST_MAC_MAXIMUM ? 0xFFFF : 0);
  if (setting == HW_HOST_WWNN)
    return UINT64_C(0xC003FF0000FFFF00);
  return UINT64_C(0xC003FF0000000000) | number << 16 |
         (setting == HW_HOST_WWPN_MAXIMUM ? 0xFFFF : 0);
}
