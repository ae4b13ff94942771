/* Turns the guesses of guesses.def into `doubt` lines of a study. */
#include "sim/estate/estate_rows.h"
#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/default_pool.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
  const char *scope, *noun, *clause;
} guesses[] = {
#define GUESS(id, scope, noun, clause) {scope, noun, clause},
#include "sim/estate/guesses.def"
#undef GUESS
};

static void write_guess(enum estate_guess guess, const char *subject, struct text *study) {
  const char *clause = guesses[guess].clause, *gap = strstr(clause, "%s");
  char whole[2048];
  if (gap != NULL)
    (void)snprintf(whole, sizeof whole, "%.*s%s%s", (int)(gap - clause), clause, subject, gap + 2);
  caution_write_doubt(gap != NULL ? whole : clause, guesses[guess].scope, study);
}

void estate_guess_about(struct estate *estate, enum estate_guess guess, const char *format, ...) {
  char subject[1024];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(subject, sizeof subject, format, arguments);
  va_end(arguments);
  write_guess(guess, subject, &estate->doubts);
}

static int compare_named(const void *left, const void *right) {
  return strcmp(*(char *const *)left, *(char *const *)right);
}

/* The first names in the alphabet stand for all, whichever rows they have. */
void estate_guess_about_names(struct estate *estate, enum estate_guess guess,
                              const struct string_list *names) {
  enum { NAMES_IN_CAUTION = 3 };
  struct text subject = {0};
  char **sorted = string_list_vector(names);
  size_t count = 0;
  while (sorted != NULL && sorted[count] != NULL)
    count++;
  if (count > 0)
    qsort((void *)sorted, count, sizeof *sorted, compare_named);
  for (size_t i = 0; i < count && i < NAMES_IN_CAUTION; i++)
    text_format(&subject, "%s%s", i == 0 ? "" : i + 1 == count ? " and " : ", ", sorted[i]);
  if (count > NAMES_IN_CAUTION)
    text_format(&subject, " and %zu more", count - NAMES_IN_CAUTION);
  if (count > 0)
    estate_guess_about(estate, guess, "%s %s", text_get(&subject), count == 1 ? "is" : "are");
  estate->doubts.failed = estate->doubts.failed || sorted == NULL || subject.failed;
  free((void *)sorted);
  text_free(&subject);
}

void estate_write_guesses(const struct estate *estate, struct text *study) {
  text_add(study, text_get(&estate->doubts));
  study->failed = study->failed || estate->doubts.failed;
  for (size_t i = 0; i < GUESSED_COUNT; i++) {
    char subject[64];
    size_t count = estate->guesses[i];
    (void)snprintf(subject, sizeof subject, "%zu %s%s", count, guesses[i].noun,
                   count == 1 ? "" : "s");
    if (count > 0)
      write_guess((enum estate_guess)i, subject, study);
  }
}
