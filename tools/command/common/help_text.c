#include "tools/command/common/help_text.h"
#include <string.h>

enum { WIDTH = 96 };

/* Breaks at blanks. */
static void add_lines(struct text *out, const char *text, size_t first_indent, size_t indent) {
  size_t column = 0; /* 0: nothing stands on the line yet */
  size_t before = first_indent;
  while (*text != '\0') {
    size_t word = strcspn(text, " ");
    if (column > 0 && column + 1 + word > WIDTH) {
      text_add(out, "\n");
      column = 0;
      before = indent;
    }
    if (column > 0)
      before = 1;
    text_pad(out, ' ', before);
    text_add_n(out, text, word);
    column += before + word;
    text += word;
    text += strspn(text, " ");
  }
  text_add(out, "\n");
}

void help_text_add(struct text *out, const char *usage, const char *help) {
  add_lines(out, usage, 2, 10);
  add_lines(out, help, 6, 6);
}

int help_text_summary(const char *help) {
  const char *end = strstr(help, ". ");
  return end == NULL ? (int)strlen(help) : (int)(end - help) + 1;
}
