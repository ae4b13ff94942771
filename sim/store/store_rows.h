#ifndef SIM_STORE_STORE_ROWS_H
#define SIM_STORE_STORE_ROWS_H
/* Rows between the engine and the database: which tables there are, and a row as integers.  The
 * columns are the fields of the state (model/state/fields.def) and what schema.def adds to them. */
#include "model/state/state_field.h"
#include "sim/engine/engine.h"

enum store_table {
  TABLE_cluster,
  TABLE_node,
  TABLE_network,
  TABLE_cluster_group,
  TABLE_resource,
  TABLE_vm,
  TABLE_property,
  TABLE_group_set,
  TABLE_affinity_rule,
  TABLE_fault_domain,
  TABLE_migration,
  TABLE_timer,
  TABLE_fault,
  TABLE_log_line,
  TABLE_notice,
  TABLE_hardware, /* checksums contain these numbers, so new tables go last */
  TABLE_hardware_text,
  STORE_TABLE_COUNT
};

enum { STORE_COLUMNS_MAX = 64, STORE_PARTS_MAX = 2 };

struct store_table_shape {
  const char *name;
  bool named; /* its rows are the objects of this kind: a `name` column, and the fields of the state
               */
  enum object_kind kind;
  struct {
    const struct state_field *fields;
    uint32_t count;
  } parts[STORE_PARTS_MAX]; /* what the engine knows beside them, struct by struct */
};

const struct store_table_shape *store_table_shape(enum store_table table);

/* Its columns behind `id` and `name`, in the order of a row's values; returns how many. */
uint32_t store_table_columns(enum store_table table,
                             const struct state_field *columns[STORE_COLUMNS_MAX]);

/* Rows a table may have in this engine, and whether row `id` is there now. */
uint32_t store_row_limit(const struct engine *engine, enum store_table table);
bool store_row_exists(const struct engine *engine, enum store_table table, uint32_t id);

/* Finds the rows that are there without looking at all that may be: the one at a place, from 0;
 * false behind the last.  Not every one of them exists. */
bool store_row_at(const struct engine *engine, enum store_table table, uint32_t place,
                  uint32_t *id);

void store_row_read(struct engine *engine, enum store_table table, uint32_t id, int64_t *values);
/* False where a value is out of its column's range; the others are written. */
bool store_row_write(struct engine *engine, enum store_table table, uint32_t id,
                     const int64_t *values);

/* The bytes of one struct that hold columns: those of row N begin at first + N * stride. */
struct store_span {
  const uint8_t *first;
  size_t stride, size;
};

struct store_layout {
  struct store_span spans[2 + STORE_PARTS_MAX]; /* the object, a node's host, the engine's parts */
  uint32_t count;
  size_t row_size; /* the sum of the spans' sizes */
};

/* Returns where the entered view has the rows of a table. The table must have a row for each object
 * of its kind, and at least one. The result is valid until an object is added. */
struct store_layout store_table_layout(struct engine *engine, enum store_table table);

/* The primary key: the id, and for a migration its machine and attempt. */
int64_t store_row_key(const struct engine *engine, enum store_table table, uint32_t id);

/* NULL when everything that was loaded refers to what is there; else what is wrong. */
const char *store_rows_check(const struct engine *engine);

/* The part of that which needs no engine. */
const char *store_cluster_check(const struct cluster *cluster);

/* The same for dependencies, when every group knows its members. */
const char *store_dependencies_check(const struct cluster *cluster);

#endif
