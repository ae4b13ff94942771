#ifndef MODEL_MACHINES_MEMORY_FILE_H
#define MODEL_MACHINES_MEMORY_FILE_H
/* The file in which Hyper-V keeps room for the memory of a VM that its host may have to save
 * (docs/fidelity/virtual-disks.md, memory-file). */
#include "model/state/effects.h"

enum memory_file {
  MEMORY_FILE_STATED, /* the VM was defined as running, so the stated free space allows for it */
  MEMORY_FILE_NONE,
  MEMORY_FILE_TAKEN, /* it was created by a start */
  /* The VM ran in a database without memory files.  Unlike a stated file, this one leaves the free
   * space as it was even on a volume that has no room for it. */
  MEMORY_FILE_UNCOUNTED,
};

/* What the memory files on one volume mean for its space, in bytes. */
struct memory_file_use {
  uint64_t stated; /* what the stated free space allows for, whether or not the files still exist */
  uint64_t taken;  /* the files that exist */
};

struct memory_file_use memory_file_use_of(const struct cluster *cluster, uint32_t volume);

/* Whether a start would have to create the file, and its volume has no room for it. */
bool memory_file_lacks_space(const struct cluster *cluster, uint32_t vm);

/* Whether the volume has room for the file of a running VM whose memory grows by so many bytes. */
bool memory_file_can_grow(const struct cluster *cluster, uint32_t vm, uint64_t bytes);

/* The stated free space allows only for the size that the file has had until now. */
void memory_file_before_resize(struct cluster *cluster, uint32_t vm);

/* For a VM that has just been defined. */
void memory_file_define(struct cluster *cluster, uint32_t vm);

/* Creates or deletes the file.  Call it before the VM changes to this state, in the same step. */
void memory_file_follow(struct cluster *cluster, uint32_t vm, enum event_kind why,
                        enum vm_state state);

#endif
