#include "sim/testing/explore/instant.h"
#include "model/groups/move_queue.h"

enum { FOLLOW_UPS_AT_ONCE = 256 }; /* as in an engine */

bool instant_run(struct cluster *cluster, const struct event *event, struct effects *first,
                 instant_watcher *watcher, void *context) {
  struct event queue[FOLLOW_UPS_AT_ONCE];
  uint32_t head = 0, tail = 0;
  struct effects later;
  const struct effects *effects = first;
  bool legal = model_step(cluster, event, first);
  for (;;) {
    if (watcher != NULL)
      watcher(context, effects);
    for (uint32_t i = 0; i < effects->follow_up_count; i++) {
      assert(tail - head < FOLLOW_UPS_AT_ONCE);
      queue[tail++ % FOLLOW_UPS_AT_ONCE] = effects->follow_ups[i];
    }
    if (head == tail && move_queue_needs_sweep(cluster))
      queue[tail++ % FOLLOW_UPS_AT_ONCE] = (struct event){.kind = EVENT_SWEEP_MOVE_QUEUE};
    if (head == tail)
      return legal;
    (void)model_step(cluster, &queue[head++ % FOLLOW_UPS_AT_ONCE], &later);
    effects = &later;
  }
}
