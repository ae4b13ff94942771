#ifndef SIM_TRAINING_DASHBOARD_MARK_LIST_H
#define SIM_TRAINING_DASHBOARD_MARK_LIST_H
/* The marks of the timeline, in bounded memory.  A mark is added whenever the state of an object
 * changes.  Marks that lasted no time are not written. */
#include "model/state/cluster.h"
#include "sim/text/text.h"

enum mark_state {
  MARK_UP,
  MARK_DRAINING,   /* of a node */
  MARK_SETTING_UP, /* this and the next: a VM that migrates, and still runs on the source */
  MARK_COPYING,
  MARK_PAUSED,
  MARK_BLACKOUT,
  MARK_DOWN,
  MARK_REMOVED
};

struct mark {
  uint64_t time;
  uint64_t steps;        /* of the world when the state was seen */
  enum object_kind kind; /* cluster, node, group or VM */
  uint32_t index;
  const char *name;
  enum mark_state state;
  const char *text;        /* a constant; NULL for the cluster, whose text is its votes */
  const char *meaning;     /* a constant that explains the text, or NULL */
  uint32_t node;           /* or CLUSTER_NONE */
  uint32_t present, total; /* votes */
};

struct listed_mark;

/* Initialize it with {0}. */
struct mark_list {
  struct listed_mark *marks;
  uint32_t count;
  uint32_t *latest[OBJECT_VM + 1]; /* for each object, 1 + the position of its last mark, or 0 */
  uint32_t objects[OBJECT_VM + 1]; /* the lengths of these arrays */
  bool renumbered;                 /* marks were dropped: readers have to begin again */
  bool failed;                     /* memory ran out */
  void (*on_mark)(void *context, const struct mark *mark); /* optional; hears each added mark */
  void *context;
};

void mark_list_free(struct mark_list *list);

/* Adds the mark, with a copy of its name, unless the object is in that state already.  An object
 * that has another name is removed first.  A full list drops its older half. */
void mark_list_add(struct mark_list *list, const struct mark *mark);

/* Drops what was seen after this many steps. */
void mark_list_go_back(struct mark_list *list, uint64_t steps);

/* Replaces what was seen in this many steps by one mark for each object, at `time`. */
void mark_list_start_at(struct mark_list *list, uint64_t steps, uint64_t time);

/* Writes the marks from position `from` on as elements of an array. */
void mark_list_put(const struct mark_list *list, const struct cluster *cluster, uint64_t from,
                   struct text *json);

#endif
