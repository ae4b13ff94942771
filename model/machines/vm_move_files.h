#ifndef MODEL_MACHINES_VM_MOVE_FILES_H
#define MODEL_MACHINES_VM_MOVE_FILES_H
/* The files of a move.  The request creates the copies, which reserves their names and space. */
#include "model/machines/vm_move.h"

enum moved_file_mode {
  MOVED_FILE_MOVE,      /* the copy replaces the original */
  MOVED_FILE_DUPLICATE, /* a parent disk whose original is kept */
  MOVED_FILE_PRESENT,   /* the destination has the disk already; `copy` may be the original */
};

struct moved_file {
  uint32_t device, original, copy;
  enum moved_file_mode mode;
};

/* Steps through the disks of a move.  Begin with the device CLUSTER_NONE. */
bool vm_move_files_next(const struct cluster *cluster, const struct vm_move *move,
                        struct moved_file *file);

/* Makes the VM use the copies, and deletes the originals. */
void vm_move_files_commit(struct cluster *cluster, const struct vm_move *move,
                          struct effects *effects);

/* Deletes the copies, unless they were committed. */
void vm_move_files_discard(struct cluster *cluster, const struct vm_move *move,
                           struct effects *effects);

#endif
