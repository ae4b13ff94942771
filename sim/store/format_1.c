/* Verifies a format 1 database. Its checksum covers the columns, timings and switches of
 * format_1.def, in that order. */
#include "model/state/digest.h"
#include "sim/store/store_format.h"
#include <stdio.h>
#include <string.h>

/* Identifies the events, properties and columns of format 1. */
static const int64_t fingerprint_of_format_1 = INT64_C(-9120485448015858564);

static const struct {
  const char *name;
  bool named;
  const char *columns;
} tables[] = {
#define TABLE(name, named, columns) {#name, named, columns},
#define SETTING(name)
#include "sim/store/format_1.def"
#undef TABLE
#undef SETTING
};

static const char *const settings[] = {
#define TABLE(name, named, columns)
#define SETTING(name) name,
#include "sim/store/format_1.def"
#undef TABLE
#undef SETTING
};

enum { PARTS_MAX = 32 }; /* points of a dirty curve, rounds of a migration */

struct sum {
  sqlite3 *db;
  sqlite3_stmt *point, *value, *round;
  bool failed;
};

static sqlite3_stmt *prepared(struct sum *sum, const char *sql) {
  sqlite3_stmt *statement = NULL;
  if (sqlite3_prepare_v2(sum->db, sql, -1, &statement, NULL) != SQLITE_OK)
    sum->failed = true;
  return statement;
}

/* The numbers of a row that is found by two keys; one that is not there counts as zeros. */
static uint64_t add_numbers(uint64_t hash, sqlite3_stmt *statement, int64_t first, int64_t second) {
  (void)sqlite3_bind_int64(statement, 1, first);
  (void)sqlite3_bind_int64(statement, 2, second);
  bool there = sqlite3_step(statement) == SQLITE_ROW;
  for (int i = 0; i < sqlite3_column_count(statement); i++)
    hash = digest_number(hash, there ? (uint64_t)sqlite3_column_int64(statement, i) : 0);
  (void)sqlite3_reset(statement);
  return hash;
}

static uint64_t add_bytes(uint64_t hash, sqlite3_stmt *statement, int64_t property) {
  (void)sqlite3_bind_int64(statement, 1, property);
  if (sqlite3_step(statement) == SQLITE_ROW) {
    const unsigned char *bytes = sqlite3_column_blob(statement, 0);
    for (int i = 0; i < sqlite3_column_bytes(statement, 0); i++)
      hash = digest_number(hash, bytes[i]);
  }
  (void)sqlite3_reset(statement);
  return hash;
}

/* Adds the row's dependent rows from other tables to the hash. */
static uint64_t add_parts(struct sum *sum, uint64_t hash, const char *table, sqlite3_stmt *row) {
  int64_t key = sqlite3_column_int64(row, 0), parts = 0;
  int columns = sqlite3_column_count(row);
  for (int i = 0; i < columns; i++) {
    const char *name = sqlite3_column_name(row, i);
    if (name != NULL && (strcmp(name, "curve_points") == 0 || strcmp(name, "rounds") == 0))
      parts = sqlite3_column_int64(row, i);
  }
  if (parts < 0 || parts > PARTS_MAX)
    sum->failed = true;
  if (sum->failed)
    return hash;
  if (strcmp(table, "property") == 0)
    return add_bytes(hash, sum->value, key);
  if (strcmp(table, "vm") == 0)
    for (int64_t i = 0; i < parts; i++)
      hash = add_numbers(hash, sum->point, key, i);
  if (strcmp(table, "migration") == 0)
    for (int64_t i = 0; i <= parts; i++) /* the last one is what was sent with the guest stopped */
      hash = add_numbers(hash, sum->round, key, i);
  return hash;
}

static uint64_t hash_row(struct sum *sum, size_t table, sqlite3_stmt *row) {
  uint64_t key = (uint64_t)sqlite3_column_int64(row, 0);
  int first = tables[table].named ? 2 : 1, columns = sqlite3_column_count(row);
  bool is_attempt = strcmp(tables[table].name, "migration") == 0;
  uint64_t hash = digest_number(digest_number(DIGEST_START, table), is_attempt ? key >> 32 : key);
  for (int i = first; i < columns; i++)
    hash = digest_number(hash, (uint64_t)sqlite3_column_int64(row, i));
  const char *name = tables[table].named ? (const char *)sqlite3_column_text(row, 1) : NULL;
  if (name != NULL && (table > 0 || name[0] != '\0')) /* hosts without a cluster: "" */
    hash = digest_text(hash, name);
  return add_parts(sum, hash, tables[table].name, row);
}

static uint64_t sum_of_table(struct sum *sum, size_t table) {
  char sql[1200];
  bool attempts = strcmp(tables[table].name, "migration") == 0;
  uint64_t total = 0;
  int length = snprintf(
      sql, sizeof sql, "SELECT id%s, %s FROM %s%s", tables[table].named ? ", name" : "",
      tables[table].columns, tables[table].name, /* of a VM's attempts the last one counts */
      attempts ? " WHERE id IN (SELECT max(id) FROM migration GROUP BY id >> 32)" : "");
  assert(length > 0 && (size_t)length < sizeof sql);
  (void)length;
  sqlite3_stmt *row = prepared(sum, sql);
  int result = SQLITE_DONE;
  while (row != NULL && (result = sqlite3_step(row)) == SQLITE_ROW)
    total += hash_row(sum, table, row);
  sum->failed = sum->failed || result != SQLITE_DONE;
  (void)sqlite3_finalize(row);
  return total;
}

static uint64_t sum_of_settings(struct sum *sum) {
  uint64_t hash = DIGEST_START;
  for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++) {
    int64_t value = 0;
    sum->failed = !store_setting(sum->db, settings[i], &value) || sum->failed;
    hash = digest_number(hash, (uint64_t)value);
  }
  sqlite3_stmt *bookmark =
      prepared(sum, "SELECT substr(name, 10), value FROM setting WHERE name LIKE 'bookmark.%'");
  while (bookmark != NULL && sqlite3_step(bookmark) == SQLITE_ROW)
    hash += digest_number(digest_text(DIGEST_START, (const char *)sqlite3_column_text(bookmark, 0)),
                          (uint64_t)sqlite3_column_int64(bookmark, 1));
  (void)sqlite3_finalize(bookmark);
  return hash;
}

const char *store_format_1_check(sqlite3 *db) {
  int64_t fingerprint = 0, checksum = 0;
  if (!store_setting(db, "fingerprint", &fingerprint) || fingerprint != fingerprint_of_format_1)
    return "the database was written by an unreleased version of wsfcsim that is older than format "
           "1";
  struct sum sum = {.db = db};
  sum.point = prepared(&sum, "SELECT window, bytes FROM dirty_point WHERE vm = ?1 AND point = ?2");
  sum.value = prepared(&sum, "SELECT value FROM property_value WHERE property = ?1");
  sum.round = prepared(&sum, "SELECT started_at, ended_at, bytes FROM migration_round"
                             " WHERE migration = ?1 AND round = ?2");
  uint64_t total = 0;
  for (size_t table = 0; table < sizeof tables / sizeof tables[0] && !sum.failed; table++)
    total += sum_of_table(&sum, table);
  total += sum_of_settings(&sum);
  (void)sqlite3_finalize(sum.point);
  (void)sqlite3_finalize(sum.value);
  (void)sqlite3_finalize(sum.round);
  if (sum.failed || !store_setting(db, "checksum", &checksum) || (uint64_t)checksum != total)
    return "the content was changed by another program (checksum)";
  return NULL;
}
