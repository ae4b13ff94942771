#ifndef SIM_ENGINE_EVENT_QUEUE_H
#define SIM_ENGINE_EVENT_QUEUE_H
/* A cancellable queue of timers ordered by (time, sequence): a 4-ary heap.
 *
 * Every timer has a fixed number (what it is for, and for which object), so that there is at most
 * one of each, arming one again replaces it, and the queue can be saved as rows and armed again. */
#include "model/step.h"
#include "sim/engine/touch_list.h"

struct timer {
  uint64_t at, sequence;
  struct event event; /* name and list are NULL */
  uint32_t place;     /* in the heap, from 1; 0: not armed */
};

/* What the heap compares stands in it: the timers themselves are spread over memory. */
struct queued {
  uint64_t at, sequence;
  uint32_t timer;
};

struct event_queue {
  struct timer *timers;
  struct queued *heap;
  uint32_t capacity, count;
  /* The last entry of `heap` is earlier than all others, and is not sorted in.  Most steps of a
   * migration are due next when they are armed: they would rise to the top only to be taken off. */
  bool last_leads;
  struct touch_list *touched; /* timers armed or cancelled since it was last emptied */
};

/* `timers` and `heap` hold `capacity` entries each and belong to the caller, like `touched`.  No
 * timer is armed, which is what zeros say. */
void event_queue_init(struct event_queue *queue, struct timer *timers, struct queued *heap,
                      uint32_t capacity, struct touch_list *touched);

/* Inline, so that the event is written where it stays. */
void event_queue_place(struct event_queue *queue, uint32_t timer, uint64_t at, uint64_t sequence);
static inline void event_queue_arm(struct event_queue *queue, uint32_t timer, uint64_t at,
                                   uint64_t sequence, const struct event *event) {
  assert(timer < queue->capacity);
  assert(event->name == NULL && event->list == NULL);
  struct timer *armed = &queue->timers[timer];
  armed->at = at;
  armed->sequence = sequence;
  /* By fields: a wide copy of what the caller has just written would have to wait for it. */
  armed->event = (struct event){.kind = event->kind,
                                .subject = event->subject,
                                .argument = event->argument,
                                .value = event->value};
  event_queue_place(queue, timer, at, sequence);
}

void event_queue_cancel(struct event_queue *queue, uint32_t timer);
static inline bool event_queue_armed(const struct event_queue *queue, uint32_t timer) {
  assert(timer < queue->capacity);
  return queue->timers[timer].place != 0;
}

/* Arms what `from` has armed, and nothing else; both have the same capacity.  `touched` is not
 * told.
 */
void event_queue_copy(struct event_queue *to, const struct event_queue *from);

/* The first timer, or CLUSTER_NONE. */
static inline uint32_t event_queue_first(const struct event_queue *queue) {
  assert(queue->count <= queue->capacity);
  return queue->count > 0 ? queue->heap[queue->last_leads ? queue->count - 1 : 0].timer
                          : CLUSTER_NONE;
}

#endif
