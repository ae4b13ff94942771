#ifndef SIM_SCENARIO_REAL_CLUSTER_REAL_RUN_H
#define SIM_SCENARIO_REAL_CLUSTER_REAL_RUN_H
/* The precautions around one scenario that changes a real cluster: its permissions, the dry run,
 * and the list of its changes. */
#include "sim/scenario/real_cluster/change_record.h"
#include "sim/scenario/real_cluster/real_cluster.h"

/* What only the program that has loaded the library can know or do. */
struct real_run_options {
  bool is_simulator;           /* the library is wsfcsim's own */
  bool is_scenario_of_library; /* such a library builds its cluster from the scenario's file */
  const struct restore_store *restore_store; /* NULL: no restore file is written */
};

struct real_run {
  const struct scenario_file *written; /* the scenario before names were mapped */
  bool changes;                        /* it has commands that change a cluster */
  struct change_record *record;        /* NULL if nothing needs guarding */
  bool changed, not_restored;          /* the outcome */
};

/* Checks the permissions for the commands from `first` on, and puts the guard in place. Unless the
 * scenario fits, *place is the command that prevents the run, and the scenario's error says why. */
enum real_cluster_fit real_run_begin(struct real_run *run, struct scenario *scenario,
                                     const struct scenario_file *file, size_t first,
                                     const struct scenario_command **place);

/* The dry run: appends the commands that would change the cluster. */
void real_run_list_commands(struct real_run *run, struct scenario *scenario, const char *path,
                            const struct scenario_file *file, size_t first, struct text *list);

/* Call it after each command. Returns false and sets the scenario's error if the guard has refused
 * one of its calls. */
bool real_run_after_command(const struct real_run *run, struct scenario *scenario);

/* Appends the changes to the list, after undoing them if the options say so. */
void real_run_end(struct real_run *run, const struct scenario_options *options, const char *path,
                  struct text *list);

#endif
