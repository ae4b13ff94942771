#include "sim/requests/growing_limits.h"
#include "model/hardware/hardware_reserve.h"

/* A limit is multiplied by `factor` when more than so many eighths of it are used. */
struct growth {
  uint32_t eighths, factor;
};

struct cluster_limits growing_limits_first(void) {
  struct cluster_limits limits = cluster_limits_windows();
  limits.vms = 128;
  limits.groups = 256;
  limits.resources = 512;
  limits.properties = 256;
  return limits;
}

/* Returns NULL for the kinds that take little room. */
static uint32_t *limit_of(struct cluster_limits *limits, enum object_kind kind) {
  switch (kind) {
  case OBJECT_VM:
    return &limits->vms;
  case OBJECT_GROUP:
    return &limits->groups;
  case OBJECT_RESOURCE:
    return &limits->resources;
  case OBJECT_PROPERTY:
  case OBJECT_HARDWARE:
  case OBJECT_TEXT:
    return &limits->properties;
  default:
    return NULL;
  }
}

static bool raise_limit(struct cluster_limits *limits, enum object_kind kind, uint32_t count,
                        struct growth growth) {
  struct cluster_limits windows = cluster_limits_windows();
  uint32_t *limit = limit_of(limits, kind);
  if (limit == NULL || count <= cluster_limit(limits, kind) / 8 * growth.eighths)
    return false;
  uint32_t before = *limit, most = *limit_of(&windows, kind);
  *limit = before < most / growth.factor ? before * growth.factor : most;
  return *limit > before;
}

static uint32_t used_of(const struct cluster *cluster, enum object_kind kind) {
  return cluster->count[kind] + (kind == OBJECT_HARDWARE ? hardware_reserve_rows(cluster) : 0);
}

static bool raise_limits(struct cluster_limits *limits, const struct world *world,
                         struct growth growth) {
  bool raised = false;
  for (uint32_t view = 0; view < world_view_count(world); view++)
    for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
      while (raise_limit(limits, (enum object_kind)kind,
                         used_of(world_view(world, view), (enum object_kind)kind), growth))
        raised = true;
  return raised;
}

bool growing_limits_raise(struct cluster_limits *limits, const struct world *world) {
  return raise_limits(limits, world, (struct growth){.eighths = 4, .factor = 4});
}

bool growing_limits_double(struct cluster_limits *limits, const struct world *world) {
  uint32_t vms = limits->vms;
  bool raised = raise_limits(limits, world, (struct growth){.eighths = 7, .factor = 2});
  if (limits->vms > vms) { /* the roles of the VMs will follow: a group and two resources each */
    struct growth enough = {.eighths = 8, .factor = 2};
    (void)raise_limit(limits, OBJECT_GROUP, limits->vms + 1, enough);
    (void)raise_limit(limits, OBJECT_RESOURCE, 2 * limits->vms + 1, enough);
  }
  return raised;
}
