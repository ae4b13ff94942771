#ifndef SIM_STORE_STORE_H
#define SIM_STORE_STORE_H
/* The cluster database: a SQLite file that holds the cluster and everything the run needs to go on.
 *
 * A commit writes changed rows only and always ends at a whole instant, so that a reader (sqlite3,
 * a script, another connection) never sees half of one.  One process owns a database at a time, by
 * a lock the system frees when the process is killed; readers are free, other writers are refused
 * by triggers.  The views v_* are public and documented in docs/database.md; the tables are not. */
#include "sim/engine/engine.h"

struct store;

enum { STORE_FORMAT = 3, STORE_ERROR_ROOM = 512, STORE_BOOKMARKS_MAX = 8 };

/* NULL, or why no database can have this name. */
const char *store_name_problem(const char *path);

/* Makes a database of this engine and keeps it there from now on.  NULL with a sentence, and why as
 * a Win32 status, when the file exists already (unless `replace`, which only replaces a database of
 * ours), is owned by another process or cannot be written.  Nothing is kept before the first
 * commit, and what is replaced is there until then.  `durable`: safe against power loss, not only
 * against a killed process. */
struct store *store_create(struct engine *engine, const char *path, bool replace, bool durable,
                           uint32_t *refusal, char *error, size_t room);

/* Whether a file holds something to go on with: there is one, and it is not empty, as a process
 * that was killed while it made a database leaves it. */
bool store_exists(const char *path);

/* Opens a database and builds the engine it holds, which then belongs to the caller.  NULL with a
 * sentence when the file is missing, not ours, newer, damaged, or owned by another process. */
struct store *store_open(const char *path, bool durable, struct engine **engine, char *error,
                         size_t room);

/* Builds the engine that a database holds as of its last commit, and leaves the database alone: it
 * may have an owner, who goes on.  NULL with a sentence as above. */
struct engine *store_read(const char *path, char *error, size_t room);

/* Adds the lines of a database to `cautions`, without loading or checking its cluster.  On failure,
 * returns false and sets `error`. */
bool store_read_cautions(const char *path, struct kept_cautions *cautions, char *error,
                         size_t room);

/* Writes what changed.  False with a sentence when the database refuses (full, locked, ...); it
 * then still holds the last committed instant, and nothing more is written before store_go_back().
 */
bool store_commit(struct store *store, char *error, size_t room);

/* Why the database refuses, as a Win32 status; 0 while it does not.  NULL is allowed. */
uint32_t store_refusal(const struct store *store);

/* The engine becomes what the database holds, the last committed instant, and writing is tried
 * again. False with a sentence where nothing is held yet, or it cannot be read: it goes on
 * refusing. */
bool store_go_back(struct store *store, char *error, size_t room);

/* Whether something can be written now: a page of the database that stays as it is. */
bool store_takes_commits(struct store *store);

/* After a commit: NULL, or the table with a row that is not as the engine has it.  For tests: a
 * change was made that no record tells of, and nobody called store_mark(). */
const char *store_find_stale(struct store *store, uint32_t *row);

/* While time passes, instants may be committed as they come; while a command runs, they belong
 * together and wait for store_commit().  NULL is allowed. */
void store_let_pass(struct store *store, bool passing);

/* How long instants may share a transaction while time passes, in milliseconds of the wall clock;
 * 0: each is committed by itself, STORE_WAITS: all wait for store_commit().  NULL is allowed. */
enum { STORE_SHARE_MS = 50 }; /* unless it is said */
#define STORE_WAITS INT64_MAX
void store_share(struct store *store, int64_t milliseconds);

/* Before closing: compares the rows of a large cluster that the last commit did not compare, and
 * commits any difference. Does nothing if there is uncommitted work. NULL is allowed. */
void store_complete_last_commit(struct store *store);

/* Releases the database; what was not committed is not kept.  NULL is allowed. */
void store_close(struct store *store);

/* Something changed that no record tells of.  NULL is allowed. */
void store_mark(struct store *store, enum object_kind kind, uint32_t index);

/* The engine became an earlier one (engine_copy()): what is kept follows, the event log and the
 * attempts from then on included, in the transaction that the next commit ends.  NULL is allowed.
 */
void store_restored(struct store *store);

/* Small numbers of a client, part of the same commits.  NULL is allowed: nothing is kept, and every
 * bookmark is 0. */
void store_set_bookmark(struct store *store, const char *name, int64_t value);
int64_t store_bookmark(const struct store *store, const char *name);

#endif
