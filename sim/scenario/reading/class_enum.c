#include "sim/scenario/reading/class_enum.h"

static const struct row {
  enum control_object object;
  const char *property, *source;
  uint64_t number;
  const char *word;
} rows[] = {
#define ENUM(object, property, source, number, word)                                               \
  {CONTROL_OBJECT_##object, property, source, number, word},
#include "sim/scenario/reading/class_enum.def"
#undef ENUM
};

enum { ROWS = sizeof rows / sizeof rows[0] };

static bool is_of(const struct row *row, enum control_object object, const char *property) {
  return row->object == object && object_name_is(property, row->property);
}

const char *class_enum_source(enum control_object object, const char *property) {
  for (size_t i = 0; i < ROWS; i++)
    if (is_of(&rows[i], object, property))
      return rows[i].source;
  return NULL;
}

const char *class_enum_property(enum control_object object, const char *source) {
  for (size_t i = 0; i < ROWS; i++)
    if (rows[i].object == object && object_name_is(source, rows[i].source))
      return rows[i].property;
  return NULL;
}

/* Adds the words of the bits; false if they are no flags, or one has no word. */
static bool add_flags(enum control_object object, const char *property, uint64_t number,
                      struct text *text) {
  uint64_t known = 0;
  for (size_t i = 0; i < ROWS; i++)
    if (is_of(&rows[i], object, property)) {
      if ((rows[i].number & (rows[i].number - 1)) != 0)
        return false;
      known |= rows[i].number;
    }
  if (number == 0 || (number & ~known) != 0)
    return false;
  const char *separator = "";
  for (size_t i = 0; i < ROWS; i++)
    if (is_of(&rows[i], object, property) && (number & rows[i].number) != 0) {
      text_format(text, "%s%s", separator, rows[i].word);
      separator = ", ";
    }
  return true;
}

void class_enum_text(enum control_object object, const char *property, uint64_t number,
                     struct text *text) {
  for (size_t i = 0; i < ROWS; i++)
    if (is_of(&rows[i], object, property) && rows[i].number == number) {
      text_add(text, rows[i].word);
      return;
    }
  if (!add_flags(object, property, number, text))
    text_format(text, "%llu", (unsigned long long)number);
}

bool class_enum_number(enum control_object object, const char *property, const char *word,
                       uint64_t *number) {
  for (size_t i = 0; i < ROWS; i++)
    if (is_of(&rows[i], object, property) && object_name_is(word, rows[i].word)) {
      *number = rows[i].number;
      return true;
    }
  return false;
}

bool class_enum_each(enum control_object object, const char *property,
                     bool (*visit)(void *context, const char *name, uint64_t number),
                     void *context) {
  for (size_t i = 0; i < ROWS; i++)
    if (is_of(&rows[i], object, property) && !visit(context, rows[i].word, rows[i].number))
      return false;
  return true;
}
