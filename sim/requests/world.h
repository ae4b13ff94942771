#ifndef SIM_REQUESTS_WORLD_H
#define SIM_REQUESTS_WORLD_H
/* A simulated world as its owner sees it: hosts, networks and virtual machines are laid out here,
 * time is moved here, faults come from here.  What an administrator asks of the cluster goes
 * through sim/requests/requests.h.
 *
 * Functions that can refuse return a Win32 status, 0 for success.  Times are microseconds of
 * virtual time, sizes are bytes. */
#include "model/resources/disk.h"
#include "sim/engine/world_data.h"

struct world;

/* Ten thousand years in microseconds: nobody may let time pass beyond it. */
#define WORLD_TIME_MAX (UINT64_C(10000) * 366 * 24 * 3600 * 1000000)

enum { WORLD_CURVE_POINTS_MAX = 32, WORLD_ROUNDS_MAX = 257 };

struct world_settings {
  enum functional_level level;
  uint64_t seed;
  struct cluster_limits limits;
};

/* NULL when memory is short. */
struct world *world_create(const struct world_settings *settings);
void world_destroy(struct world *world);

/* The state, for reading; valid until the world is destroyed, changed by whatever changes it. */
const struct cluster *world_cluster(const struct world *world);
uint64_t world_now(const struct world *world);

/* "there are at most 64 hosts": when the last request was refused with this status because of a
 * limit.  False for every other reason. */
bool world_limit_reached(const struct world *world, uint32_t status, char *text, size_t room);

/* Digest of everything that has happened and of the state it led to. */
uint64_t world_digest(const struct world *world);

/* Every invariant of the whole state; a violation stops the program. */
void world_check(struct world *world);

/* --- sides: there are several after a node was forced to start (model/views/view.h) --- */

/* From now on world_cluster() is what this host's side believes, and requests go there.
 * CLUSTER_NONE, as at first: view 0, the side with quorum.  A watcher sees the side that the record
 * is of. */
void world_look_from(struct world *world, uint32_t node);
uint32_t world_standpoint(const struct world *world);

/* These hold until something happens. */
uint32_t world_view_count(const struct world *world);
const struct cluster *world_view(const struct world *world, uint32_t view);
const struct cluster *world_view_of_host(const struct world *world, uint32_t node);
const struct cluster *world_view_of_machine(const struct world *world, uint32_t vm);

/* The running side that a host would join; NULL where it reaches none. */
const struct cluster *world_view_reached_by(const struct world *world, uint32_t node);

/* Whether the clients of a node, or with CLUSTER_NONE those of the cluster's name, are told. */
bool world_notice_reaches(const struct world_notice *notice, uint32_t node);

/* --- layout --- */

struct world_host {
  const char *name;
  uint64_t memory;
  uint32_t migration_slots; /* 0: the functional level's default */
};

struct world_network {
  const char *name;
  uint64_t bandwidth; /* bits a second, one host's link, each direction */
  uint32_t metric;    /* 0: automatic */
  bool excluded;      /* MigrationExcludeNetworks */
};

struct world_vm {
  const char *name;
  uint32_t node;
  uint64_t memory;
  bool running;
  uint64_t used;        /* bytes that are not zero; 0: all */
  uint64_t working_set; /* 0: no limit below `used` */
  int64_t noise;        /* deviation of the lognormal factor, Q32.32 */
  uint32_t point_count; /* dirty curve: bytes dirtied in a window, ascending */
  struct {
    uint64_t window, bytes;
  } points[WORLD_CURVE_POINTS_MAX];
};

uint32_t world_define_host(struct world *world, const struct world_host *host);
uint32_t world_define_network(struct world *world, const struct world_network *network);
uint32_t world_define_vm(struct world *world, const struct world_vm *vm);
uint32_t world_rename_vm(struct world *world, uint32_t vm, const char *name);
/* A guest that used all of its memory goes on doing so; another uses what it did, where that fits.
 */
uint32_t world_set_vm_memory(struct world *world, uint32_t vm, uint64_t bytes);
/* What the disk leaves open is filled in (disk_complete()).  5010 where another one has its number,
 * its identity or a letter. */
uint32_t world_define_disk(struct world *world, const struct disk *disk);
/* type: enum fault_domain_type, no node. */
uint32_t world_define_fault_domain(struct world *world, const char *name, uint32_t type);
uint32_t world_set_switch(struct world *world, enum model_switch which, unsigned value);

/* Processor cores of a host that have time to compress memory; 87 above 4096. */
uint32_t world_set_idle_cores(struct world *world, uint32_t host, uint32_t cores);

/* A duration by name ("setup"); 87 where there is none of this name. */
uint32_t world_set_timing(struct world *world, const char *name, uint64_t microseconds);

/* The duration of this name; 0 where there is none. */
uint64_t world_timing(const struct world *world, const char *name);

/* The same, and what all guests dirty of their memory, in percent of what they are: for
 * comparisons. */
void world_scale_timing(struct world *world, const char *name, unsigned percent);
void world_scale_dirty_memory(struct world *world, unsigned percent);

/* Bytes a second one migration sends at the most while the guest runs; 0: no limit. */
void world_set_sender_limit(struct world *world, uint64_t bytes_per_second);

/* Memory passes before the guest is stopped; 0: the functional level's number.  87 above 255. */
uint32_t world_set_round_cap(struct world *world, uint32_t rounds);

/* How live migrations send memory; 87 for compression before 2012 R2, which has none. */
uint32_t world_set_performance(struct world *world, enum world_performance performance);
enum world_performance world_performance(const struct world *world);

/* The same for programs that know only two ways: SMB, or TCP/IP. */
void world_migrate_over_smb(struct world *world, bool over_smb);

uint32_t world_set_bandwidth(struct world *world, uint32_t network, uint64_t bits_per_second);

/* Another seed for what is random from now on, as long as names and identifiers stay; 0: the
 * world's own again. */
void world_set_fate(struct world *world, uint64_t seed);

/* --- what happens --- */

/* Something a host, a guest or a fault does, now. */
uint32_t world_happens(struct world *world, const struct event *event);

/* The same for a fault without a repair.  That of an earlier random fault does not end it. */
uint32_t world_happens_for_good(struct world *world, const struct event *event);

/* The same later: at a time from now, or when a machine enters a phase (and `delay` has passed). */
uint32_t world_happens_after(struct world *world, uint64_t delay, const struct event *event);

uint32_t world_happens_in_phase(struct world *world, uint32_t vm, enum vm_migration_phase phase,
                                uint64_t delay, const struct event *event);

/* The same again and again, or once and repaired. */
uint32_t world_happens_again(struct world *world, const struct event *event,
                             const struct world_recurrence *again);

/* How many more can be queued. */
uint32_t world_room_for_faults(const struct world *world);

/* What ends a fault: the host returns, the interface is up.  False where nothing does. */
bool world_repair_of(const struct event *fault, struct event *repair);

/* No fault comes again; what is broken is still repaired when its time comes. */
void world_end_recurrence(struct world *world);

/* How long the simulated DLL of a resource takes for Online and Offline (0: what `timing` says),
 * and how often Online fails before it succeeds.  87 for a resource of a virtual machine, which has
 * none. */
uint32_t world_set_provider(struct world *world, uint32_t resource,
                            const struct world_provider *provider);

/* --- time --- */

enum world_run {
  WORLD_MET,     /* the condition holds */
  WORLD_TIME_UP, /* the deadline was reached first */
  WORLD_STOPPED, /* somebody asked a paced world to stop */
  WORLD_REFUSED, /* the database refuses: the next world_commit() says why */
};

typedef bool world_condition(const struct world *world, void *context);

/* Lets time pass until the condition holds (it may hold at once; NULL never does), at the latest
 * until `deadline`.  A paced world takes its time. */
enum world_run world_run(struct world *world, uint64_t deadline, world_condition *condition,
                         void *context);

/* Plays time at `speed_percent` of the wall clock from now on (100: real time, 1000: ten times as
 * fast).  Ctrl-C stops world_run(); with `hurry` it ends the waiting instead, so that the rest of
 * that run takes no time.  8 when memory is short. */
uint32_t world_pace(struct world *world, uint64_t speed_percent, bool hurry);

/* Whether an interruption ended the waiting of the last world_run(). */
bool world_hurried(const struct world *world);

/* Lets the time pass that has passed on the wall clock; false where that is none, as in a world
 * without a pace. */
bool world_keep_up(struct world *world);

/* Whether the process was asked to end (SIGTERM, SIGHUP); only a paced world notices. */
bool world_terminated(const struct world *world);

/* Time passes at once from now on, whatever the pace; or at the pace again, from this moment. */
void world_at_once(struct world *world, bool at_once);

/* Makes this world what `from` is, clock and timers included; both have the same limits.  The
 * database follows with the next commit, in one piece.  Watchers hear nothing of it.  False when
 * memory is short, and nothing has changed. */
bool world_restore(struct world *world, const struct world *from);

/* Another world in memory that is what this one is now; NULL when memory is short. */
struct world *world_copy(const struct world *world);

/* From now on a world without a database has no event log and no notifications. */
void world_leave_unreported(struct world *world);

/* --- watching --- */

struct record; /* sim/engine/engine.h */

struct world_watcher {
  void *context;
  void (*on_record)(void *context, const struct record *record); /* every step */
  void (*on_time)(void *context); /* now and then while a paced world waits; may be NULL */
};

/* Calls back from now on; at most three watchers. */
void world_watch(struct world *world, const struct world_watcher *watcher);

enum migration_outcome {
  MIGRATION_OUTCOME_NONE, /* there was no attempt */
  MIGRATION_OUTCOME_RUNNING,
  MIGRATION_OUTCOME_SUCCEEDED,
  MIGRATION_OUTCOME_CANCELED,
  MIGRATION_OUTCOME_FAILED,
  MIGRATION_OUTCOME_LOST /* failed, but no node remembers that */
};

/* A migration attempt as far as it has come. */
struct migration_report {
  uint32_t attempt; /* 0: there was none */
  uint32_t source, destination, network;
  enum vm_migration_phase phase;
  uint32_t progress, failure_reason;
  uint64_t requested_at, stopped_at, resumed_at, ended_at; /* 0: not so far */
  uint64_t rate;                                           /* bytes/s now */
  uint64_t bytes;                                          /* sent so far */
  uint32_t round_count; /* rounds begun; the last may be the one with the guest stopped */
  struct {
    uint64_t started_at, ended_at; /* ended_at 0: not yet */
    uint64_t bytes;
    bool guest_stopped;
  } rounds[WORLD_ROUNDS_MAX];
  enum migration_outcome outcome;
};

void world_report_migration(const struct world *world, uint32_t vm,
                            struct migration_report *report);

/* How long a machine has run since it was turned on or restored, without its pauses; 0 for one that
 * does not run. */
uint64_t world_uptime(const struct world *world, uint32_t vm);

/* The event log of the cluster's nodes: lines `begin` to `end` - 1 are there, the oldest first. */
void world_log_range(const struct world *world, uint64_t *begin, uint64_t *end);
struct world_log_line world_log_line(const struct world *world, uint64_t number);

/* Notifications: those from `begin` to `end` - 1 are there, the oldest first. */
void world_notice_range(const struct world *world, uint64_t *begin, uint64_t *end);
struct world_notice world_notice(const struct world *world, uint64_t number);

/* Nothing is queued: nothing will happen until somebody does something. */
bool world_is_idle(const struct world *world);

/* --- the database --- */

/* Keeps the world in a database from now on; see sim/store/store.h for what is refused.  `error`
 * receives a sentence.  A world that was loaded keeps its database. */
bool world_save_in(struct world *world, const char *path, bool replace, bool durable, char *error,
                   size_t room);

/* NULL, or why no database can have this name. */
const char *world_name_problem(const char *path);

/* Whether a database holds something to go on with: there is a file, and it is not empty. */
bool world_is_saved_in(const char *path);

/* Opens a database and goes on where it stopped; NULL with a sentence where that cannot be. */
struct world *world_open(const char *path, bool durable, char *error, size_t room);

/* The world that a database holds, in memory: its owner goes on and hears nothing of it.  NULL with
 * a sentence where that cannot be. */
struct world *world_read(const char *path, char *error, size_t room);

/* Makes everything so far permanent; false with a sentence when the database refuses. */
bool world_commit(struct world *world, char *error, size_t room);

/* Why the database refuses, as a Win32 status; 0 while it does not. */
uint32_t world_refusal(const struct world *world);

/* After a refused commit: makes this world what it was when it was committed last, clock included,
 * and the next commit tries again.  False with a sentence where nothing was committed, or cannot be
 * read: the database goes on refusing.  Watchers hear nothing of it. */
bool world_go_back(struct world *world, char *error, size_t room);

/* Whether the database could be written now; it holds the same afterwards. */
bool world_takes_commits(struct world *world);

/* While time passes, instants are committed as they come, those of 50 ms of wall time together; of
 * so many milliseconds from now on.  0: each by itself; WORLD_ON_COMMIT: by world_commit() alone.
 */
#define WORLD_ON_COMMIT UINT32_MAX
void world_commit_every(struct world *world, uint32_t milliseconds);

/* What happens from now on, until this is taken back, is committed as one, however long it takes:
 * after an interruption none of it has happened. */
void world_keep_together(struct world *world, bool together);

/* Small numbers a client keeps with the world, by name; they are part of the same commits. */
void world_set_bookmark(struct world *world, const char *name, int64_t value);
int64_t world_bookmark(const struct world *world, const char *name);

#endif
