#include "sim/store/store_schema.h"
#include "model/hardware/item.h"
#include "model/machines/staged_failure.h"
#include "model/properties/property_schema.h"
#include "model/reports/failure_log.h"
#include "model/state/retired_switch.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char other_tables[] =
    "CREATE TABLE setting(name TEXT PRIMARY KEY, value INTEGER NOT NULL) STRICT, WITHOUT ROWID;"
    "CREATE TABLE dirty_point(vm INTEGER NOT NULL, point INTEGER NOT NULL,"
    " window INTEGER NOT NULL, bytes INTEGER NOT NULL, PRIMARY KEY(vm, point)) STRICT,"
    " WITHOUT ROWID;"
    "CREATE TABLE property_value(property INTEGER PRIMARY KEY, value BLOB NOT NULL,"
    " shown TEXT) STRICT;"
    "CREATE TABLE migration_round(migration INTEGER NOT NULL REFERENCES migration(id),"
    " round INTEGER NOT NULL, started_at INTEGER NOT NULL, ended_at INTEGER NOT NULL,"
    " bytes INTEGER NOT NULL, PRIMARY KEY(migration, round)) STRICT, WITHOUT ROWID;"
    "CREATE TABLE log_kind(id INTEGER PRIMARY KEY, number INTEGER NOT NULL, log TEXT NOT NULL,"
    " provider TEXT NOT NULL, level INTEGER NOT NULL, level_name TEXT NOT NULL,"
    " object_kind TEXT NOT NULL, text TEXT NOT NULL, ends TEXT NOT NULL) STRICT;"
    "CREATE TABLE notice_kind(id INTEGER PRIMARY KEY, object_kind TEXT NOT NULL,"
    " v1 INTEGER NOT NULL, v1_name TEXT NOT NULL, object_type INTEGER NOT NULL,"
    " filter INTEGER NOT NULL, v2_name TEXT NOT NULL) STRICT;"
    "CREATE TABLE change_log(id INTEGER PRIMARY KEY, record INTEGER NOT NULL,"
    " at INTEGER NOT NULL, event TEXT NOT NULL, object_kind TEXT NOT NULL, object TEXT NOT NULL,"
    " property TEXT NOT NULL, before INTEGER, after INTEGER, before_name TEXT, after_name TEXT,"
    " rule TEXT, subject INTEGER) STRICT;";

/* Databases of before get them when they are renewed. */
static const char later_tables[] =
    "CREATE TABLE IF NOT EXISTS log_cause(id INTEGER PRIMARY KEY, code INTEGER NOT NULL,"
    " text TEXT NOT NULL) STRICT;"
    "CREATE TABLE IF NOT EXISTS pool_health(kind TEXT NOT NULL, state INTEGER NOT NULL,"
    " health TEXT NOT NULL, status TEXT NOT NULL, detail TEXT NOT NULL,"
    " PRIMARY KEY(kind, state)) STRICT, WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS hardware_choice(item INTEGER NOT NULL, value INTEGER NOT NULL,"
    " word TEXT NOT NULL, PRIMARY KEY(item, value)) STRICT, WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS hardware_item(id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE,"
    " type TEXT NOT NULL, initial INTEGER NOT NULL, text TEXT NOT NULL) STRICT;"
    "CREATE INDEX IF NOT EXISTS hardware_by_owner ON hardware(owner, item);"
    "CREATE TABLE IF NOT EXISTS other_view(view INTEGER PRIMARY KEY, snapshot BLOB NOT NULL) "
    "STRICT;"
    "CREATE TABLE IF NOT EXISTS other_object(view INTEGER NOT NULL, kind INTEGER NOT NULL,"
    " id INTEGER NOT NULL, snapshot BLOB NOT NULL, PRIMARY KEY(view, kind, id)) STRICT,"
    " WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS other_timer(view INTEGER NOT NULL, id INTEGER NOT NULL,"
    " at INTEGER NOT NULL, sequence INTEGER NOT NULL, event INTEGER NOT NULL,"
    " subject INTEGER NOT NULL, argument INTEGER NOT NULL, value INTEGER NOT NULL,"
    " PRIMARY KEY(view, id)) STRICT, WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS configuration_copy(number INTEGER PRIMARY KEY,"
    " last_of_view INTEGER NOT NULL, snapshot BLOB NOT NULL) STRICT;"
    "CREATE TABLE IF NOT EXISTS caution(id INTEGER PRIMARY KEY, line TEXT NOT NULL) STRICT;";

static const struct {
  const char *name, *select;
} views[] = {
#define VIEW(name, select) {#name, select},
#include "sim/store/views.def"
#undef VIEW
};

/* A growing text; `text` is NULL once memory was short. */
struct script {
  char *text;
  size_t length, room;
};

static bool make_room(struct script *script, size_t more) {
  if (script->text == NULL)
    return false;
  if (script->length + more < script->room)
    return true;
  size_t room = 2 * (script->length + more) + 1;
  char *grown = realloc(script->text, room);
  if (grown == NULL)
    free(script->text);
  script->text = grown;
  script->room = room;
  return grown != NULL;
}

static struct script new_script(void) {
  return (struct script){.text = calloc(1, 1), .room = 1};
}

static void append_text(struct script *script, const char *more) {
  size_t length = strlen(more);
  if (!make_room(script, length))
    return;
  memcpy(script->text + script->length, more, length + 1);
  script->length += length;
}

static void append(struct script *script, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void append(struct script *script, const char *format, ...) {
  char piece[512];
  va_list arguments;
  va_start(arguments, format);
  int length = vsnprintf(piece, sizeof piece, format, arguments);
  va_end(arguments);
  assert(length >= 0 && (size_t)length < sizeof piece);
  (void)length;
  append_text(script, piece);
}

/* A string of SQL: an apostrophe in it is written twice. */
static void append_string(struct script *script, const char *text) {
  append_text(script, "'");
  for (const char *end = strchr(text, '\''); end != NULL; end = strchr(text, '\'')) {
    append(script, "%.*s''", (int)(end - text), text);
    text = end + 1;
  }
  append(script, "%s'", text);
}

static const char *const verbs[] = {"INSERT", "UPDATE", "DELETE"};

static void drop_triggers(struct script *script, const char *table) {
  for (size_t i = 0; i < sizeof verbs / sizeof verbs[0]; i++)
    append(script, "DROP TRIGGER IF EXISTS %s_%s;", table, verbs[i]);
}

/* They refuse everybody; the owner's connection runs no triggers. */
static void append_triggers(struct script *script, const char *table) {
  for (size_t i = 0; i < sizeof verbs / sizeof verbs[0]; i++)
    append(script,
           "CREATE TRIGGER %s_%s BEFORE %s ON %s BEGIN"
           " SELECT RAISE(ABORT, 'only wsfcsim writes this database'); END;",
           table, verbs[i], verbs[i], table);
}

/* References that always hold; an index that may be CLUSTER_NONE has none. */
static const char *reference_of(const char *table, const char *column) {
  static const char *const references[][3] = {
      {"cluster_group", "owner", " REFERENCES node(id)"},
      {"resource", "cluster_group", " REFERENCES cluster_group(id)"},
      {"vm", "host", " REFERENCES node(id)"},
  };
  for (size_t i = 0; i < sizeof references / sizeof references[0]; i++)
    if (strcmp(references[i][0], table) == 0 && strcmp(references[i][1], column) == 0)
      return references[i][2];
  return "";
}

const char *store_kind_name(enum object_kind kind) {
  static const char *const names[OBJECT_KIND_COUNT] = {
      [OBJECT_CLUSTER] = "cluster",
      [OBJECT_NODE] = "node",
      [OBJECT_NETWORK] = "network",
      [OBJECT_GROUP] = "group",
      [OBJECT_RESOURCE] = "resource",
      [OBJECT_VM] = "vm",
      [OBJECT_PROPERTY] = "property",
      [OBJECT_GROUP_SET] = "group_set",
      [OBJECT_AFFINITY_RULE] = "affinity_rule",
      [OBJECT_FAULT_DOMAIN] = "fault_domain",
      [OBJECT_HARDWARE] = "hardware",
      [OBJECT_TEXT] = "hardware_text",
  };
  assert((unsigned)kind < OBJECT_KIND_COUNT);
  return names[kind];
}

static void append_notification_kinds(struct script *script) {
  for (unsigned i = 0; i < NOTIFICATION_COUNT; i++) {
    enum notification_id id = (enum notification_id)i;
    append(script, "INSERT INTO notice_kind VALUES(%u, '%s', %u, '%s', %u, %u, '%s');", i,
           store_kind_name(notification_subject(id)), notification_v1(id), notification_v1_name(id),
           notification_type(id), notification_filter(id), notification_v2_name(id));
  }
}

/* The kinds of log lines do not change, and say how their numbers are read. */
static void append_log_kinds(struct script *script) {
  for (unsigned i = 0; i < LOG_ID_COUNT; i++) {
    enum log_id id = (enum log_id)i;
    enum log_channel channel = event_log_channel(id);
    append(script, "INSERT INTO log_kind VALUES(%u, %u, '%s', '%s', %d, '%s', '%s', ", i,
           event_log_number(id), event_log_channel_name(channel), event_log_provider_name(channel),
           (int)event_log_level(id), event_log_level_name(event_log_level(id)),
           store_kind_name(event_log_subject(id)));
    append_string(script, event_log_template(id));
    append(script, ", '%s');",
           id == LOG_ID_RESOURCE_TRANSITION ? "resource state"
           : id == LOG_ID_GROUP_TRANSITION  ? "group state"
           : event_log_tells_duration(id)   ? "milliseconds"
           : id == LOG_ID_VOTES_MISSING     ? "number"
                                            : "node");
  }
}

static void append_log_causes(struct script *script) {
  const char *lead = "INSERT INTO log_cause VALUES";
  for (uint32_t cause = failure_log_next(CAUSE_NONE); cause != CAUSE_NONE;
       cause = failure_log_next(cause)) {
    append(script, "%s(%u, %u, ", lead, cause, failure_log_code(cause));
    append_string(script, failure_log_clause(cause));
    append_text(script, ")");
    lead = ",";
  }
  append_text(script, ";");
}

static void append_hardware_items(struct script *script) {
  static const char *const types[] = {
      [ITEM_DEVICE] = "device",      [ITEM_NUMBER] = "number", [ITEM_BYTES] = "bytes",
      [ITEM_BOOL] = "bool",          [ITEM_CHOICE] = "choice", [ITEM_TEXT] = "text",
      [ITEM_REFERENCE] = "reference"};
  append_text(script, "INSERT INTO hardware_item VALUES");
  for (uint32_t i = 0; i < item_count(); i++) {
    const struct item_definition *item = item_definition(item_at(i));
    append(script, "(%d, '%s', '%s', %lld, ", (int)item_at(i), item->id, types[item->type],
           (long long)item->initial);
    append_string(script, item->text == NULL ? "" : item->text);
    append_text(script, i + 1 < item_count() ? ")," : ");");
  }
}

static void append_hardware_choices(struct script *script) {
  const char *lead = "INSERT INTO hardware_choice VALUES";
  char word[ITEM_CHOICE_SIZE];
  for (uint32_t i = 0; i < item_count(); i++) {
    if (item_definition(item_at(i))->type != ITEM_CHOICE)
      continue;
    for (unsigned value = 0; item_choice(item_at(i), value, word) != NULL; value++) {
      append(script, "%s(%d, %u, '%s')", lead, (int)item_at(i), value, word);
      lead = ",";
    }
  }
  append_text(script, ";");
}

static void append_pool_health(struct script *script) {
  static const struct {
    const char *kind;
    unsigned state;
    const char *health, *status, *detail;
  } rows[] = {
#define POOL_STATE(number, id, conditions, ...)   {"pool", number, __VA_ARGS__},
#define VOLUME_STATE(number, id, conditions, ...) {"volume", number, __VA_ARGS__},
#define DRIVE_STATE(number, id, ...)              {"drive", number, __VA_ARGS__},
#define RESILIENCY(number, id, description, ...)  {"resiliency", number, "", "", description},
#include "model/storage/pool_drive_state.def"
#include "model/storage/pool_state.def"
#include "model/storage/resiliency.def"
  };
  append_text(script, "DELETE FROM pool_health;");
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    append(script, "INSERT INTO pool_health VALUES('%s', %u, '%s', '%s', '%s');", rows[i].kind,
           rows[i].state, rows[i].health, rows[i].status, rows[i].detail);
}

static struct script tables_from(enum store_table first) {
  struct script script = new_script();
  for (unsigned i = first; i < STORE_TABLE_COUNT; i++) {
    const struct store_table_shape *shape = store_table_shape((enum store_table)i);
    const struct state_field *columns[STORE_COLUMNS_MAX];
    uint32_t count = store_table_columns((enum store_table)i, columns);
    append(&script, "CREATE TABLE IF NOT EXISTS %s(id INTEGER PRIMARY KEY%s", shape->name,
           shape->named ? ", name TEXT NOT NULL" : "");
    for (uint32_t k = 0; k < count; k++)
      append(&script, ", %s INTEGER NOT NULL%s", columns[k]->column,
             reference_of(shape->name, columns[k]->column));
    append(&script, ") STRICT;");
  }
  return script;
}

char *store_schema_later_tables(void) {
  return tables_from(TABLE_hardware).text;
}

char *store_schema_tables(void) {
  struct script script = tables_from(TABLE_cluster);
  append_text(&script, other_tables);
  return script.text;
}

char *store_schema_column(enum store_table table, const struct state_field *column) {
  struct script script = new_script();
  append(&script, "ALTER TABLE %s ADD COLUMN %s INTEGER NOT NULL DEFAULT %lld",
         store_table_shape(table)->name, column->column, (long long)column->initial);
  return script.text;
}

char *store_schema_views(void) {
  static const char *const others[] = {
      "setting",         "dirty_point",        "property_value", "migration_round",
      "change_log",      "log_kind",           "notice_kind",    "other_view",
      "other_timer",     "configuration_copy", "other_object",   "hardware_item",
      "hardware_choice", "pool_health",        "log_cause",      "caution"};
  struct script script = new_script();
  append_text(&script, later_tables);
  for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
    drop_triggers(&script, others[i]);
  for (unsigned i = 0; i < STORE_TABLE_COUNT; i++)
    drop_triggers(&script, store_table_shape((enum store_table)i)->name);
  for (size_t i = 0; i < sizeof views / sizeof views[0]; i++)
    append(&script, "DROP VIEW IF EXISTS %s;", views[i].name);
  append_text(&script, "DELETE FROM log_kind; DELETE FROM notice_kind; DELETE FROM hardware_item; "
                       "DELETE FROM hardware_choice; DELETE FROM log_cause;");
  append_log_kinds(&script);
  append_log_causes(&script);
  append_hardware_items(&script);
  append_hardware_choices(&script);
  append_pool_health(&script);
  append_notification_kinds(&script);
  for (unsigned i = 0; i < STORE_TABLE_COUNT; i++)
    append_triggers(&script, store_table_shape((enum store_table)i)->name);
  for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
    append_triggers(&script, others[i]);
  for (size_t i = 0; i < sizeof views / sizeof views[0]; i++) {
    append(&script, "CREATE VIEW %s AS ", views[i].name);
    append_text(&script, views[i].select);
    append_text(&script, ";");
  }
  return script.text;
}

char *store_schema_upsert(enum store_table table) {
  const struct store_table_shape *shape = store_table_shape(table);
  const struct state_field *columns[STORE_COLUMNS_MAX];
  uint32_t count = store_table_columns(table, columns), first = shape->named ? 2 : 1;
  struct script script = new_script();
  append(&script, "INSERT INTO %s(id%s", shape->name, shape->named ? ", name" : "");
  for (uint32_t k = 0; k < count; k++)
    append(&script, ", %s", columns[k]->column);
  append(&script, ") VALUES(?1");
  for (uint32_t k = 1; k < first + count; k++)
    append(&script, ", ?%u", k + 1);
  append(&script, ") ON CONFLICT(id) DO UPDATE SET ");
  for (uint32_t k = 0; k < count; k++)
    append(&script, "%s%s = excluded.%s", k > 0 ? ", " : "", columns[k]->column,
           columns[k]->column);
  if (shape->named)
    append(&script, ", name = excluded.name");
  return script.text;
}

char *store_schema_select(enum store_table table) {
  const struct store_table_shape *shape = store_table_shape(table);
  const struct state_field *columns[STORE_COLUMNS_MAX];
  uint32_t count = store_table_columns(table, columns);
  struct script script = new_script();
  append(&script, "SELECT id%s", shape->named ? ", name" : "");
  for (uint32_t k = 0; k < count; k++)
    append(&script, ", %s", columns[k]->column);
  append(&script, " FROM %s ORDER BY id", shape->name);
  return script.text;
}

int64_t store_schema_size(void) {
  /* other_object and caution: versions without them must refuse the database */
  enum { ADDED_TABLES = 2 };
  int64_t size = (int64_t)ADDED_TABLES + EVENT_KIND_COUNT + PROPERTY_COUNT + LOG_ID_COUNT +
                 NOTIFICATION_COUNT + TYPE_COUNT + SCHEMA_COUNT + SWITCH_NUMBERS + TIMING_COUNT +
                 LEVEL_COUNT + item_count();
  const struct state_field *columns[STORE_COLUMNS_MAX];
  for (unsigned i = 0; i < STORE_TABLE_COUNT; i++)
    size += store_table_columns((enum store_table)i, columns);
  return size;
}
