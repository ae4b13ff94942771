#ifndef SIM_TESTING_SERVER_SERVER_STATE_H
#define SIM_TESTING_SERVER_SERVER_STATE_H
/* The server's data, for the files of sim/testing/server only. */
#include "sim/clusapi/cluster_handles.h"
#include "sim/requests/world_deeds.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/others_turn.h"
#include "sim/scenario/language/gap_record.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/scenario/language/transcript.h"
#include "sim/testing/server/entry_chain.h"
#include "sim/testing/server/server.h"
#include "sim/testing/story/live_story.h"
#include "sim/training/labs/lab_help.h"

#define NEVER UINT64_MAX

struct server_client {
  struct server_client *next;
  uint8_t id[REMOTE_CLIENT_ID_SIZE];
  uint64_t number; /* in the journal, from 1 */
  uint32_t connections, waits;
  struct clusapi_client handles;
  uint64_t lease;
  bool is_user;              /* see server_note_user() */
  uint64_t changed_in;       /* the busy period in which it last changed the cluster */
  uint32_t changer;          /* the thread that did so */
  bool all_threads_drive;    /* see remote_clusapi_drive() */
  uint64_t first_lead;       /* the server's lead when the client came */
  uint64_t held_until;       /* wall time until which the clock does not jump, since it was woken */
  struct transcript script;  /* its lines with REQUEST_SCRIPT, for the checks of labs */
  size_t lines_without_task; /* see scenario_host.h */
};

enum wait_end { WAIT_GOES_ON, WAIT_MET, WAIT_TIMED_OUT, WAIT_CLIENT_GONE, WAIT_CLUSTER_GONE };

/* When a wait makes the clock jump. */
enum wait_drive { DRIVES_ALWAYS, DRIVES_UNLESS_IDLE, DRIVES_AFTER_OWN_CHANGE, DRIVES_NEVER };

/* The first member of a waiting line or call. */
struct server_wait {
  struct server_wait *next;
  struct server_client *client;
  struct server_receiver *receiver; /* NULL in a replay */
  bool is_line;
  bool follows_steps;   /* is_met() is asked after every step, as for a line */
  bool only_waits;      /* `advance` or `await` */
  bool is_job;          /* its client goes on working; see WATCH_JOB */
  bool jumps;           /* with any clock */
  bool blocks_client;   /* a call that waits in the only thread of its client that makes calls */
  const char *progress; /* of a line whose client is called back; else NULL */
  bool is_reported;     /* that client has not replied to the last report yet */
  struct others_turn *turn; /* of an `await` that gives other clients one; else NULL */
  enum wait_drive drive;
  uint32_t thread;   /* of its client; 0 for the one that keeps an event of a port up to date */
  uint64_t deadline; /* simulated time, or NEVER */
  uint64_t wall_deadline; /* counts while the clock stands and the wait does not drive it */
  uint64_t entry;         /* of a line, its number in the journal */
  bool (*is_met)(struct server *server, struct server_wait *wait);
  /* Called after the wait has left the list.  It answers and frees the wait, or parks it again. */
  void (*end)(struct server *server, struct server_wait *wait, enum wait_end end);
};

/* The texts belong to the server, and are valid until its next request. */
struct server_entries {
  struct journal_entry *items;
  size_t count;
};

/* What clients have done since the cluster last returned to a state. */
struct server_history {
  struct entry_chain entries;
  bool has_forgotten; /* the earliest entries are missing */
};

/* What a cluster was built from.  The snapshots that descend from it share it. */
struct server_origin {
  unsigned users;
  struct lab_attempt *attempt; /* NULL unless it is a lab */
  struct scenario_file file;   /* of a lab it is the attempt's; empty for a database */
};

/* A state to return to: the beginning, or one that a client named. */
struct server_snapshot {
  struct server_snapshot *next;
  struct world *world;
  struct server_origin *origin;
  struct lab_history *seen;             /* by the lab's checks */
  const struct server_snapshot *parent; /* NULL if the history starts at a beginning */
  struct server_history history; /* leads here from there; without entries if some are forgotten */
  uint64_t steps;                /* since the origin */
  char name[];
};

struct server {
  struct server_options options;
  struct world *world;
  struct server_snapshot *beginning; /* for `reset` */
  struct server_snapshot *snapshots;
  struct dashboard *dashboard; /* may be NULL */
  struct server_dlls *dlls;    /* NULL unless it runs resource DLLs */
  struct live_story *story;    /* may be NULL */
  bool lab_watches;
  struct help_list help; /* in the labs that were replaced */
  uint64_t generation, first_own_notice, loads;
  bool uncommitted;
  char failure[512];
  struct gap_record gaps;

  struct server_client *clients;
  struct server_client own; /* for loading and replaying */
  uint64_t client_count, next_lease;
  struct shared_cluster shared; /* since the cluster was replaced */
  uint64_t last_user;           /* that client's number */

  /* The clock */
  struct server_clock clock;
  uint64_t anchor_wall, anchor_time; /* from these it follows the wall clock */
  uint64_t speed;                    /* at which it does so now */
  uint64_t lead;     /* how much more simulated time has passed than real time accounts for */
  uint64_t listened; /* real time for which it has followed a busy cluster for a listener */
  uint64_t steps;    /* since the cluster was replaced */
  struct server_wait *waits; /* in their order of arrival */
  uint64_t notices_seen;     /* by the waiting calls */
  uint64_t busy_period;      /* from 1; it ends when the cluster is quiet */
  bool period_has_change;
  bool is_no_test;         /* the cluster has had a line with REQUEST_NO_TEST */
  bool has_acted;          /* a client has changed the cluster since it was replaced */
  uint64_t changes_before; /* world_change_count() at that time */
  uint32_t busy_group;
  size_t required_waits;    /* see server_require_waits() */
  uint64_t real_time_speed; /* see server_keep_real_time() */
  struct {
    bool is_current; /* else the rest must be derived from the waits again */
    bool has_driver;
    bool has_listener; /* see server_wait_listens() */
    bool gives_turn;   /* an `await` holds the clock for other clients */
    uint64_t deadline, wall_deadline, held_until;
  } plan;

  /* The journal */
  uint64_t entry_count;
  const struct server_snapshot *base; /* the state that the cluster last returned to */
  struct server_history history;      /* since then, for `undo` */
  uint64_t command_count;             /* the lines and calls since then that were not undone */
  struct history_span history_limit;
  bool replaying; /* requests come from entries, and make none */
};

/* --- server.c --- */

/* Commits before a client hears of a change.  Returns 0, or the status to answer with. */
uint32_t server_keep(struct server *server);
void server_fail(struct server *server, const char *message);

/* Sends an answer, unless `receiver` is NULL, and frees it. */
void server_answer(struct server *server, struct server_receiver *receiver,
                   struct remote_answer *answer);

/* The flags of an answer that describe the cluster. */
uint32_t server_warnings(struct server *server);

/* Passes a request to the option `hear`. */
void server_tell_owner(const struct server *server, const struct server_client *client,
                       const char *line);

/* Begins a call or a line with these handles, on the side that has quorum. */
void server_enter(struct clusapi_client *handles);
void server_close_handles(struct server *server, struct clusapi_client *handles);

/* --- server_waits.c --- */

void server_park(struct server *server, struct server_wait *wait);
void server_end_wait(struct server *server, struct server_wait *wait, enum wait_end end);
void server_end_all_waits(struct server *server);

/* Ends the waits that are over.  Waiting calls are tried again if there are new notifications, or
 * if `changed`. */
void server_settle(struct server *server, bool changed);

/* Tries the waiting calls of one client again, or with NULL those of all. */
void server_retry_calls(struct server *server, const struct server_client *client);
void server_note_change(struct server *server, const struct server_wait *wait);

/* Call this for each call or line, unless it only closes a handle.  `flags` are the request's. */
void server_note_user(struct server *server, struct server_client *client, uint32_t flags);
void server_note_drive(struct server *server, struct server_client *client, uint32_t flags);
bool server_has_own_change(const struct server *server, const struct server_client *client);
bool server_wait_drives(const struct server *server, const struct server_wait *wait);

/* Whether a wait would drive, if its own thread had made its client's latest change. */
bool server_wait_listens(const struct server *server, const struct server_wait *wait);
void server_report_progress(struct server *server, struct server_wait *wait);
void server_hold_clock(struct server *server, struct server_client *client);

/* --- server_clock.c --- */

uint64_t server_wall_time(const struct server *server);

/* The clock follows the wall clock from here on. */
void server_anchor_clock(struct server *server);
void server_follow_wall_clock(struct server *server);

/* Answers REQUEST_CLOCK_LEAD.  `time` is the lead since the client came.  `digest` identifies that
 * client and this server, so that a program can tell when the count has begun again. */
void server_tell_lead(struct server *server, const struct server_client *client,
                      struct server_receiver *receiver);
void server_step(struct server *server);
bool server_time_passes(struct server *server);
void server_let_pass(struct server *server, uint64_t duration);

/* Runs to the time and step of an entry.  Returns false if the cluster does not get there. */
bool server_run_to(struct server *server, uint64_t time, uint64_t steps);

/* The same for an entry of another version, whose steps may be other ones or come at other times.
 * Runs to the entry's time, and further while what its client waited for is not finished.  Sets the
 * entry's time and steps to the position reached.  Returns false if that takes far too many steps.
 */
bool server_run_near(struct server *server, struct journal_entry *entry);

/* --- server_calls.c, server_lines.c --- */

bool server_replay_call(struct server *server, const struct journal_entry *entry);

/* `entry` is the line's number in a replay, else 0. */
void server_line(struct server *server, struct server_client *client, uint32_t flags,
                 const char *text, uint64_t entry, struct server_receiver *receiver);

/* --- server_snapshots.c --- */

/* Runs a scenario, or the setup of the lab of this name, in a world of its own.  Returns NULL and
 * sets the answer's error on failure. */
struct server_snapshot *server_build(struct server *server, const char *scenario, const char *lab,
                                     struct remote_answer *answer);

/* These return NULL if memory runs out.  The first takes over the world, also then. */
struct server_snapshot *server_snapshot_of(struct world *world);
struct server_snapshot *server_snapshot_now(struct server *server, const char *name);
void server_snapshot_free(struct server_snapshot *snapshot);

/* The snapshot that the cluster last returned to, or NULL if that state is the beginning. */
const struct server_snapshot *server_restored(const struct server *server);

/* The commands that built the cluster are the first `count` of the file. */
const struct scenario_file *server_origin_file(const struct server_origin *origin, size_t *count);

/* Nobody is served while a scenario loads or is saved, so its waits end after so much work. */
enum { SERVER_BUSY_SECONDS_MAX = 60 };

struct server_patience {
  const struct server *server;
  uint64_t wall_deadline;
  bool exhausted;
  world_condition *condition;
  void *context;
  struct scenario_host host; /* for the scenario's options */
};

void server_patience_begin(struct server_patience *patience, const struct server *server);

/* --- server_cluster.c --- */

/* Makes the beginning, which the world already equals, the state that everything counts from. */
void server_begin(struct server *server);

/* ENTRY_LOAD, _SNAPSHOT, _RESTORE, _RESET or _UNDO, with its text and lab. */
void server_change_cluster(struct server *server, const struct server_client *client,
                           const struct journal_entry *request, struct remote_answer *answer);

/* --- server_hosts.c --- */

void server_find_host(struct server *server, const char *name, struct remote_answer *answer);
void server_list_hosts(struct server *server, struct remote_answer *answer);
void server_await_host_stop(struct server *server, struct server_client *client,
                            const char *request, struct server_receiver *receiver);

/* --- server_faults.c --- */

/* Call this before a snapshot replaces the cluster, or with NULL before the server ends.  Its
 * faults that have not happened become entries of `gaps`, which fail the server's command. */
void server_record_unmet_faults(struct server *server, const struct server_snapshot *next);

/* --- server_labs.c --- */

/* NULL if no lab is running. */
struct lab_attempt *server_attempt(const struct server *server);

/* Points the checks of the beginning's lab at the server's world. */
void server_begin_lab(struct server *server);

/* Call this before the lab is replaced, so that its help counts if it is started again. */
void server_leave_lab(struct server *server);
void server_lab_hear(struct server *server, const char *line);
void server_lab_standing(struct server *server, struct text *output);

/* Answers a lab's own words, and lines that it does not permit.  Returns false for other lines. */
bool server_lab_answers(struct server *server, uint32_t flags, const char *line,
                        struct remote_answer *answer);

/* --- saved_work.c, shared_submission.c --- */

void server_save(struct server *server, struct remote_answer *answer);
void server_submit(struct server *server, const char *trainee, struct remote_answer *answer);

/* --- server_journal.c --- */

/* Adds an entry at the present position.  Returns its number, or 0 in a replay. */
uint64_t server_record(struct server *server, const struct server_client *client,
                       struct journal_entry entry);

/* Returns NULL if the entry is not in the history. */
const struct journal_entry *server_find_entry(const struct server *server, uint64_t number);
void server_note_end_of_line(struct server *server, uint64_t entry);

/* Whether the server still knows all that leads from the origin to the present. */
bool server_knows_work(const struct server *server);

/* Fills an empty list with that, and ends it with an ENTRY_UNDONE.  Returns false if memory runs
 * out.  Free the items in either case. */
bool server_work(const struct server *server, struct server_entries *work);

/* Does again what an entry says.  Returns false and sets the answer's error on failure. */
bool server_apply(struct server *server, const struct journal_entry *entry,
                  struct remote_answer *answer);

#endif
