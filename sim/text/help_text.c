#include "sim/text/help_text.h"
#include <string.h>

enum { WIDTH = 80 };

void help_text_wrap(struct text *out, const char *text, size_t column, size_t indent) {
  size_t before = 0; /* spaces before the next word */
  while (*text != '\0') {
    size_t word = strcspn(text, " ");
    if (before > 0 && column + 1 + word > WIDTH) {
      text_add(out, "\n");
      column = 0;
      before = indent;
    }
    text_pad(out, ' ', before);
    text_add_n(out, text, word);
    column += before + word;
    before = 1;
    text += word;
    text += strspn(text, " ");
  }
  text_add(out, "\n");
}

void help_text_pair(struct text *out, const char *term, const char *meaning, size_t column) {
  size_t used = 2 + strlen(term);
  text_format(out, "  %s", term);
  if (meaning[0] != '\0') {
    bool fits = used + 2 <= column;
    text_add(out, fits ? "" : "\n");
    text_pad(out, ' ', fits ? column - used : column);
  }
  help_text_wrap(out, meaning, column, column);
}

void help_text_add(struct text *out, const char *usage, const char *help) {
  text_pad(out, ' ', 2);
  help_text_wrap(out, usage, 2, 10);
  text_pad(out, ' ', 6);
  help_text_wrap(out, help, 6, 6);
}

int help_text_summary(const char *help) {
  const char *end = strstr(help, ". ");
  return end == NULL ? (int)strlen(help) : (int)(end - help) + 1;
}
