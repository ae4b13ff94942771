#include "tools/command/whatif/study_progress.h"
#include "tools/command/whatif/study_report.h"
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <uv.h>

#define PAUSE_NS UINT64_C(500000000) /* from one line to the next */

static volatile sig_atomic_t interrupted;

static void interrupt(int number) {
  (void)number;
  interrupted = 1;
}

void study_progress_catch_interrupts(void) {
  (void)signal(SIGINT, interrupt);
}

void study_progress_stop(void) {
  interrupted = 1;
}

bool study_progress_is_stopped(void *context) {
  (void)context;
  return interrupted != 0;
}

/* --- a trial that ends the program --- */

static struct text replay; /* without the trial's number */
static char at_hand[256];  /* the trial */

/* The program is lost already; standard error has no buffer. */
static void name_trial(int number) {
  (void)signal(number, SIG_DFL);
  fputs(at_hand, stderr);
  fputs("to see it again: ", stderr);
  fputs(text_get(&replay), stderr);
  fputs(strrchr(at_hand, ' '), stderr);
  (void)raise(number);
}

void study_progress_begin_trial(void *context, const char *arm, size_t trial) {
  (void)context;
  snprintf(at_hand, sizeof at_hand, "wsfcsim: whatif: this happened in \"%.150s\", trial %zu\n",
           arm, trial);
}

void study_progress_name_crashes(const struct study_order *order, uint64_t seed) {
  text_free(&replay);
  if (order != NULL)
    study_report_replay(order, seed, "", &replay);
  if (order != NULL && replay.used > 0) /* the number brings its blank */
    replay.bytes[replay.used - 1] = '\0';
  (void)signal(SIGABRT, order != NULL ? name_trial : SIG_DFL);
  (void)signal(SIGSEGV, order != NULL ? name_trial : SIG_DFL);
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
  fprintf(stderr, "\r%zu of %zu trials, %.0f a second, %.0f s left \033[K", done, all, rate,
          (double)(all - done) / rate);
  if (done == all)
    fprintf(stderr, "\r\033[K");
}
