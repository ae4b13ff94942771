#include "sim/planning/tables/header.h"
#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { PATTERN_WORDS_MAX = 8 };

static const struct {
  const char *word, *other;
} synonyms[] = {
#define SYNONYM(word, other) {word, other},
#define UNIT(word, quantity, value)
#include "sim/planning/tables/header_words.def"
#undef SYNONYM
#undef UNIT
};

static const struct {
  const char *word;
  enum header_quantity quantity;
  uint64_t value;
} units[] = {
#define SYNONYM(word, other)
#define UNIT(word, quantity, value) {word, HEADER_##quantity, value},
#include "sim/planning/tables/header_words.def"
#undef SYNONYM
#undef UNIT
};

/* --- letters --- */

static char lower(char c) {
  if (c >= 'A' && c <= 'Z')
    return (char)(c - 'A' + 'a');
  return c;
}

/* Reads one character.  Returns its letter without an accent, or '\0' for punctuation. */
static char next_letter(const char **text) {
  static const char latin1[] = "aaaaaaaceeeeiiiidnooooo\0ouuuuyts"; /* from U+00C0 and U+00E0 */
  const unsigned char *bytes = (const unsigned char *)*text;
  if ((bytes[0] == 0xC2 || bytes[0] == 0xC3) && bytes[1] != 0) {
    *text += 2;
    if (bytes[0] == 0xC2) /* no-break space and signs */
      return '\0';
    return latin1[bytes[1] & 0x1F];
  }
  if (bytes[0] == 0xE2 && bytes[1] == 0x80 && bytes[2] != 0) {
    *text += 3; /* typographic dashes, quotes and spaces */
    return '\0';
  }
  if (bytes[0] == 0xEF && bytes[1] == 0xBC && (bytes[2] == 0x88 || bytes[2] == 0x89)) {
    *text += 3; /* the brackets of East Asian keyboards */
    return '\0';
  }
  char c = lower(*(*text)++);
  if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '#' || c == '%' || bytes[0] >= 0x80)
    return c;
  return '\0';
}

/* Spells out a unit of one letter, which is a unit only in brackets: "MemoryAssigned(M)". */
static const char *short_unit(const char *text) {
  static const char *const words[] = {"bytes", "kb", "mb", "gb", "tb"};
  bool bracketed =
      text[0] != '\0' && strchr("([", text[0]) != NULL && text[1] != '\0' && text[2] != '\0';
  for (size_t i = 0; bracketed && i < sizeof words / sizeof words[0]; i++)
    if (lower(text[1]) == words[i][0] && strchr(")]", text[2]) != NULL)
      return words[i];
  return NULL;
}

struct header header_letters(const char *text) {
  struct header header = {.synonym_count = 0};
  size_t used = 0;
  while (*text != '\0' && used + sizeof "bytes" < HEADER_SIZE) {
    const char *unit = short_unit(text);
    if (unit != NULL) {
      for (text += 3; *unit != '\0'; unit++)
        header.letters[used++] = *unit;
    } else {
      header.letters[used] = next_letter(&text);
      used += header.letters[used] != '\0';
    }
  }
  return header;
}

struct header header_parse(const char *text) {
  _Static_assert(sizeof synonyms / sizeof synonyms[0] <= HEADER_SYNONYMS_MAX, "raise the limit");
  struct header header = header_letters(text);
  for (size_t i = 0; i < sizeof synonyms / sizeof synonyms[0]; i++)
    if (strstr(header.letters, synonyms[i].other) != NULL)
      header.synonyms[header.synonym_count++] = (uint8_t)i;
  return header;
}

uint64_t header_unit(const char *text, enum header_quantity quantity) {
  text += strspn(text, " ");
  const char bracketed[] = {'(', text[0], ')', '\0'};
  bool letter = quantity == HEADER_BYTES && text[0] != '\0' && text[1] == '\0';
  struct header header = header_letters(letter ? bracketed : text);
  for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
    if (units[i].quantity == quantity && strcmp(units[i].word, header.letters) == 0)
      return units[i].value;
  return 0;
}

uint64_t header_last_unit(const struct header *header) {
  uint64_t unit = 0;
  for (const char *end = header->letters; unit == 0 && strlen(end) > 1; end++)
    unit = header_unit(end, HEADER_BYTES);
  return unit;
}

bool header_contains(const char *text, const char *parts) {
  char marked[HEADER_SIZE + 2];
  (void)snprintf(marked, sizeof marked, "^%s$", header_letters(text).letters);
  for (size_t length = 0; *parts != '\0'; parts += length + (parts[length] == ' ')) {
    length = strcspn(parts, " ");
    for (const char *rest = marked; *rest != '\0'; rest++)
      if (strncmp(rest, parts, length) == 0)
        return true;
  }
  return false;
}

/* --- patterns --- */

struct pattern {
  struct pattern_word {
    const char *text;
    size_t length;
  } words[PATTERN_WORDS_MAX];
  unsigned count;
  unsigned required; /* a bit for each word */
  enum header_quantity quantity;
};

static struct pattern pattern_parse(const char *text, enum header_quantity quantity) {
  struct pattern pattern = {.quantity = quantity};
  while (*text != '\0') {
    size_t length = strcspn(text, " ?");
    assert(pattern.count < PATTERN_WORDS_MAX && length > 0);
    pattern.required |= (text[length] == '?' ? 0u : 1u) << pattern.count;
    pattern.words[pattern.count++] = (struct pattern_word){text, length};
    text += length + strspn(text + length, " ?");
  }
  return pattern;
}

/* A partial match: the letters that are left, and what those before them were. */
struct attempt {
  const char *rest;
  unsigned used; /* a bit for each word of the pattern */
  struct header_match match;
};

/* Every step uses up a word or the unit, and only a few of them can begin at one place. */
enum { ATTEMPTS_MAX = 64 };

struct attempts {
  struct attempt items[ATTEMPTS_MAX];
  size_t count;
};

/* Adds the attempt that continues after `word`, if the rest begins with it. */
static void try_word(struct attempts *attempts, struct attempt attempt, const char *word,
                     size_t length) {
  if (attempt.rest[0] != word[0] || strncmp(attempt.rest, word, length) != 0)
    return;
  assert(attempts->count < ATTEMPTS_MAX);
  attempt.rest += length;
  attempts->items[attempts->count++] = attempt;
}

/* Tries `spelling` for the unused words of the pattern that equal `word`. */
static void try_synonym(const struct pattern *pattern, struct attempt from, const char *word,
                        const char *spelling, struct attempts *attempts) {
  for (unsigned i = 0; i < pattern->count; i++) {
    struct attempt next = {from.rest, from.used | 1u << i, {HEADER_SYNONYM, from.match.unit}};
    if (next.used != from.used && strlen(word) == pattern->words[i].length &&
        memcmp(word, pattern->words[i].text, pattern->words[i].length) == 0)
      try_word(attempts, next, spelling, strlen(spelling));
  }
}

static void try_words(const struct header *header, const struct pattern *pattern,
                      struct attempt from, struct attempts *attempts) {
  for (unsigned i = 0; i < pattern->count; i++) {
    struct attempt next = {from.rest, from.used | 1u << i, from.match};
    if (next.used != from.used)
      try_word(attempts, next, pattern->words[i].text, pattern->words[i].length);
  }
  for (size_t i = 0; i < header->synonym_count; i++)
    try_synonym(pattern, from, synonyms[header->synonyms[i]].word,
                synonyms[header->synonyms[i]].other, attempts);
}

static void try_units(const struct pattern *pattern, struct attempt from,
                      struct attempts *attempts) {
  if (from.match.unit != 0)
    return;
  if (strncmp(from.rest, "in", 2) == 0 || strncmp(from.rest, "en", 2) == 0)
    from.rest += 2;
  for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
    from.match.unit = units[i].value;
    if (units[i].quantity == pattern->quantity)
      try_word(attempts, from, units[i].word, strlen(units[i].word));
  }
}

struct header_match header_match(const struct header *header, const char *pattern,
                                 enum header_quantity quantity) {
  const struct pattern words = pattern_parse(pattern, quantity);
  struct header_match best = {HEADER_DIFFERS, 0};
  struct attempts attempts;
  attempts.items[0] = (struct attempt){header->letters, 0, {HEADER_SAME, 0}};
  attempts.count = 1;
  while (attempts.count > 0) {
    const struct attempt attempt = attempts.items[--attempts.count];
    if (attempt.rest[0] != '\0') {
      try_words(header, &words, attempt, &attempts);
      try_units(&words, attempt, &attempts);
    } else if ((words.required & ~attempt.used) == 0 && attempt.match.quality > best.quality) {
      best = attempt.match;
    }
  }
  return best;
}
