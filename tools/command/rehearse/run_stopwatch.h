#ifndef TOOLS_COMMAND_REHEARSE_RUN_STOPWATCH_H
#define TOOLS_COMMAND_REHEARSE_RUN_STOPWATCH_H
/* Measures the real time of a run without its waits for a processor, so that neither other runs nor
 * a busy computer use up its limits. The run is this process and all its descendants. Only Linux
 * reports such waits; elsewhere this is the wall clock. */
#include <stddef.h>
#include <stdint.h>

/* Zero at first. */
struct run_stopwatch {
  struct thread_times *threads; /* at the last look */
  size_t thread_count;
  uint64_t last_look, waited; /* nanoseconds */
};

/* Subtracts the waits since the last look. Call it when the command starts, and then several
 * times a second. */
void run_stopwatch_look(struct run_stopwatch *stopwatch);

/* The time of the last look, in microseconds since an arbitrary moment. It never decreases. */
uint64_t run_stopwatch_read(const struct run_stopwatch *stopwatch);

void run_stopwatch_free(struct run_stopwatch *stopwatch);

#endif
