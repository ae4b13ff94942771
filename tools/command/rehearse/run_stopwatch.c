#include "tools/command/rehearse/run_stopwatch.h"
#include "sim/text/growing_array.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/rehearse/process_file.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

/* The stopwatch is at most so many times slower than the wall clock, so every limit expires. */
enum { STOPWATCH_SLOWEST = 10 };

enum { NANOSECONDS_PER_TICK = 10000000 }; /* in /proc/ID/stat */

/* All times are nanoseconds. */
struct thread_times {
  long id;
  uint64_t ran, waited;
  /* Only for the main thread of a process */
  uint64_t children_ran; /* those that have ended */
  char state;
};

/* What the threads of a run have done since the last look. */
struct stopwatch_lap {
  uint64_t length;
  uint64_t ran, waited; /* all threads together */
  bool has_new_work;    /* a new process runs, or waits for a processor */
  uint64_t longest;     /* the time that the busiest thread ran */
  struct thread_times *threads;
  size_t thread_count;
};

static uint64_t longer_time(uint64_t a, uint64_t b) {
  return a > b ? a : b;
}

/* Returns false if the thread has ended, or the system does not report its times. */
static bool read_thread_times(const char *folder, bool is_main, struct thread_times *times) {
  uint64_t user = 0;
  uint64_t system = 0;
  char *line = process_file_read(folder, "schedstat");
  bool ok = line != NULL && sscanf(line, "%" SCNu64 " %" SCNu64, &times->ran, &times->waited) == 2;
  free(line);
  line = is_main ? process_file_read(folder, "stat") : NULL;
  const char *name_end = line != NULL ? strrchr(line, ')') : NULL;
  if (name_end != NULL &&
      sscanf(name_end, ") %c %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %" SCNu64 " %" SCNu64,
             &times->state, &user, &system) == 3)
    times->children_ran = (user + system) * NANOSECONDS_PER_TICK;
  free(line);
  return ok;
}

/* Returns NULL for a new thread, even if an earlier one had its ID. */
static const struct thread_times *find_earlier_times(const struct run_stopwatch *stopwatch,
                                                     const struct thread_times *now) {
  for (size_t i = 0; i < stopwatch->thread_count; i++) {
    const struct thread_times *earlier = &stopwatch->threads[i];
    if (earlier->id == now->id && earlier->ran <= now->ran && earlier->waited <= now->waited &&
        earlier->children_ran <= now->children_ran)
      return earlier;
  }
  return NULL;
}

static void count_thread(const struct run_stopwatch *stopwatch, const char *folder, long process,
                         struct stopwatch_lap *lap) {
  struct thread_times times = {.id = strtol(path_base_name(folder), NULL, 10)};
  struct thread_times *threads =
      read_thread_times(folder, times.id == process, &times)
          ? array_with_one_more(lap->threads, lap->thread_count, sizeof *threads)
          : NULL;
  if (threads == NULL)
    return;
  lap->threads = threads;
  threads[lap->thread_count++] = times;
  const struct thread_times *earlier = find_earlier_times(stopwatch, &times);
  if (earlier != NULL) {
    times.ran -= earlier->ran;
    times.waited -= earlier->waited;
    times.children_ran -= earlier->children_ran;
  }
  lap->has_new_work = lap->has_new_work || (earlier == NULL && times.state == 'R');
  lap->ran += times.ran + times.children_ran;
  lap->waited += times.waited;
  lap->longest = longer_time(lap->longest, times.ran);
}

/* `ids` is a queue of process IDs, each followed by a blank, as Linux lists a thread's children. */
static void count_descendants(const struct run_stopwatch *stopwatch, struct stopwatch_lap *lap) {
  struct text ids = {0};
  text_format(&ids, "%ld ", (long)uv_os_getpid());
  for (size_t at = 0; at < ids.used && !ids.failed;) {
    char folder[64];
    struct string_list threads = {0};
    long process = strtol(ids.bytes + at, NULL, 10);
    at += strcspn(ids.bytes + at, " ") + 1;
    (void)snprintf(folder, sizeof folder, "/proc/%ld/task", process);
    (void)folder_list(folder, &threads);
    for (const char *thread = NULL; (thread = string_list_next(&threads, thread)) != NULL;) {
      char *children = process_file_read(thread, "children");
      text_add(&ids, children != NULL ? children : "");
      free(children);
      count_thread(stopwatch, thread, process, lap);
    }
    string_list_free(&threads);
  }
  text_free(&ids);
}

void run_stopwatch_look(struct run_stopwatch *stopwatch) {
  uint64_t now = uv_hrtime();
  struct stopwatch_lap lap = {.length = stopwatch->last_look != 0 ? now - stopwatch->last_look : 0};
  count_descendants(stopwatch, &lap);
  /* A shell starts programs that live only between two looks, and their waits are not recorded.
   * If one is at work now, the run is taken to have wanted a processor throughout. */
  if (lap.has_new_work && lap.ran < lap.length)
    lap.waited = longer_time(lap.waited, lap.length - lap.ran);
  /* Threads also wait while others of the same run work. An idle computer needs that time too. */
  uint64_t needed = longer_time(lap.longest, lap.ran / uv_available_parallelism());
  needed = longer_time(needed, lap.length / STOPWATCH_SLOWEST);
  if (needed < lap.length)
    stopwatch->waited += lap.waited < lap.length - needed ? lap.waited : lap.length - needed;
  free(stopwatch->threads);
  stopwatch->threads = lap.threads;
  stopwatch->thread_count = lap.thread_count;
  stopwatch->last_look = now;
}

uint64_t run_stopwatch_read(const struct run_stopwatch *stopwatch) {
  return (stopwatch->last_look - stopwatch->waited) / 1000;
}

void run_stopwatch_free(struct run_stopwatch *stopwatch) {
  free(stopwatch->threads);
}
