#ifndef MODEL_MACHINES_VM_MOVE_H
#define MODEL_MACHINES_VM_MOVE_H
/* Moves that Hyper-V carries out: storage migration, and Move-VM with or without storage.
 *
 * A request adds a MOVE device to the VM (model/hardware/moving.def).  A move depends on hosts,
 * networks, volumes and other moves, so their rules do not notify it.  Instead, whoever runs the
 * model calls vm_move_next_review() after each instant. */
#include "model/hardware/hardware_rows.h"

enum vm_move_phase {
  VM_MOVE_REQUESTED, /* only within an instant */
  VM_MOVE_QUEUED,
  VM_MOVE_SETUP,
  VM_MOVE_COPY,
  VM_MOVE_MIRROR,
  VM_MOVE_SWITCH,
  VM_MOVE_MEMORY,
  VM_MOVE_CLEANUP,
  VM_MOVE_ENDED,
};

enum vm_move_failure {
#define MOVE_FAILURE(id, status, text) MOVE_FAILURE_##id,
#include "model/machines/vm_move_failure.def"
#undef MOVE_FAILURE
  MOVE_FAILURE_COUNT
};

struct vm_move {
  uint32_t device, vm;
  enum vm_move_phase phase;
  uint32_t source, destination; /* hosts; equal for a storage migration */
  uint64_t bytes;               /* to copy */
};

/* The VM's move.  Without one, the phase is VM_MOVE_ENDED. */
struct vm_move vm_move_of(const struct cluster *cluster, uint32_t vm);

/* Steps through all moves.  Begin with the device CLUSTER_NONE. */
bool vm_move_next(const struct cluster *cluster, struct vm_move *move);

static inline bool vm_move_is_active(const struct cluster *cluster, uint32_t vm) {
  return hardware_is_used(cluster) && vm_move_of(cluster, vm).phase != VM_MOVE_ENDED;
}

/* Whether the VM is moving, and files move with it. */
bool vm_move_has_files(const struct cluster *cluster, uint32_t vm);

/* Counts for each host the moves that are in a range of phases and copy disks. */
void vm_move_count(const struct cluster *cluster, enum vm_move_phase first, enum vm_move_phase last,
                   uint32_t counts[NODES_MAX]);

/* A VM of this view that needs EVENT_REVIEW_MOVE, or CLUSTER_NONE. */
uint32_t vm_move_next_review(const struct cluster *cluster);

/* Called when a live migration resumes the guest on the destination. */
void vm_move_guest_arrived(struct cluster *cluster, uint32_t vm, struct effects *effects);

/* Whether the moves of a database name existing hosts and networks. */
bool vm_moves_are_valid(const struct cluster *cluster);

/* The handler of REVIEW_MOVE, MOVE_STEP_DONE and INTERRUPT_MOVE. */
bool vm_move_advance(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
