#ifndef SIM_TESTING_STORY_VM_TRACKS_H
#define SIM_TESTING_STORY_VM_TRACKS_H
/* The marks of the lab page's timeline, collected for each VM and for each role without one.  A VM
 * keeps its track when it becomes a role or is renamed. */
#include "sim/requests/world.h"
#include "sim/training/dashboard/mark_list.h"

struct track_span {
  uint64_t time; /* it lasts until the next one */
  enum mark_state state;
};

/* The last mark, and the VM's properties at that instant. */
struct track_state {
  enum mark_state state;
  const char *text, *meaning;
  uint32_t node, destination; /* or CLUSTER_NONE */
  uint32_t vm_state, migration_state;
};

struct vm_track {
  char *name;
  enum object_kind kind; /* this and the index say whose marks it gets */
  uint32_t index;
  uint32_t vm;                  /* or CLUSTER_NONE */
  struct track_state now, told; /* `told.text` is NULL at first */
  bool is_changed;              /* it is in the list `changed` */
  bool is_in_use;           /* only while vm_tracks_end_moment() looks for those that have ended */
  struct track_span *spans; /* from the moment when it first ran; each has another state */
  size_t span_count;
};

/* Initialize it with {0}. */
struct vm_tracks {
  struct vm_track **all, **changed;
  size_t count, changed_count;
  struct vm_track **of_vm, **of_group;
  size_t vm_places, group_places; /* the lengths of these two */
  bool copies_disks;              /* a span of MARK_COPYING is a storage migration */
  bool failed;                    /* memory ran out */
};

void vm_tracks_free(struct vm_tracks *tracks);

/* Ignores the marks of nodes and of the cluster. */
void vm_tracks_add(struct vm_tracks *tracks, const struct world *world, const struct mark *mark);

/* Empties `changed`.  A story without a chart passes `forgets`, so that its memory levels off: only
 * what vm_track_outage_before() needs is then kept. */
void vm_tracks_end_moment(struct vm_tracks *tracks, bool forgets);

/* The blackouts and the other times at which it was down, from its span `first` until `end`. */
uint64_t vm_track_downtime(const struct vm_track *track, size_t first, uint64_t end);

/* How long it had been down, if it came back at `time`.  Otherwise, and after a pause, 0. */
uint64_t vm_track_outage_before(const struct vm_track *track, uint64_t time);

#endif
