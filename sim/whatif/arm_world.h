#ifndef SIM_WHATIF_ARM_WORLD_H
#define SIM_WHATIF_ARM_WORLD_H
/* The world of an arm: laid out once, and each trial begins with a copy of it. */
#include "sim/whatif/outage_watch.h"
#include "sim/whatif/study.h"

struct arm_world;

/* What all arms of a study have in common; *world stays NULL where that is nothing.  False with a
 * sentence where a command is wrong, or the cluster refuses one. */
bool arm_world_common(const struct study *study, struct world **world, char *error, size_t room);

/* The world of one arm: `common` and the arm's own commands.  NULL with a sentence, as above. */
struct arm_world *arm_world_open(const struct study *study, const struct world *common, size_t arm,
                                 char *error, size_t room);
void arm_world_close(struct arm_world *arm);

/* Runs one trial.  What is random in it follows from the seed and from names, so that the same
 * happens to what arms have in common.  False with a sentence where a command is wrong. */
bool arm_world_try(struct arm_world *arm, uint64_t seed, struct outcome *outcome, char *error,
                   size_t room);

/* What happens in two hours when this host crashes and does not return.  False when memory is
 * short. */
bool arm_world_lose(struct arm_world *arm, uint32_t node, struct outcome *outcome);

/* As the last trial left it, with what it saw of the machines. */
const struct outage_watch *arm_world_watch(const struct arm_world *arm);

/* Told of each outage of the trials that follow; see outage_watch.h. */
void arm_world_tell(struct arm_world *arm, outage_handler *on_outage, void *context);

#endif
