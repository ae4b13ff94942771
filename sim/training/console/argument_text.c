#include "sim/training/console/argument_text.h"
#include "sim/scenario/language/calendar.h"
#include "sim/scenario/language/quoting.h"
#include "sim/training/console/typed_values.h"
#include <string.h>

enum word_kind { WORD_PLAIN, WORD_EXACT_NAME, WORD_STRING };

void argument_print(struct ps_value value, struct text *out) {
  struct ps_value name = ps_null();
  if (value.type == PS_BOOL) {
    text_add(out, value.integer != 0 ? "1" : "0");
  } else if (value.type == PS_DATE && value.integer < 0) {
    text_add(out, "2024-12-31"); /* nothing happens before the simulation's first day */
  } else if (value.type == PS_DATE) {
    struct calendar_time time = calendar_time((uint64_t)value.integer);
    text_format(out, "%04u-%02u-%02uT%02u:%02u:%02u", time.year, time.month, time.day, time.hour,
                time.minute, time.second);
  } else if (value.type == PS_OBJECT &&
             (ps_get(value, "FullName", &name) || ps_get(value, "Name", &name) ||
              ps_get(value, "ObjectId", &name))) {
    ps_print(name, out);
  } else {
    ps_print(value, out);
  }
}

static bool consists_of_letters_and(const char *word, const char *others) {
  const char *at = word;
  while ((text_lower(*at) >= 'a' && text_lower(*at) <= 'z') ||
         (*at != '\0' && strchr(others, *at) != NULL))
    at++;
  return *at == '\0' && at > word;
}

bool argument_is_name(const char *name) {
  return consists_of_letters_and(name, "0123456789_");
}

/* Addresses, sizes and patterns are written as an administrator types them. */
static bool needs_no_quotes(const char *word) {
  return word[0] != '-' && consists_of_letters_and(word, "0123456789._:\\/*?=%-");
}

static const char *write_word(struct ps_value value, enum word_kind kind, struct text *line) {
  struct text word = {0};
  const char *problem = NULL;
  argument_print(value, &word);
  if (value.type == PS_NULL)
    problem = "the argument is null or empty";
  else if (value.type == PS_ARRAY || value.type == PS_TABLE || value.type == PS_BLOCK)
    problem = "expected a name, a text or a number";
  else if (strpbrk(text_get(&word), "\r\n") != NULL)
    problem = "a text with a line break cannot be passed to the cluster";
  else if (kind == WORD_PLAIN && needs_no_quotes(text_get(&word)))
    text_add(line, text_get(&word));
  else
    quoting_add(line, text_get(&word),
                kind == WORD_EXACT_NAME ? QUOTE_PATTERN
                : kind == WORD_STRING   ? QUOTE_STRING
                                        : QUOTE_NAME);
  line->failed = line->failed || word.failed;
  text_free(&word);
  return problem;
}

static bool is_number(struct ps_value value) {
  return value.type == PS_BOOL || value.type == PS_INT || value.type == PS_LONG ||
         value.type == PS_DOUBLE;
}

static bool contains(struct ps_value value, const char *characters) {
  struct text text = {0};
  argument_print(value, &text);
  bool found = strpbrk(text_get(&text), characters) != NULL;
  text_free(&text);
  return found;
}

/* The scenario language removes the quotes before it looks for the ends of the entries. */
static const char *write_table(struct ps_value table, struct text *line) {
  const struct ps_entry *entry = NULL;
  const char *problem = NULL;
  text_add(line, "@{");
  for (size_t i = 0; problem == NULL && (entry = ps_entry_at(table, i)) != NULL; i++) {
    text_add(line, i > 0 ? ";" : "");
    problem = contains(entry->key, ";=") ? "a key of a hash table cannot contain ; or ="
                                         : write_word(entry->key, WORD_PLAIN, line);
    text_add(line, "=");
    for (size_t k = 0; problem == NULL && k < ps_count(entry->value); k++) {
      struct ps_value item = ps_item(entry->value, k);
      text_add(line, k > 0 ? "," : "");
      problem = contains(item, ";")
                    ? "a value in a hash table cannot contain a semicolon"
                    : write_word(item, is_number(item) ? WORD_PLAIN : WORD_STRING, line);
    }
  }
  text_add(line, "}");
  return problem;
}

const char *argument_write(struct ps_value value, bool takes_patterns, struct text *line) {
  const char *problem = ps_count(value) == 0 ? "the argument is null or empty" : NULL;
  for (size_t i = 0; problem == NULL && i < ps_count(value); i++) {
    struct ps_value item = ps_item(value, i);
    text_add(line, i == 0 ? "" : item.type == PS_TABLE ? " , " : ",");
    problem =
        item.type == PS_TABLE
            ? write_table(item, line)
            : write_word(item,
                         item.type == PS_OBJECT && takes_patterns ? WORD_EXACT_NAME : WORD_PLAIN,
                         line);
  }
  return problem;
}

/* Only within @( ) does a comma in quotes belong to its item. */
const char *argument_write_assigned(struct ps_value value, struct text *line) {
  const char *problem = NULL;
  if (ps_count(value) == 0) {
    quoting_add(line, "", QUOTE_STRING);
    return NULL;
  }
  if (is_number(value) || value.type == PS_ENUM)
    return write_word(value, WORD_PLAIN, line);
  if (value.type != PS_ARRAY && !contains(value, ","))
    return write_word(value, WORD_STRING, line);
  text_add(line, "@(");
  for (size_t i = 0; problem == NULL && i < ps_count(value); i++) {
    text_add(line, i > 0 ? "," : "");
    problem = write_word(ps_item(value, i), WORD_STRING, line);
  }
  text_add(line, ")");
  return problem;
}
