#ifndef SIM_SCENARIO_READING_UNREAD_H
#define SIM_SCENARIO_READING_UNREAD_H
/* Records what could not be read from an external cluster, so that reading can continue and an
 * incomplete list is not mistaken for a complete one. */
#include "sim/scenario/language/scenario_state.h"

/* How often restoring tries a read before it takes the value to be unknown. */
enum { UNREAD_TRIES = 3 };

/* A missing object, control code or function is an answer and not a failure, except for an object
 * that a capture has just listed. */
bool unread_is_answer(const struct scenario *scenario, uint32_t status);

/* Records a failed read and returns `status`. */
uint32_t unread_status(struct scenario *scenario, uint32_t status, const char *kind,
                       const char *name);

/* Records a message, unless it is a duplicate. */
void unread_note(struct scenario *scenario, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Appends the messages, one per line with the prefix `begin`, and clears them. */
void unread_print(struct scenario *scenario, const char *begin, struct text *text);

#endif
