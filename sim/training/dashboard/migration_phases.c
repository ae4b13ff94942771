#include "sim/training/dashboard/migration_phases.h"
#include "model/machines/vm_migration.h"

struct phase_words phase_of_live_migration(enum vm_migration_phase phase) {
  assert(vm_migration_active(phase));
  if (phase == MIGRATION_SETUP)
    return (struct phase_words){
        "Setting up", "The destination checks that it can run the VM, and reserves memory for it."};
  if (phase == MIGRATION_DATA_TRANSFER)
    return (struct phase_words){
        "Copying memory", "The VM keeps running. Memory that it changes meanwhile is sent again."};
  if (vm_migration_stands_still(phase))
    return (struct phase_words){"Blackout",
                                "The VM does not run while the rest of its memory is sent."};
  return (struct phase_words){"Finishing",
                              "The VM runs on the destination, which now becomes its owner."};
}

struct phase_words phase_of_storage_migration(enum vm_move_phase phase) {
  static const struct phase_words phases[VM_MOVE_ENDED] = {
      [VM_MOVE_REQUESTED] = {"Queued", NULL},
      [VM_MOVE_QUEUED] = {"Queued", NULL},
      [VM_MOVE_SETUP] = {"Setting up", NULL},
      [VM_MOVE_COPY] = {"Copying disks", "The VM keeps running while its disks are copied."},
      [VM_MOVE_MIRROR] = {"Mirroring writes", "The VM writes to both copies of its disks."},
      [VM_MOVE_SWITCH] = {"Finishing", NULL},
      [VM_MOVE_MEMORY] = {"Copying memory", NULL},
      [VM_MOVE_CLEANUP] = {"Finishing", NULL}};
  assert(phase < VM_MOVE_ENDED);
  return phases[phase];
}
