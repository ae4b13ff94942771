#ifndef SIM_TESTING_EXPLORE_INSTANT_H
#define SIM_TESTING_EXPLORE_INSTANT_H
/* Runs an event and all its follow-ups in the engine's order, but without an engine. */
#include "model/step.h"

/* Called for every step, including the first. */
typedef void instant_watcher(void *context, const struct effects *effects);

/* False if the model refused the event; `first` has the effects of the event itself.  `watcher`
 * may be NULL. */
bool instant_run(struct cluster *cluster, const struct event *event, struct effects *first,
                 instant_watcher *watcher, void *context);

#endif
