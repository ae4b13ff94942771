#ifndef SIM_SCENARIO_COMMANDS_COURSE_CHECK_H
#define SIM_SCENARIO_COMMANDS_COURSE_CHECK_H
/* Checks on the history rather than the final state, such as "check never vm SQL01 VmState Off".
 * A check observes the world from a lab's task on, or else from the start, and reports at the end.
 */
#include "model/machines/guest_boot.h"
#include "sim/scenario/commands/check_condition.h"
#include "sim/scenario/commands/course.h"
#include "sim/scenario/commands/deed_check.h"
#include "sim/scenario/commands/past_names.h"
#include "sim/scenario/commands/value_sight.h"

enum { WATCHED_NAME_ROOM = 64, CHECK_CONDITIONS_MAX = 6 };

struct watched_guest {
  uint32_t index, uses; /* `uses` is only for a VM that a pattern selected */
  bool is_selected, down;
  bool has_run;     /* without a task, downtime counts only from then on */
  bool boot_counts; /* see guest_counts_as_up() */
  bool is_awaited;  /* without a task: it is wanted, and down */
  bool stays_down;  /* for as long as outage_forecast() has looked */
  struct guest_standing standing;
  uint64_t total, since;        /* its downtime until the last look at it, and that time */
  uint64_t rest;                /* how long it must still be down, counted from `since` */
  char name[WATCHED_NAME_ROOM]; /* of that VM, for the message */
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

/* What a check looks for, and what it has seen; each kind uses its own part.  Undo copies it
 * together with its arrays. */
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
  struct check_condition conditions[CHECK_CONDITIONS_MAX];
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
    bool are_current; /* the last step has looked at each of them */
    uint64_t since;   /* the last step */
    struct touch_watch watch;
    struct watched_guest *guest; /* with a pattern, a VM's index is its place; else one */
    uint32_t end;                /* of those in use */
  } guests;
  struct { /* commands */
    const char *forbidden;
    char found[200];
  } command;
};

/* Whether a check command is a history check. */
bool is_course_check(const struct words *words);

/* Whether one of the file's `count` commands from `first` on is such a check. */
bool course_check_is_among(const struct scenario_file *file, size_t first, size_t count);

/* Parses the check; reports an error and returns false if it is invalid. `words` must outlive
 * `sight`. */
bool course_check_begin(struct scenario *scenario, const struct words *words,
                        struct course_sight *sight);

/* Gives the sight its arrays.  Call this between course_check_begin() and the first step. */
void course_check_lay_out(struct course_sight *sight, struct sight_memory *memory);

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
