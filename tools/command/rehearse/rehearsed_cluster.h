#ifndef TOOLS_COMMAND_REHEARSE_REHEARSED_CLUSTER_H
#define TOOLS_COMMAND_REHEARSE_REHEARSED_CLUSTER_H
/* The cluster of a rehearsal: the built-in one or the user's, with what the options add to it. */
#include "tools/command/rehearse/rehearsal_runs.h"
#include "tools/command/rehearse/rehearsal_stage.h"

/* Appends lines about the built-in cluster to `sentence`, and sets the name of the management
 * computer. Returns false and sets cluster->error on failure. Free the cluster in both cases. */
bool rehearsed_cluster_build(struct rehearse_settings *settings, struct question_cluster *cluster,
                             struct text *sentence);

/* Takes a healthy run that could not be judged. If the option that it needs can be added without
 * asking, this adds it, replaces the cluster, says so, and returns true. */
bool rehearsed_cluster_adapt(struct rehearse_settings *settings, struct question_cluster *cluster,
                             const struct rehearsal_outcome *healthy);

/* Replaces the built-in cluster by one with that storage, and says so. Returns false if the user
 * has chosen the cluster or its storage, or if its nodes cannot have that storage. */
bool rehearsed_cluster_choose_storage(struct rehearse_settings *settings,
                                      struct question_cluster *cluster,
                                      enum chosen_storage storage);

#endif
