#include "sim/requests/checkpoint_list.h"
#include <stdlib.h>
#include <string.h>

/* The work between two checkpoints is this, plus one step for each object of the cluster.  The cost
 * of the copies is then the same for each change, however large the cluster is. */
enum { INTERVAL_MIN = 4096 };

const struct world_checkpoint *checkpoint_list_last(const struct checkpoint_list *list) {
  assert(list->count > 0);
  return &list->items[list->count - 1];
}

uint64_t checkpoint_interval(const struct engine *engine) {
  uint64_t interval = INTERVAL_MIN;
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
    interval += engine->cluster->count[kind];
  return interval;
}

/* Chooses the checkpoint of a full list that is missed least.  The first, the pinned and the last
 * one stay, if there are others.  Gaps may grow with the square root of their age: recent changes
 * are undone most often, but going back a long way must not meet a gap as long as the whole
 * history. */
static unsigned least_useful(const struct checkpoint_list *list, uint64_t work) {
  unsigned chosen = list->count - 1;
  double least = 0;
  for (unsigned i = 1; i + 1 < list->count; i++) {
    uint64_t next = list->items[i + 1].point.work;
    double gap = (double)(next - list->items[i - 1].point.work);
    double loss = gap * gap / (double)(work - next + 1);
    if (i != list->pinned && (chosen == list->count - 1 || loss < least)) {
      chosen = i;
      least = loss;
    }
  }
  return chosen;
}

static bool reserve_texts(struct world_checkpoint *checkpoint, const struct cluster *cluster) {
  size_t size = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_TEXT]; i++)
    size += strlen(cluster_name(cluster, OBJECT_TEXT, i)) + 1;
  if (size == 0 || size <= checkpoint->texts_capacity)
    return true;
  char *grown = realloc(checkpoint->texts, size);
  if (grown == NULL)
    return false;
  checkpoint->texts = grown;
  checkpoint->texts_capacity = size;
  return true;
}

static void take_texts(struct world_checkpoint *checkpoint, const struct cluster *cluster) {
  char *end = checkpoint->texts;
  for (uint32_t i = 0; i < cluster->count[OBJECT_TEXT]; i++) {
    const char *text = cluster_name(cluster, OBJECT_TEXT, i);
    size_t size = strlen(text) + 1;
    memcpy(end, text, size);
    end += size;
  }
}

void checkpoint_put_back_texts(const struct world_checkpoint *checkpoint, struct engine *copy) {
  struct cluster *cluster = copy->views[0].cluster;
  const char *text = checkpoint->texts;
  for (uint32_t i = 0; i < cluster->count[OBJECT_TEXT]; i++, text += strlen(text) + 1)
    cluster_put_back_text(cluster, i, text);
}

static bool copy_into(struct world_checkpoint *checkpoint, struct engine *engine,
                      const struct world_companion *companion) {
  const struct cluster *cluster = engine->cluster;
  if (checkpoint->engine == NULL)
    checkpoint->engine = engine_create(
        &(struct cluster_settings){.limits = cluster->limits, .level = cluster->level});
  if (checkpoint->companion_state == NULL && companion->size > 0)
    checkpoint->companion_state = malloc(companion->size);
  if (checkpoint->engine == NULL || (checkpoint->companion_state == NULL && companion->size > 0))
    return false;
  uint32_t standpoint = engine->standpoint;
  engine_look_from(engine, CLUSTER_NONE);
  bool copied = reserve_texts(checkpoint, engine->views[0].cluster) &&
                engine_copy_without_texts(checkpoint->engine, engine);
  if (copied)
    take_texts(checkpoint, engine->views[0].cluster);
  engine_look_from(engine, standpoint);
  if (copied && companion->size > 0)
    companion->remember(companion->context, checkpoint->companion_state);
  return copied;
}

bool checkpoint_list_add(struct checkpoint_list *list, struct engine *engine,
                         struct history_point point) {
  unsigned place = list->count < list->capacity ? list->count : least_useful(list, point.work);
  if (!copy_into(&list->items[place], engine, &list->companion))
    return false;
  struct world_checkpoint added = list->items[place];
  added.point = point;
  if (place == list->count)
    list->count++;
  if (place < list->pinned)
    list->pinned--;
  memmove(&list->items[place], &list->items[place + 1], (list->count - 1 - place) * sizeof added);
  list->items[list->count - 1] = added;
  return true;
}

bool checkpoint_list_pin(struct checkpoint_list *list, struct engine *engine,
                         struct history_point point) {
  assert(list->pinned == 0 && list->capacity > 2);
  if (list->count > 1)
    list->count--;
  if (!checkpoint_list_add(list, engine, point))
    return false;
  list->pinned = list->count - 1;
  return true;
}

void checkpoint_list_drop_to_pinned(struct checkpoint_list *list) {
  for (; list->pinned > 0; list->pinned--) {
    struct world_checkpoint dropped = list->items[0];
    memmove(&list->items[0], &list->items[1], --list->count * sizeof dropped);
    list->items[list->count] = dropped;
  }
}

static bool is_later(struct history_point a, struct history_point b) {
  return a.changes > b.changes || a.instants > b.instants || a.time > b.time;
}

void checkpoint_list_cut(struct checkpoint_list *list, struct history_point point) {
  while (is_later(checkpoint_list_last(list)->point, point))
    list->count--;
  assert(list->pinned < list->count);
}

void checkpoint_list_keep_last(struct checkpoint_list *list) {
  struct checkpoint_list kept = {.items = {*checkpoint_list_last(list)},
                                 .count = 1,
                                 .capacity = 1,
                                 .companion = list->companion};
  list->items[list->count - 1] = (struct world_checkpoint){.engine = NULL};
  checkpoint_list_free(list);
  *list = kept;
}

void checkpoint_list_free(struct checkpoint_list *list) {
  for (unsigned i = 0; i < list->capacity; i++) {
    engine_destroy(list->items[i].engine);
    free(list->items[i].texts);
    free(list->items[i].companion_state);
  }
  *list = (struct checkpoint_list){0};
}
