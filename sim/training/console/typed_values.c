#include "sim/training/console/typed_values.h"
#include <stdlib.h>
#include <string.h>

/* An answer has objects whose members are lists, and nothing deeper. */
enum { DEPTH_MAX = 4, FRACTION_DIGITS = 6 };

struct reader {
  struct ps_heap *heap;
  const char *at;
  struct text text;
  bool damaged;
};

static bool take(struct reader *reader, const char *expected) {
  size_t length = strlen(expected);
  bool found = strncmp(reader->at, expected, length) == 0;
  reader->at += found ? length : 0;
  return found;
}

/* The writer escapes only control characters with \u. */
static void read_escape(struct reader *reader, struct text *out) {
  static const char letters[] = "\"\\/bfnrt", meanings[] = "\"\\/\b\f\n\r\t";
  const char *letter = *reader->at == '\0' ? NULL : strchr(letters, *reader->at);
  if (letter != NULL) {
    text_add_n(out, meanings + (letter - letters), 1);
    reader->at++;
  } else if (*reader->at == 'u' && strspn(reader->at + 1, "0123456789abcdefABCDEF") >= 4) {
    char digits[5] = {0};
    memcpy(digits, reader->at + 1, 4);
    unsigned long code = strtoul(digits, NULL, 16);
    const char ascii = (char)code;
    if (code > 0 && code < 0x80)
      text_add_n(out, &ascii, 1);
    else
      text_add(out, "\xEF\xBF\xBD");
    reader->at += 5;
  } else {
    reader->damaged = true;
  }
}

/* Reads up to and including the closing quote. */
static void read_string(struct reader *reader, struct text *out) {
  text_clear(out);
  while (!reader->damaged && !take(reader, "\"")) {
    size_t plain = strcspn(reader->at, "\"\\");
    text_add_n(out, reader->at, plain);
    reader->at += plain;
    if (take(reader, "\\"))
      read_escape(reader, out);
    reader->damaged = reader->damaged || *reader->at == '\0' || out->failed;
  }
}

static struct ps_value read_number(struct reader *reader) {
  char *end = NULL;
  reader->damaged = reader->damaged || *reader->at < '0' || *reader->at > '9';
  uint64_t whole = strtoull(reader->at, &end, 10);
  reader->at = end;
  if (!take(reader, "."))
    return whole > INT64_MAX ? ps_double((double)whole) : ps_integer((int64_t)whole);
  uint64_t fraction = strtoull(reader->at, &end, 10);
  reader->damaged = reader->damaged || end - reader->at != FRACTION_DIGITS;
  reader->at = end;
  return ps_span((int64_t)((whole * 1000000 + fraction) & INT64_MAX));
}

static struct ps_value read_value(struct reader *reader, size_t depth);

static struct ps_value read_items(struct reader *reader, size_t depth, char end) {
  struct ps_value items = ps_array(reader->heap);
  while (!reader->damaged && *reader->at != end) {
    ps_append(reader->heap, items, read_value(reader, depth));
    (void)take(reader, ",");
  }
  reader->at += *reader->at == ']';
  return items;
}

static struct ps_value read_members(struct reader *reader, size_t depth) {
  struct ps_value table = ps_table(reader->heap);
  struct text name = {0};
  while (!reader->damaged && !take(reader, "}")) {
    reader->damaged = !take(reader, "\"");
    read_string(reader, &name);
    reader->damaged = reader->damaged || !take(reader, ":");
    struct ps_value value = read_value(reader, depth);
    ps_put(reader->heap, table, text_get(&name), value);
    (void)take(reader, ",");
  }
  text_free(&name);
  return table;
}

static struct ps_value read_value(struct reader *reader, size_t depth) {
  reader->damaged = reader->damaged || depth == DEPTH_MAX;
  if (reader->damaged || take(reader, "null"))
    return ps_null();
  if (take(reader, "\"")) {
    read_string(reader, &reader->text);
    return ps_string(reader->heap, text_get(&reader->text));
  }
  if (take(reader, "{"))
    return read_members(reader, depth + 1);
  if (take(reader, "["))
    return read_items(reader, depth + 1, ']');
  if (take(reader, "true"))
    return ps_bool(true);
  return take(reader, "false") ? ps_bool(false) : read_number(reader);
}

struct ps_value typed_values_read(struct ps_heap *heap, const struct text *sequence) {
  struct reader reader = {.heap = heap, .at = text_get(sequence), .damaged = sequence->failed};
  struct ps_value values = read_items(&reader, 0, '\0');
  text_free(&reader.text);
  return reader.damaged ? ps_raise(heap, PS_ENDS_TEXT, "the answer of a command could not be read")
                        : values;
}

struct ps_value typed_value(struct ps_value row, const char *name) {
  struct ps_value value = ps_null();
  return ps_get(row, name, &value) ? value : ps_null();
}

const char *typed_text(struct ps_value row, const char *name) {
  return ps_chars(typed_value(row, name));
}
