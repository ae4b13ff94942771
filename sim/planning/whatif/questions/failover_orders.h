#ifndef SIM_PLANNING_WHATIF_QUESTIONS_FAILOVER_ORDERS_H
#define SIM_PLANNING_WHATIF_QUESTIONS_FAILOVER_ORDERS_H
/* Searches for an order of placement after which a lost VM stays down, or none does.
 *
 * The cluster places the roles of one lost host after another, higher priorities first.  Within a
 * priority any order is possible, and so is any numbering of the nodes, which decides between nodes
 * that are equally good.  The node for each role comes from the model's own rule. */
#include "sim/planning/whatif/questions/failover.h"
#include "sim/planning/whatif/questions/loss.h"

/* With at most so many lost VMs, every order is tried. */
enum { FAILOVER_ORDERS_COMPLETE = 7 };

struct failover_orders {
  void *memory;
  struct cluster *scratch; /* a copy of the cluster, in which roles are placed and taken back */
  bool *placed;            /* by role */
  struct ranked_role *ranked;
  struct failover_order order;
};

/* Returns false if memory runs out.  Close the orders in both cases. */
bool failover_orders_open(struct failover_orders *orders, const struct failover *failover);
void failover_orders_close(struct failover_orders *orders);

/* Returns true if a simulation has confirmed such an order.  It is then in orders->order, its
 * result in `loss`, and the final state in the sandbox.  Otherwise these are undefined.
 *
 * A drain is not simulated, so `ready` may be NULL, and the sandbox only counts the work.  Of
 * `loss`, only `largest` is set: the VM that a failing order leaves without memory. */
bool failover_orders_find(struct failover_orders *orders, const struct failover *failover,
                          bool surviving, struct sandbox *sandbox, const struct world *ready,
                          struct loss *loss);

#endif
