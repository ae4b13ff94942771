#ifndef SIM_TRAINING_LABS_WATCHED_LAB_H
#define SIM_TRAINING_LABS_WATCHED_LAB_H
/* A lab that programs solve through ClusAPI. There is no transcript to replay, so history checks
 * observe the world as it changes. */
#include "sim/scenario/world_line.h"

struct watched_lab;

/* `world` must be the result of running the file up to its task. Returns NULL and sets `error` if
 * the file cannot be read or a check is invalid. */
struct watched_lab *watched_lab_begin(struct world *world, const char *path, char *error,
                                      size_t room);

/* Call this only after destroying the world, whose watcher cannot be removed. */
void watched_lab_free(struct watched_lab *lab);

/* `lab` may be NULL. */
bool watched_lab_hides_notes(const struct watched_lab *lab);

/* Handles "lab" and the words of lab_attempt_answer(), and passes other lines to world_line_run().
 * A program reports its own commands as comments: "# Move-ClusterGroup SQL01" counts for `check
 * commands`. `lab` may be NULL. */
void watched_lab_line(struct watched_lab *lab, struct world *world, const char *line,
                      const struct scenario_host *host, struct world_line *answer);

#endif
