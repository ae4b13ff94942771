#ifndef SIM_STORE_STORE_STATE_H
#define SIM_STORE_STORE_STATE_H
/* What an open store is made of; for the files of sim/store only. */
#include "sim/store/store.h"
#include "sim/store/store_rows.h"
#include <sqlite3.h>

struct bookmark {
  char name[32];
  int64_t value;
};

enum { STORE_VOTE_SETTINGS = 4, STORE_HOLDS_MAX = 5 };

/* The fields of a table's first `count` rows as of the last commit (store_changes.c). */
struct store_shadow {
  uint8_t *bytes;
  uint32_t count;
};

/* The number of rows that a commit compares on average: those of about 200 VMs. */
enum { STORE_ROWS_PER_COMMIT = 1024 };

/* NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): there is one for each database */
struct store {
  char *path; /* as it was given */
  struct engine *engine;
  sqlite3 *db;
  sqlite3 *owner, *owner_as_given; /* locked files beside the database, as long as it is open */
  sqlite3 *lock_holder;            /* locks the database itself if `db` could not; else NULL */
  int holds[STORE_HOLDS_MAX];      /* the descriptors of store_hold() */
  size_t hold_count;
  struct store *next_holder;
  bool has_log; /* WAL */
  sqlite3_stmt *upsert[STORE_TABLE_COUNT], *forget_timer, *set, *point, *round, *forget_rounds,
      *event, *value, *other_object, *other_timer, *forget_other_timer;
  struct touch_list touched[STORE_TABLE_COUNT]; /* rows to write */
  uint64_t *row_hash[STORE_TABLE_COUNT];        /* of each row as written; 0: not there */
  uint64_t column_key[STORE_TABLE_COUNT][STORE_COLUMNS_MAX]; /* what a column is in hashes */
  uint64_t settings_hash, checksum;                          /* the sum of all of them */
  uint64_t kept_checksum;                                    /* the one in the database */
  int64_t kept_votes[STORE_VOTE_SETTINGS];                   /* as the database has them */
  uint64_t views_hash, copies_hash;                          /* of what store_sides.c has written */
  uint32_t copies_written;                                   /* the highest number */
  uint64_t cautions_hash; /* the digest of the engine's cautions that have been written */
  size_t cautions_size;   /* and their size */
  /* Like row_hash, for the rows of other_object and other_timer. */
  uint64_t *other_hash[VIEWS_MAX][STORE_TABLE_COUNT];
  bool other_hashes_known;  /* false: the other views have to be written whole */
  uint64_t loaded_progress; /* the engine's progress when they were read; 0: they were not */
  struct store_shadow shadows[VIEWS_MAX][STORE_TABLE_COUNT];
  uint32_t rows_per_commit;   /* added to the credit by every commit */
  uint32_t comparison_credit; /* all rows are compared when this reaches their number */
  bool beyond_roles;          /* an uncommitted instant may have changed any object */
  struct bookmark bookmarks[STORE_BOOKMARKS_MAX];
  uint32_t bookmark_count;
  uint64_t event_rows;
  bool open_transaction, failed, between_commands;
  bool holds_state;             /* something was committed, now or before */
  bool restores;                /* the open transaction goes back: only store_commit() ends it */
  bool replaces;                /* the open transaction takes another cluster out */
  int64_t opened;               /* the transaction, in milliseconds of the wall clock */
  int64_t share_ms;             /* instants share one for so long */
  char error[STORE_ERROR_ROOM]; /* why it failed; */
  uint32_t refusal;             /* the same as a Win32 status */
  int changes_before;           /* sqlite3_total_changes() when the transaction was opened */
  struct {
    uint32_t status; /* not 0: `db` is a copy in memory, because the file refused its conversion */
    char error[STORE_ERROR_ROOM];
  } unrenewed;
};

/* How long another connection is waited for. */
enum { STORE_BUSY_MS = 2000 };

/* What is at a path; nothing at all is empty, too.  Unreadable: locked, or the disk is full. */
enum store_content { STORE_EMPTY, STORE_OURS, STORE_FOREIGN, STORE_UNREADABLE };
enum store_content store_look(const char *path);
enum store_content store_content_of(sqlite3 *db);

/* Whether the last error is one of the system, which says nothing about what the file holds. */
bool store_was_refused(sqlite3 *db);

/* The connection with everything set up, the locks taken, and the store's memory. */
struct store *store_connect(const char *path, bool create, bool durable, uint32_t *refusal,
                            char *error, size_t room);

/* What every connection of ours needs, whatever it is to. */
void store_set_up_connection(sqlite3 *db);

/* SQLite keeps the last commits beside the name that was used.  Whether a file has another one in
 * its folder, a hard link, with commits that are not in the file yet. */
bool store_find_other_log(const char *file, char *other, size_t room);

/* Locks the names of the database against programs that lock those, and against a new file in its
 * place; and the file itself.  False with a sentence when another process owns it. */
bool store_lock_names(struct store *store, char *error, size_t room);
bool store_lock_file(struct store *store, char *error, size_t room);

/* How long a killed owner may take to lose its locks, and how often they are tried meanwhile. */
enum { STORE_OWNER_WAIT_MS = 500, STORE_LOOK_MS = 20 };

/* Adds a lock that lasts even if the program opens and closes the file itself.  Returns false if
 * somebody else has it.  A reader's locks keep others from removing the WAL and resetting its
 * index.  Release those before the connection is closed, and the rest afterwards. */
enum store_hold { HOLD_AS_OWNER, HOLD_AS_READER, HOLD_SHM_AS_READER };
bool store_hold(struct store *store, const char *path, enum store_hold hold);
void store_release_reader_holds(struct store *store);
void store_release_holds(struct store *store);

/* Whether the file and its log are still where they were; and what is done when not: the file
 * itself gets everything that was committed. */
bool store_is_in_place(const struct store *store);
void store_save_moved(struct store *store);

/* Closes the connection, then gives the locks back. */
void store_close_file(struct store *store);

/* The memory a store needs once it knows its engine. */
bool store_attach(struct store *store, struct engine *engine);

/* From now on the store hears of every step. */
void store_watch(struct store *store);

bool store_prepare(struct store *store);

/* Opens the transaction that the next commit ends, if none is open. */
void store_begin(struct store *store);

/* The rows that exist now are written by the next commit. */
void store_touch_all(struct store *store);

/* Adds the rows that have changed in any view to `touched`. */
void store_find_changes(struct store *store);

/* Makes the next store_find_changes() treat all objects as new. */
void store_forget_shadows(struct store *store);

/* Writes a row of view 0 now, unless the database has it already. */
void store_write_row(struct store *store, enum store_table table, uint32_t id);

/* Nothing is known of any row, and none is to be written. */
void store_forget_rows(struct store *store);

/* One named number of the database, at once. */
void store_write_setting(struct store *store, const char *name, int64_t value);

/* The votes follow from the state by rules that SQL does not have: they are written down for the
 * views, where they differ from those that were read or written last.  No checksum covers them. */
void store_write_votes(struct store *store);
void store_read_votes(struct store *store);

/* Views beside the first, and copies of the configuration.  Reading gives NULL or what is wrong;
 * the views are to be checked like the first one. */
void store_write_sides(struct store *store);
const char *store_read_sides(struct store *store);

/* The next commit writes all of them, even if the run has not advanced. */
void store_touch_sides(struct store *store);

/* Cautions are only appended, unless the engine is restored.  Then store_take_out_cautions()
 * deletes them if they differ.  Loading returns NULL or an error message. */
void store_write_cautions(struct store *store);
void store_take_out_cautions(struct store *store);
const char *store_load_cautions(struct store *store);

/* Runs a statement that gives no rows, unless the store has failed. */
void store_run(struct store *store, sqlite3_stmt *statement);

/* Nothing more is written, for this reason. */
void store_refuse(struct store *store, uint32_t status, const char *why);

/* Remembers the first thing that went wrong; `what` was not done. */
void store_fail(struct store *store, const char *what);

/* Hash of a row as it would be written now, with what belongs to it.  What is initial or the
 * default does not count: so a checksum still holds when columns, durations and switches have been
 * added. */
uint64_t store_hash_row(struct store *store, enum store_table table, uint32_t id);
uint64_t store_hash_settings(const struct store *store);

/* Returns false if format_2.def does not list the timing. */
bool store_unsummed_timing(enum timing timing, uint64_t *microseconds);

/* What a timing or a switch adds to the checksum. */
uint64_t store_hash_timing(enum timing timing, uint64_t microseconds);
uint64_t store_hash_switch(const char *name, uint64_t value);

/* Binds what people read of a stored value, beside its bytes, to parameter 3: the texts of a list
 * are joined by commas; NULL where only its owner can read it. */
void store_bind_shown(sqlite3_stmt *statement, const struct stored_property *stored);

/* Calls back for every small number kept by name, with where it lives. */
void store_each_setting(struct store *store,
                        void (*visit)(struct store *store, const char *name, int64_t value));

#endif
