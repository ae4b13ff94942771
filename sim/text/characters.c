#include "sim/text/characters.h"
#include "model/state/object_name.h"
#include <string.h>

uint32_t utf8_take(const char **text) {
  uint32_t byte = (unsigned char)**text;
  uint32_t c = byte < 0x80 ? UINT32_MAX : object_text_take_wide(text);
  if (c != UINT32_MAX)
    return c;
  *text += byte != 0;
  return byte;
}

void utf8_add(struct text *out, uint32_t c) {
  char bytes[4];
  text_add_n(out, bytes, object_text_put(c, bytes));
}

/* Small letters, and the distance to their capitals. */
static const struct case_run {
  uint16_t first, last, step;
  int32_t distance;
} case_runs[] = {
#define UPPER(first, last, step, distance) {first, last, step, distance},
#include "model/state/upper_case.def"
#undef UPPER
};

static const struct case_run *const case_runs_end =
    case_runs + sizeof case_runs / sizeof case_runs[0];

static bool case_run_has(const struct case_run *run, uint32_t c) {
  return c >= run->first && c <= run->last && (c - run->first) % run->step == 0;
}

/* A capital can have several small forms, as sigma has.  The usual one is in the longest run. */
uint32_t character_lower(uint32_t c) {
  const struct case_run *best = NULL;
  if (c < 0x80)
    return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c;
  for (const struct case_run *run = case_runs; run < case_runs_end; run++)
    if (case_run_has(run, c - (uint32_t)run->distance) &&
        (best == NULL || run->last - run->first >= best->last - best->first))
      best = run;
  return best != NULL ? c - (uint32_t)best->distance : c;
}

uint32_t character_upper(uint32_t c) {
  enum { DOTLESS_I = 0x131 }; /* .NET leaves it, because I is the capital of i */
  if (c < 0x80 || c == DOTLESS_I)
    return c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c;
  for (const struct case_run *run = case_runs; run < case_runs_end && run->first <= c; run++)
    if (case_run_has(run, c))
      return c + (uint32_t)run->distance;
  return c;
}

uint32_t character_fold(uint32_t c) {
  return character_lower(c < 0x80 ? c : character_upper(c));
}

bool character_is_digit(uint32_t c) {
  return c >= '0' && c <= '9';
}

bool character_is_blank(uint32_t c) {
  return c == ' ' || (c >= '\t' && c <= '\r') || c == 0xA0 || (c >= 0x2000 && c <= 0x200A) ||
         c == 0x202F || c == 0x3000;
}

bool character_is_word(uint32_t c) {
  if (c < 0x80)
    return character_is_digit(c) || c == '_' || ((c | 32) >= 'a' && (c | 32) <= 'z');
  return c >= 0xC0 && c != 0xD7 && c != 0xF7 && (c < 0x2000 || (c > 0x303F && c < 0xD800));
}

size_t utf8_length(const char *text) {
  size_t length = 0;
  while (utf8_take(&text) != 0)
    length++;
  return length;
}

const char *utf8_skip(const char *text, size_t count) {
  while (count > 0 && utf8_take(&text) != 0)
    count--;
  return text;
}

size_t utf8_character_start(const char *text, size_t at) {
  while (at > 0 && ((unsigned char)text[at] & 0xC0) == 0x80)
    at--;
  return at;
}

const char *utf8_after_prefix(const char *text, const char *prefix, bool with_case) {
  while (*prefix != '\0') {
    uint32_t wanted = utf8_take(&prefix), found = utf8_take(&text);
    if (wanted != found && (with_case || character_fold(wanted) != character_fold(found)))
      return NULL;
  }
  return text;
}

bool utf8_same_name(const char *a, const char *b) {
  const char *rest = utf8_after_prefix(a, b, false);
  return rest != NULL && *rest == '\0';
}

bool utf8_is_listed(const char *name, const char *list) {
  if (*name == '\0' || strchr(name, ' ') != NULL)
    return false;
  for (; *list != '\0'; list += strcspn(list, " "), list += *list == ' ') {
    const char *rest = utf8_after_prefix(list, name, false);
    if (rest != NULL && (*rest == ' ' || *rest == '\0'))
      return true;
  }
  return false;
}

/* Accented letters of Latin-1 sort with their plain ones. */
static uint32_t weight(uint32_t c) {
  static const char punctuation[] = "\t\n\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$";
  static const char plain[] = "aaaaaaaceeeeiiiidnooooo~ouuuuyzy";
  c = character_fold(c);
  if (c >= 0xE0 && c <= 0xFF)
    c = (unsigned char)plain[c - 0xE0];
  if (c == 0)
    return 0;
  const char *mark = c < 0x80 && !character_is_digit(c) ? strchr(punctuation, (int)c) : NULL;
  return mark != NULL ? 1 + (uint32_t)(mark - punctuation) : c + 64;
}

int utf8_collate(const char *a, const char *b, bool with_case) {
  int by_accent = 0, by_case = 0;
  while (*a != '\0' || *b != '\0') {
    uint32_t x = utf8_take(&a), y = utf8_take(&b);
    if (x == y)
      continue;
    if (weight(x) != weight(y))
      return weight(x) < weight(y) ? -1 : 1;
    if (by_accent == 0 && character_fold(x) != character_fold(y))
      by_accent = character_fold(x) < character_fold(y) ? -1 : 1;
    if (by_case == 0 && with_case)
      by_case = x == character_lower(x) ? -1 : 1;
  }
  return by_accent != 0 ? by_accent : by_case;
}
