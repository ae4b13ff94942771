#ifndef SIM_PLANNING_WHATIF_OUTAGE_WATCH_H
#define SIM_PLANNING_WHATIF_OUTAGE_WATCH_H
/* Tracks the outages of a trial and their causes. */
#include "model/machines/guest_boot.h"
#include "sim/planning/whatif/move_account.h"
#include "sim/planning/whatif/outage.h"

/* Called when an outage ends, and for unfinished outages at the end of the trial. */
typedef void outage_handler(void *context, const struct outage *outage);

struct watched_machine {
  uint64_t since; /* start of the current outage */
  uint64_t worst_blackout;
  enum outage_cause cause;
  uint32_t destination; /* of the move for which it was stopped, or CLUSTER_NONE */
  struct guest_standing standing;
  bool down, unplaced; /* unplaced: still down at the end of the trial */
  bool is_orderly;     /* the cluster has stopped it in order, for a move or a request */
};

struct outage_watch {
  const struct world *world;
  struct watched_machine *machines;
  uint64_t *drains;      /* per node: start of the current drain, or NEVER */
  struct outage *hosts;  /* per host: the current power loss; `since` is NEVER if none */
  uint32_t down;         /* number of VMs that are down now */
  uint32_t lost_volumes; /* how often the drives took a volume of the pool offline */
  uint64_t began, above;
  uint64_t drained_nodes;
  bool
      counts_wanted_vms; /* set it for a user's study; otherwise only VMs that run at first count */
  struct outcome outcome;
  struct move_account *moves; /* may be NULL */
  outage_handler *on_outage;  /* may be NULL */
  void *context;
};

/* Outages longer than `above` are also counted separately.  Returns false if memory runs out. */
bool outage_watch_open(struct outage_watch *watch, struct world *world, uint64_t above);
void outage_watch_close(struct outage_watch *watch);

/* Call these at the start and the end of each trial. */
void outage_watch_begin(struct outage_watch *watch);
void outage_watch_end(struct outage_watch *watch);

/* Forgets what was counted so far.  Outages in progress count from now on. */
void outage_watch_restart(struct outage_watch *watch);

#endif
