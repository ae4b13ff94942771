#ifndef MODEL_STEP_H
#define MODEL_STEP_H
/* The reference model: step(state, event) -> effects.  No clock, no allocation, no input or output.
 *
 * The same state and event always give the same state and effects.  An event that is not legal
 * gives false and changes nothing; effects.status then says why. */
#include "model/derived.h"
#include "model/state/effects.h"

bool model_step(struct cluster *cluster, const struct event *event, struct effects *effects);

/* The same for a caller that walks the changes anyway, and calls invariant_check_changed() for what
 * was made or changed. */
bool model_step_unchecked(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

const char *event_name(enum event_kind kind);
enum object_kind event_subject(enum event_kind kind);

/* Whether its step changes no member, link or vote: thousands of such may follow one that does. */
bool event_concerns_a_role(const struct cluster *cluster, const struct event *event);

#endif
