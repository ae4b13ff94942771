#include "sim/testing/library/library_exit.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/library_gaps.h"
#include "sim/text/shared_library.h"
#include <stdatomic.h>
#include <stdlib.h>
#include <uv.h>

static atomic_bool is_watched, process_exits;

static void end_and_judge(void) {
  if (is_watched)
    library_end(process_exits);
  library_gaps_judge_at_exit();
}

#ifdef _WIN32
/* Windows stops the other threads before it detaches a DLL at exit, so that is like unloading. */
void library_exit_watch(void) {
  is_watched = true;
}

void library_exit_delay_thread(void) {}

__attribute__((destructor)) static void end_library(void) {
  end_and_judge();
}
#else
enum { REST_OF_EXIT_MS = 10000 };

static _Thread_local bool thread_ends_library;
static atomic_bool destructor_has_run, exit_is_slow;
#ifdef __GLIBC__
static atomic_bool stays_loaded;
#endif

/* A later exit handler could unload the library, which must still be there for end_last(). */
static void note_exit(void) {
  process_exits = true;
#ifdef __GLIBC__
  if (!destructor_has_run)
    stays_loaded = shared_library_load((const char *const[]){"libclusapi.so.0", NULL}, NULL, 0);
#endif
}

/* exit() runs such a handler before the destructors of libraries, and dlclose() after them. */
void library_exit_watch(void) {
  (void)atexit(note_exit);
  is_watched = true;
}

/* Other threads stop here for the rest of the exit, as Windows would stop them.  They go on if the
 * process lasts, because the exiting thread may be waiting for them. */
void library_exit_delay_thread(void) {
  if (thread_ends_library || exit_is_slow)
    return;
  uv_sleep(REST_OF_EXIT_MS);
  exit_is_slow = true;
}

#ifdef __GLIBC__
static void end_last(int status, void *context) {
  (void)status, (void)context;
  end_and_judge();
}
#endif

/* A destructor runs after the exit handlers and global objects of the program, and after those of
 * every library that is linked with this one.  Other libraries can end later, and still call
 * ClusAPI or join a thread that does.  glibc runs a handler that is added now after all of them.
 * If the constructor of another library has made the first call, note_exit() comes too late, and
 * the exit looks like dlclose(). */
__attribute__((destructor)) static void end_library(void) {
  thread_ends_library = true;
  destructor_has_run = true;
#ifdef __GLIBC__
  if (stays_loaded && on_exit(end_last, NULL) == 0)
    return;
#endif
  end_and_judge();
}
#endif
