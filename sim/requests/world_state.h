#ifndef SIM_REQUESTS_WORLD_STATE_H
#define SIM_REQUESTS_WORLD_STATE_H
/* What a world is made of; for the files of sim/requests only. */
#include "model/machines/vm_migration_checks.h"
#include "sim/engine/engine.h"
#include "sim/pace/pace.h"
#include "sim/requests/world.h"
#include "sim/requests/world_differences.h"
#include "sim/requests/world_history.h"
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
  bool muted;                    /* see world_mute() */
  uint64_t new_values;           /* see world_apply_request() */
  struct world_history *history; /* NULL: no change can be taken back */
  bool is_unwatched;             /* see world_history_set_unwatched() */
  struct line_place place;       /* see world_history_place() */
  uint64_t lines_begun;
  uint64_t changes;                             /* see world_change_count() */
  struct difference_set differences;            /* met, and not taken yet */
  uint64_t overdue_moves;                       /* see placement_differences_of_sites() */
  struct default_folder_vm *default_folder_vms; /* see default_folder.h */
  size_t default_folder_count;
  bool default_folder_is_moving;
  struct migration_verdict verdict; /* see world_migration_verdict() */
};

/* Returns a world that owns `engine`. Returns NULL, and destroys the engine, if memory runs out. */
struct world *world_around(struct engine *engine);

/* engine_apply(), which first notes for world_heard_step() what the event would change. */
bool world_apply_request(struct world *world, const struct event *event, struct effects *effects);

/* world_apply_request(), which also meets the event's differences from Windows. */
bool world_apply_and_compare(struct world *world, const struct event *event,
                             struct effects *effects);

/* Whether the cluster has accepted a request, and it was not for a state that held already. */
bool world_request_has_changed(const struct event *event, const struct effects *effects);

/* A request was refused at this limit, or at none. */
void world_meet_limit(struct world *world, enum limit limit);

/* Apart from letting time pass, change the engine only through these three functions.  They log the
 * change, so that world_history_go_back() can repeat it. */

/* world_apply_and_compare(). */
bool world_do_event(struct world *world, const struct event *event, struct effects *effects);

/* Call this after writing to a field of the engine.  The database has it in that object's row. */
void world_wrote(struct world *world, void *field, size_t size, enum object_kind kind,
                 uint32_t index);

/* Calls `action` and returns its result.  The arguments are copied, so they must have no pointers.
 */
typedef bool world_action(struct world *world, const void *arguments);
bool world_do(struct world *world, world_action *action, const void *arguments, size_t size);

/* Applies one event and returns its status. `created` receives the index of a new object. */
uint32_t world_apply(struct world *world, const struct event *event, uint32_t *created);

/* Remembers what was full; gives the limit's status. */
uint32_t world_refuse_beyond(struct world *world, enum limit limit);

#endif
