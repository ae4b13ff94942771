#include "sim/training/dashboard/event_list.h"
#include "model/state/node_set.h"
#include "sim/text/json_writer.h"
#include <stdlib.h>
#include <string.h>

static struct shown_event *event_at(const struct event_list *list, uint64_t number) {
  return list->events[number % EVENT_LIST_MAX];
}

void event_list_free(struct event_list *list) {
  for (uint64_t i = list->begin; i < list->end; i++)
    free(event_at(list, i));
  list->begin = list->end = 0;
  list->failed = false;
}

void event_list_add(struct event_list *list, const struct shown_event *event) {
  if (list->on_event != NULL) {
    list->on_event(list->context, event);
    return;
  }
  size_t text = strlen(event->text) + 1, name = strlen(event->object_name) + 1;
  size_t cause = strlen(event->cause) + 1;
  struct shown_event *copy = malloc(sizeof *copy + text + name + cause);
  if (copy == NULL) {
    list->failed = true;
    return;
  }
  char *strings = (char *)(copy + 1);
  *copy = *event;
  copy->entry = NULL;
  copy->text = memcpy(strings, event->text, text);
  copy->object_name = memcpy(strings + text, event->object_name, name);
  copy->cause = memcpy(strings + text + name, event->cause, cause);
  if (list->end - list->begin == EVENT_LIST_MAX)
    free(event_at(list, list->begin++));
  list->events[list->end++ % EVENT_LIST_MAX] = copy;
}

void event_list_go_back(struct event_list *list, uint64_t steps) {
  while (list->end > list->begin && event_at(list, list->end - 1)->steps > steps)
    free(event_at(list, --list->end));
}

static void put_event(const struct shown_event *event, const struct cluster *cluster,
                      struct text *json) {
  json_begin_object(json, NULL);
  json_put_number(json, "time", event->time);
  json_put_number(json, "id", event->number);
  json_put_string(json, "level", event_log_level_name(event->level));
  json_put_string(json, "node", cluster_name(cluster, OBJECT_NODE, node_set_first(event->nodes)));
  if (node_set_count(event->nodes) > 1)
    json_put_number(json, "moreNodes", node_set_count(event->nodes) - 1);
  json_put_string(json, "text", event->text);
  if (event->object_kind != NULL) {
    json_begin_object(json, "object");
    json_put_string(json, "kind", event->object_kind);
    json_put_string(json, "name", event->object_name);
    json_end_object(json);
  }
  if (event->cause[0] != '\0') {
    json_begin_object(json, "cause");
    json_put_string(json, "text", event->cause);
    if (event->rule != NULL)
      json_put_string(json, "rule", event->rule);
    json_end_object(json);
  }
  json_end_object(json);
}

/* Each side of a partition logs a fault of the network by itself. */
static bool repeats_elsewhere(const struct shown_event *event, const struct shown_event *next) {
  return event->time == next->time && (event->nodes & next->nodes) == 0 &&
         strcmp(event->text, next->text) == 0;
}

void event_list_put(const struct event_list *list, const struct cluster *cluster, uint64_t from,
                    bool hides_causes, struct text *json) {
  for (uint64_t i = from > list->begin ? from : list->begin; i < list->end;) {
    struct shown_event event = *event_at(list, i++);
    while (i < list->end && repeats_elsewhere(&event, event_at(list, i)))
      event.nodes |= event_at(list, i++)->nodes;
    event.nodes &= node_set_all(cluster);
    if (hides_causes)
      event.cause = "";
    if (event.nodes != 0)
      put_event(&event, cluster, json);
  }
}
