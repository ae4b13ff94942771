#ifndef SIM_REQUESTS_WORLD_MOVES_H
#define SIM_REQUESTS_WORLD_MOVES_H
/* The progress and the result of Move-VMStorage and Move-VM. */
#include "model/machines/vm_move.h"
#include "sim/requests/world.h"

enum { MOVE_ERROR_SIZE = 480 };

struct move_report {
  struct vm_move move;
  uint64_t copied, rate;       /* bytes, and bytes/s */
  uint32_t status;             /* of a move that failed, if it has one */
  char error[MOVE_ERROR_SIZE]; /* "" unless the last move failed */
};

struct move_report world_report_move(const struct world *world, uint32_t vm);

#endif
