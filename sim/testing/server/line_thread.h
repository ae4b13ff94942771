#ifndef SIM_TESTING_SERVER_LINE_THREAD_H
#define SIM_TESTING_SERVER_LINE_THREAD_H
/* A function that can be paused, so that a cmdlet waits in the middle of its code while the server
 * goes on.  Either the thread runs or its owner does, never both, so they need no lock. */
#include <stdbool.h>

struct line_thread;

/* Returns NULL if no thread can be created.  The body starts with line_thread_resume(). */
struct line_thread *line_thread_create(void (*body)(void *context), void *context);

/* Runs the body until it pauses.  If it ends instead, frees the thread and returns false. */
bool line_thread_resume(struct line_thread *thread);

/* Called by the body; returns when the thread is resumed. */
void line_thread_pause(struct line_thread *thread);

#endif
