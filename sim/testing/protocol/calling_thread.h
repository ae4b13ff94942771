#ifndef SIM_TESTING_PROTOCOL_CALLING_THREAD_H
#define SIM_TESTING_PROTOCOL_CALLING_THREAD_H
/* The thread of the program that calls the library.  The program may end it with pthread_cancel(),
 * which must leave no lock held and nothing half done.  Windows cancels no threads. */
#include <stdbool.h>
#include <stdint.h>
#ifndef _WIN32
#include <pthread.h>
#endif

/* True only if the process has no other thread.  That spares such a program a tenth of a call. */
#if defined __GLIBC__ && __has_include(<sys/single_threaded.h>)
#include <sys/single_threaded.h>
#define CALLING_THREAD_IS_ALONE (__libc_single_threaded != 0)
#else
#define CALLING_THREAD_IS_ALONE false
#endif

/* Threads are numbered from 1, in the order in which they first ask. */
uint32_t calling_thread_number(void);

/* Whether another thread called this function last.  It is false the first time. */
bool calling_thread_has_changed(void);

/* From now on, this thread counts as whichever thread called last.  It must only run while that one
 * waits for it. */
void calling_thread_become_helper(void);

enum { CANCEL_NOT_DEFERRED = -1 };

/* Like pthread_setcancelstate(), but it returns the earlier state. */
int calling_thread_set_cancel(int state);

#ifdef _WIN32
#define DEFER_CANCEL()                     CANCEL_NOT_DEFERRED
#define RESUME_CANCEL(state)               (void)(state)
#define DEFER_CANCEL_AGAIN(state)          (void)(state)
#define TEST_CANCEL()                      (void)0
#define ON_CANCEL_BEGIN(function, context) (void)(function), (void)(context)
#define ON_CANCEL_END()                    (void)0
#else
/* The thread cannot be cancelled from DEFER_CANCEL() to RESUME_CANCEL(), which takes its result.
 * A wait in between can allow it, from RESUME_CANCEL() to DEFER_CANCEL_AGAIN(). */
#define DEFER_CANCEL()                                                                             \
  (CALLING_THREAD_IS_ALONE ? CANCEL_NOT_DEFERRED                                                   \
                           : calling_thread_set_cancel(PTHREAD_CANCEL_DISABLE))
#define RESUME_CANCEL(state)                                                                       \
  ((state) == CANCEL_NOT_DEFERRED ? (void)0 : (void)calling_thread_set_cancel(state))
#define DEFER_CANCEL_AGAIN(state)          ((state) == CANCEL_NOT_DEFERRED ? (void)0 : (void)DEFER_CANCEL())

/* Ends the thread here if it has been cancelled. */
#define TEST_CANCEL()                      (CALLING_THREAD_IS_ALONE ? (void)0 : pthread_testcancel())

/* If the thread is cancelled between these two, it calls function(context).  They must be in the
 * same block, which must not be left in between. */
#define ON_CANCEL_BEGIN(function, context) pthread_cleanup_push(function, context)
#define ON_CANCEL_END()                    pthread_cleanup_pop(0)
#endif

#endif
