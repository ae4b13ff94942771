#include "sim/planning/calibrate/shared_rows.h"
#include "sim/planning/calibrate/overlaps.h"
#include <stdlib.h>
#include <string.h>

static int compare_listed_values(const struct measurement *a, const struct measurement *b) {
  int by_name = strcmp(a->machine, b->machine);
  const double differences[] = {by_name, a->memory - b->memory, a->total - b->total,
                                a->copy - b->copy, a->blackout - b->blackout};
  for (size_t i = 0; i < sizeof differences / sizeof differences[0]; i++)
    if (differences[i] != 0)
      return differences[i] < 0 ? -1 : 1;
  return 0;
}

/* Among equal rows, those with a time come first.  The others stay in the order of their files. */
static int by_values_and_file(const void *left, const void *right) {
  const struct measurement *a = *(const struct measurement *const *)left;
  const struct measurement *b = *(const struct measurement *const *)right;
  int order = compare_listed_values(a, b);
  if (order == 0)
    order = (a->ended_at < 0) - (b->ended_at < 0);
  return order != 0 ? order : (a > b) - (a < b);
}

/* Equal rows of one file are different migrations.  So a file adds only those that it has more
 * than the files before it.  A repeat is marked by `file` NULL. */
static void mark_repeats(struct measurement **equal, size_t count) {
  const char *file = NULL;
  size_t of_other_files = 0, rank = 0;
  for (size_t i = 0; i < count; i++) {
    if (equal[i]->ended_at >= 0)
      continue;
    if (equal[i]->file != file) {
      file = equal[i]->file;
      of_other_files = rank = 0;
      for (size_t k = 0; k < i; k++)
        of_other_files += equal[k]->file != NULL && equal[k]->file != file;
    }
    if (rank++ < of_other_files)
      equal[i]->file = NULL;
  }
}

static bool drop_equal_rows(struct measurements *measurements) {
  size_t count = measurements->count;
  struct measurement **order = calloc(count, sizeof(struct measurement *));
  if (order == NULL)
    return false;
  for (size_t i = 0; i < count; i++)
    order[i] = &measurements->items[i];
  qsort((void *)order, count, sizeof(struct measurement *), by_values_and_file);
  for (size_t first = 0, end = 0; first < count; first = end) {
    while (end < count && (end == first || compare_listed_values(order[first], order[end]) == 0))
      end++;
    mark_repeats(order + first, end - first);
  }
  free((void *)order);
  measurements->count = 0;
  for (size_t i = 0; i < count; i++)
    if (measurements->items[i].file != NULL)
      measurements->items[measurements->count++] = measurements->items[i];
  return true;
}

bool shared_rows_drop(struct measurements *measurements) {
  size_t count = measurements->count;
  if (count == 0 || measurements->items[0].file == measurements->items[count - 1].file)
    return true;
  if (!overlaps_drop_repeats(measurements, 0) || !drop_equal_rows(measurements))
    return false;
  size_t repeats = count - measurements->count;
  if (repeats > 0)
    text_format(&measurements->notes, "%zu %s a row of another file; each migration counts once\n",
                repeats, repeats == 1 ? "row repeats" : "rows repeat");
  return true;
}
