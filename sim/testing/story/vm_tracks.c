#include "sim/testing/story/vm_tracks.h"
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "sim/text/growing_array.h"
#include "sim/training/dashboard/object_status.h"
#include <string.h>

static void free_track(struct vm_track *track) {
  free(track->name);
  free(track->spans);
  free(track);
}

void vm_tracks_free(struct vm_tracks *tracks) {
  for (size_t i = 0; i < tracks->count; i++)
    free_track(tracks->all[i]);
  free(tracks->all);
  free(tracks->changed);
  free(tracks->of_vm);
  free(tracks->of_group);
  *tracks = (struct vm_tracks){0};
}

static bool is_outage(enum mark_state state) {
  return state == MARK_BLACKOUT || state == MARK_DOWN;
}

static bool list_track(struct vm_track ***list, size_t *count, struct vm_track *track) {
  struct vm_track **grown = array_with_one_more(*list, *count, sizeof(struct vm_track *));
  if (grown == NULL)
    return false;
  *list = grown;
  grown[(*count)++] = track;
  return true;
}

/* Being off is no downtime for a VM that has not run yet. */
static bool extend_track(struct vm_track *track, uint64_t time, enum mark_state state) {
  track->now.state = state;
  if (track->span_count > 0 && track->spans[track->span_count - 1].time == time &&
      (track->span_count > 1 || !is_outage(state) || track->told.text == NULL))
    track->span_count--; /* it lasted no time */
  if (track->span_count == 0 ? is_outage(state) || state == MARK_REMOVED
                             : track->spans[track->span_count - 1].state == state)
    return true;
  struct track_span *grown = array_with_one_more(track->spans, track->span_count, sizeof *grown);
  if (grown == NULL)
    return false;
  track->spans = grown;
  grown[track->span_count++] = (struct track_span){time, state};
  return true;
}

/* The marks of a VM and of its new role come in either order, so the track may be the other's. */
static bool end_track(struct vm_tracks *tracks, const struct cluster *cluster,
                      struct vm_track *track, const struct mark *mark) {
  if (track == NULL || track->kind != mark->kind || track->index != mark->index)
    return true;
  if (track->vm != CLUSTER_NONE && cluster_vm(cluster, track->vm)->deleted)
    tracks->of_vm[track->vm] = NULL;
  return extend_track(track, mark->time, MARK_REMOVED);
}

static struct vm_track *find_track(struct vm_tracks *tracks, const struct mark *mark, uint32_t vm) {
  struct vm_track *track = vm != CLUSTER_NONE ? tracks->of_vm[vm] : tracks->of_group[mark->index];
  if (track != NULL && track->vm == vm) {
    bool is_gone = vm == CLUSTER_NONE && track->now.state == MARK_REMOVED &&
                   track->span_count > 0 && track->spans[track->span_count - 1].time < mark->time;
    if (!is_gone)
      return track;
  }
  track = calloc(1, sizeof *track);
  if (track == NULL || !list_track(&tracks->all, &tracks->count, track)) {
    free(track);
    return NULL;
  }
  track->vm = vm;
  if (vm != CLUSTER_NONE)
    tracks->of_vm[vm] = track;
  return track;
}

static struct track_state state_at_mark(const struct world *world, const struct mark *mark,
                                        uint32_t index) {
  struct track_state state = {.state = mark->state,
                              .text = mark->text,
                              .meaning = mark->meaning,
                              .node = mark->node,
                              .destination = CLUSTER_NONE};
  if (index == CLUSTER_NONE)
    return state;
  const struct vm *vm = cluster_vm(workload_guest_side(world, index), index);
  state.vm_state = vm->state;
  state.migration_state = vm_migration_state(vm->migration.phase);
  if (vm->migration.phase == MIGRATION_SETUP)
    state.destination = vm->migration.destination;
  return state;
}

static bool take_mark(struct vm_tracks *tracks, const struct world *world,
                      const struct mark *mark) {
  const struct cluster *cluster = world_view(world, 0);
  bool is_role = mark->kind == OBJECT_GROUP;
  struct vm_track *before = (is_role ? tracks->of_group : tracks->of_vm)[mark->index];
  if (mark->state == MARK_REMOVED)
    return end_track(tracks, cluster, before, mark);
  uint32_t vm = is_role ? group_machine(cluster, mark->index) : mark->index;
  struct vm_track *track = find_track(tracks, mark, vm);
  if (track == NULL || (before != track && !end_track(tracks, cluster, before, mark)))
    return false;
  if (is_role)
    tracks->of_group[mark->index] = track;
  track->kind = mark->kind;
  track->index = mark->index;
  track->now = state_at_mark(world, mark, vm);
  tracks->copies_disks |= mark->state == MARK_COPYING &&
                          track->now.migration_state != vm_migration_state(MIGRATION_DATA_TRANSFER);
  if (track->name == NULL || strcmp(track->name, mark->name) != 0) {
    free(track->name);
    track->name = text_duplicate(mark->name);
  }
  if (!track->is_changed)
    track->is_changed = list_track(&tracks->changed, &tracks->changed_count, track);
  return track->name != NULL && track->is_changed && extend_track(track, mark->time, mark->state);
}

void vm_tracks_add(struct vm_tracks *tracks, const struct world *world, const struct mark *mark) {
  const struct cluster_limits *limits = &world_view(world, 0)->limits;
  if (tracks->failed || (mark->kind != OBJECT_GROUP && mark->kind != OBJECT_VM))
    return;
  if (tracks->of_vm == NULL) {
    tracks->vm_places = limits->vms;
    tracks->group_places = limits->groups;
    tracks->of_vm = calloc(limits->vms, sizeof(struct vm_track *));
    tracks->of_group = calloc(limits->groups, sizeof(struct vm_track *));
  }
  tracks->failed =
      tracks->of_vm == NULL || tracks->of_group == NULL || !take_mark(tracks, world, mark);
}

/* The last span may still turn out to have lasted no time, so the one before it counts too. */
static void forget_old_spans(struct vm_track *track) {
  size_t first = track->span_count > 2 ? track->span_count - 2 : 0;
  while (first > 0 && is_outage(track->spans[first].state))
    first--;
  track->span_count -= first;
  if (first > 0)
    memmove(track->spans, track->spans + first, track->span_count * sizeof *track->spans);
}

static void note_tracks_in_use(struct vm_track **places, size_t count) {
  for (size_t i = 0; i < count; i++)
    if (places[i] != NULL)
      places[i]->is_in_use = true;
}

static void forget_ended_tracks(struct vm_tracks *tracks) {
  size_t kept = 0;
  note_tracks_in_use(tracks->of_vm, tracks->vm_places);
  note_tracks_in_use(tracks->of_group, tracks->group_places);
  for (size_t i = 0; i < tracks->count; i++) {
    struct vm_track *track = tracks->all[i];
    if (track->is_in_use) {
      track->is_in_use = false;
      tracks->all[kept++] = track;
    } else {
      free_track(track);
    }
  }
  tracks->count = kept;
}

void vm_tracks_end_moment(struct vm_tracks *tracks, bool forgets) {
  for (size_t i = 0; i < tracks->changed_count; i++) {
    tracks->changed[i]->is_changed = false;
    if (forgets)
      forget_old_spans(tracks->changed[i]);
  }
  tracks->changed_count = 0;
  if (forgets && tracks->count > 2 * (tracks->vm_places + tracks->group_places))
    forget_ended_tracks(tracks);
}

uint64_t vm_track_downtime(const struct vm_track *track, size_t first, uint64_t end) {
  uint64_t sum = 0;
  for (size_t i = first; i < track->span_count; i++)
    if (is_outage(track->spans[i].state))
      sum += (i + 1 < track->span_count ? track->spans[i + 1].time : end) - track->spans[i].time;
  return sum;
}

uint64_t vm_track_outage_before(const struct vm_track *track, uint64_t time) {
  if (track->span_count == 0)
    return 0;
  size_t first = track->span_count - 1;
  if (track->spans[first].time != time || is_outage(track->spans[first].state))
    return 0;
  while (first > 0 && is_outage(track->spans[first - 1].state))
    first--;
  bool was_paused = first > 0 && track->spans[first - 1].state == MARK_PAUSED;
  return was_paused ? 0 : vm_track_downtime(track, first, time);
}
