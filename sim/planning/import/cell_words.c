#include "sim/planning/import/cell_words.h"
#include "model/hardware/automatic_action.h"
#include "sim/planning/import/estate.h"
#include "sim/planning/tables/header.h"
#include <stdio.h>
#include <string.h>

static const struct {
  enum word_kind kind;
  uint64_t value;
  const char *words;
} rows[] = {
#define WORDS(kind, value, words) {WORD_##kind, value, " " words " "},
#include "sim/planning/import/cell_words.def"
#undef WORDS
};

bool cell_word_find(enum word_kind kind, const char *text, uint64_t *value) {
  static const char critical[] = "critical"; /* RunningCritical: its storage cannot be reached */
  char spaced[HEADER_SIZE + 2] = " ";
  const struct header word = header_letters(text);
  size_t length = strlen(word.letters);
  if (kind == WORD_STATE && length >= sizeof critical &&
      strcmp(word.letters + length - (sizeof critical - 1), critical) == 0)
    length -= sizeof critical - 1;
  memcpy(spaced + 1, word.letters, length + 1);
  memcpy(spaced + 1 + length, " ", sizeof " ");
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (rows[i].kind == kind && strstr(rows[i].words, spaced) != NULL) {
      *value = rows[i].value;
      return true;
    }
  return false;
}

bool cell_word_is(enum word_kind kind, const char *text) {
  uint64_t value = 0;
  return cell_word_find(kind, text, &value);
}

struct cell cell_take_word(const char **text, const char *separators) {
  struct cell word;
  size_t length = strcspn(*text, separators);
  (void)snprintf(word.text, sizeof word.text, "%.*s", (int)length, *text);
  *text += length + ((*text)[length] != '\0');
  return word;
}

bool cell_mentions(enum word_kind kind, const char *text, const char *separators) {
  while (*text != '\0')
    if (cell_word_is(kind, cell_take_word(&text, separators).text))
      return true;
  return false;
}

bool cell_names_figure(const char *text) {
  bool is_redundancy = text_lower(text[0]) == 'n' && (text[1] == '+' || text[1] == '-') &&
                       strspn(text + 2, "123") == 1;
  return is_redundancy || cell_mentions(WORD_FIGURE, text, " (:/,") ||
         cell_mentions(WORD_TOTAL, text, " (:/,");
}

bool cell_is_missing(const char *text) {
  if (text[0] >= '0' && text[0] <= '9')
    return false;
  return text[strspn(text, "-?")] == '\0' || strcmp(text, "\u2013") == 0 ||
         strcmp(text, "\u2014") == 0 || cell_word_is(WORD_MISSING, text);
}
