#ifndef SIM_ESTATE_ESTATE_H
#define SIM_ESTATE_ESTATE_H
/* The hosts and virtual machines of a planner's files, and the scenario that builds them. */
#include "model/state/cluster.h"
#include "model/state/object_name.h"
#include "sim/estate/name_index.h"
#include "sim/text/text.h"

enum machine_power { MACHINE_RUNNING, MACHINE_PAUSED, MACHINE_OFF };

#define ESTATE_UNSAID UINT64_MAX /* a number that no file tells */

struct estate_host {
  char name[NAME_BYTES_MAX];
  uint64_t memory, taken; /* by the machines that run */
  uint64_t processors, slots;
};

struct estate_machine {
  char name[NAME_BYTES_MAX];
  size_t host; /* NAME_INDEX_NONE: no file tells */
  uint64_t memory, demand;
  uint64_t processors;
  enum machine_power power;
  bool power_said, clustered;
  uint64_t priority, failback, threshold, period; /* of the role */
  size_t file, row;                               /* that it comes from */
};

struct estate_options {
  uint64_t host_memory;  /* of hosts whose memory no file tells; 0: such hosts are an error */
  const char *bandwidth; /* as the scenario language writes it */
  bool place;            /* machines go where there is room, whatever the files say */
  bool anyway;           /* machines without room are turned off */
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
  struct text notes; /* what was understood, a line each */
  struct text error; /* a sentence */
};

/* Reads the files, in any order; false with an error.  To be freed either way. */
bool estate_read(struct estate *estate, const char *const *paths, size_t count,
                 const struct estate_options *options);

/* The same from files that are open; they are closed with the estate. */
bool estate_take(struct estate *estate, struct planner_file *files, size_t count,
                 const struct estate_options *options);
void estate_free(struct estate *estate);

/* A scenario that builds the estate, with what its commands print; false with an error. */
bool estate_write_scenario(struct estate *estate, struct text *scenario);

#endif
