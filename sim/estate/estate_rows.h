#ifndef SIM_ESTATE_ESTATE_ROWS_H
#define SIM_ESTATE_ESTATE_ROWS_H
/* Converts rows to hosts, VMs and roles.  Internal to sim/estate.  On failure, functions return
 * false and set estate->error. */
#include "sim/estate/columns.h"
#include "sim/estate/estate.h"
#include "sim/estate/sizes.h"

struct estate_source {
  const struct planner_file *file;
  size_t number; /* index in estate->files */
  struct estate_columns columns;
  struct size_reading sizes[FIELD_COUNT]; /* of those fields that are sizes */
};

/* Copies a trimmed field of a row; "" if it is absent. */
void estate_field(const struct estate_source *source, size_t row, enum estate_field field,
                  char value[PLANNER_VALUE_ROOM]);

/* Sets an error such as "vms.csv:18: State 'x': expected ..." and returns false. */
bool estate_wrong(struct estate *estate, const struct estate_source *source, size_t row,
                  enum estate_field field, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* Parses a whole number.  An empty field leaves `count` unchanged. */
bool estate_count(struct estate *estate, const struct estate_source *source, size_t row,
                  enum estate_field field, uint64_t *count);

/* Shortens HV01.example.com to the node name HV01. */
void estate_short_name(char name[PLANNER_VALUE_ROOM]);

/* Sets the VM's power state from the State column of Hyper-V, SCVMM, VMware or a role. */
bool estate_power(struct estate *estate, const struct estate_source *source, size_t row,
                  struct estate_machine *machine);

/* Reads the cluster name, which must be the same in all rows. */
bool estate_take_cluster(struct estate *estate, const struct estate_source *source, size_t row);

/* Each adds all rows of a file to the estate. */
bool estate_take_hosts(struct estate *estate, const struct estate_source *source);
bool estate_take_machines(struct estate *estate, const struct estate_source *source);
bool estate_take_groups(struct estate *estate, const struct estate_source *source);

/* Adds a host.  An error refers to the given row. */
bool estate_add_host(struct estate *estate, const struct estate_source *source, size_t row,
                     const char *name, uint64_t memory);

/* Ensures that every VM has a host with enough free memory. */
bool estate_fit(struct estate *estate);

#endif
