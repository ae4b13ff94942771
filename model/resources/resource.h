#ifndef MODEL_RESOURCES_RESOURCE_H
#define MODEL_RESOURCES_RESOURCE_H
/* Resources: their states, and requests to bring them online and take them offline. */
#include "model/state/effects.h"

enum resource_trigger {
  RESOURCE_TRIGGER_OPENED,
  RESOURCE_TRIGGER_ONLINE_CALLED,
  RESOURCE_TRIGGER_ONLINE_DONE,
  RESOURCE_TRIGGER_OFFLINE_CALLED,
  RESOURCE_TRIGGER_OFFLINE_DONE,
  RESOURCE_TRIGGER_FAULTED,
  RESOURCE_TRIGGER_TERMINATED,
  RESOURCE_TRIGGER_MOVE_ABANDONED,
  RESOURCE_TRIGGER_OWNER_LOST,
  RESOURCE_TRIGGER_COUNT
};

/* Who carries out Online and Offline (resource_type.def). */
enum resource_provider { PROVIDER_MACHINE, PROVIDER_CONFIGURATION, PROVIDER_SIMULATED };

/* "Virtual Machine", "Virtual Machine Configuration", "Physical Disk" ... */
const char *resource_type_name(enum resource_type type);
/* What people read: "File Share Quorum Witness" of a "File Share Witness". */
const char *resource_type_display_name(enum resource_type type);
enum resource_type resource_type_by_name(const char *name); /* TYPE_COUNT where unknown */
static inline enum resource_provider resource_provider_of(enum resource_type type) {
  static const uint8_t providers[TYPE_COUNT] = {
#define RESOURCE_TYPE(row, id, name, display, provider) [row] = PROVIDER_##provider,
#include "model/state/resource_type.def"
#undef RESOURCE_TYPE
  };
  if ((unsigned)type < TYPE_COUNT)
    return (enum resource_provider)providers[type];
  assert((unsigned)type >= TYPE_REGISTERED);
  return PROVIDER_SIMULATED;
}
const char *resource_type_dll(enum resource_type type); /* the resource DLL, "clusres.dll" */

/* Offline or Failed: it keeps nobody from changing the owner. */
static inline bool resource_is_online(enum resource_state state) {
  return state == RESOURCE_ONLINE;
}

static inline bool resource_is_down(enum resource_state state) {
  return state == RESOURCE_OFFLINE || state == RESOURCE_FAILED || state == RESOURCE_INITIALIZING;
}

/* What clients see: one that waits for others before its own Online or Offline is pending already
 * (docs/fidelity.md "waiting-is-pending"). */
static inline enum resource_state resource_state_shown(const struct resource *resource) {
  if (resource->goal == GOAL_NONE)
    return resource->state;
  if (resource->goal == GOAL_ONLINE && resource_is_down(resource->state))
    return RESOURCE_ONLINE_PENDING;
  if (resource->goal == GOAL_OFFLINE && resource->state == RESOURCE_ONLINE)
    return RESOURCE_OFFLINE_PENDING;
  return resource->state;
}

/* CLUSRES_STATUS (mscs/resources-statusinformation) */
enum {
  RESOURCE_LOCKED_MODE = 1,
  RESOURCE_EMBEDDED_FAILURE = 2,
  RESOURCE_FAILED_DUE_TO_INSUFFICIENT_MEMORY = 8,
  RESOURCE_NETWORK_FAILURE = 0x20
};

uint64_t resource_status_information(const struct cluster *cluster, uint32_t resource);

/* The one function that changes a flag a resource's StatusInformation is made of, its own or its
 * machine's; its group's follows. */
void resource_change_status(struct cluster *cluster, uint32_t resource, bool *flag, bool value,
                            struct effects *effects);

bool resource_can(const struct cluster *cluster, uint32_t resource, enum resource_trigger trigger);

/* The one function that changes a resource's state; the move must be legal.  Also derives the state
 * of its group, and asks the failure policy what is next when it failed. */
void resource_move_to(struct cluster *cluster, uint32_t resource, enum resource_trigger trigger,
                      struct effects *effects);

/* Brings it online as far as its type does so at once: the configuration resource. */
void resource_online_now(struct cluster *cluster, uint32_t resource, struct effects *effects);
void resource_offline_now(struct cluster *cluster, uint32_t resource, struct effects *effects);

/* The one function that changes PersistentState. */
void resource_set_persistent(struct cluster *cluster, uint32_t resource, bool online,
                             struct effects *effects);

/* Whether it could be online at all: a machine's resource knows its machine. */
bool resource_can_be_online(const struct cluster *cluster, uint32_t resource);

/* Whether it takes its time to come online, or to go offline, from where it is now; and whether it
 * could go offline now. */
bool resource_takes_time(const struct cluster *cluster, uint32_t resource, bool to_start);
bool resource_can_stop(const struct cluster *cluster, uint32_t resource);

/* Why resource_attach_vm() would refuse, or 0. */
uint32_t resource_attach_refusal(const struct cluster *cluster, uint32_t index, uint32_t machine);

/* Event handlers, see event.def. */
bool resource_create(struct cluster *cluster, const struct event *event, struct effects *effects);
bool resource_attach_vm(struct cluster *cluster, const struct event *event,
                        struct effects *effects);
bool resource_bring_online(struct cluster *cluster, const struct event *event,
                           struct effects *effects);
bool resource_take_offline(struct cluster *cluster, const struct event *event,
                           struct effects *effects);
bool resource_report(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
