#ifndef SIM_TRAINING_DASHBOARD_DASHBOARD_H
#define SIM_TRAINING_DASHBOARD_DASHBOARD_H
/* Describes a simulated cluster for the lab page.  The JSON is the Snapshot of
 * clients/web/source/snapshot.ts.  Nothing here changes a world. */
#include "sim/text/text.h"
#include <stdint.h>

struct dashboard;
struct world;

/* Returns NULL if memory runs out. */
struct dashboard *dashboard_new(void);

/* A watcher cannot be removed, so the watched world must not run afterwards. */
void dashboard_free(struct dashboard *dashboard);

/* Forgets what was recorded, and records this world from now on.  Call it once for each new world,
 * for example from scenario_options.on_world: it takes one of the world's three watchers.  The
 * previous world must not run any more.
 *
 * A world_restore() to an earlier state, as in an undo, needs no call.  What was recorded after
 * that state is dropped, and the cursor's generation changes. */
void dashboard_watch(struct dashboard *dashboard, struct world *world);

/* Forgets what was recorded, and goes on watching.  Call it before a watched world is reused for
 * another scenario. */
void dashboard_forget(struct dashboard *dashboard);

/* Starts the timeline at the watched world's present state, as at a lab's task.  Earlier events
 * stay.  The start is remembered when an undo replays the commands before it. */
void dashboard_start_timeline(struct dashboard *dashboard);

/* The page's Query.  All members may be zero. */
struct dashboard_query {
  uint64_t generation, events, marks; /* the cursor; no snapshot has generation 0 */
  const char *inspect_kind;           /* "node", "role", ...; an unknown kind finds nothing */
  const char *inspect_name;
  const char *form; /* a form of the inspected object, with the user's values; see form.h */
  /* Not from the page: menus offer only the lines for which this returns true. */
  bool (*permits)(const void *context, const char *line);
  const void *permits_context;
  bool hides_causes; /* nor is this: the overview leaves out what names the cause of a problem */
};

/* Appends the members of a Snapshot, except `lab`, to an object that the caller has begun with
 * json_begin_object().  `world` is the watched world, or NULL if there is none yet.  Call it
 * between instants, not from a watcher.  If memory runs out, `json->failed` is set. */
void dashboard_write(struct dashboard *dashboard, const struct world *world,
                     const struct dashboard_query *query, struct text *json);

#endif
