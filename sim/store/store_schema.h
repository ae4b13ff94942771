#ifndef SIM_STORE_STORE_SCHEMA_H
#define SIM_STORE_STORE_SCHEMA_H
/* The SQL of the database: tables from schema.def, public views, and the triggers that keep other
 * writers out. */
#include "sim/store/store_rows.h"

/* "WSFC": PRAGMA application_id of a database of ours. */
#define STORE_APPLICATION_ID 0x57534643

/* In v_change, the rule of a pause that a full volume has caused (docs/fidelity/virtual-disks.md).
 */
#define STORE_RULE_FULL_VOLUME "full-volume"

/* The tables, as one script.  The caller frees it with free(), like the others; NULL when memory is
 * short. */
char *store_schema_tables(void);

/* Creates the tables of objects that a database of an earlier version lacks. */
char *store_schema_later_tables(void);

/* Views, triggers and the names of kinds: they hold nothing of the cluster, and are made anew when
 * they are not what this program has.  Tables that a database lacks come with them. */
char *store_schema_views(void);

/* "ALTER TABLE node ADD COLUMN ..." with the initial value. */
char *store_schema_column(enum store_table table, const struct state_field *column);

/* "INSERT INTO node(id, name, ...) VALUES(?1, ...) ON CONFLICT(id) DO UPDATE SET ..."; free(). */
char *store_schema_upsert(enum store_table table);

/* "SELECT id, name, ... FROM node ORDER BY id"; free(). */
char *store_schema_select(enum store_table table);

/* "node", "vm": as the database calls a kind of object. */
const char *store_kind_name(enum object_kind kind);

/* How many events, properties, columns and the like this program knows.  The lists only grow: a
 * database of a greater size was written by a newer one. */
int64_t store_schema_size(void);

#endif
