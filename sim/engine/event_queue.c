#include "sim/engine/event_queue.h"
#include "model/state/inlining.h"

enum { ARITY = 4 };

void event_queue_init(struct event_queue *queue, struct timer *timers, struct queued *heap,
                      uint32_t capacity, struct touch_list *touched) {
  assert(timers != NULL && heap != NULL && touched->capacity == capacity);
  *queue = (struct event_queue){
      .timers = timers, .heap = heap, .capacity = capacity, .touched = touched};
}

/* Without a branch, which would be a guess each time. */
static inline bool earlier(const struct queued *a, const struct queued *b) {
#ifdef __SIZEOF_INT128__
  __extension__ typedef unsigned __int128 key; /* a subtraction with borrow does it */
  return ((key)a->at << 64 | a->sequence) < ((key)b->at << 64 | b->sequence);
#else
  return (a->at < b->at) | ((a->at == b->at) & (a->sequence < b->sequence));
#endif
}

static inline void put(struct event_queue *queue, uint32_t place, struct queued timer) {
  assert(place < queue->count);
  queue->heap[place] = (struct queued){timer.at, timer.sequence, timer.timer};
  queue->timers[timer.timer].place = place + 1;
}

static inline void rise(struct event_queue *queue, uint32_t place, struct queued timer) {
  while (place > 0 && earlier(&timer, &queue->heap[(place - 1) / ARITY])) {
    put(queue, place, queue->heap[(place - 1) / ARITY]);
    place = (place - 1) / ARITY;
  }
  put(queue, place, timer);
}

static inline uint32_t earliest_child(const struct event_queue *queue, uint32_t first) {
  const struct queued *children = &queue->heap[first];
  uint32_t least = 0;
  if (first + ARITY <= queue->count) { /* in pairs, which do not wait for each other */
    uint32_t left = earlier(&children[1], &children[0]),
             right = 2u + earlier(&children[3], &children[2]);
    return first + left + (right - left) * earlier(&children[right], &children[left]);
  }
  for (uint32_t child = 1; first + child < queue->count; child++)
    least = earlier(&children[child], &children[least]) ? child : least;
  return first + least;
}

static inline void sink(struct event_queue *queue, uint32_t place, struct queued timer) {
  while (place * ARITY + 1 < queue->count) {
    uint32_t least = earliest_child(queue, place * ARITY + 1);
    if (!earlier(&queue->heap[least], &timer))
      break;
    put(queue, place, queue->heap[least]);
    place = least;
  }
  put(queue, place, timer);
}

/* Puts a timer near a place that is free. */
static inline void settle(struct event_queue *queue, uint32_t place, struct queued timer) {
  if (place > 0 && earlier(&timer, &queue->heap[(place - 1) / ARITY]))
    rise(queue, place, timer);
  else
    sink(queue, place, timer);
}

static OUT_OF_LINE void sort_in_leader(struct event_queue *queue) {
  queue->last_leads = false;
  rise(queue, queue->count - 1, queue->heap[queue->count - 1]);
}

void event_queue_place(struct event_queue *queue, uint32_t timer, uint64_t at, uint64_t sequence) {
  struct queued entry = {at, sequence, timer};
  if (queue->last_leads)
    sort_in_leader(queue);
  uint32_t place = queue->timers[timer].place;
  touch_list_add(queue->touched, timer);
  if (place != 0) {
    settle(queue, place - 1, entry);
    return;
  }
  place = queue->count++;
  queue->last_leads = place > 0 && earlier(&entry, &queue->heap[0]);
  if (queue->last_leads)
    put(queue, place, entry);
  else
    rise(queue, place, entry);
}

static OUT_OF_LINE void take_from_within(struct event_queue *queue, uint32_t timer) {
  if (queue->last_leads)
    sort_in_leader(queue);
  uint32_t place = queue->timers[timer].place - 1;
  queue->timers[timer].place = 0;
  if (place != --queue->count)
    settle(queue, place, queue->heap[queue->count]);
}

void event_queue_cancel(struct event_queue *queue, uint32_t timer) {
  if (!event_queue_armed(queue, timer))
    return;
  touch_list_add(queue->touched, timer);
  if (queue->timers[timer].place != queue->count) {
    take_from_within(queue, timer);
    return;
  }
  queue->timers[timer].place = 0;
  queue->count--;
  queue->last_leads = false;
}

void event_queue_copy(struct event_queue *to, const struct event_queue *from) {
  assert(to->capacity == from->capacity);
  for (uint32_t i = 0; i < to->count; i++)
    to->timers[to->heap[i].timer].place = 0;
  to->count = from->count;
  to->last_leads = from->last_leads;
  for (uint32_t i = 0; i < from->count; i++) {
    uint32_t timer = from->heap[i].timer;
    to->heap[i] = from->heap[i];
    to->timers[timer] = from->timers[timer];
  }
}
