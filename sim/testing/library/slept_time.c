#include "sim/testing/library/slept_time.h"
#include <stdbool.h>
#include <uv.h>

enum { NS_PER_MS = 1000000, LEAST_NS = 10 * NS_PER_MS, BETWEEN_LOOKS_NS = NS_PER_MS };

/* A sample of the process's resource usage. */
struct usage {
  uint64_t at, processor; /* nanoseconds */
  uint64_t given_up;      /* voluntary context switches */
  bool counted;           /* the system keeps these counters, judging by its page fault count */
};

static struct usage looked;
static uint64_t began;

static uint64_t nanoseconds(uv_timeval_t time) {
  return ((uint64_t)time.tv_sec * 1000000 + (uint64_t)time.tv_usec) * 1000;
}

static struct usage look(uint64_t now) {
  uv_rusage_t usage;
  if (uv_getrusage(&usage) != 0)
    return (struct usage){.at = now};
  return (struct usage){.at = now,
                        .processor = nanoseconds(usage.ru_utime) + nanoseconds(usage.ru_stime),
                        .given_up = usage.ru_nvcsw,
                        .counted = usage.ru_minflt > 0};
}

/* getrusage() costs more than many API calls, so a recent sample is reused. */
void slept_time_begin(uint64_t now) {
  began = now;
  if (began - looked.at > BETWEEN_LOOKS_NS)
    looked = look(began);
}

uint64_t slept_time(void) {
  uint64_t now = uv_hrtime();
  if (began == 0 || now - began < LEAST_NS)
    return 0;
  struct usage usage = look(now);
  uint64_t passed = now - looked.at, used = usage.processor - looked.processor;
  bool computed = usage.counted && usage.given_up == looked.given_up;
  if (computed || passed < used + LEAST_NS)
    return 0;
  return (passed - used) / NS_PER_MS * 1000;
}
