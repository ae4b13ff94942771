#ifndef SIM_REQUESTS_CHECKPOINT_LIST_H
#define SIM_REQUESTS_CHECKPOINT_LIST_H
/* The checkpoints of a world's history: when one is due, and which one it replaces. */
#include "sim/engine/engine.h"
#include "sim/requests/world_history.h"

/* A state of the world between two instants. */
struct history_point {
  size_t changes; /* in the log before it */
  uint64_t instants, time, digest;
  uint64_t work; /* an estimate of the cost of replaying up to here, in steps of the model */
};

/* The hardware's texts are kept apart.  Each has a slot of 1 KiB in an engine, also after it was
 * replaced, so a long run would make every checkpoint as large as that whole table. */
struct world_checkpoint {
  struct history_point point;
  struct engine *engine; /* without texts */
  char *texts;           /* each with its NUL */
  size_t texts_capacity;
  void *companion_state;
};

/* The oldest is first.  Items after `count` keep their memory, which makes the next copy faster. */
struct checkpoint_list {
  struct world_checkpoint items[WORLD_CHECKPOINTS_MAX];
  unsigned count, capacity;
  unsigned pinned; /* the place of one that no other replaces, as none replaces the first; or 0 */
  struct world_companion companion;
};

/* Completes an engine that is a copy of the checkpoint's. */
void checkpoint_put_back_texts(const struct world_checkpoint *checkpoint, struct engine *copy);

/* The list must not be empty. */
const struct world_checkpoint *checkpoint_list_last(const struct checkpoint_list *list);

/* The work that costs about as much as a copy of `engine`. */
uint64_t checkpoint_interval(const struct engine *engine);

/* Returns false, and leaves the list as it was, if memory runs out. */
bool checkpoint_list_add(struct checkpoint_list *list, struct engine *engine,
                         struct history_point point);

/* Adds a checkpoint and pins it.  It takes the place of the last one, unless that is the first, so
 * that it rarely needs new memory.  Returns false if memory runs out. */
bool checkpoint_list_pin(struct checkpoint_list *list, struct engine *engine,
                         struct history_point point);

/* Drops the checkpoints before the pinned one, which becomes the first. */
void checkpoint_list_drop_to_pinned(struct checkpoint_list *list);

/* Drops the checkpoints that are later than `point`. */
void checkpoint_list_cut(struct checkpoint_list *list, struct history_point point);

/* Frees all checkpoints but the last one, and reduces the capacity to one. */
void checkpoint_list_keep_last(struct checkpoint_list *list);

void checkpoint_list_free(struct checkpoint_list *list);

#endif
