#include "sim/planning/calibrate/measurement.h"
#include "sim/planning/calibrate/overlaps.h"
#include "sim/text/growing_array.h"
#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Logs round to a tenth of a second. */
#define ROUNDING 0.11

struct measurement *measurements_add(struct measurements *measurements, const char *file,
                                     size_t line, const char *machine) {
  if (measurements->count == MEASUREMENTS_MAX)
    return NULL;
  struct measurement *grown =
      array_with_one_more(measurements->items, measurements->count, sizeof *grown);
  if (grown == NULL)
    return NULL;
  measurements->items = grown;
  struct measurement *one = &measurements->items[measurements->count++];
  *one = (struct measurement){.file = file,
                              .line = line,
                              .memory = UNKNOWN,
                              .ended_at = UNKNOWN,
                              .total = UNKNOWN,
                              .copy = UNKNOWN,
                              .blackout = UNKNOWN,
                              .rest = UNKNOWN,
                              .rate = UNKNOWN,
                              .used = UNKNOWN,
                              .share = 1,
                              .rest_share = 1};
  snprintf(one->machine, sizeof one->machine, "%s", machine);
  return one;
}

const char *measurements_problem(const struct measurements *measurements) {
  return measurements->count == MEASUREMENTS_MAX
             ? "expected at most 100,000 migrations and memory sizes in all files"
             : "out of memory";
}

void measurements_free(struct measurements *measurements) {
  free(measurements->items);
  text_free(&measurements->notes);
  *measurements = (struct measurements){0};
}

bool measurement_is_timed(const struct measurement *one) {
  return one->total >= 0 || one->copy >= 0;
}

/* --- what cannot be used --- */

/* Whether a migration can be used; else a note says why not. */
static bool is_usable(struct measurements *measurements, struct measurement *one) {
  struct text *notes = &measurements->notes;
  double parts = fmax(one->copy, 0) + fmax(one->blackout, 0);
  if (one->total >= 0 && one->blackout >= one->total) {
    text_format(notes, "%s:%zu: %s: a blackout of %g s is %s the migration%s; skipped\n", one->file,
                one->line, one->machine, one->blackout,
                one->blackout > one->total ? "longer than" : "as long as",
                one->blackout > one->total ? "" : ", so nothing was copied while the guest ran");
    return false;
  }
  if (one->total >= 0 && one->copy >= 0 && parts > one->total + 2 * ROUNDING) {
    text_format(notes,
                "%s:%zu: %s: brownout and blackout take %g s, but the whole migration only %g s; "
                "the total is ignored\n",
                one->file, one->line, one->machine, parts, one->total);
    one->total = UNKNOWN;
  }
  if (measurement_is_timed(one) || one->blackout >= 0 || one->memory > 0)
    return true;
  text_format(notes, "%s:%zu: %s: neither its duration nor its blackout is known; skipped\n",
              one->file, one->line, one->machine);
  return false;
}

int measurement_compare(const void *left, const void *right) {
  const struct measurement *a = left, *b = right;
  int by_name = strcmp(a->machine, b->machine);
  const double differences[] = {by_name,
                                a->memory - b->memory,
                                a->total - b->total,
                                a->copy - b->copy,
                                a->blackout - b->blackout,
                                a->rest - b->rest,
                                a->share - b->share,
                                a->rate - b->rate,
                                a->ended_at - b->ended_at,
                                (double)a->line - (double)b->line};
  for (size_t i = 0; i < sizeof differences / sizeof differences[0]; i++)
    if (differences[i] != 0)
      return differences[i] < 0 ? -1 : 1;
  return 0;
}

bool measurements_check(struct measurements *measurements, size_t from) {
  size_t kept = from;
  assert(from <= measurements->count);
  for (size_t i = from; i < measurements->count; i++)
    if (is_usable(measurements, &measurements->items[i]))
      measurements->items[kept++] = measurements->items[i];
  measurements->count = kept;
  return kept == from || /* without any, `items` may be NULL */
         (overlaps_drop_repeats(measurements, from) && overlaps_find_shares(measurements, from));
}

void measurements_sort(struct measurements *measurements) {
  if (measurements->count > 0)
    qsort(measurements->items, measurements->count, sizeof *measurements->items,
          measurement_compare);
}
