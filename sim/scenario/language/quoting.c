#include "sim/scenario/language/quoting.h"
#include "sim/scenario/language/words.h"
#include <string.h>

#define DIGITS "0123456789"

/* The destination: a growing text, or else a buffer of QUOTED_SIZE bytes. */
struct output {
  struct text *text;
  char *buffer;
  size_t used;
};

static void put(struct output *out, const char *bytes, size_t size) {
  if (out->buffer == NULL)
    text_add_n(out->text, bytes, size);
  else if (out->used + size < QUOTED_SIZE)
    memcpy(out->buffer + out->used, bytes, size);
  out->used += size;
}

/* Outside ASCII, all blanks, dashes and quotes begin with the UTF-8 bytes C2 or E1 to E3. */
static bool is_letter(char c) {
  unsigned char byte = (unsigned char)c;
  return (text_lower(c) >= 'a' && text_lower(c) <= 'z') || c == '_' ||
         (byte >= 0x80 && byte != 0xC2 && (byte < 0xE1 || byte > 0xE3));
}

static bool is_bare(const char *value, enum quoting how) {
  /* PowerShell can read a word that begins with a digit or a dot as a number: 1kb, 007, .5. */
  const char *first = how == QUOTE_SH ? "/." DIGITS : "/\\";
  const char *others = how == QUOTE_SH ? "/.:-" DIGITS : "/\\.:-" DIGITS;
  for (const char *p = value; *p != '\0'; p++)
    if (!is_letter(*p) && strchr(p == value ? first : others, *p) == NULL)
      return false;
  return how != QUOTE_STRING && value[0] != '\0';
}

/* PowerShell expands $ and ` in double quotes, and ends them at curly quotes too. */
static bool needs_single_quotes(const char *value, enum quoting how) {
  for (const char *p = value; *p != '\0'; p++)
    if (*p == '$' || *p == '`' || words_quote_size(p, '"') > 0)
      return true;
  return how == QUOTE_SH || (how == QUOTE_PATTERN && strpbrk(value, PATTERN_CHARACTERS) != NULL);
}

static void quote(struct output *out, const char *value, enum quoting how) {
  if (is_bare(value, how)) {
    put(out, value, strlen(value));
    return;
  }
  const char mark = needs_single_quotes(value, how) ? '\'' : '"';
  put(out, &mark, 1);
  for (const char *p = value; *p != '\0'; p++) {
    if (how == QUOTE_PATTERN && strchr(PATTERN_CHARACTERS, *p) != NULL)
      put(out, "`", 1);
    else if (how != QUOTE_SH)
      put(out, p, words_quote_size(p, mark)); /* doubles a quote */
    else if (*p == '\'')
      put(out, "'\\'", 3);
    put(out, p, 1);
  }
  put(out, &mark, 1);
}

void quoting_add(struct text *line, const char *value, enum quoting how) {
  quote(&(struct output){.text = line}, value, how);
}

const char *quoting_write(const char *value, enum quoting how, char out[QUOTED_SIZE]) {
  struct output output = {.buffer = out};
  quote(&output, value, how);
  if (output.used < QUOTED_SIZE)
    out[output.used] = '\0';
  else
    memcpy(out, "'...", sizeof "'...");
  return out;
}

void quoting_add_strings(struct text *line, const struct string_list *values) {
  /* In a scenario, a comma in quotes separates the items of a list, except in @(...). */
  bool has_comma = false;
  const char *first = string_list_next(values, NULL);
  for (const char *value = first; value != NULL; value = string_list_next(values, value))
    has_comma = has_comma || strchr(value, ',') != NULL;
  text_add(line, has_comma ? "@(" : first == NULL ? "\"\"" : "");
  for (const char *value = first; value != NULL; value = string_list_next(values, value)) {
    text_add(line, value == first ? "" : ",");
    quoting_add(line, value, QUOTE_STRING);
  }
  text_add(line, has_comma ? ")" : "");
  line->failed = line->failed || values->items.failed;
}
