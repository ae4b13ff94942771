#ifndef SIM_TESTING_SERVER_SERVER_H
#define SIM_TESTING_SERVER_SERVER_H
/* One cluster that many clients share, with one clock and a journal (docs/testing/serve.md).  This
 * layer knows no sockets and is given the wall time.  Call it from one thread; a process has at
 * most one server, as it has one simulated ClusAPI. */
#include "sim/testing/protocol/remote_answer.h"

struct cluster_limits;
struct dashboard_query;
struct gap_record;
struct lab_attempt;
struct server;
struct server_client;
struct server_dll_options;
struct server_wait;
struct world;

/* Speeds are multiples of the wall clock. */
struct server_clock {
  uint64_t speed;      /* 0: time stands unless it jumps */
  uint64_t busy_speed; /* 0, or the speed while a wait drives or the cluster reacts to a client */
  bool jumps;          /* from event to event, while a client waits for its own work */
};

#define SERVER_CLOCK_NAMES                                                                         \
  "slept, virtual, real, paused, watch, or 2x to 100000x with or without watch:"
bool server_clock_parse(const char *name, struct server_clock *clock);

/* Except in a lab, a server keeps about this much of what its clients did. */
enum { SERVER_KEPT_ENTRIES = 100000, SERVER_KEPT_BYTES = 40 << 20 };

struct journal_line {
  uint64_t number;
  const char *json;      /* one object, without a line end */
  bool replaces_cluster; /* a load, restore or reset */
  bool is_of_lab;
};

struct scenario_file;

struct server_options {
  const char *scenario; /* its text; not used if the database holds a cluster */
  const char *lab;      /* the scenario's name if it is to stop at its task, else NULL */
  /* Optional: that scenario, and its path.  A database with the cluster of another one is refused.
   */
  const struct scenario_file *file;
  const char *file_path;
  const struct world *world;    /* if not NULL, the server begins with a copy of it instead */
  const char *database;         /* NULL: in memory */
  bool leaves_database_at_load; /* the database then keeps the cluster that it has */
  bool reads_database;          /* only takes the cluster from it, for a replay */
  const struct cluster_limits *limits; /* NULL: those of Windows */
  struct server_clock clock;
  bool records_dashboard; /* for server_state_json() */
  bool explains;          /* tells the story of all clients on stderr */
  uint64_t first_lease;   /* random, so that no handle of an earlier server is taken for valid */
  void *context;
  uint64_t (*wall_time)(void *context); /* in microseconds; NULL in a replay */
  /* Optional.  Returns false if the entry could not be kept, which stops the server. */
  bool (*journal)(void *context, const struct journal_line *line);
  /* Optional, for `wsfcsim remote`: the folder for the files of all hosts, or NULL on failure. */
  const char *(*host_folder)(void *context);
  void (*empty_host_folder)(void *context); /* after a reset or a load */
  const struct server_dll_options *dlls;    /* or NULL; see server_dlls.h */
  /* Optional, for `wsfcsim rehearse`.  `watch` is called once, and may add a watcher.  `hear` is
   * told of each request before it runs; `line` is "" unless it is one.  If `answer` returns true
   * for a line, that does not run, and has this output.  The clock does not jump beyond the time
   * that `jump_limit` returns. */
  void (*watch)(void *context, struct world *world);
  void (*hear)(void *context, uint64_t client, const char *line);
  bool (*answer)(void *context, uint64_t client, const char *line, struct text *output);
  uint64_t (*jump_limit)(void *context);
  /* Optional, for the journal of another version: is told of each invalid line.  With it, such a
   * line does not end a scenario. */
  void (*on_invalid_line)(void *context, const char *line, const char *error);
};

/* Returns NULL on failure.  `answer` has the error, or warnings as its output; free it. */
struct server *server_open(const struct server_options *options, struct remote_answer *answer);

/* Ends all waits, commits, and writes the last entry of the journal. */
void server_finish(struct server *server);

/* Every client must be closed before. */
void server_close(struct server *server);

/* NULL, or why the server cannot go on: the database or the journal could not be written. */
const char *server_failure(const struct server *server);

/* Lets time pass, for at most about 10 ms of work.  Call it after requests, and again after the
 * returned number of microseconds; UINT64_MAX means that only a request brings new work. */
uint64_t server_run(struct server *server);

/* Lets simulated time pass now, with any clock. */
void server_advance(struct server *server, uint64_t duration);

/* From now on the clock jumps only while at least so many requests wait.  With more than one,
 * calls take no time either. */
void server_require_waits(struct server *server, size_t count);

/* Changes between the clock `virtual` and one for a program that may sleep or count in real time.
 * That is `slept`, with two differences for waits on a port.  If the program has other threads, the
 * wait never drives.  If it has none, and no time-out, the wait drives up to the `jump_limit`.
 * `speed` is that of the program's clock, or 0 for `virtual`. */
void server_keep_real_time(struct server *server, uint64_t speed);

/* Whether a program is in the second kind of wait. */
bool server_has_endless_wait(const struct server *server);

bool server_has_wait(const struct server *server);

enum server_client_state { SERVER_CLIENT_GONE, SERVER_CLIENT_WORKS, SERVER_CLIENT_WAITS };

/* `number` is the one that `hear` has been given. */
enum server_client_state server_client_state(const struct server *server, uint64_t number);

/* As seen from the side that has quorum. */
const struct world *server_world(struct server *server);

/* Changes whenever the cluster is replaced or a change is undone. */
uint64_t server_generation(const struct server *server);

/* The number of the first notification since then. */
uint64_t server_first_own_notice(const struct server *server);

/* The gaps that all clients have met.  Loading, restoring and undoing leave them as they are. */
const struct gap_record *server_gaps(const struct server *server);

bool server_is_rehearsal(const struct server *server);

/* Whether the cluster is that of a lab. */
bool server_has_lab(const struct server *server);

/* NULL if no lab is running.  It is ready to be graded until the next call of the server. */
struct lab_attempt *server_lab(struct server *server);

/* Appends the members of the Frame of clients/web/source/connection.ts to an open object. */
void server_state_json(struct server *server, const struct dashboard_query *query,
                       struct text *json);

/* Connections with the same id are one client.  Returns NULL if memory runs out. */
struct server_client *server_client_open(struct server *server,
                                         const uint8_t id[REMOTE_CLIENT_ID_SIZE]);

/* Closing a client's last connection closes its handles. */
void server_client_close(struct server *server, struct server_client *client);

/* Receives the answer to one request at a time, at once or after a wait.  The callbacks must not
 * call the server. */
struct server_receiver {
  void *context;
  void (*on_answer)(void *context, const struct remote_answer *answer);
  void (*on_call_answer)(void *context, const struct text *frame);
  /* Needed for REQUEST_WATCHED.  The line then makes the clock jump no further, and reports nothing
   * more, until server_wait_on() is called.  Its answer may still come before that. */
  void (*on_progress)(void *context, const char *progress);
  struct server_wait *wait; /* set by the server while the request waits */
  bool reports_gaps; /* set by the server: libclusapi sends the gaps of its lines, with places */
  bool judges_gaps;  /* set by the server: `wsfcsim run` judges the gaps of each of its files */
  /* Set by the server for each request; see dll_hold_answer() */
  struct server_client *client;
  uint64_t records_if_busy;
};

void server_wait_on(struct server *server, struct server_receiver *receiver);

/* Any request but a greeting or a call. */
void server_request(struct server *server, struct server_client *client, enum remote_request kind,
                    uint32_t flags, const char *text, struct server_receiver *receiver);

/* Reads the rest of a REQUEST_CALL.  Returns false, without an answer, if it is malformed. */
bool server_call(struct server *server, struct server_client *client, struct frame_reader *request,
                 struct server_receiver *receiver);

/* Ends the receiver's wait, if it has one, without an answer.  What it started goes on. */
void server_abandon(struct server *server, struct server_receiver *receiver);

#endif
