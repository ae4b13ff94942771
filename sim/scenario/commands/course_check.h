#ifndef SIM_SCENARIO_COMMANDS_COURSE_CHECK_H
#define SIM_SCENARIO_COMMANDS_COURSE_CHECK_H
/* Checks on the history rather than the final state, such as "check never vm SQL01 VmState Off".
 * A check observes the world from a lab's task on, or else from the start, and reports at the end.
 */
#include "model/machines/guest_boot.h"
#include "sim/scenario/commands/check_reading.h"
#include "sim/scenario/commands/course.h"
#include "sim/scenario/commands/deed_check.h"
#include "sim/scenario/commands/past_names.h"

/* A sight has a fixed size, so that undo can copy it. */
enum { WATCHED_NAME_ROOM = 64, CHECK_CONDITIONS_MAX = 6 };

struct watched_guest {
  uint32_t index, uses; /* `uses` is only for a VM that a pattern selected */
  bool down;
  bool has_run;     /* without a task, downtime counts only from then on */
  bool boot_counts; /* see guest_counts_as_up() */
  bool is_awaited;  /* without a task: it is wanted, and down */
  bool stays_down;  /* for as long as outage_forecast() has looked */
  struct guest_standing standing;
  uint64_t total;
  uint64_t rest;                /* how long it must still be down, counted from `since` */
  char name[WATCHED_NAME_ROOM]; /* of that VM, for the message */
};

/* When a property of one object, or of those that a pattern selected at the task, takes a value. */
struct value_sight {
  struct property_reading reading;
  bool is_pattern, begun;
  bool from_start;     /* there is no task, so objects appear while the check watches */
  bool is_forbidden;   /* by `never` */
  bool had_at_first;   /* an object has had the value for a while since it appeared */
  bool took_when_new;  /* an object has changed to the value in the line that created it */
  bool skips_creation; /* such a change does not count */
  const struct new_objects *created;
  struct followed_name named;
  size_t count;
  struct watched_value {
    uint32_t index, uses;
    bool has, took; /* it has the value now; it has changed to it */
    bool existed;   /* at an earlier step */
    bool began_so;  /* it has had the value since it appeared */
    uint64_t since; /* the latest change to the value */
  } object[WATCHED_GUESTS_MAX];
  size_t taken;               /* how many have changed to it */
  uint64_t at;                /* when the first one did */
  char shown[NAME_BYTES_MAX]; /* with a pattern, the object for the message */
};

/* What `ever` and `never` look for, and what `after` and `before` name. */
struct event_sight {
  bool is_deed;
  struct value_sight value;
  struct deed_sight deed;
};

enum check_order { IN_ANY_ORDER, ONLY_AFTER, ONLY_BEFORE };

/* Whether all of a check's `while` and `unless` apply. */
enum conditions_state { CONDITIONS_NEVER_MET, CONDITIONS_MET_EARLIER, CONDITIONS_MET };

/* What a check looks for, and what it has seen; each kind uses its own part. */
struct course_sight {
  size_t kind;
  const char *sentence;     /* the author's, or NULL */
  bool rounds_times;        /* for a trainee; a scenario expects exact ones */
  uint64_t limit;           /* for, held, downtime and within: a duration */
  struct event_sight event; /* ever, never, for and held */
  enum check_order order;   /* ever, never and held: `after` or `before`, and its event */
  struct event_sight other;
  const struct cluster *present; /* for the conditions; see past_names.h */
  size_t condition_count;        /* ever, never and held */
  struct check_condition {
    bool is_unless;
    struct property_reading reading;
  } conditions[CHECK_CONDITIONS_MAX];
  struct {
    enum conditions_state now;    /* after the last step */
    enum conditions_state before; /* before the command, request or timer that caused that step */
    uint64_t object;              /* of the last step's line; see struct line_place */
  } met;                          /* the conditions */
  struct new_objects created;     /* only without a task, where no sight is copied */
  struct {                        /* held; and without a task `never` with clauses, for a note */
    bool is_counting, is_passed;
    uint64_t since;
  } test;
  struct { /* downtime */
    const char *name;
    struct followed_name named;
    bool is_pattern, begun, from_start;
    uint64_t since;
    size_t count;
    struct watched_guest guest[WATCHED_GUESTS_MAX];
  } guests;
  struct { /* commands */
    const char *forbidden;
    char found[200];
  } command;
};

/* Whether a check command is a history check. */
bool is_course_check(const struct words *words);

/* Parses the check; reports an error and returns false if it is invalid. `words` must outlive
 * `sight`. */
bool course_check_begin(struct scenario *scenario, const struct words *words,
                        struct course_sight *sight);

/* The check's callbacks. Those that it does not need are NULL. */
struct course_watch course_check_watch(struct course_sight *sight);

/* Prints a message if the check failed, as command_check() does.  Returns whether it holds. */
bool course_check_end(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                      struct text *output);

/* The time at which a `check for` or `held` will be met if its property keeps the value. UINT64_MAX
 * if the property has another value, and for other checks. */
uint64_t course_check_due(const struct course_sight *sight);

/* Parses, replays and reports a check, for a scenario or session with a transcript. */
bool course_check(struct scenario *scenario, const struct words *words);

#endif
