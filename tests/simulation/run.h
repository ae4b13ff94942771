#ifndef TESTS_SIMULATION_RUN_H
#define TESTS_SIMULATION_RUN_H
/* Runs the lines of one session and records them. A failed check ends the process, as a failed
 * assertion does; isolation.h turns both into a result. */
#include "sim/scenario/language/scenario_state.h"
#include "tests/guarantees/guarantee.h"
#include "tests/guarantees/history.h"

enum { SCRIPT_LINES_MAX = 2048, SCRIPT_LINE_SIZE = 256 };

/* Checks are recorded as comments, so that a script is also a scenario. */
#define REOPEN_MARKER   "# check: reopen the database"
#define LIVENESS_MARKER "# check: liveness"

struct script {
  size_t count;
  char lines[SCRIPT_LINES_MAX][SCRIPT_LINE_SIZE];
  bool invalid[SCRIPT_LINES_MAX]; /* the line would end a scenario with an error */
};

struct run {
  struct scenario_options options;
  struct scenario *scenario;
  struct script *script;
  uint64_t seed, draws;
  uint32_t focus;          /* the group that a template named last */
  unsigned last_number;    /* of <new> in templates */
  uint64_t stored_unknown; /* bit per VM whose VmState was Unknown when its database was opened */
  bool watched;            /* see failure_watch.h */
  uint64_t drains_began[NODES_MAX];
  uint32_t epoch;                        /* of the cluster after the last line */
  void (*on_accepted)(const char *line); /* called for lines that succeed; may be NULL */
  bool accepted;                         /* the last line succeeded */
  bool guaranteed;                       /* see guarantees_apply() */
  bool without_guarantees;               /* the caller wants only the other checks */
  bool conditions_met[GUARANTEE_COUNT];
  struct history history;
};

/* `database` is a file to create, or NULL for a session in memory. */
void run_begin(struct run *run, uint64_t seed, struct script *script, const char *database);
void run_end(struct run *run);

/* Records a line, runs it and checks every invariant. Returns false if the line was invalid or the
 * cluster refused it; neither is a failure of the session. */
bool run_line(struct run *run, const char *line);

/* Returns the session's next random number, from 0 to `count` - 1. */
uint32_t run_random(struct run *run, uint32_t count);

/* Prints a message and ends the process. Its first line identifies the kind of failure, so names of
 * objects belong in the second line. */
_Noreturn void run_fail(const char *format, ...) __attribute__((format(printf, 1, 2)));

void run_remove_database(const char *database);

#endif
