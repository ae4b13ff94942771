#ifndef SIM_REQUESTS_WORLD_STATE_H
#define SIM_REQUESTS_WORLD_STATE_H
/* What a world is made of; for the files of sim/requests only. */
#include "sim/engine/engine.h"
#include "sim/pace/pace.h"
#include "sim/requests/world.h"
#include "sim/store/store.h"

enum { WATCHERS_MAX = 3 };

struct world {
  struct engine *engine;
  struct store *store; /* NULL: kept in memory only */
  uint32_t refusal;    /* why there is none, where one was asked for */
  enum limit limit;    /* that the last request was beyond; LIMIT_NONE */
  struct pace *pace;   /* NULL: time passes at once */
  bool at_once;        /* the pace does not matter now */
  bool hurry;          /* an interruption ends the waiting, not the run */
  bool hurries;        /* it did, in the last run */
  bool together;       /* what happens is committed as one */
  struct world_watcher watchers[WATCHERS_MAX];
  uint32_t watcher_count;
};

/* Returns a world that owns `engine`. Returns NULL, and destroys the engine, if memory runs out. */
struct world *world_around(struct engine *engine);

/* Applies one event and returns its status. `created` receives the index of a new object. */
uint32_t world_apply(struct world *world, const struct event *event, uint32_t *created);

/* Remembers what was full; gives the limit's status. */
uint32_t world_refuse_beyond(struct world *world, enum limit limit);

#endif
