#ifndef SIM_LIBRARY_PROGRAM_THREADS_H
#define SIM_LIBRARY_PROGRAM_THREADS_H
/* Warns a program whose listening thread runs the clock ahead of its other threads.  On Windows,
 * listening takes no time.  A program that uses the cluster from one thread is never warned. */

/* A wait of this thread has made the clock jump.  The caller may hold the library's lock. */
void program_threads_note_jump(void);

/* These may print the warning, so the caller must not hold the library's lock. */
void program_threads_note_call(void);
void program_threads_begin_wait(void);

/* Also call this if the thread is cancelled in its wait.  The argument is not used. */
void program_threads_end_wait(void *nothing);

/* For a process that was just forked, which has only one thread. */
void program_threads_forked(void);

#endif
