#include "sim/library/library_exit.h"
#include "sim/library/library_cluster.h"
#include "sim/library/library_gaps.h"
#include <stdatomic.h>
#include <stdlib.h>
#include <uv.h>

static atomic_bool is_watched, process_exits;

#ifdef _WIN32
/* Windows stops the other threads before it detaches a DLL at exit, so that is like unloading. */
void library_exit_watch(void) {
  is_watched = true;
}

void library_exit_delay_thread(void) {}
#else
enum { REST_OF_EXIT_MS = 10000 };

static _Thread_local bool thread_ends_library;

static void note_exit(void) {
  process_exits = true;
}

/* exit() runs such a handler before the destructors of libraries, and dlclose() after them. */
void library_exit_watch(void) {
  (void)atexit(note_exit);
  is_watched = true;
}

/* If the constructor of another library has made the first call, note_exit() comes too late, and
 * the exit looks like dlclose().  Other threads then stop here, as Windows would stop them.  They
 * go on if the process lasts, because a later destructor may be waiting for them. */
void library_exit_delay_thread(void) {
  if (!thread_ends_library)
    uv_sleep(REST_OF_EXIT_MS);
}
#endif

/* A destructor runs after the exit handlers and global objects of the program, and after those of
 * every library that is linked with this one. */
__attribute__((destructor)) static void end_library(void) {
#ifndef _WIN32
  thread_ends_library = true;
#endif
  if (is_watched)
    library_end(process_exits);
  library_gaps_judge_at_exit();
}
