#include "sim/calibrate/measurement.h"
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

/* --- the network they shared --- */

static double measurement_began_at(const struct measurement *one) {
  double parts = fmax(one->copy, 0) + fmax(one->blackout, 0);
  return one->ended_at - (one->total >= 0 ? one->total : parts);
}

static double overlap(const struct measurement *a, const struct measurement *b) {
  double from = fmax(measurement_began_at(a), measurement_began_at(b));
  double to = fmin(a->ended_at, b->ended_at);
  return fmax(to - from, 0);
}

static bool same_host(const struct measurement *a, const struct measurement *b) {
  return a->host[0] == '\0' || b->host[0] == '\0' || strcmp(a->host, b->host) == 0;
}

static bool measurement_meets(const struct measurement *one, const struct measurement *other) {
  return one->file == other->file && one->ended_at >= 0 && other->ended_at >= 0 &&
         same_host(one, other) && overlap(one, other) > 0;
}

struct span {
  double from, to;
};

/* The interval in which a migration used the network: from the end of its setup to the middle of
 * its blackout. */
static struct span sending(const struct measurement *one) {
  double to = one->ended_at - fmax(one->blackout, 0) / 2;
  return one->copy >= 0 ? (struct span){one->ended_at - fmax(one->blackout, 0) - one->copy, to}
                        : (struct span){measurement_began_at(one), one->ended_at};
}

/* The time-weighted mean share of the link, which is 1/(n + 1) while n other migrations run. */
static double share_of(const struct measurement *one, struct span own,
                       const struct measurement *items, size_t count) {
  double at = own.from, alone = 0;
  while (at < own.to) {
    double until = own.to, together = 1;
    for (const struct measurement *other = items; other < items + count; other++) {
      struct span span = sending(other);
      if (other == one || span.to <= at || !measurement_meets(one, other))
        continue;
      together += span.from <= at;
      until = fmin(until, span.from <= at ? span.to : span.from);
    }
    alone += (until - at) / together;
    at = until;
  }
  return alone > 0 ? alone / (own.to - own.from) : 1;
}

/* Adds one note per file, because a drain would otherwise produce one per VM. */
static void find_shares(struct measurement *items, size_t count, struct text *notes) {
  const struct measurement *first = NULL;
  size_t sharing = 0;
  for (size_t i = 0; i < count; i++) {
    struct span all = sending(&items[i]), rest = {items[i].ended_at - items[i].blackout, all.to};
    items[i].share = share_of(&items[i], all, items, count);
    items[i].rest_share =
        items[i].blackout > 0 ? share_of(&items[i], rest, items, count) : items[i].share;
    if (items[i].share < 1 && sharing++ == 0)
      first = &items[i];
  }
  if (first != NULL)
    text_format(notes,
                "%s:%zu: %s: the first of %zu migrations that overlap in time; they are assumed to "
                "have shared the network equally\n",
                first->file, first->line, first->machine, sharing);
}

static int by_vm_and_values(const void *left, const void *right) {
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

/* Migrations of the same VM cannot overlap, except by a rounding error.  The shorter one is kept.
 */
static bool is_alone(struct measurements *measurements, size_t from, size_t until,
                     const struct measurement *one) {
  for (size_t i = from; i < until; i++) {
    const struct measurement *other = &measurements->items[i];
    if (strcmp(one->machine, other->machine) != 0 || !measurement_meets(one, other) ||
        by_vm_and_values(other, one) >= 0 ||
        overlap(one, other) < (one->ended_at - measurement_began_at(one)) / 2)
      continue;
    text_format(&measurements->notes,
                "%s:%zu: %s: overlaps the migration of the same VM in line %zu; skipped\n",
                one->file, one->line, one->machine, other->line);
    return false;
  }
  return true;
}

void measurements_check(struct measurements *measurements, size_t from) {
  size_t kept = from;
  assert(from <= measurements->count);
  for (size_t i = from; i < measurements->count; i++)
    if (is_usable(measurements, &measurements->items[i]))
      measurements->items[kept++] = measurements->items[i];
  measurements->count = kept;
  for (size_t i = from; i < measurements->count; i++)
    measurements->items[i].is_skipped =
        !is_alone(measurements, from, kept, &measurements->items[i]);
  kept = from;
  for (size_t i = from; i < measurements->count; i++)
    if (!measurements->items[i].is_skipped)
      measurements->items[kept++] = measurements->items[i];
  measurements->count = kept;
  if (kept > from) /* without any, `items` may be NULL */
    find_shares(measurements->items + from, kept - from, &measurements->notes);
}

void measurements_sort(struct measurements *measurements) {
  if (measurements->count > 0)
    qsort(measurements->items, measurements->count, sizeof *measurements->items, by_vm_and_values);
}
