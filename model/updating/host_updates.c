#include "model/updating/host_updates.h"
#include "model/hardware/hardware.h"

bool host_updates_install(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  uint32_t host = hardware_of_host(event->subject);
  if (!cluster_host(cluster, event->subject)->powered ||
      hardware_number(cluster, host, HW_HOST_UPDATES_FAIL) != 0)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (hardware_number(cluster, host, HW_HOST_UPDATES) == 0) /* another client was faster */
    return true;
  if (!hardware_has_space(cluster, 2, 0))
    return effects_refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  hardware_set(cluster, host, HW_HOST_UPDATES, 0, effects);
  if (hardware_number(cluster, host, HW_HOST_UPDATES_RESTART) != 0)
    hardware_set(cluster, host, HW_HOST_RESTART_PENDING, true, effects);
  return true;
}
