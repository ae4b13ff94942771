#include "tools/command/whatif/study_progress.h"
#include <signal.h>
#include <stdio.h>
#include <uv.h>

#define PAUSE_NS UINT64_C(500000000) /* from one line to the next */

static volatile sig_atomic_t interrupted;

static void interrupt(int number) {
  (void)number;
  interrupted = 1;
}

void study_progress_catch_interrupts(void) {
  (void)signal(SIGINT, interrupt);
  (void)signal(SIGTERM, interrupt);
}

void study_progress_stop(void) {
  interrupted = 1;
}

bool study_progress_is_stopped(void *context) {
  (void)context;
  return interrupted != 0;
}

void study_progress_begin(struct study_progress_line *line, bool part) {
  *line = (struct study_progress_line){
      .part = part, .terminal = uv_guess_handle(2) == UV_TTY, .began_ns = uv_hrtime()};
}

void study_progress_tell(void *context, size_t done, size_t all) {
  struct study_progress_line *line = context;
  uint64_t now = uv_hrtime();
  if ((!line->terminal && !line->part) || (now - line->told_ns < PAUSE_NS && done < all))
    return;
  line->told_ns = now;
  if (line->part) {
    printf(STUDY_PROGRESS_OF_PART, done, all);
    (void)fflush(stdout);
    return;
  }
  double seconds = (double)(now - line->began_ns) / 1e9, rate = (double)done / seconds;
  fprintf(stderr, "\r%zu of %zu trials, %.0f per second, %.0f s left \033[K", done, all, rate,
          (double)(all - done) / rate);
  if (done == all)
    fprintf(stderr, "\r\033[K");
}
