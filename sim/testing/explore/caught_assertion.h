#ifndef SIM_TESTING_EXPLORE_CAUGHT_ASSERTION_H
#define SIM_TESTING_EXPLORE_CAUGHT_ASSERTION_H
/* Catches failed assertions of the model, so that an exploration can report the events that led to
 * one instead of aborting. */
#include <stdbool.h>

/* Runs `work`. Returns false if an assertion failed; its message has been printed. The caller must
 * free what `work` allocated. Not reentrant. */
bool caught_assertion_none(void (*work)(void *context), void *context);

#endif
