#ifndef SIM_SCENARIO_REAL_CLUSTER_REAL_RUN_H
#define SIM_SCENARIO_REAL_CLUSTER_REAL_RUN_H
/* The precautions around one scenario that changes a real cluster: its permissions, the dry run,
 * and the list of its changes. */
#include "sim/scenario/real_cluster/change_record.h"
#include "sim/scenario/real_cluster/real_cluster.h"

struct real_run {
  const struct scenario_file *written; /* the scenario before names were mapped */
  bool changes;                        /* it has commands that change a cluster */
  struct change_record *record;        /* NULL if nothing needs guarding */
  bool changed, not_restored;          /* the outcome */
};

/* Checks the permissions for the commands from `first` on, and puts the guard in place. Unless the
 * scenario fits, *line is the place and the scenario's error the reason. */
enum real_cluster_fit real_run_begin(struct real_run *run, struct scenario *scenario,
                                     const struct scenario_file *file, size_t first, size_t *line);

/* The dry run: appends the commands that would change the cluster. */
void real_run_list_commands(struct real_run *run, struct scenario *scenario, const char *path,
                            const struct scenario_file *file, size_t first, struct text *list);

/* Returns false and sets the scenario's error if the guard refused a call of the last command. */
bool real_run_was_permitted(const struct real_run *run, struct scenario *scenario);

/* Appends the changes to the list, after undoing them if the options say so. */
void real_run_end(struct real_run *run, const struct scenario_options *options, const char *path,
                  struct text *list);

#endif
