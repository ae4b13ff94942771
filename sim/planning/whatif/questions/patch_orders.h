#ifndef SIM_PLANNING_WHATIF_QUESTIONS_PATCH_ORDERS_H
#define SIM_PLANNING_WHATIF_QUESTIONS_PATCH_ORDERS_H
/* What the verdict of --patch says about orders.  An administrator can choose the order of the
 * hosts, so one that fails is only a caution.  Nobody can choose the order of the VMs in a drain,
 * so one that fails makes the verdict negative. */
#include "sim/planning/whatif/questions/patch_night.h"
#include "sim/planning/whatif/verdict.h"

/* --- the VMs of a drain --- */

/* Whether a drain has failed for lack of memory, or can. */
bool patch_orders_lack_memory(const struct patch_night *night);

/* Whether the night fails in some orders of the VMs, and has no harm in others. */
bool patch_orders_of_vms_decide(const struct patch_night *night);

/* Appends the sentence for such a night: "the drain of HV1 fails in some orders ...". */
void patch_orders_say_drains(const struct patch_night *night, const struct verdict *verdict,
                             struct text *text);

/* Shows the failing order of the VMs, if one was found. */
void patch_orders_warn_of_drain(const struct patch_night *night, struct verdict *verdict);

/* For a night that works: adds a doubt unless every drain has a proof. */
void patch_orders_doubt_drains(const struct patch_night *night, struct verdict *verdict);

/* --- the hosts --- */

struct host_orders {
  size_t tried;    /* including the night's own order */
  bool is_bounded; /* the search ended before it had tried every order */
  bool found;      /* an order that fails if the night works, and one that works if it fails */
  bool
      is_harmful; /* that order fails in the simulation, and not only in another order of the VMs */
  uint8_t turns[NODES_MAX]; /* of that order, as indexes into the nodes of the night */
};

/* Tries other orders of the hosts, if they can make a difference.  `night` is the result of
 * `commands` in `ready`. */
struct host_orders patch_orders_search(struct sandbox *sandbox, const struct world *ready,
                                       const char *commands, const struct patch_night *night);

/* For a night that works: returns true and names both orders if another one fails.  `option` is the
 * name of the arm, or NULL. */
bool patch_orders_caution(const struct host_orders *orders, const struct patch_night *night,
                          const char *option, struct verdict *verdict);

/* For a night that fails: returns true and names both orders if another one is a remedy. */
bool patch_orders_advise(const struct host_orders *orders, const struct patch_night *night,
                         struct verdict *verdict);

#endif
