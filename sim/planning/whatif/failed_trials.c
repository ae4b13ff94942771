#include "sim/planning/whatif/failed_trials.h"
#include "sim/text/growing_array.h"
#include "sim/text/quoted.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static char *copy_first_line(const char *text) {
  size_t length = strcspn(text, "\n");
  char *copy = calloc(length + 1, 1);
  return copy == NULL ? NULL : memcpy(copy, text, length);
}

bool failed_trials_add(struct failed_trials *list, size_t arm, size_t trial, const char *lost_host,
                       const char *reason) {
  struct failed_trial *grown = array_with_one_more(list->rows, list->count, sizeof *grown);
  if (grown == NULL)
    return false;
  list->rows = grown;
  struct failed_trial row = {arm, trial, copy_first_line(lost_host), copy_first_line(reason)};
  if (row.lost_host == NULL || row.reason == NULL) {
    free(row.lost_host);
    free(row.reason);
    return false;
  }
  list->rows[list->count++] = row;
  return true;
}

static int compare(const void *a, const void *b) {
  const struct failed_trial *x = a, *y = b;
  if (x->trial != y->trial)
    return x->trial < y->trial ? -1 : 1;
  if (x->arm != y->arm)
    return x->arm < y->arm ? -1 : 1;
  return strcmp(x->lost_host, y->lost_host);
}

void failed_trials_sort(struct failed_trials *list) {
  if (list->count > 0)
    qsort(list->rows, list->count, sizeof *list->rows, compare);
}

bool failed_trials_contain(const struct failed_trials *list, size_t arm, size_t trial) {
  const struct failed_trial key = {.arm = arm, .trial = trial, .lost_host = ""};
  return list->count > 0 && bsearch(&key, list->rows, list->count, sizeof key, compare) != NULL;
}

void failed_trials_csv(const struct failed_trials *list, const struct study *study, uint64_t seed,
                       struct text *text) {
  for (size_t i = 0; i < list->count; i++) {
    const struct failed_trial *row = &list->rows[i];
    quoted_csv(text, study->arms[row->arm].name);
    text_format(text, ",%zu,%" PRIu64 ",", row->trial, seed + row->trial);
    quoted_csv(text, row->lost_host);
    text_add(text, ",");
    quoted_csv(text, row->reason);
    text_add(text, "\n");
  }
}

/* A shard stores only the reason.  That of an invalid line begins with "FILE:LINE: ". */
bool failed_trial_has_invalid_line(const struct failed_trial *row) {
  return strstr(row->reason, ": ") != NULL && strstr(row->reason, "out of memory") == NULL;
}

void failed_trial_describe(const struct failed_trial *row, const struct study *study,
                           struct text *text) {
  if (row->lost_host[0] != '\0')
    text_format(text, "The report's extra trial with a crash of %s in", row->lost_host);
  else
    text_format(text, "Trial %zu of", row->trial);
  const struct study *original = study->of != NULL ? study->of : study;
  struct guess guess = study->arms[row->arm].guess;
  text_format(text, " \"%s\"", study_arm_label(original, row->arm % original->arm_count));
  if (guess.kind != GUESS_NONE)
    text_format(text, " at %u %% of the assumed %s", guess.percent,
                guess_label(study, guess.kind).text);
  text_format(text, " failed: %s\n", row->reason);
}

void failed_trials_free(struct failed_trials *list) {
  for (size_t i = 0; i < list->count; i++) {
    free(list->rows[i].lost_host);
    free(list->rows[i].reason);
  }
  free(list->rows);
  *list = (struct failed_trials){0};
}
