#include "sim/planning/calibrate/overlaps.h"
#include <math.h>
#include <stdlib.h>
#include <string.h>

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
  return same_host(one, other) && overlap(one, other) > 0;
}

/* Only such a migration can meet another. */
static bool has_interval(const struct measurement *one) {
  return one->ended_at >= 0 && measurement_began_at(one) < one->ended_at;
}

/* --- migrations of one VM --- */

static int by_vm_and_beginning(const void *left, const void *right) {
  const struct measurement *a = *(const struct measurement *const *)left;
  const struct measurement *b = *(const struct measurement *const *)right;
  int by_name = strcmp(a->machine, b->machine);
  double a_began = measurement_began_at(a), b_began = measurement_began_at(b);
  return by_name != 0 ? by_name : (a_began > b_began) - (a_began < b_began);
}

/* Of two records of one migration, that of the counters is kept, and otherwise the shorter one. */
static bool is_kept_before(const struct measurement *a, const struct measurement *b) {
  if ((a->rate > 0) != (b->rate > 0))
    return a->rate > 0;
  int order = measurement_compare(a, b);
  return order != 0 ? order < 0 : a < b;
}

/* If `one` repeats `other`, sets `original`, unless that is earlier in the file. */
static void compare_pair(const struct measurement *one, const struct measurement *other,
                         const struct measurement **original) {
  if ((*original == NULL || other < *original) && measurement_meets(one, other) &&
      is_kept_before(other, one) &&
      overlap(one, other) >= (one->ended_at - measurement_began_at(one)) / 2)
    *original = other;
}

/* Sets originals[i] to the migration that items[i] repeats.  `order` has `count` elements. */
static void find_originals(const struct measurement *items, size_t count,
                           const struct measurement **order, const struct measurement **originals) {
  size_t used = 0;
  for (size_t i = 0; i < count; i++)
    if (has_interval(&items[i]))
      order[used++] = &items[i];
  qsort(order, used, sizeof(struct measurement *), by_vm_and_beginning);
  for (size_t i = 0; i < used; i++)
    for (size_t k = i + 1; k < used && measurement_began_at(order[k]) < order[i]->ended_at &&
                           strcmp(order[i]->machine, order[k]->machine) == 0;
         k++) {
      compare_pair(order[i], order[k], &originals[order[i] - items]);
      compare_pair(order[k], order[i], &originals[order[k] - items]);
    }
}

/* Files of different kinds know different things about a migration. */
static void take_unknown_values(struct measurement *kept, const struct measurement *repeat) {
  kept->memory = kept->memory >= 0 ? kept->memory : repeat->memory;
  kept->used = kept->used >= 0 ? kept->used : repeat->used;
  kept->total = kept->total >= 0 ? kept->total : repeat->total;
  kept->copy = kept->copy >= 0 ? kept->copy : repeat->copy;
  kept->blackout = kept->blackout >= 0 ? kept->blackout : repeat->blackout;
  kept->rest = kept->rest >= 0 ? kept->rest : repeat->rest;
  kept->passes = kept->passes > 0 ? kept->passes : repeat->passes;
}

bool overlaps_drop_repeats(struct measurements *measurements, size_t from) {
  struct measurement *items = measurements->items + from;
  size_t count = measurements->count - from;
  const struct measurement **originals = calloc(2 * count, sizeof(struct measurement *));
  if (originals == NULL)
    return false;
  find_originals(items, count, originals + count, originals);
  for (size_t i = 0; i < count; i++) {
    const struct measurement *kept = &items[i];
    while (originals[kept - items] != NULL)
      kept = originals[kept - items];
    if (kept->file != items[i].file)
      take_unknown_values(&items[kept - items], &items[i]);
    else if (originals[i] != NULL)
      text_format(&measurements->notes,
                  "%s:%zu: %s: overlaps the migration of the same VM in line %zu; skipped\n",
                  items[i].file, items[i].line, items[i].machine, originals[i]->line);
  }
  measurements->count = from;
  for (size_t i = 0; i < count; i++)
    if (originals[i] == NULL)
      measurements->items[measurements->count++] = items[i];
  free(originals);
  return true;
}

/* --- the network they shared --- */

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

/* The moment at which a migration begins or stops sending. */
struct edge {
  double at;
  int change; /* 1 or -1 */
  struct measurement *of;
};

static int by_time_with_beginnings_first(const void *left, const void *right) {
  const struct edge *a = left, *b = right;
  return a->at != b->at ? (a->at > b->at) - (a->at < b->at) : b->change - a->change;
}

/* The time-weighted mean share of the link, which is 1/(n + 1) while n other migrations run.
 * `begin` is the migration's first edge, at which `others` were running. */
static double share_of(const struct edge *begin, size_t others, struct span own) {
  double at = own.from, alone = 0, together = 1 + (double)others;
  if (own.to <= own.from)
    return 1;
  for (const struct edge *edge = begin + 1; edge->at < own.to; edge++) {
    if (!measurement_meets(begin->of, edge->of))
      continue;
    if (edge->at > at) {
      alone += (edge->at - at) / together;
      at = edge->at;
    }
    together += edge->change;
  }
  alone += (own.to - at) / together;
  return alone > 0 ? alone / (own.to - own.from) : 1;
}

/* Passes through the sorted edges, with a list of the migrations that are running. */
static void sweep_edges(const struct edge *edges, size_t count,
                        const struct measurement **running) {
  size_t running_count = 0;
  for (const struct edge *edge = edges; edge < edges + count; edge++) {
    struct measurement *one = edge->of;
    if (edge->change < 0) {
      size_t place = 0;
      while (running[place] != one)
        place++;
      running[place] = running[--running_count];
      continue;
    }
    size_t others = 0;
    for (size_t i = 0; i < running_count; i++)
      others += measurement_meets(one, running[i]);
    running[running_count++] = one;
    struct span all = sending(one), rest = {one->ended_at - one->blackout, all.to};
    one->share = share_of(edge, others, all);
    one->rest_share = one->blackout > 0 ? share_of(edge, others, rest) : one->share;
  }
}

/* Adds one note per file, because a drain would otherwise produce one per VM. */
static void note_sharing(const struct measurement *items, size_t count, struct text *notes) {
  const struct measurement *first = NULL;
  size_t sharing = 0;
  for (size_t i = 0; i < count; i++)
    if (items[i].share < 1 && sharing++ == 0)
      first = &items[i];
  if (first != NULL)
    text_format(notes,
                "%s:%zu: %s: the first of %zu migrations that overlap in time; they are assumed to "
                "have shared the network equally\n",
                first->file, first->line, first->machine, sharing);
}

bool overlaps_find_shares(struct measurements *measurements, size_t from) {
  struct measurement *items = measurements->items + from;
  size_t count = measurements->count - from, used = 0;
  struct edge *edges = calloc(2 * count + 1, sizeof *edges);
  const struct measurement **running = calloc(count + 1, sizeof(struct measurement *));
  bool good = edges != NULL && running != NULL;
  for (size_t i = 0; good && i < count; i++) {
    struct span span = sending(&items[i]);
    if (!has_interval(&items[i]) || !(span.from <= span.to)) /* a time may be NaN */
      continue;
    edges[used++] = (struct edge){span.from, 1, &items[i]};
    edges[used++] = (struct edge){span.to, -1, &items[i]};
  }
  if (good) {
    qsort(edges, used, sizeof *edges, by_time_with_beginnings_first);
    sweep_edges(edges, used, running);
    note_sharing(items, count, &measurements->notes);
  }
  free(edges);
  free(running);
  return good;
}
