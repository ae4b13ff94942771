#include "sim/training/dashboard/dashboard.h"
#include "sim/engine/engine.h"
#include "sim/requests/world_steps.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/event_recorder.h"
#include "sim/training/dashboard/inspector.h"
#include "sim/training/dashboard/mark_recorder.h"
#include "sim/training/dashboard/overview.h"
#include <stdlib.h>

struct dashboard {
  const struct world *world;
  uint64_t generation;
  uint64_t steps, time; /* of the world, when it was last seen */
  bool following;       /* false until the world's state and log have been taken over */
  struct {
    uint64_t steps, time;
    bool pending; /* the world went back before the start, and is expected to pass it again */
  } start;        /* of the timeline */
  struct mark_recorder marks;
  struct event_recorder events;
};

/* Generations are not reused, so that a page also notices when its dashboard is replaced. */
static uint64_t next_generation(void) {
  static uint64_t last;
  return ++last;
}

struct dashboard *dashboard_new(void) {
  struct dashboard *dashboard = calloc(1, sizeof *dashboard);
  if (dashboard != NULL)
    dashboard->generation = next_generation();
  return dashboard;
}

void dashboard_free(struct dashboard *dashboard) {
  if (dashboard != NULL)
    dashboard_forget(dashboard);
  free(dashboard);
}

static void drop_history(struct dashboard *dashboard) {
  mark_recorder_free(&dashboard->marks);
  event_recorder_free(&dashboard->events);
  dashboard->generation = next_generation();
}

void dashboard_forget(struct dashboard *dashboard) {
  drop_history(dashboard);
  dashboard->following = dashboard->start.pending = false;
  dashboard->start.steps = dashboard->start.time = 0;
}

static uint32_t count_log_lines(const struct world *world, const struct record *record) {
  if (record == NULL || !record->legal)
    return 0;
  struct logged entries[LOG_ENTRIES_MAX];
  return event_log_of_step(world_cluster(world), record->event, record->effects, entries,
                           LOG_ENTRIES_MAX);
}

/* Watchers do not hear of world_restore(), so it is recognised by the number of steps.  `record` is
 * the step that has just happened, or NULL between instants. */
static void catch_up(struct dashboard *dashboard, const struct record *record) {
  const struct world *world = dashboard->world;
  uint64_t steps = record != NULL ? record->number : world_record_count(world);
  bool continues = dashboard->following && steps == dashboard->steps;
  if (dashboard->following && steps < dashboard->steps) {
    mark_list_go_back(&dashboard->marks.list, steps);
    event_recorder_go_back(&dashboard->events, world, steps, count_log_lines(world, record));
    dashboard->start.pending |= steps < dashboard->start.steps;
  } else if (!continues) {
    drop_history(dashboard);
    event_recorder_begin(&dashboard->events, world, count_log_lines(world, record));
  } else if (world_now(world) < dashboard->time) {
    dashboard->generation = next_generation();
  }
  dashboard->marks.all_changed |= !continues;
  if (record == NULL)
    mark_recorder_flush(&dashboard->marks, world);
  dashboard->following = true;
  dashboard->steps = world_record_count(world);
  dashboard->time = world_now(world);
}

static void on_record(void *context, const struct record *record) {
  struct dashboard *dashboard = context;
  catch_up(dashboard, record);
  if (!record->legal)
    return;
  mark_recorder_step(&dashboard->marks, record);
  event_recorder_step(&dashboard->events, dashboard->world, record);
}

static void on_instant(void *context) {
  catch_up(context, NULL);
}

void dashboard_watch(struct dashboard *dashboard, struct world *world) {
  dashboard_forget(dashboard);
  dashboard->world = world;
  world_watch_instants(world, &(struct world_watcher){.context = dashboard, .on_record = on_record},
                       on_instant);
  catch_up(dashboard, NULL);
}

void dashboard_start_timeline(struct dashboard *dashboard) {
  if (dashboard->world == NULL)
    return;
  catch_up(dashboard, NULL);
  dashboard->start.steps = dashboard->steps;
  dashboard->start.time = dashboard->time;
  dashboard->start.pending = true;
}

static void prepare_history(struct dashboard *dashboard) {
  catch_up(dashboard, NULL);
  if (dashboard->start.pending && dashboard->steps >= dashboard->start.steps &&
      dashboard->time >= dashboard->start.time) {
    mark_list_start_at(&dashboard->marks.list, dashboard->start.steps, dashboard->start.time);
    dashboard->start.pending = false;
  }
  if (dashboard->marks.list.renumbered)
    dashboard->generation = next_generation();
  dashboard->marks.list.renumbered = false;
}

static void put_history(const struct dashboard *dashboard, const struct world *world,
                        const struct dashboard_query *query, struct text *json) {
  bool continues = query->generation == dashboard->generation;
  json_begin_object(json, "cursor");
  json_put_number(json, "generation", dashboard->generation);
  json_put_number(json, "events", dashboard->events.list.end);
  json_put_number(json, "marks", dashboard->marks.list.count);
  json_end_object(json);
  json_begin_array(json, "events");
  if (world != NULL)
    event_list_put(&dashboard->events.list, world_view(world, 0), continues ? query->events : 0,
                   query->hides_causes, json);
  json_end_array(json);
  json_begin_array(json, "marks");
  if (world != NULL)
    mark_list_put(&dashboard->marks.list, world_view(world, 0), continues ? query->marks : 0, json);
  json_end_array(json);
  json->failed |= dashboard->marks.list.failed || dashboard->events.list.failed;
}

void dashboard_write(struct dashboard *dashboard, const struct world *world,
                     const struct dashboard_query *query, struct text *json) {
  assert(world == NULL || world == dashboard->world);
  if (world != NULL)
    prepare_history(dashboard);
  else if (dashboard->following) /* every command was undone */
    dashboard_forget(dashboard);
  json_put_number(json, "time", world != NULL ? world_now(world) : 0);
  overview_put(world, query->hides_causes, json);
  put_history(dashboard, world, query, json);
  if (world != NULL && query->inspect_kind != NULL && query->inspect_name != NULL)
    inspector_put(world, query, json);
}
