#ifndef SIM_TRAINING_DASHBOARD_EVENT_RECORDER_H
#define SIM_TRAINING_DASHBOARD_EVENT_RECORDER_H
/* Selects the events that the page lists, and adds their causes. */
#include "sim/requests/world.h"
#include "sim/training/dashboard/event_list.h"

struct queued_move;

/* Initialize it with {0}. */
struct event_recorder {
  struct event_list list;
  uint64_t lines;             /* of the world's event log that were read */
  enum event_kind trigger;    /* the event that began the present instant */
  struct queued_move **moves; /* for each group: why it last entered the move queue, or NULL */
  uint32_t move_count;
};

void event_recorder_free(struct event_recorder *recorder);

/* Takes the lines that the world's log has already, except the last `but`.  They get no causes. */
void event_recorder_begin(struct event_recorder *recorder, const struct world *world, uint32_t but);

/* The world was restored to this many steps.  The last `but` lines of its log are new. */
void event_recorder_go_back(struct event_recorder *recorder, const struct world *world,
                            uint64_t steps, uint32_t but);

void event_recorder_step(struct event_recorder *recorder, const struct world *world,
                         const struct record *record);

#endif
