/* The log and the marks of a world's history.  The passing of time is not logged: each change
 * records how many instants came before it, and a replay runs timers until it gets there. */
#include "sim/requests/world_history.h"
#include "sim/engine/free_place.h"
#include "sim/requests/checkpoint_list.h"
#include "sim/requests/world_state.h"
#include <stdlib.h>
#include <string.h>

/* What a change adds to history_point.work, beside its steps.  Counting its bytes limits the memory
 * of a log that is cut at each checkpoint. */
enum { CHANGE_WORK = 8, BYTES_PER_WORK = 64 };

/* The checkpoints that a replay leaves may be this many times closer together than others.  With a
 * database or a dashboard, a replayed step costs much more than the model's share of it. */
enum { REPLAY_DENSITY = 16 };

struct logged_change {
  struct history_point before;
  uint32_t standpoint;
  bool ends_line; /* it is the last change of its line, which has run until `line_end` */
  struct line_place place;
  struct history_point line_end;
  world_action *action; /* NULL: it was erased */
  void *arguments;
};

struct mark {
  size_t position;
  struct history_point point;
  uint64_t bytes; /* the history's at that point */
};

struct world_history {
  struct checkpoint_list checkpoints;
  struct logged_change *changes;
  size_t change_count, change_capacity;
  struct mark *marks; /* their positions ascend */
  size_t mark_count, mark_capacity;
  uint64_t change_work;
  size_t change_limit; /* see world_history_limit(); 0: none */
  bool incomplete;     /* the log does not lead to the present, only to the marks */
  bool replays;
  /* For world_history_keep_within() */
  uint64_t bytes;    /* with those that are forgotten */
  size_t newer_half; /* the index of its first mark, at the pinned checkpoint; 0 if there is none */
  bool has_forgotten;
};

static struct history_point point_after(const struct world *world, size_t changes) {
  const struct engine *engine = world->engine;
  return (struct history_point){.changes = changes,
                                .instants = engine->instants,
                                .time = engine->now,
                                .digest = engine->digest,
                                .work = engine->records + world->history->change_work};
}

/* Returns an array with space for one more item, or NULL if memory runs out. */
static void *with_space(void *items, size_t count, size_t *capacity, size_t item_size) {
  if (count < *capacity)
    return items;
  size_t larger = count == 0 ? 64 : 2 * count;
  void *grown = realloc(items, larger * item_size);
  if (grown != NULL)
    *capacity = larger;
  return grown;
}

/* --- the log --- */

/* Logs a change that is about to be made.  Returns the space for its arguments, or NULL if the
 * change is not logged. */
static void *log_change(struct world *world, world_action *action, size_t size) {
  struct world_history *history = world->history;
  if (history == NULL || history->replays || history->incomplete || world->muted)
    return NULL;
  struct logged_change *changes = with_space(history->changes, history->change_count,
                                             &history->change_capacity, sizeof *changes);
  if (changes != NULL)
    history->changes = changes;
  void *arguments = changes != NULL ? malloc(size) : NULL;
  history->incomplete = arguments == NULL;
  if (arguments == NULL)
    return NULL;
  changes[history->change_count] =
      (struct logged_change){.before = point_after(world, history->change_count),
                             .standpoint = world->engine->standpoint,
                             .place = world->place,
                             .action = action,
                             .arguments = arguments};
  history->change_count++;
  history->change_work += CHANGE_WORK + size / BYTES_PER_WORK;
  history->bytes += sizeof *changes + size;
  return arguments;
}

static void cut_log(struct world_history *history, size_t count) {
  while (history->change_count > count)
    free(history->changes[--history->change_count].arguments);
}

bool world_do(struct world *world, world_action *action, const void *arguments, size_t size) {
  void *logged = log_change(world, action, size);
  if (logged != NULL)
    memcpy(logged, arguments, size);
  world->changes++;
  return action(world, arguments);
}

struct logged_event {
  struct event event;
  uint8_t borrowed[]; /* its list, then its name */
};

static bool apply_again(struct world *world, const void *arguments) {
  const struct logged_event *logged = arguments;
  struct effects effects;
  return world_apply_request(world, &logged->event, &effects);
}

bool world_do_event(struct world *world, const struct event *event, struct effects *effects) {
  size_t list_size = event->list != NULL ? event->list_size : 0;
  size_t name_size = event->name != NULL ? strlen(event->name) + 1 : 0;
  struct logged_event *logged =
      log_change(world, apply_again, sizeof *logged + list_size + name_size);
  if (logged != NULL) {
    logged->event = *event;
    if (event->list != NULL)
      logged->event.list = memcpy(logged->borrowed, event->list, list_size);
    if (event->name != NULL)
      logged->event.name = memcpy(logged->borrowed + list_size, event->name, name_size);
  }
  bool legal = world_apply_and_compare(world, event, effects);
  world->changes += legal && world_request_has_changed(event, effects);
  return legal;
}

/* An engine is one block of memory, which has the same layout in every copy of the world. */
struct logged_write {
  size_t offset, size;
  enum object_kind kind;
  uint32_t index;
  uint8_t value[];
};

static bool write_again(struct world *world, const void *arguments) {
  const struct logged_write *logged = arguments;
  memcpy((char *)world->engine + logged->offset, logged->value, logged->size);
  store_mark(world->store, logged->kind, logged->index);
  return true;
}

void world_wrote(struct world *world, void *field, size_t size, enum object_kind kind,
                 uint32_t index) {
  struct logged_write *logged = log_change(world, write_again, sizeof *logged + size);
  if (logged != NULL) {
    size_t offset = (size_t)((char *)field - (char *)world->engine);
    *logged = (struct logged_write){.offset = offset, .size = size, .kind = kind, .index = index};
    memcpy(logged->value, field, size);
  }
  world->changes++;
  store_mark(world->store, kind, index);
}

static bool note_again(struct world *world, const void *note) {
  const struct world_companion *companion = &world->history->checkpoints.companion;
  companion->on_note(companion->context, note);
  return true;
}

void world_history_note(struct world *world, const char *note) {
  if (!world_has_history(world) || world->history->checkpoints.companion.on_note == NULL)
    return;
  size_t size = strlen(note) + 1;
  void *logged = log_change(world, note_again, size);
  if (logged != NULL)
    memcpy(logged, note, size);
}

/* --- lines --- */

void world_history_begin_line(struct world *world) {
  world->place = (struct line_place){.line = ++world->lines_begun};
}

void world_history_begin_object(struct world *world) {
  world->place.object++;
}

static struct logged_change *last_change(const struct world_history *history) {
  return history != NULL && history->change_count > 0 ? &history->changes[history->change_count - 1]
                                                      : NULL;
}

void world_history_end_line(struct world *world) {
  struct logged_change *last = last_change(world->history);
  if (last != NULL && world->place.line != 0 && last->place.line == world->place.line) {
    last->ends_line = true;
    last->line_end = point_after(world, world->history->change_count);
  }
  world->place = (struct line_place){0};
}

struct line_place world_history_place(const struct world *world) {
  return world->place;
}

struct line_place world_history_pause_line(struct world *world) {
  struct line_place place = world->place;
  world->place = (struct line_place){0};
  return place;
}

void world_history_resume_line(struct world *world, struct line_place place) {
  world->place = place;
}

/* --- marks --- */

/* Returns the last mark at or before a position, or NULL. */
static const struct mark *find_mark(const struct world_history *history, size_t position) {
  size_t count = history != NULL ? history->mark_count : 0;
  while (count > 0 && history->marks[count - 1].position > position)
    count--;
  return count > 0 ? &history->marks[count - 1] : NULL;
}

/* Without memory for a checkpoint, going back only takes longer. */
static void take_checkpoint_if_due(struct world *world) {
  struct world_history *history = world->history;
  struct checkpoint_list *checkpoints = &history->checkpoints;
  if (history->change_limit > 0 &&
      (history->incomplete || history->change_count > history->change_limit))
    checkpoint_list_keep_last(checkpoints);
  bool starts_over = checkpoints->capacity == 1;
  struct history_point point = point_after(world, starts_over ? 0 : history->change_count);
  uint64_t gap = point.work - checkpoint_list_last(checkpoints)->point.work;
  bool due = history->incomplete ? starts_over : gap >= checkpoint_interval(world->engine);
  if (!due || !checkpoint_list_add(checkpoints, world->engine, point) || !starts_over)
    return;
  cut_log(history, 0);
  history->mark_count = 0;
  history->incomplete = false;
}

bool world_history_mark(struct world *world, size_t position) {
  struct world_history *history = world->history;
  if (history == NULL)
    return false;
  assert(!history->replays && !world->muted && position != WORLD_NO_POSITION);
  while (history->mark_count > 0 && history->marks[history->mark_count - 1].position >= position)
    history->mark_count--;
  take_checkpoint_if_due(world);
  struct mark *marks = history->incomplete ? NULL
                                           : with_space(history->marks, history->mark_count,
                                                        &history->mark_capacity, sizeof *marks);
  if (marks == NULL)
    return false;
  history->marks = marks;
  marks[history->mark_count++] =
      (struct mark){position, point_after(world, history->change_count), history->bytes};
  return true;
}

void world_history_erase_note(struct world *world, size_t position) {
  struct world_history *history = world->history;
  const struct mark *mark = find_mark(history, position);
  if (mark == NULL || mark->position != position || mark->point.changes == history->change_count)
    return;
  struct logged_change *change = &history->changes[mark->point.changes];
  if (change->action != note_again)
    return;
  change->action = NULL;
  checkpoint_list_cut(&history->checkpoints, change->before);
  history->incomplete = true;
}

/* --- forgetting --- */

void world_history_count_bytes(struct world *world, size_t size) {
  if (world->history != NULL)
    world->history->bytes += size;
}

/* Every point counts the changes from the start of the log, which moves. */
static void forget_older_half(struct world_history *history) {
  struct checkpoint_list *checkpoints = &history->checkpoints;
  checkpoint_list_drop_to_pinned(checkpoints);
  size_t forgotten = checkpoints->items[0].point.changes;
  for (unsigned i = 0; i < checkpoints->count; i++)
    checkpoints->items[i].point.changes -= forgotten;
  for (size_t i = 0; i < forgotten; i++)
    free(history->changes[i].arguments);
  history->change_count -= forgotten;
  for (size_t i = 0; i < history->change_count; i++) {
    struct logged_change *change = &history->changes[i];
    *change = change[forgotten];
    change->before.changes = i;
    change->line_end.changes = i + 1;
  }
  history->mark_count -= history->newer_half;
  for (size_t i = 0; i < history->mark_count; i++) {
    history->marks[i] = history->marks[i + history->newer_half];
    history->marks[i].point.changes -= forgotten;
  }
  history->newer_half = 0;
  history->has_forgotten = true;
}

/* A replay needs a checkpoint to start from, so one is pinned where the newer half begins. */
size_t world_history_keep_within(struct world *world, struct history_span limit) {
  struct world_history *history = world->history;
  assert(history != NULL && history->mark_count > history->newer_half);
  assert(limit.marks >= 2 && limit.bytes >= 2);
  size_t marks = history->mark_count - 1 - history->newer_half;
  uint64_t bytes = history->bytes - history->marks[history->newer_half].bytes;
  if (marks < limit.marks / 2 && bytes < limit.bytes / 2)
    return WORLD_NO_POSITION;
  bool forgets = history->newer_half > 0;
  if (forgets)
    forget_older_half(history);
  if (checkpoint_list_pin(&history->checkpoints, world->engine,
                          point_after(world, history->change_count)))
    history->newer_half = history->mark_count - 1;
  return forgets ? history->marks[0].position : WORLD_NO_POSITION;
}

/* --- beginning and end --- */

bool world_history_begin(struct world *world, size_t position, unsigned checkpoints,
                         const struct world_companion *companion) {
  assert(checkpoints >= 1 && checkpoints <= WORLD_CHECKPOINTS_MAX);
  world_history_end(world);
  struct world_history *history = world->history = calloc(1, sizeof *history);
  if (history == NULL)
    return false;
  history->checkpoints.capacity = checkpoints;
  if (companion != NULL)
    history->checkpoints.companion = *companion;
  if (checkpoint_list_add(&history->checkpoints, world->engine, point_after(world, 0)) &&
      world_history_mark(world, position))
    return true;
  world_history_end(world);
  return false;
}

void world_history_limit(struct world *world, size_t changes) {
  assert(world->history != NULL && changes > 0);
  world->history->change_limit = changes;
}

void world_history_end(struct world *world) {
  struct world_history *history = world->history;
  if (history == NULL)
    return;
  cut_log(history, 0);
  checkpoint_list_free(&history->checkpoints);
  free(history->changes);
  free(history->marks);
  free(history);
  world->history = NULL;
}

bool world_has_history(const struct world *world) {
  return world->history != NULL;
}

void world_history_set_unwatched(struct world *world, bool is_unwatched) {
  world->is_unwatched = is_unwatched;
}

bool world_history_is_unwatched(const struct world *world) {
  return world->is_unwatched;
}

/* --- going back --- */

/* Returns false if the world takes another course than it did the first time.  That is possible
 * only if the engine has refused an event for lack of memory, then or now. */
static bool run_to(struct world *world, struct history_point point) {
  struct engine *engine = world->engine;
  uint64_t next = 0;
  while (engine->instants < point.instants && engine_next_time(engine, &next) && next <= point.time)
    engine_run_next(engine);
  if (engine->instants != point.instants || engine->digest != point.digest ||
      (engine_next_time(engine, &next) && next < point.time))
    return false;
  engine_advance_clock(engine, point.time);
  if (world->history != NULL)
    world->history->change_work = point.work - engine->records;
  return true;
}

/* A long replay leaves checkpoints at half of its way, at three quarters and so on, because more
 * changes may be undone next. */
static bool replay(struct world *world, struct history_point goal) {
  struct world_history *history = world->history;
  struct checkpoint_list *checkpoints = &history->checkpoints;
  uint64_t least_gap = checkpoint_interval(world->engine) / REPLAY_DENSITY;
  for (size_t i = checkpoint_list_last(checkpoints)->point.changes; i < goal.changes; i++) {
    const struct logged_change *change = &history->changes[i];
    uint64_t gap = change->before.work - checkpoint_list_last(checkpoints)->point.work;
    if (!run_to(world, change->before))
      return false;
    if (checkpoints->capacity > 1 && gap >= least_gap && gap >= goal.work - change->before.work)
      (void)checkpoint_list_add(checkpoints, world->engine, change->before);
    engine_look_from(world->engine, change->standpoint);
    if (change->action != NULL)
      (void)change->action(world, change->arguments);
  }
  return run_to(world, goal);
}

/* The checkpoint is the end of an instant.  Telling the watchers so lets them drop what they have
 * recorded after it, before they hear the first step. */
static void show_checkpoint(const struct engine *engine) {
  for (uint32_t i = 0; i < engine->observer_count; i++)
    if (engine->observers[i].on_instant != NULL)
      engine->observers[i].on_instant(engine->observers[i].context);
}

static bool return_to(struct world *world, struct history_point goal) {
  struct world_history *history = world->history;
  const struct world_companion *companion = &history->checkpoints.companion;
  const struct world_checkpoint *checkpoint = checkpoint_list_last(&history->checkpoints);
  if (!engine_copy(world->engine, checkpoint->engine))
    return false;
  checkpoint_put_back_texts(checkpoint, world->engine);
  store_restored(world->store);
  if (companion->size > 0)
    companion->recall(companion->context, checkpoint->companion_state);
  history->replays = true;
  show_checkpoint(world->engine);
  bool arrived = replay(world, goal);
  world_meet_noticed(world); /* during a replay, this only forgets */
  history->replays = history->incomplete = false;
  cut_log(history, goal.changes);
  struct logged_change *last = last_change(history);
  if (last != NULL && (last->line_end.instants > goal.instants || last->line_end.time > goal.time))
    last->line_end = goal; /* the mark was made while the line waited */
  if (world->pace != NULL)
    pace_restart(world->pace, world->engine->now);
  return arrived;
}

size_t world_history_go_back(struct world *world, size_t position) {
  struct world_history *history = world->history;
  const struct mark *mark = find_mark(history, position);
  if (mark == NULL)
    return WORLD_NO_POSITION;
  assert(!history->replays && !world->muted);
  struct history_point goal = mark->point, now = point_after(world, history->change_count);
  bool changed = history->incomplete || now.changes != goal.changes ||
                 now.instants != goal.instants || now.time != goal.time;
  history->mark_count = (size_t)(mark - history->marks) + 1;
  history->bytes = mark->bytes;
  if (history->newer_half >= history->mark_count)
    history->newer_half = history->checkpoints.pinned = 0;
  checkpoint_list_cut(&history->checkpoints, goal);
  bool arrived = !changed || return_to(world, goal);
  engine_look_from(world->engine, CLUSTER_NONE);
  if (arrived)
    return mark->position;
  world_history_end(world);
  return WORLD_NO_POSITION;
}

bool world_history_replays(const struct world *world) {
  return world->history != NULL && world->history->replays;
}

/* --- repeating it in another world --- */

bool world_history_is_whole(const struct world *world) {
  const struct world_history *history = world->history;
  return history != NULL && history->checkpoints.capacity > 1 && !history->incomplete &&
         !history->has_forgotten;
}

struct world *world_history_beginning(const struct world *world) {
  assert(world_history_is_whole(world));
  const struct world_checkpoint *first = &world->history->checkpoints.items[0];
  struct world *beginning = world_copy(&(struct world){.engine = first->engine});
  if (beginning == NULL)
    return NULL;
  checkpoint_put_back_texts(first, beginning->engine);
  if (world->engine->unreported || !free_place_may_have_read_log(world->engine))
    world_leave_unreported(beginning);
  return beginning;
}

bool world_history_repeat(const struct world *world, struct world *past) {
  const struct world_history *history = world->history;
  assert(world_history_is_whole(world) && past->history == NULL);
  for (size_t i = 0; i < history->change_count; i++) {
    const struct logged_change *change = &history->changes[i];
    if (!run_to(past, change->before))
      return false;
    engine_look_from(past->engine, change->standpoint);
    past->place = change->place;
    if (change->action != NULL && change->action != note_again)
      (void)change->action(past, change->arguments);
    if (change->ends_line && !run_to(past, change->line_end))
      return false;
    if (change->ends_line)
      past->place = (struct line_place){0};
  }
  bool arrived = run_to(past, point_after(world, history->change_count));
  engine_look_from(past->engine, CLUSTER_NONE);
  return arrived;
}
