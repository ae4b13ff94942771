#include "sim/planning/whatif/results_database.h"
#include "sim/planning/whatif/guess_answer.h"
#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Durations of trials and outages are microseconds, as in the CSV files; those of measures hours. A
 * digest is a text: it does not fit into SQLite's integers. */
static const char schema[] =
    "CREATE TABLE study(name TEXT PRIMARY KEY, value TEXT) WITHOUT ROWID;"
    "CREATE TABLE assumption(what TEXT, value TEXT, source TEXT);"
    "CREATE TABLE arm(id INTEGER PRIMARY KEY, name TEXT UNIQUE, guess TEXT, times REAL,"
    " of INTEGER REFERENCES arm);"
    "CREATE TABLE trial(arm INTEGER REFERENCES arm, trial INTEGER"
#define OUTCOME(name, meaning) ", " #name
#include "sim/planning/whatif/outcome.def"
    ", PRIMARY KEY(arm, trial)) WITHOUT ROWID;"
    "CREATE TABLE measure(arm INTEGER REFERENCES arm, measure TEXT, more_than INTEGER REFERENCES "
    "arm,"
    " value REAL, low REAL, high REAL);"
    "CREATE TABLE outage(arm INTEGER REFERENCES arm, trial INTEGER, lost_host TEXT, name TEXT,"
    " is_host INTEGER, cause TEXT, since INTEGER, until INTEGER, lasting INTEGER);"
    "CREATE TABLE failed_trial(arm INTEGER REFERENCES arm, trial INTEGER, seed INTEGER,"
    " lost_host TEXT, reason TEXT);";

struct maker {
  const struct findings *findings;
  sqlite3 *db;
  sqlite3_stmt *insert;
  int at; /* parameters that are bound */
  bool ok;
};

static void into(struct maker *maker, const char *sql) {
  (void)sqlite3_finalize(maker->insert);
  maker->insert = NULL;
  maker->at = 0;
  maker->ok =
      maker->ok && sqlite3_prepare_v2(maker->db, sql, -1, &maker->insert, NULL) == SQLITE_OK;
}

static void bind_text(struct maker *maker, const char *value) {
  maker->ok = maker->ok && sqlite3_bind_text(maker->insert, ++maker->at, value, -1,
                                             SQLITE_TRANSIENT) == SQLITE_OK;
}

static void bind_whole(struct maker *maker, uint64_t value) {
  maker->ok = maker->ok &&
              sqlite3_bind_int64(maker->insert, ++maker->at, (sqlite3_int64)value) == SQLITE_OK;
}

static void bind_number(struct maker *maker, double value) {
  maker->ok = maker->ok && sqlite3_bind_double(maker->insert, ++maker->at, value) == SQLITE_OK;
}

static void end_row(struct maker *maker) {
  maker->ok = maker->ok && sqlite3_step(maker->insert) == SQLITE_DONE &&
              sqlite3_reset(maker->insert) == SQLITE_OK &&
              sqlite3_clear_bindings(maker->insert) == SQLITE_OK;
  maker->at = 0;
}

static void insert_study(struct maker *maker, const char *version) {
  const struct study *study = maker->findings->study;
  char digest[24], seed[24], trials[24];
  snprintf(digest, sizeof digest, "%016" PRIx64, study->file.digest);
  snprintf(seed, sizeof seed, "%" PRIu64, maker->findings->seed);
  snprintf(trials, sizeof trials, "%zu", maker->findings->asked.trials);
  const char *const rows[][2] = {{"wsfcsim", version},
                                 {"study", digest},
                                 {"seed", seed},
                                 {"trials", trials},
                                 {"defaults", maker->findings->rules}};
  into(maker, "INSERT INTO study VALUES(?, ?)");
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    bind_text(maker, rows[i][0]);
    bind_text(maker, rows[i][1]);
    end_row(maker);
  }
  into(maker, "INSERT INTO assumption VALUES(?, ?, ?)");
  for (size_t i = 0; i < study->assumption_count; i++) {
    bind_text(maker, study->assumptions[i].what);
    bind_text(maker, study->assumptions[i].value);
    bind_text(maker, study->assumptions[i].source);
    end_row(maker);
  }
}

/* Sensitivity arms are numbered after the study's own. */
static void put_arms(struct maker *maker, const struct study *study, size_t first) {
  into(maker, "INSERT INTO arm VALUES(?, ?, ?, ?, ?)");
  for (size_t i = 0; i < study->arm_count; i++) {
    struct guess guess = study->arms[i].guess;
    bind_whole(maker, first + i);
    bind_text(maker, study->arms[i].name);
    if (guess.kind != GUESS_NONE) {
      bind_text(maker, guess_name(guess.kind));
      bind_number(maker, guess.percent / 100.0);
      bind_whole(maker, i % maker->findings->study->arm_count);
    }
    end_row(maker);
  }
}

static void put_outcome(struct maker *maker, const char *column, uint64_t value) {
  char digest[24];
  if (strcmp(column, "digest") == 0) {
    snprintf(digest, sizeof digest, "%" PRIu64, value);
    bind_text(maker, digest);
  } else if (value == OUTCOME_UNKNOWN) {
    maker->at++;
  } else {
    bind_whole(maker, value);
  }
}

static void put_trials(struct maker *maker, const struct study_result *result, size_t first) {
  into(maker, "INSERT INTO trial VALUES(?, ?"
#define OUTCOME(name, meaning) ", ?"
#include "sim/planning/whatif/outcome.def"
              ")");
  for (size_t arm = 0; arm < result->study->arm_count; arm++)
    for (size_t trial = 0; maker->ok && trial < result->trials; trial++) {
      const struct outcome *outcome = study_outcome(result, arm, trial);
      if (!study_trial_completed(result, arm, trial))
        continue;
      bind_whole(maker, first + arm);
      bind_whole(maker, trial);
#define OUTCOME(name, meaning) put_outcome(maker, #name, outcome->name);
#include "sim/planning/whatif/outcome.def"
      end_row(maker);
    }
}

static void put_measure(struct maker *maker, size_t arm, enum measure measure, bool difference) {
  const struct study_result *result = &maker->findings->asked;
  struct estimate estimate = {0};
  maker->ok = maker->ok && (difference ? measure_difference((struct measured_arm){result, arm},
                                                            (struct measured_arm){result, 0},
                                                            result->trials, measure, &estimate)
                                       : measure_arm(result, arm, measure, &estimate));
  if (estimate.samples == 0)
    return;
  bind_whole(maker, arm);
  bind_text(maker, measure_word(measure));
  if (difference)
    bind_whole(maker, 0);
  else
    maker->at++;
  bind_number(maker, estimate.value);
  if (estimate.sure) {
    bind_number(maker, estimate.low);
    bind_number(maker, estimate.high);
  }
  end_row(maker);
}

static void put_measures(struct maker *maker) {
  into(maker, "INSERT INTO measure VALUES(?, ?, ?, ?, ?, ?)");
  for (size_t arm = 0; arm < maker->findings->study->arm_count; arm++)
    for (int i = 0; i < MEASURE_COUNT; i++) {
      put_measure(maker, arm, (enum measure)i, false);
      if (arm > 0)
        put_measure(maker, arm, (enum measure)i, true);
    }
}

static void insert_outages(struct maker *maker, const struct outage_list *list) {
  into(maker, "INSERT INTO outage VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?)");
  for (size_t i = 0; i < list->count; i++) {
    const struct listed_outage *row = &list->rows[i];
    bind_whole(maker, row->arm);
    bind_whole(maker, row->trial);
    if (row->lost != NULL)
      bind_text(maker, row->lost);
    else
      maker->at++;
    bind_text(maker, row->name);
    bind_whole(maker, row->outage.of_host);
    bind_text(maker, outage_cause_word(row->outage.cause));
    bind_whole(maker, row->outage.since);
    bind_whole(maker, row->outage.until);
    bind_whole(maker, row->outage.lasting);
    end_row(maker);
  }
}

static void insert_failures(struct maker *maker, const struct failed_trials *list, size_t first) {
  into(maker, "INSERT INTO failed_trial VALUES(?, ?, ?, nullif(?, ''), ?)");
  for (size_t i = 0; i < list->count; i++) {
    const struct failed_trial *row = &list->rows[i];
    bind_whole(maker, first + row->arm);
    bind_whole(maker, row->trial);
    bind_whole(maker, maker->findings->seed + row->trial);
    bind_text(maker, row->lost_host);
    bind_text(maker, row->reason);
    end_row(maker);
  }
}

static void insert_all(struct maker *maker, const char *version) {
  const struct findings *findings = maker->findings;
  size_t arms = findings->study->arm_count;
  maker->ok = sqlite3_exec(maker->db, "BEGIN", NULL, NULL, NULL) == SQLITE_OK &&
              sqlite3_exec(maker->db, schema, NULL, NULL, NULL) == SQLITE_OK;
  insert_study(maker, version);
  put_arms(maker, findings->study, 0);
  put_arms(maker, &findings->guesses, arms);
  put_trials(maker, &findings->asked, 0);
  put_trials(maker, &findings->guessed, arms);
  insert_failures(maker, &findings->asked.failures, 0);
  insert_failures(maker, &findings->guessed.failures, arms);
  if (findings->asked.trials > 0)
    put_measures(maker);
  insert_outages(maker, &findings->asked.losses);
  insert_outages(maker, &findings->asked.outages);
  (void)sqlite3_finalize(maker->insert);
  maker->ok = maker->ok && sqlite3_exec(maker->db, "COMMIT", NULL, NULL, NULL) == SQLITE_OK;
}

unsigned char *results_database_make(const struct findings *findings, const char *version,
                                     size_t *size, char *error, size_t room) {
  struct maker maker = {.findings = findings};
  sqlite3_int64 length = 0;
  unsigned char *image = NULL, *bytes = NULL;
  if (sqlite3_open(":memory:", &maker.db) == SQLITE_OK)
    insert_all(&maker, version);
  if (maker.ok)
    image = sqlite3_serialize(maker.db, "main", &length, 0);
  if (image != NULL && (bytes = malloc((size_t)length)) != NULL)
    memcpy(bytes, image, (size_t)length);
  if (bytes == NULL)
    snprintf(error, room, "%s", maker.ok ? "out of memory" : sqlite3_errmsg(maker.db));
  *size = (size_t)length;
  sqlite3_free(image);
  (void)sqlite3_close(maker.db);
  return bytes;
}
