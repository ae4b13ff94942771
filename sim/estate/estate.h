#ifndef SIM_ESTATE_ESTATE_H
#define SIM_ESTATE_ESTATE_H
/* An estate: the hosts and VMs read from inventory files, and the scenario that builds them. */
#include "model/state/cluster.h"
#include "model/state/object_name.h"
#include "sim/estate/name_index.h"
#include "sim/text/text.h"

enum machine_power { MACHINE_RUNNING, MACHINE_PAUSED, MACHINE_OFF };

#define ESTATE_UNSAID UINT64_MAX /* the value is in none of the files */

struct estate_host {
  char name[NAME_BYTES_MAX];
  uint64_t memory, taken; /* taken: used by running VMs */
  uint64_t processors, slots;
};

struct estate_machine {
  char name[NAME_BYTES_MAX];
  size_t host; /* NAME_INDEX_NONE if unknown */
  uint64_t memory, demand;
  uint64_t processors;
  enum machine_power power;
  bool power_said, clustered;
  uint64_t priority, failback, threshold, period; /* of the role */
  size_t file, row;                               /* where the VM was read */
};

struct estate_options {
  uint64_t host_memory;  /* default for hosts without a size; 0 makes them an error */
  const char *bandwidth; /* as the scenario language writes it */
  bool place;            /* ignore the hosts in the files, and place VMs by free memory */
  bool anyway;           /* import VMs that do not fit as turned off */
};

struct planner_file;

struct estate {
  const struct estate_options *options;
  struct estate_host hosts[NODES_MAX];
  struct estate_machine *machines;
  size_t host_count, machine_count;
  struct name_index host_names, machine_names;
  char cluster[NAME_BYTES_MAX];
  struct planner_file *files;
  size_t file_count;
  struct text notes; /* how the files were interpreted, one note per line */
  struct text error; /* the error message */
};

/* Reads the files, in any order.  Returns false and sets estate->error on failure.  Free the
 * estate in both cases. */
bool estate_read(struct estate *estate, const char *const *paths, size_t count,
                 const struct estate_options *options);

/* Like estate_read(), for open files.  The estate takes ownership of them. */
bool estate_take(struct estate *estate, struct planner_file *files, size_t count,
                 const struct estate_options *options);
void estate_free(struct estate *estate);

/* Appends a scenario that builds the estate, with its expected output.  Returns false and sets
 * estate->error on failure. */
bool estate_write_scenario(struct estate *estate, struct text *scenario);

#endif
