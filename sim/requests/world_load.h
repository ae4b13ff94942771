#ifndef SIM_REQUESTS_WORLD_LOAD_H
#define SIM_REQUESTS_WORLD_LOAD_H
/* The memory that a guest changes, and what that means for its live migration. */
#include "sim/requests/world.h"

struct guest_memory;

/* Copies the dirty curve of `load` into the form that the engine keeps. */
void world_copy_curve(const struct world_vm *load, struct guest_memory *guest);

/* Gives the VM the dirty curve of `load`, whose other members are ignored. */
void world_set_load(struct world *world, uint32_t vm, const struct world_vm *load);

/* Sets only the dirty curve of `load`. */
void world_get_load(const struct world *world, uint32_t vm, struct world_vm *load);

/* The bytes that the guest changes in one second. */
uint64_t world_load(const struct world *world, uint32_t vm);

/* What world_report_migration() leaves out.  Rates are bytes a second. */
struct copy_report {
  uint64_t load; /* of the guest, during this attempt */
  uint32_t round_cap;
  uint64_t blackout_goal;
  uint32_t cause;      /* of a failure (model/state/failure_cause.h) */
  bool guest_was_lost; /* with the attempt, so that it had to boot again */
  uint64_t changed;    /* by the guest, since the round under way began */
  /* The last change of the rate: its round, its time, and what that round had sent by then. */
  uint32_t bend_round;
  uint64_t bend_at, bend_sent;
};

struct copy_report world_report_copy(const struct world *world, uint32_t vm);

#endif
