#include "sim/training/dashboard/mark_list.h"
#include "sim/text/growing_array.h"
#include "sim/text/json_writer.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The list holds this many marks, and a few more for each role and VM. */
enum { MARKS_KEPT = 16384, MARKS_KEPT_PER_OBJECT = 4 };

struct listed_mark {
  struct mark mark;
  char *name;              /* owns mark.name */
  uint32_t previous, next; /* 1 + the positions of the object's other marks, or 0 */
};

void mark_list_free(struct mark_list *list) {
  for (uint32_t i = 0; i < list->count; i++)
    free(list->marks[i].name);
  free(list->marks);
  for (int kind = 0; kind <= OBJECT_VM; kind++)
    free(list->latest[kind]);
  *list = (struct mark_list){0};
}

static bool are_alike(const struct mark *a, const struct mark *b) {
  return a->state == b->state && a->node == b->node && a->present == b->present &&
         a->total == b->total &&
         (a->text == NULL || b->text == NULL ? a->text == b->text
                                             : strcmp(a->text, b->text) == 0) &&
         strcmp(a->name, b->name) == 0;
}

static void append(struct mark_list *list, struct listed_mark listed) {
  uint32_t *latest = &list->latest[listed.mark.kind][listed.mark.index];
  listed.previous = *latest;
  listed.next = 0;
  list->marks[list->count++] = listed;
  if (*latest != 0)
    list->marks[*latest - 1].next = list->count;
  *latest = list->count;
}

/* Keeps the marks before `end`, except those before `start` that do not hold any more there. */
static void keep_between(struct mark_list *list, uint32_t start, uint32_t end) {
  uint32_t count = list->count;
  for (uint32_t i = 0; i < count; i++)
    list->latest[list->marks[i].mark.kind][list->marks[i].mark.index] = 0;
  list->count = 0;
  for (uint32_t i = 0; i < count; i++) {
    struct listed_mark listed = list->marks[i];
    bool over = listed.mark.state == MARK_REMOVED || (listed.next != 0 && listed.next <= start);
    if (i >= end || (i < start && over))
      free(listed.name);
    else
      append(list, listed);
  }
  list->renumbered = true;
}

static uint32_t count_until(const struct mark_list *list, uint64_t steps) {
  uint32_t count = list->count;
  while (count > 0 && list->marks[count - 1].mark.steps > steps)
    count--;
  return count;
}

void mark_list_go_back(struct mark_list *list, uint64_t steps) {
  keep_between(list, 0, count_until(list, steps));
}

void mark_list_start_at(struct mark_list *list, uint64_t steps, uint64_t time) {
  keep_between(list, count_until(list, steps), list->count);
  for (uint32_t i = 0; i < list->count && list->marks[i].mark.steps <= steps; i++) {
    list->marks[i].mark.time = time;
    list->marks[i].mark.steps = steps;
  }
}

static bool reserve_object(struct mark_list *list, enum object_kind kind, uint32_t index) {
  uint32_t had = list->objects[kind], count = 2 * index + 1;
  if (index < had)
    return true;
  uint32_t *grown = realloc(list->latest[kind], count * sizeof *grown);
  if (grown == NULL)
    return false;
  memset(grown + had, 0, (count - had) * sizeof *grown);
  list->latest[kind] = grown;
  list->objects[kind] = count;
  return true;
}

static bool reserve_mark(struct mark_list *list) {
  uint32_t objects = list->objects[OBJECT_GROUP] + list->objects[OBJECT_VM];
  if (list->count >= MARKS_KEPT + MARKS_KEPT_PER_OBJECT * objects)
    keep_between(list, list->count / 2, list->count);
  struct listed_mark *grown = array_with_one_more(list->marks, list->count, sizeof *grown);
  if (grown == NULL)
    return false;
  list->marks = grown;
  return true;
}

static void add(struct mark_list *list, struct mark mark) {
  size_t size = strlen(mark.name) + 1;
  char *name = malloc(size);
  if (list->on_mark != NULL)
    list->on_mark(list->context, &mark);
  if (name != NULL)
    mark.name = memcpy(name, mark.name, size);
  if (name != NULL && reserve_mark(list)) {
    append(list, (struct listed_mark){.mark = mark, .name = name});
  } else {
    free(name);
    list->failed = true;
  }
}

void mark_list_add(struct mark_list *list, const struct mark *mark) {
  if (!reserve_object(list, mark->kind, mark->index)) {
    list->failed = true;
    return;
  }
  uint32_t latest = list->latest[mark->kind][mark->index];
  if (latest != 0 && list->marks[latest - 1].mark.state != MARK_REMOVED) {
    const struct mark *last = &list->marks[latest - 1].mark;
    if (are_alike(last, mark))
      return;
    if (mark->state == MARK_REMOVED || strcmp(last->name, mark->name) != 0)
      add(list, (struct mark){.time = mark->time,
                              .steps = mark->steps,
                              .kind = mark->kind,
                              .index = mark->index,
                              .name = last->name,
                              .state = MARK_REMOVED,
                              .text = "Removed",
                              .node = CLUSTER_NONE});
  }
  if (mark->state != MARK_REMOVED)
    add(list, *mark);
}

/* --- writing --- */

static bool lasted_no_time(const struct mark_list *list, const struct listed_mark *listed) {
  if (listed->next == 0)
    return false;
  const struct mark *next = &list->marks[listed->next - 1].mark;
  return next->time == listed->mark.time && strcmp(next->name, listed->name) == 0;
}

/* Whether it tells a reader who has the marks before `from` something new. */
static bool is_news(const struct mark_list *list, const struct listed_mark *listed, uint64_t from) {
  if (lasted_no_time(list, listed))
    return false;
  uint32_t known = listed->previous;
  while (known > from && lasted_no_time(list, &list->marks[known - 1]))
    known = list->marks[known - 1].previous;
  if (known == 0 || list->marks[known - 1].mark.state == MARK_REMOVED)
    return listed->mark.state != MARK_REMOVED;
  return !are_alike(&list->marks[known - 1].mark, &listed->mark);
}

static void put_mark(const struct mark *mark, const struct cluster *cluster, struct text *json) {
  static const char *const kinds[] = {[OBJECT_CLUSTER] = "cluster",
                                      [OBJECT_NODE] = "node",
                                      [OBJECT_GROUP] = "role",
                                      [OBJECT_VM] = "vm"};
  static const struct {
    const char *state, *phase;
  } states[] = {[MARK_UP] = {"up", NULL},
                [MARK_DRAINING] = {"migrating", NULL},
                [MARK_SETTING_UP] = {"migrating", "setup"},
                [MARK_COPYING] = {"migrating", "copy"},
                [MARK_PAUSED] = {"paused", NULL},
                [MARK_BLACKOUT] = {"blackout", NULL},
                [MARK_DOWN] = {"down", NULL},
                [MARK_REMOVED] = {"removed", NULL}};
  char votes[48];
  if (mark->text == NULL)
    (void)snprintf(votes, sizeof votes, "%u of %u vote%s", (unsigned)mark->present,
                   (unsigned)mark->total, mark->total == 1 ? "" : "s");
  json_begin_object(json, NULL);
  json_put_number(json, "time", mark->time);
  json_put_string(json, "kind", kinds[mark->kind]);
  json_put_string(json, "name", mark->name);
  json_put_string(json, "state", states[mark->state].state);
  if (states[mark->state].phase != NULL)
    json_put_string(json, "phase", states[mark->state].phase);
  json_put_string(json, "text", mark->text == NULL ? votes : mark->text);
  if (mark->meaning != NULL)
    json_put_string(json, "meaning", mark->meaning);
  if (mark->node < cluster->count[OBJECT_NODE])
    json_put_string(json, "node", cluster_name(cluster, OBJECT_NODE, mark->node));
  json_end_object(json);
}

void mark_list_put(const struct mark_list *list, const struct cluster *cluster, uint64_t from,
                   struct text *json) {
  for (uint64_t i = from; i < list->count; i++)
    if (is_news(list, &list->marks[i], from))
      put_mark(&list->marks[i].mark, cluster, json);
}
