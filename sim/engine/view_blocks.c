#include "sim/engine/view_blocks.h"
#include "model/state/digest.h"
#include "model/state/node_set.h"
#include "model/views/view.h"
#include "sim/engine/engine_scratch.h"
#include <stdlib.h>

void view_blocks_enter(struct engine *engine, uint32_t view) {
  assert(view < engine->view_count);
  if (view == engine->view)
    return;
  engine->views[engine->view].queue = engine->queue;
  engine->view = view;
  engine->queue = engine->views[view].queue;
  engine->cluster = engine->views[view].cluster;
}

void engine_look_from(struct engine *engine, uint32_t node) {
  engine->standpoint = node;
  if (engine->view_count > 1)
    view_blocks_enter(engine, view_blocks_of_host(engine, node));
}

/* --- which one --- */

uint32_t view_blocks_of_host(const struct engine *engine, uint32_t node) {
  for (uint32_t i = 1; i < engine->view_count && node != CLUSTER_NONE; i++)
    if (node_set_has(view_hosts(engine->views[i].cluster), node))
      return i;
  return 0;
}

uint32_t view_blocks_of_machine(const struct engine *engine, uint32_t index) {
  for (uint32_t i = 0; i < engine->view_count; i++) {
    const struct cluster *cluster = engine->views[i].cluster;
    if (index >= cluster->count[OBJECT_VM]) /* another view is making it */
      continue;
    const struct vm *vm = cluster_vm(cluster, index);
    if (!vm->reserved && !node_set_has(cluster->elsewhere, vm->host))
      return i;
  }
  /* No view owns the VM's host right now, so take the first in which the VM is not reserved. */
  for (uint32_t i = 0;; i++)
    if (i + 1 == engine->view_count || !cluster_vm(engine->views[i].cluster, index)->reserved)
      return i;
}

uint32_t view_blocks_reached_by(const struct engine *engine, uint32_t node) {
  uint32_t best = CLUSTER_NONE;
  for (uint32_t i = 0; i < engine->view_count; i++)
    if (view_is_reached_by(engine->views[i].cluster, node) &&
        (best == CLUSTER_NONE ||
         engine->views[i].cluster->epoch > engine->views[best].cluster->epoch))
      best = i;
  return best;
}

uint32_t view_blocks_next(const struct engine *engine) {
  const struct timer *first = NULL;
  uint32_t view = 0;
  for (uint32_t i = 0; i < engine->view_count; i++) {
    const struct event_queue *queue = view_blocks_queue(engine, i);
    if (event_queue_first(queue) == CLUSTER_NONE)
      continue;
    const struct timer *timer = &queue->timers[event_queue_first(queue)];
    if (first == NULL || timer->at < first->at ||
        (timer->at == first->at && timer->sequence < first->sequence)) {
      first = timer;
      view = i;
    }
  }
  return view;
}

/* --- memory --- */

static void release(struct view *view) {
  if (view->queue.touched != NULL)
    touch_list_free(view->queue.touched);
  free(view->queue.touched);
  free(view->queue.timers);
  free(view->queue.heap);
  free(view->cluster);
  *view = (struct view){.cluster = NULL};
}

static bool allocate(struct view *view, const struct cluster *like) {
  uint32_t timers = engine_timer_count(&like->limits);
  struct event_queue *queue = &view->queue;
  view->cluster = calloc(1, like->size);
  queue->timers = calloc(timers, sizeof *queue->timers);
  queue->heap = calloc(timers, sizeof *queue->heap);
  queue->touched = calloc(1, sizeof *queue->touched);
  if (view->cluster == NULL || queue->timers == NULL || queue->heap == NULL ||
      queue->touched == NULL || !touch_list_allocate(queue->touched, timers)) {
    release(view);
    return false;
  }
  (void)model_init_sparse(view->cluster, like->size,
                          &(struct cluster_settings){.limits = like->limits});
  event_queue_init(queue, queue->timers, queue->heap, timers, queue->touched);
  return true;
}

bool view_blocks_reserve(struct engine *engine, uint32_t count) {
  for (uint32_t i = 1; i < count; i++)
    if (i == VIEWS_MAX ||
        (engine->views[i].cluster == NULL && !allocate(&engine->views[i], engine->cluster)))
      return false;
  return true;
}

void view_blocks_free(struct engine *engine) {
  for (uint32_t i = 1; i < VIEWS_MAX && engine->views[i].cluster != NULL; i++)
    release(&engine->views[i]);
}

uint32_t view_blocks_add(struct engine *engine) {
  if (!view_blocks_reserve(engine, engine->view_count + 1))
    return CLUSTER_NONE;
  struct view *view = &engine->views[engine->view_count];
  while (event_queue_first(&view->queue) != CLUSTER_NONE)
    event_queue_cancel(&view->queue, event_queue_first(&view->queue));
  view->sweeps = false;
  engine->rewritten = true;
  return engine->view_count++;
}

void view_blocks_remove(struct engine *engine, uint32_t view) {
  assert(view > 0 && view < engine->view_count);
  view_blocks_enter(engine, 0);
  struct view ended = engine->views[view];
  engine->views[view] = engine->views[--engine->view_count];
  engine->views[engine->view_count] = ended;
  engine->rewritten = true;
}

/* --- another view 0 --- */

static void put_timer(struct event_queue *queue, uint32_t id, bool armed,
                      const struct timer *timer) {
  if (armed)
    event_queue_arm(queue, id, timer->at, timer->sequence, &timer->event);
  else
    event_queue_cancel(queue, id);
}

void view_blocks_exchange_timer(struct engine *engine, uint32_t id, uint32_t a, uint32_t b) {
  struct event_queue *one = view_blocks_queue(engine, a), *other = view_blocks_queue(engine, b);
  const struct timer timer = one->timers[id];
  bool armed = event_queue_armed(one, id);
  put_timer(one, id, event_queue_armed(other, id), &other->timers[id]);
  put_timer(other, id, armed, &timer);
}

static void list_timers(const struct engine *engine, uint32_t view, struct touch_list *list) {
  const struct event_queue *queue = view_blocks_queue(engine, view);
  for (uint32_t i = 0; i < queue->count; i++)
    if (engine_fault_of_timer(engine, queue->heap[i].timer) == CLUSTER_NONE)
      touch_list_add(list, queue->heap[i].timer);
}

void view_blocks_exchange_with_first(struct engine *engine, uint32_t view) {
  struct touch_list *timers = engine->views[view].queue.touched; /* free: see `rewritten` */
  assert(view > 0 && !engine->views[view].sweeps && !engine->views[0].sweeps);
  view_blocks_enter(engine, 0);
  touch_list_clear(timers);
  list_timers(engine, 0, timers);
  list_timers(engine, view, timers);
  for (uint32_t i = 0; i < timers->count; i++)
    view_blocks_exchange_timer(engine, timers->rows[i], 0, view);
  struct cluster *scratch = engine_scratch_take();
  cluster_copy(scratch, engine->cluster);
  cluster_copy(engine->cluster, engine->views[view].cluster);
  cluster_copy(engine->views[view].cluster, scratch);
  engine_scratch_release();
  engine->rewritten = true;
}

/* --- all together --- */

static void list_clusters(const struct engine *engine, const struct cluster *clusters[VIEWS_MAX]) {
  clusters[0] = engine->views[0].cluster;
  for (uint32_t i = 1; i < engine->view_count; i++)
    clusters[i] = engine->views[i].cluster;
}

void view_blocks_prune_copies(struct engine *engine) {
  const struct cluster *clusters[VIEWS_MAX];
  list_clusters(engine, clusters);
  configuration_copies_prune(&engine->copies, clusters, engine->view_count);
}

const char *view_blocks_find_violation(const struct engine *engine) {
  const struct cluster *clusters[VIEWS_MAX];
  list_clusters(engine, clusters);
  for (uint32_t i = 0; i < engine->view_count; i++) {
    if (clusters[i]->epoch > engine->epochs)
      return "a view goes back to a forced start that has happened";
    for (uint32_t node = 0; node < clusters[i]->count[OBJECT_NODE]; node++) {
      uint32_t copy = cluster_node(clusters[i], node)->copy;
      if (copy != 0 && configuration_copies_find(&engine->copies, copy) == NULL)
        return "the configuration that a node left with is kept";
    }
  }
  return view_find_violation(clusters, engine->view_count);
}

uint64_t engine_state_digest(const struct engine *engine) {
  uint64_t digest = digest_cluster(engine->views[0].cluster);
  for (uint32_t i = 1; i < engine->view_count; i++)
    digest = digest_number(digest, digest_cluster(engine->views[i].cluster));
  for (uint32_t i = 0; i < engine->copies.count; i++)
    digest = digest_number(digest, engine->copies.copy[i]->digest);
  return digest;
}
