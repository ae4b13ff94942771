#ifndef SIM_REQUESTS_DEFAULT_FOLDER_H
#define SIM_REQUESTS_DEFAULT_FOLDER_H
/* Finds DIFFERENCE_DEFAULT_FOLDER.  Here every host can open the default folder of VMs, but on
 * Windows it is on one host's system drive.  The list of watched VMs is not part of the world's
 * state, so a database and a copy of the world do not have it. */
#include "sim/requests/world.h"

/* Watches a VM that has just been defined.  Returns false if memory runs out. */
bool default_folder_watch(struct world *world, uint32_t vm);

/* Forgets the VMs from this index on.  A new VM gets the index of one that was rolled back. */
void default_folder_forget_from(struct world *world, uint32_t vm);

/* Call this before requesting a move with storage, which can be over within its request. */
void default_folder_expect_move(struct world *world, uint32_t vm, uint32_t destination);

/* Call this after every request and every step. */
void default_folder_meet_moves(struct world *world);

#endif
