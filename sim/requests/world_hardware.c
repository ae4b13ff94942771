#include "sim/requests/world_hardware.h"
#include "sim/requests/world_state.h"

struct hardware_refusal world_check_hardware(const struct world *world,
                                             const struct hardware_edit *edit) {
  const struct cluster *cluster = world_cluster(world);
  struct event event = hardware_edit_event(edit);
  if (edit->vm < cluster->count[OBJECT_VM])
    cluster = world_view_of_machine(world, edit->vm);
  return hardware_edit_check(cluster, &event);
}

uint32_t world_edit_hardware(struct world *world, const struct hardware_edit *edit,
                             uint32_t *added) {
  struct event event = hardware_edit_event(edit);
  uint32_t created = CLUSTER_NONE, status = WIN32_SUCCESS;
  if (edit->size > 0 || edit->overflowed)
    status = world_apply(world, &event, &created);
  if (added != NULL)
    *added = created;
  return status;
}
