#ifndef SIM_ESTATE_COLUMNS_H
#define SIM_ESTATE_COLUMNS_H
/* Maps the columns of an inventory file to fields, by the names in columns.def. */
#include "sim/estate/planner_file.h"

enum estate_rows { ROWS_MACHINES, ROWS_HOSTS, ROWS_GROUPS, ROWS_COUNT };

enum estate_field {
  FIELD_NAME,
  FIELD_HOST,
  FIELD_STATE,
  FIELD_ASSIGNED, /* currently assigned memory; empty or 0 while a VM is off */
  FIELD_MEMORY,
  FIELD_DEMAND,
  FIELD_DEMAND_PERCENT,
  FIELD_PROCESSORS,
  FIELD_CLUSTERED,
  FIELD_CLUSTER,
  FIELD_TEMPLATE,
  FIELD_SLOTS,
  FIELD_TYPE,
  FIELD_PRIORITY,
  FIELD_FAILBACK,
  FIELD_THRESHOLD,
  FIELD_PERIOD,
  FIELD_COUNT
};

enum size_unit { UNIT_BYTES, UNIT_KIB, UNIT_MIB, UNIT_GIB, UNIT_TIB, UNIT_NONE };

#define COLUMN_NONE SIZE_MAX

struct estate_columns {
  enum estate_rows rows; /* the kind of object in each row */
  struct estate_column {
    size_t column;       /* COLUMN_NONE: the file has none */
    enum size_unit said; /* the unit in the header ("MemoryGB"), or UNIT_NONE */
    enum size_unit tool; /* the unit of the exporting tool, or UNIT_NONE */
  } field[FIELD_COUNT];
};

/* Returns false and sets `error` if the file lists neither VMs, hosts nor groups. */
bool estate_columns_find(const struct planner_file *file, struct estate_columns *columns,
                         struct text *error);

/* Whether a field is read from this column. */
bool estate_columns_use(const struct estate_columns *columns, size_t column);

/* Parses a trailing unit such as "GB" or "(in MB)".  `before` receives the length without it. */
enum size_unit size_unit_at_end(const char *text, size_t *before);

/* "bytes", "MiB" */
const char *size_unit_name(enum size_unit unit);

#endif
