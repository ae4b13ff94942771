#include "sim/text/quoted.h"
#include "model/state/object_name.h"
#include <string.h>

#define REPLACEMENT "\xEF\xBF\xBD"

/* Copies characters, with what `escape` says for some of the ones below 128. */
static void quote(struct text *out, const char *string,
                  void (*escape)(struct text *out, const char *c)) {
  while (*string != '\0') {
    const char *start = string;
    uint32_t c =
        (unsigned char)*start < 0x80 ? (uint32_t)*string++ : object_text_take_wide(&string);
    if (c < 0x80)
      escape(out, start);
    else if (c == UINT32_MAX || c == 0xFFFE || c == 0xFFFF) /* XML refuses the last two as well */
      text_add(out, REPLACEMENT);
    else
      text_add_n(out, start, (size_t)(string - start));
    string += c == UINT32_MAX;
  }
}

static void escape_json(struct text *out, const char *c) {
  if (*c == '"' || *c == '\\')
    text_format(out, "\\%c", *c);
  else if (*c == '\n')
    text_add(out, "\\n");
  else if ((unsigned char)*c < 0x20 || *c == 0x7F)
    text_format(out, "\\u%04x", (unsigned)*c);
  else
    text_add_n(out, c, 1);
}

static void escape_xml(struct text *out, const char *c) {
  if (*c == '&' || *c == '<' || *c == '>' || *c == '"' || *c == '\n' || *c == '\t' || *c == '\r')
    text_format(out, "&#%u;", (unsigned)*c);
  else if ((unsigned char)*c < 0x20)
    text_add(out, REPLACEMENT);
  else
    text_add_n(out, c, 1);
}

void quoted_json(struct text *out, const char *string) {
  size_t plain = 0; /* most strings need no escape, and are copied in one piece */
  while (string[plain] >= ' ' && string[plain] <= '~' && string[plain] != '"' &&
         string[plain] != '\\')
    plain++;
  text_add(out, "\"");
  text_add_n(out, string, plain);
  string += plain;
  quote(out, string, escape_json);
  text_add(out, "\"");
}

void quoted_xml(struct text *out, const char *string) {
  quote(out, string, escape_xml);
}

bool quoted_csv_needs_apostrophe(const char *string) {
  string += strspn(string, "'"); /* so that removing one apostrophe always restores the string */
  return *string != '\0' && strchr("=+-@\t\r", *string) != NULL;
}

void quoted_csv(struct text *out, const char *string) {
  text_add(out, quoted_csv_needs_apostrophe(string) ? "\"'" : "\"");
  for (; *string != '\0'; string++)
    text_add_n(out, *string == '"' ? "\"\"" : string, *string == '"' ? 2 : 1);
  text_add(out, "\"");
}
