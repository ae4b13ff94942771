#ifndef SIM_PLANNING_WHATIF_QUESTIONS_PATCH_NIGHT_H
#define SIM_PLANNING_WHATIF_QUESTIONS_PATCH_NIGHT_H
/* The procedure of --patch: its commands, and what happens to each node when they run. */
#include "sim/planning/whatif/questions/drain_orders.h"
#include "sim/text/string_list.h"

#define PATCH_DEFAULT_REBOOT "10min"

enum patch_phase {
  PATCH_DRAIN,
  PATCH_INSTALL,
  PATCH_RESTART,
  PATCH_FAILBACK,
  PATCH_RESYNC,
  PATCH_PHASES
};

struct patched_node {
  char name[NAME_BYTES_MAX];
  uint64_t lasted[PATCH_PHASES];
  /* At its turn, and with the VMs where they were at the start.  Load balancing can make a
   * difference, but Windows may move other VMs than the model, so a drain must succeed in both. */
  struct drain_orders orders, orders_at_start;
  bool drain_failed;
};

struct patch_night {
  bool is_updating_run;
  size_t node_count, failed_drains;
  struct patched_node nodes[NODES_MAX];
  struct string_list undrained; /* nodes */
  struct string_list degraded;  /* those whose drain was refused because of a volume's health */
  struct string_list skipped;   /* nodes that were not updated for another reason */
  const char *skipped_because;  /* of the first of them */
  struct string_list stuck;     /* the VMs and other roles that a drain left behind */
  struct string_list delayed;   /* those that a node could have taken by the end of it */
  unsigned obstacle;            /* of these: one other than memory, if there is one */
  unsigned obstacle_at_start;   /* of loss_at_start(); the verdict fills it in */
  struct string_list down;      /* VMs with an outage other than a short or assumed blackout */
  struct string_list left_down; /* VMs that are down at the end */
  struct string_list unclustered;
  size_t only_blacked_out; /* how many of `down` have no outage but blackouts */
  /* The longest above HARMLESS_BLACKOUT, of the VMs with a given and with an assumed write rate. */
  uint64_t long_blackout, assumed_blackout;
  uint64_t longest;       /* of the outages that ended */
  enum patch_phase phase; /* of the last command */
  bool lost_quorum, lost_volumes;
  bool lacks_multichannel; /* SMB Multichannel would have made a migration faster */
  struct outcome outcome;
  struct text failing_order; /* of the VMs, in the first drain that can fail */
  const struct world *ready; /* the start; valid only while the night runs */
  /* Until a drain failed, every turn left all VMs where they were at the start.  The order of the
   * nodes then makes no difference. */
  bool turns_are_independent;
};

/* Removes the node whose turn is next from a set that is not empty.  Nodes go by name, but paused
 * ones last: their VMs stay on the other nodes, and their drives out of use. */
uint32_t patch_night_take_next(const struct cluster *cluster, uint64_t *nodes);

/* Appends the commands for these nodes.  `install` and `resync` may be NULL.  With Storage Spaces
 * Direct they wait for the repair.  A node that is paused stays paused. */
void patch_night_write(const struct cluster *cluster, uint64_t nodes, const char *install,
                       const char *reboot, const char *resync, struct text *commands);

/* Appends the commands of a night again, with its turns in another order.  `turns` has an index
 * into night->nodes for each of them. */
void patch_night_reorder(const struct patch_night *night, const char *commands,
                         const uint8_t turns[NODES_MAX], struct text *reordered);

/* Makes a node the last one of the night.  Call this before its drain begins. */
void patch_night_begin_turn(struct sandbox *sandbox, uint32_t node, struct patch_night *night);

/* Notes the roles that a drain has left on a node, which is the last one of the night. */
void patch_night_look_at_drain(const struct cluster *cluster, uint32_t node, bool degraded,
                               struct patch_night *night);

/* Returns false if the sandbox fails, or the commands are not those of patch_night_write() or
 * patch_updating_write().  Free the night in both cases. */
bool patch_night_run(struct sandbox *sandbox, const struct world *ready, const char *commands,
                     struct patch_night *night);
void patch_night_free(struct patch_night *night);

/* Whether a drain has failed, or fails in another order of its VMs. */
bool patch_night_can_fail(const struct patch_night *night);

/* Whether the simulated night has any harm: a failed drain, a skipped node, or downtime. */
bool patch_night_is_harmful(const struct patch_night *night);

/* The time spent on moving VMs, which is what is uncertain without calibration. */
uint64_t patch_night_migrating(const struct patch_night *night);

/* The mean over the nodes that had something to move, including forced moves at the restart. */
uint64_t patch_night_mean_drain(const struct patch_night *night);

#endif
