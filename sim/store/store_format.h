#ifndef SIM_STORE_STORE_FORMAT_H
#define SIM_STORE_STORE_FORMAT_H
/* Checks a database's format and upgrades older formats (docs/database.md, "Formats"). */
#include "sim/store/store_conversion.h"

#define STORE_NOT_RENEWED                                                                          \
  "the database could not be upgraded from its older format and is unchanged"

/* Whether the database is one of ours that this program can open. */
bool store_format_check(struct store *store, char *problem, size_t room);

/* Upgrades an older database in a transaction that stays open until the content has been loaded and
 * converted.  Verifies the checksum of format 1, which the loaded content cannot give. */
bool store_format_renew(struct store *store, struct conversion *conversion, char *problem,
                        size_t room);

/* Writes the schema size and the digest of the views, which the two functions above read. */
void store_format_write(struct store *store);

/* Verifies the checksum of a format 1 database. Returns an error message, or NULL. */
const char *store_format_1_check(sqlite3 *db);

/* Why a database cannot be read, for a result code of SQLite. */
const char *store_problem_text(int result);

/* Runs a query for one number. Returns false if it yields no row. */
bool store_query_number(sqlite3 *db, const char *sql, int64_t *number);
bool store_setting(sqlite3 *db, const char *name, int64_t *value);

#endif
