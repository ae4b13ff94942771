#ifndef SIM_PLANNING_WHATIF_ARM_WORLD_H
#define SIM_PLANNING_WHATIF_ARM_WORLD_H
/* The simulated world of an arm.  It is built once, and each trial starts from a copy. */
#include "sim/planning/whatif/outage_watch.h"
#include "sim/planning/whatif/trial_problems.h"

struct arm_world;

/* Builds the world that all arms share; *world is NULL if they share nothing.  Returns false and
 * sets `error` if a command is invalid or refused. */
bool arm_world_common(const struct study *study, struct world **world, char *error, size_t room);

/* The same, and adds the failed checks among the commands to `problems`. */
bool arm_world_common_checked(const struct study *study, struct world **world,
                              struct trial_problems *problems, char *error, size_t room);

/* Applies the arm's commands to a copy of `common`.  On failure, returns NULL and sets `error`. */
struct arm_world *arm_world_open(const struct study *study, const struct world *common, size_t arm,
                                 char *error, size_t room);
/* Makes the world serve another arm of its study, if both begin their trials in the same state.
 * That saves two copies of the cluster in new memory. */
bool arm_world_switch(struct arm_world *world, size_t arm);
void arm_world_close(struct arm_world *arm);

/* Runs one trial.  Random values depend on the seed and on object names, so objects that arms
 * share get the same faults.  Returns false and sets `error` if a command is invalid. */
bool arm_world_try(struct arm_world *arm, uint64_t seed, struct outcome *outcome, char *error,
                   size_t room);

/* Simulates the two hours after a permanent crash of this host.  Returns false if memory runs
 * out. */
bool arm_world_lose(struct arm_world *arm, uint32_t node, struct outcome *outcome);

/* The outage tracker, as the last trial left it. */
const struct outage_watch *arm_world_watch(const struct arm_world *arm);

/* Sets a callback for every outage of later trials. */
void arm_world_tell(struct arm_world *arm, outage_handler *on_outage, void *context);

/* Follows a trial that is run again to explain it.  The callbacks are optional. */
struct arm_listener {
  struct string_list *problems; /* gets the sentences of trial_problems.h */
  void *context;
  void (*on_begin)(void *context, struct world *world); /* the world then keeps its event log */
  bool (*execute)(void *context, struct scenario *scenario, const char *line);
  struct move_account *moves; /* optional */
};

/* Sets the listener of the next trial, which must be the last one of this world. */
void arm_world_listen(struct arm_world *arm, const struct arm_listener *listener);

#endif
