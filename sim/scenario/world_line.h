#ifndef SIM_SCENARIO_WORLD_LINE_H
#define SIM_SCENARIO_WORLD_LINE_H
/* Runs one scenario command on a world that programs also change through ClusAPI. Such a world has
 * no transcript, so only an invalid command is taken back. */
#include "sim/scenario/language/typed_answer.h"
#include <stdint.h>

struct world;
struct world_companion;

struct world_line {
  bool ok;
  bool refused;          /* the command was valid but the cluster rejected it; see `output` */
  bool failed;           /* it is a `check` or `await` that does not hold; see `output` */
  bool is_unproved;      /* as in struct scenario; a server does not send it */
  uint32_t error_status; /* as in struct scenario */
  struct text output;    /* what the command printed */
  struct typed_answer typed;
  char error[512]; /* the message if `ok` is false */
  size_t column;   /* of the line, from 1; 0: the line as a whole */
};

/* Whether the line was valid, the cluster did what it asked for, and what it asserts holds. */
bool world_line_succeeded(const struct world_line *answer);

/* For the line of a test: makes an assertion fail if it proves nothing. */
void world_line_require_proof(struct world_line *answer);

/* Gives the world the history that world_line_run() needs, which takes one copy of it.  Checks such
 * as `never` count from now on.  `companion` may be NULL.  Returns false if memory runs out. */
bool world_line_begin_history(struct world *world, const struct world_companion *companion);

/* Call this after other changes of the world, so that its history stays short. */
void world_line_mark(struct world *world);

/* An invalid command changes nothing.  Begins a history if there is none.  The caller commits. */
void world_line_run(struct world *world, const char *line, struct world_line *answer);

struct scenario_course;
struct scenario_host;

/* For lines that only try something out: waits take no real time, and files are dropped. */
extern const struct scenario_host world_line_trial_host;

/* Like world_line_run().  If the host marks the world during a wait, only what the command does
 * after that is taken back. */
void world_line_run_with(struct world *world, const char *line, const struct scenario_host *host,
                         struct world_line *answer);

/* Which waits call a client back.  The PowerShell modules have these numbers too. */
enum line_watch {
  WATCH_CHANGES,    /* those of a line that changes the cluster; they follow a real clock */
  WATCH_EVERY_WAIT, /* also that of `advance`, and without a server that of `await` */
  WATCH_EVERY_JUMP, /* the same waits; without a server they make any clock jump */
  /* The line is a job's.  It lets no time pass, and calls back again at once until others have. */
  WATCH_JOB,
};

/* A client that is called back while its line waits.  It returns false to abandon the wait. */
struct line_watcher {
  bool (*goes_on)(void *context, const char *progress);
  void *context;
  enum line_watch watch;
};

#define LINE_ABANDONED "the wait was abandoned; what the command has begun goes on"

/* For a server: runs a line and takes nothing back.  `course` may be NULL. */
void world_line_run_hosted(struct world *world, const char *line, const struct scenario_host *host,
                           const struct scenario_course *course, struct world_line *answer);

struct scenario;

/* Runs a line that only reads, between two lines of a scenario, whose gaps it adds to.  It is
 * refused while the scenario has no world. */
void world_line_read(struct scenario *scenario, const char *line, struct world_line *answer);

/* Writes the members of the JSON object that sim/testing/library/wsfcsim.h describes.  `status` is
 * for an answer that is not ok. */
void world_line_json(const struct world_line *answer, uint64_t time, uint32_t status,
                     struct text *json);

void world_line_free(struct world_line *answer);

#endif
