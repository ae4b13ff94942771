#ifndef SIM_ENGINE_ENGINE_H
#define SIM_ENGINE_ENGINE_H
/* The simulated world: virtual time, timers, links, transfers, faults, and the one loop that feeds
 * the model.
 *
 * Time is in microseconds from the start of the simulation; nothing here reads a clock.  The order
 * of what happens is (time, sequence).  An instant is one event from outside or from the queue and
 * all its follow-ups; observers see whole instants only. */
#include "model/reports/event_log.h"
#include "model/reports/notification.h"
#include "sim/engine/configuration_copies.h"
#include "sim/engine/event_queue.h"
#include "sim/engine/guest_uptime.h"
#include "sim/engine/kept_cautions.h"
#include "sim/engine/link_sharing.h"
#include "sim/engine/transfer.h"
#include "sim/engine/unmet_faults.h"
#include "sim/engine/world_data.h"

enum timing {
#define TIMING(id, name, microseconds) TIMING_##id,
#include "sim/engine/timing.def"
#undef TIMING
  TIMING_COUNT
};

enum { OBSERVERS_MAX = 4, ENGINE_FOLLOW_UPS = 256, ENGINE_FAULT_CHAINS = 256 };

/* A fault that waits: for a time, or for a machine to enter a phase. */
struct fault {
  bool waiting; /* for a phase; once it has a time it is a timer */
  uint32_t vm;
  enum vm_migration_phase phase;
  uint64_t delay; /* from entering the phase */
  struct event event;
  struct world_recurrence again;
  uint64_t drawn;  /* random times so far */
  uint64_t stream; /* they come from; 0: the fault's place, as in databases that have none */
  /* For unmet_faults.h; a database has neither. */
  uint32_t number;
  bool awaits_first;      /* it recurs, and has not happened yet */
  uint32_t next_in_chain; /* see fault_chains.h; a database does not have it */
};

/* A fault that has just happened, and what was in place before (fault_overlap.h). */
struct fault_onset {
  struct event event;
  uint64_t earlier_amount; /* 0: none, or such a fault has no amount */
  bool is_new;             /* it has changed something */
};

/* See skipped_retries.h.  Only trials skip retries, so a database has none of this. */
struct retry_skipping {
  bool is_on, has_parked;
  uint64_t after;
};

/* How many lines of the event log, and notifications, are kept: the oldest are overwritten. */
enum { ENGINE_LOG_MAX = 4096, ENGINE_NOTIFICATIONS_MAX = 4096 };

struct record {
  uint64_t number, at;
  bool legal; /* false: refused, effects.status says why */
  bool follow_up;
  uint32_t view; /* it is entered while observers hear of the record */
  const struct event *event;
  const struct effects *effects;
};

struct observer {
  void *context;
  void (*on_record)(void *context, const struct record *record);
  void (*on_instant)(void *context); /* may be NULL */
};

/* What each side of a cluster has of its own (sim/engine/view_blocks.h). */
struct view {
  struct cluster *cluster;
  struct event_queue queue;
  bool sweeps; /* within an instant: it needs EVENT_SWEEP_RESERVATIONS */
};

/* Each has a host, but for one that is being made. */
enum { VIEWS_MAX = NODES_MAX + 1 };

struct engine {
  struct cluster *cluster; /* of the view that is entered, like the queue */
  uint64_t now, sequence, records, instants;
  uint64_t digest; /* of every record so far */
  struct event_queue queue;
  struct link_sharing sharing;
  struct transfer *transfers; /* one a virtual machine */
  struct touch_list touched_transfers, touched_timers;
  struct touch_list touched_objects[OBJECT_KIND_COUNT]; /* within this instant */
  uint32_t touched_kinds;                               /* of these, a bit each */
  struct guest_memory *guests;                          /* one a virtual machine */
  struct guest_uptime *uptimes;                         /* one a virtual machine */
  struct world_log_line *log;                           /* ring of ENGINE_LOG_MAX */
  struct world_notice *notices;                         /* ring of ENGINE_NOTIFICATIONS_MAX */
  uint64_t notified;                                    /* notifications so far */
  struct touch_list touched_notices;
  uint64_t logged; /* lines so far */
  struct touch_list touched_log;
  struct world_provider *providers; /* one a resource */
  uint64_t *moved_at;               /* when each group had another owner last; 0: never */
  uint64_t *bandwidth;              /* bytes/s of each network */
  uint32_t *idle_cores;             /* processor cores of each host that can compress memory */
  uint64_t *booted_at;              /* when each host was last turned on */
  uint64_t shut_down;               /* bit per host that is off after an orderly shutdown */
  uint64_t timings[TIMING_COUNT];
  uint64_t sender_limit;     /* bytes/s one live migration takes at the most; 0: no limit */
  uint32_t round_cap;        /* 0: the functional level's */
  bool over_smb, compresses; /* enum world_performance; neither: TCP/IP */
  uint64_t fate;             /* the seed of random times and of noise; 0: the cluster's */
  uint32_t fault_count;
  struct observer observers[OBSERVERS_MAX];
  uint32_t observer_count;
  bool unreported;          /* keeps no event log and no notifications */
  struct event *follow_ups; /* ring of ENGINE_FOLLOW_UPS */
  uint32_t follow_up_head, follow_up_tail;
  uint32_t view, view_count; /* the one that is entered, and how many there are */
  uint32_t standpoint;       /* see engine_look_from() */
  uint32_t epochs;           /* forced starts so far */
  bool unsettled;            /* within an instant: it needs sides_settle() */
  bool starved;              /* a view begins or ends later than it should, for want of memory */
  bool rewritten;            /* views were added, removed or exchanged: store them whole */
  bool owner_changed;        /* a group has moved since sim/requests last looked; not state */
  bool vm_moved;             /* the same for a VM and its host */
  /* Differences from Windows that sim/requests has yet to record; not state. */
  bool restarted_while_paused, lost_maintenance;
  uint32_t lacked_multichannel;  /* migrations that SMB Multichannel would speed up; not state */
  const struct event *request;   /* that engine_apply() carries out; NULL at other times */
  const struct record *reported; /* that observers are hearing of; NULL at other times */
  /* How often hosts were validated, and the last validation of each.  Only labs ask for them, so
   * they are not part of the digest or the database. */
  uint64_t validations, validated_by[NODES_MAX];
  struct retry_skipping skipping;
  struct configuration_copies copies;
  struct kept_cautions cautions;
  struct view views[VIEWS_MAX];
  struct unmet_faults unmet;
  struct fault *faults;                       /* cluster_fault_limit() of them */
  uint32_t fault_chains[ENGINE_FAULT_CHAINS]; /* their first links */
};

/* Everything the simulation needs, in one go; NULL when memory is short. */
struct engine *engine_create(const struct cluster_settings *settings);
void engine_destroy(struct engine *engine);

/* Makes `to` what `from` is, clock and timers included; both were made with the same limits.
 * Observers stay those of `to`, and hear nothing of it.  False when memory is short, which takes
 * several views, copies of the configuration or cautions; `to` is then as it was. */
bool engine_copy(struct engine *to, const struct engine *from);

/* The same, with cluster_copy_without_texts() for view 0. */
bool engine_copy_without_texts(struct engine *to, const struct engine *from);

void engine_observe(struct engine *engine, const struct observer *observer);
void engine_forget_observer(struct engine *engine, const void *context);

/* From now on there is no event log and there are no notifications, for trials that nobody reads:
 * a sixth of a migration's work.  engine_copy() to this engine changes nothing about it. */
void engine_leave_unreported(struct engine *engine);

/* An event from outside, now, with all its follow-ups.  False where the model refused it; effects
 * are those of the event itself. */
bool engine_apply(struct engine *engine, const struct event *event, struct effects *effects);

/* From now on `cluster` is the view of this host, whichever that is at the time, and requests go
 * there.  CLUSTER_NONE: view 0, which is the side with quorum where there is one. */
void engine_look_from(struct engine *engine, uint32_t node);

/* Of the whole state, with every view and every copy of the configuration. */
uint64_t engine_state_digest(const struct engine *engine);

/* The time of the next timer; false when nothing is queued. */
bool engine_next_time(const struct engine *engine, uint64_t *at);

/* Runs the next timer; there must be one.  Moves the clock to it. */
void engine_run_next(struct engine *engine);

/* Moves the clock forward to a time before which nothing is queued. */
void engine_advance_clock(struct engine *engine, uint64_t to);

/* Microseconds of the restart or failover period that are left; of one that does not run, all. */
uint64_t engine_restart_period_left(const struct engine *engine, uint32_t resource);
uint64_t engine_failover_period_left(const struct engine *engine, uint32_t group);

/* Percent for MigrationProgress at this moment. */
uint32_t engine_migration_progress(const struct engine *engine, uint32_t vm);

/* The speed of a network's links in bits a second, as people name it; 94 % of it carries memory
 * (937-973 Mbit/s seen on 1 GbE). */
void engine_set_bandwidth(struct engine *engine, uint32_t network, uint64_t bits_per_second);

/* The seed of what is random from now on. */
uint64_t engine_fate(const struct engine *engine);

/* How migrations send memory from now on, those under way too. */
void engine_set_performance(struct engine *engine, enum world_performance performance);

/* Queues an event for a time, or for when a machine enters a phase.  False when too many are
 * queued already. */
bool engine_queue_fault_at(struct engine *engine, uint64_t at, const struct event *event);

/* How many more faults can be queued. */
uint32_t engine_room_for_faults(const struct engine *engine);

/* `again` must have a delay or a mean.  Without a delay, the first one comes at a random time. */
bool engine_queue_fault_again(struct engine *engine, const struct event *event,
                              const struct world_recurrence *again);

/* The same for a fault that the caller has just applied. */
bool engine_queue_begun_fault(struct engine *engine, const struct fault_onset *onset,
                              const struct world_recurrence *again);

/* What ends a fault: the host returns, the interface is up.  False where nothing does. */
bool engine_repair_of(const struct event *fault, struct event *repair);

/* Whether two events for one object are the same fault, and not a fault and its repair. */
bool engine_is_same_fault(const struct event *a, const struct event *b);

/* For the loop: a machine has entered a phase. */
void engine_wake_faults(struct engine *engine, const struct change *change);

/* For the loop: a fault, or its repair, has just come.  Returns whether the fault prolongs an
 * earlier one. */
bool engine_fault_again(struct engine *engine, uint32_t fault, const struct fault_onset *onset);

/* Arms the next occurrence, if there is one, of a fault that ends at that time. */
void engine_fault_has_ended(struct engine *engine, uint32_t fault, uint64_t at);

/* A host or Cluster service cannot return before the cluster has missed it.  If `event` is such a
 * return, this queues it again for a little later, and returns true. */
bool engine_postpone_return(struct engine *engine, uint32_t fault, const struct event *event);

/* No fault that recurs comes again; what is broken is still repaired when its time comes. */
void engine_end_recurrence(struct engine *engine);

bool engine_queue_fault_in_phase(struct engine *engine, uint32_t vm, enum vm_migration_phase phase,
                                 uint64_t delay, const struct event *event);

/* Times that properties of the cluster or of a resource set, in microseconds. */
#define TIME_NEVER UINT64_MAX
uint64_t engine_resiliency_period(const struct engine *engine);
uint64_t engine_hang_timeout(const struct engine *engine);
uint64_t engine_quarantine_duration(const struct engine *engine); /* or TIME_NEVER */
uint64_t engine_heartbeat_interval(const struct engine *engine);
uint64_t engine_shutdown_timeout(const struct engine *engine);
uint64_t engine_is_alive_interval(const struct engine *engine, uint32_t resource);
uint64_t engine_looks_alive_interval(const struct engine *engine, uint32_t resource);

/* The line with this number; it must be one of the last ENGINE_LOG_MAX. */
const struct world_log_line *engine_log_line(const struct engine *engine, uint64_t number);

/* The notification with this number; it must be one of the last ENGINE_NOTIFICATIONS_MAX. */
const struct world_notice *engine_notice(const struct engine *engine, uint64_t number);

const char *timing_name(enum timing timing);
uint64_t timing_default(enum timing timing);

/* Checks every invariant of the whole state and of the engine; a violation is a bug. */
void engine_check(struct engine *engine);

/* --- for the engine's own files and the store --- */

/* An event in the view that is entered, with all its follow-ups; the instant goes on. */
bool engine_happen(struct engine *engine, const struct event *event, struct effects *effects);

/* Numbers of the timers: one per machine and family, two per node, one per fault, two per resource,
 * four per group, one per group set. */
uint32_t engine_migration_timer(uint32_t vm);
uint32_t engine_guest_timer(const struct engine *engine, uint32_t vm);
uint32_t engine_watch_timer(const struct engine *engine, uint32_t node);
uint32_t engine_fault_timer(const struct engine *engine, uint32_t fault);
uint32_t engine_fault_of_timer(const struct engine *engine, uint32_t timer); /* or CLUSTER_NONE */
uint32_t engine_resource_timer(const struct engine *engine, uint32_t resource);
uint32_t engine_restart_period_timer(const struct engine *engine, uint32_t resource);
uint32_t engine_failover_period_timer(const struct engine *engine, uint32_t group);
uint32_t engine_failback_timer(const struct engine *engine, uint32_t group);
uint32_t engine_providers_timer(const struct engine *engine, uint32_t group);
uint32_t engine_group_set_timer(const struct engine *engine, uint32_t set);
uint32_t engine_preferred_timer(const struct engine *engine);
uint32_t engine_balance_timer(const struct engine *engine);
uint32_t engine_shutdown_timer(const struct engine *engine, uint32_t node);
uint32_t engine_links_timer(const struct engine *engine);
uint32_t engine_updating_timer(const struct engine *engine);
uint32_t engine_pool_timer(const struct engine *engine);
uint32_t engine_volume_timer(const struct engine *engine, uint32_t group); /* of its only disk */
uint32_t engine_exits_timer(const struct engine *engine, uint32_t node);
uint32_t engine_timer_count(const struct cluster_limits *limits);
void engine_arm(struct engine *engine, uint32_t timer, uint64_t at, enum event_kind kind,
                uint32_t subject);

/* An outgoing link, followed by an incoming one, for the end of a disk copy that is not a host. */
uint32_t engine_unlimited_link(const struct engine *engine);

#endif
