#ifndef SIM_REQUESTS_PENDING_WORK_H
#define SIM_REQUESTS_PENDING_WORK_H
/* What the cluster has yet to do before it has settled; pending_work.def lists the kinds. */
#include "sim/requests/world.h"

enum pending_class { PENDING_LATER, PENDING_WORK, PENDING_DETECTION };

struct pending_work {
  enum object_kind kind;
  uint32_t index;
  const char *predicate; /* "is booting" */
  uint64_t place;        /* in the order in which the work began, from 1 */
};

/* Replaces `work`, which is zeros at first, with the next work whose class is at least `least`.
 * Returns false if there is none.  If `work` is NULL, it only says whether there is any. */
bool pending_work_next(const struct world *world, enum pending_class least,
                       struct pending_work *work);

#endif
