#ifndef SIM_PLANNING_WHATIF_QUESTIONS_DRAIN_ORDERS_H
#define SIM_PLANNING_WHATIF_QUESTIONS_DRAIN_ORDERS_H
/* Whether the memory is enough for a drain in every order of its VMs.  A simulation shows only one
 * order, and an administrator cannot choose it. */
#include "sim/planning/whatif/questions/sandbox.h"

struct drain_orders {
  bool is_proved; /* every VM finds memory, in any order and by any rule of placement */
  /* Without a proof, the results of a bounded search. */
  bool can_fail, can_succeed;
};

/* Judges the drain of a node.  If it can fail and `failing` is empty, writes "HV1: WEB to HV2; then
 * no host has the memory for SQL".  The sandbox counts the work, and fails if memory runs out. */
struct drain_orders drain_orders_judge(struct sandbox *sandbox, const struct cluster *cluster,
                                       uint32_t node, struct text *failing);

#endif
