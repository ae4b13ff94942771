#ifndef SIM_REQUESTS_WORLD_DEEDS_H
#define SIM_REQUESTS_WORLD_DEEDS_H
/* Tells what clients have asked for from what the cluster does by itself. */
#include "sim/requests/world.h"

struct heard_step {
  const struct cluster *cluster; /* the side that took the step */
  const struct event *event;
  const struct effects *effects;
  bool is_follow_up;    /* of an earlier step of the same instant */
  bool is_request;      /* a command or a call sent this event */
  bool follows_request; /* it did, or the step follows from such an event in the same instant */
  uint64_t new_values;  /* see heard_step_sets() */
};

/* Whether the step is a request with a property list that gives `property` a value that it did not
 * have.  NULL stands for any property. */
bool heard_step_sets(const struct heard_step *step, const char *property);

/* Describes the step that the world's watchers are hearing of.  Returns false if the model refused
 * it, and outside a watcher. */
bool world_heard_step(const struct world *world, struct heard_step *step);

/* The same for a step that the model refused.  Only the first four members are set. */
bool world_heard_refusal(const struct world *world, struct heard_step *step);

/* Whether the step is a request that has changed something. */
bool heard_step_is_change(const struct heard_step *step);

/* Grows when a command or a call changes the world, but not with a refusal, a validation or the
 * passing of time.  It is no part of the state, so an undo leaves it as it is. */
uint64_t world_change_count(const struct world *world);

/* Notes that Test-Cluster has validated the hosts, a bit each.  A validation changes nothing in the
 * cluster, so it is no step and watchers do not hear of it. */
void world_note_validation(struct world *world, uint64_t hosts);
uint64_t world_validation_count(const struct world *world);

/* Whether the host was validated after world_validation_count() had returned `count`. */
bool world_validated_since(const struct world *world, uint32_t host, uint64_t count);

#endif
