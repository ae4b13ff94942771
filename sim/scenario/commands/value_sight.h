#ifndef SIM_SCENARIO_COMMANDS_VALUE_SIGHT_H
#define SIM_SCENARIO_COMMANDS_VALUE_SIGHT_H
/* Watches when a property takes a value: that of one object, or of each that a pattern selects. */
#include "sim/requests/touched_objects.h"
#include "sim/scenario/commands/check_reading.h"
#include "sim/scenario/commands/new_objects.h"
#include "sim/scenario/commands/sight_memory.h"

struct watched_value {
  uint32_t uses;
  bool is_selected;
  bool has, took; /* it has the value now; it has changed to it */
  bool existed;   /* at an earlier step */
  bool began_so;  /* it appeared with the value, and no time has passed since */
  uint64_t since; /* the latest change to the value */
};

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
  struct touch_watch watch;
  struct watched_value *objects; /* with a pattern, an object's index is its place; else one */
  uint32_t end;                  /* of those in use */
  uint32_t count, having, taken; /* how many are selected, have the value, have changed to it */
  struct {                       /* the places of all objects with `began_so` */
    uint32_t first, end;
    uint64_t since;
  } young;
  uint64_t at;                /* when the first object took the value */
  char shown[NAME_BYTES_MAX]; /* with a pattern, the object for the message */
};

/* Parses the last four words of the check's claim.  Returns false with an error. */
bool value_sight_begin(struct scenario *scenario, const struct words *words,
                       struct value_sight *value);

/* Does nothing for a sight that is zeros. */
void value_sight_lay_out(struct value_sight *value, struct sight_memory *memory);

/* Selects the objects that match the pattern.  With a task, the first step does that. */
void value_sight_select(struct value_sight *value, const struct cluster *cluster);

/* Call this at the beginning and after every step.  Unless `counts`, a change is ignored. */
void value_sight_step(struct value_sight *value, struct scenario *past, bool counts);

/* Call this before a report: a value that an object still has has lasted. */
void value_sight_catch_up(struct value_sight *value, const struct world *world);

/* The object that is furthest from having the value for a long time. */
const struct watched_value *value_sight_last_to_have(const struct value_sight *value);

/* The first object that has not changed to the value, or else the last one. */
const struct watched_value *value_sight_first_not_to_take(const struct value_sight *value);

/* Lets value_sight_name() name this object. */
void value_sight_show(struct value_sight *value, const struct watched_value *object,
                      const struct world *world);
const char *value_sight_name(const struct value_sight *value);

#endif
