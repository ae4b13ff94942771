#ifndef SIM_TRAINING_DASHBOARD_MARK_RECORDER_H
#define SIM_TRAINING_DASHBOARD_MARK_RECORDER_H
/* Turns the states of a world's objects into marks.  Marks show what is true: a VM whose host has
 * lost power is down at once, whatever the cluster believes. */
#include "sim/requests/world.h"
#include "sim/training/dashboard/mark_list.h"

struct changed_object;

/* Initialize it with {0}. */
struct mark_recorder {
  struct mark_list list;
  struct changed_object *changed; /* in the present instant; an object may be there several times */
  uint32_t count, room;
  bool all_changed; /* the world was restored, or the steps do not say what has changed */
  uint32_t views;   /* these three describe the sides when the last instant ended */
  uint32_t epoch;
  uint64_t elsewhere;
};

void mark_recorder_free(struct mark_recorder *recorder);

/* Notes which objects a step has changed. */
void mark_recorder_step(struct mark_recorder *recorder, const struct record *record);

/* Adds the marks of those objects.  Call it when the instant is complete. */
void mark_recorder_flush(struct mark_recorder *recorder, const struct world *world);

#endif
