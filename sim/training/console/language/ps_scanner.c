#include "sim/training/console/language/ps_scanner.h"
#include "model/state/object_name.h"
#include "sim/text/characters.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { HEIGHT_MAX = 8 * PS_NESTING_MAX };

bool scan_begin(struct ps_scanner *s, const char *text) {
  size_t size = strlen(text);
  uint32_t line = 1, column = 1;
  if (size > PS_TEXT_MAX)
    ps_raise(s->heap, PS_ENDS_TEXT, "The console takes at most %d KB at once.", PS_TEXT_MAX >> 10);
  else if (!object_text_is_utf8(text))
    ps_raise(s->heap, PS_ENDS_TEXT, "The text is not UTF-8.");
  else if ((s->text = calloc(size + 1, sizeof *s->text)) == NULL)
    ps_out_of_memory(s->heap);
  if (s->text == NULL)
    return false;
  for (uint32_t c = utf8_take(&text); c != 0; c = utf8_take(&text)) {
    text += c == '\r' && *text == '\n';
    c = c == '\r' ? '\n' : c;
    if ((c == '\n' && *text == '\0') || (c == 0xFEFF && s->length == 0))
      continue;
    s->text[s->length++] = (struct scanned_character){c, line, column};
    line += c == '\n';
    column = c == '\n' ? 1 : column + 1;
  }
  s->text[s->length] = (struct scanned_character){0, line, column};
  return true;
}

uint32_t scan_peek(const struct ps_scanner *s, size_t ahead) {
  uint32_t c = s->heap->fault == 0 && s->at + ahead < s->length ? s->text[s->at + ahead].c : 0;
  if (c >= 0x2013 && c <= 0x2015)
    return '-';
  if (c >= 0x2018 && c <= 0x201E)
    return c <= 0x201B ? '\'' : '"';
  return c != '\n' && character_is_blank(c) ? ' ' : c;
}

bool scan_is_one_of(const struct ps_scanner *s, size_t ahead, const char *characters) {
  uint32_t c = scan_peek(s, ahead);
  return c != 0 && c < 0x80 && strchr(characters, (int)c) != NULL;
}

bool scan_sees(const struct ps_scanner *s, const char *characters) {
  for (size_t i = 0; characters[i] != '\0'; i++)
    if (scan_peek(s, i) != (unsigned char)characters[i])
      return false;
  return true;
}

bool scan_accept(struct ps_scanner *s, const char *characters) {
  bool found = scan_sees(s, characters);
  s->at += found ? strlen(characters) : 0;
  return found;
}

void scan_take(struct ps_scanner *s, struct text *out) {
  if (s->at < s->length)
    utf8_add(out, s->text[s->at++].c);
}

size_t scan_peek_word(const struct ps_scanner *s, size_t ahead, char word[SCAN_WORD_SIZE]) {
  size_t count = 0, size = 0;
  for (; character_is_word(scan_peek(s, ahead + count)) && size < SCAN_WORD_SIZE - 4; count++)
    size += object_text_put(scan_peek(s, ahead + count), word + size);
  word[size] = '\0';
  return count;
}

static void skip_block_comment(struct ps_scanner *s) {
  size_t start = s->at - 2;
  while (!scan_accept(s, "#>")) {
    if (scan_peek(s, 0) == 0) {
      scan_unclosed(s, start, "#>");
      return;
    }
    s->at++;
  }
}

void scan_blanks(struct ps_scanner *s) {
  for (;;) {
    if (scan_accept(s, "<#")) {
      skip_block_comment(s);
    } else if (scan_sees(s, "#")) {
      while (scan_peek(s, 0) != '\n' && scan_peek(s, 0) != 0)
        s->at++;
    } else if (scan_sees(s, "`") && scan_peek(s, 1) == 0) {
      s->at++;
      scan_expected(s, "another line after the backtick");
    } else if (scan_sees(s, "` ")) {
      scan_fail(s, s->at,
                "A backtick continues a line only if it is the last character. Remove the blanks "
                "after it.");
    } else if (!scan_accept(s, " ") && !scan_accept(s, "`\n")) {
      return;
    }
  }
}

void scan_lines(struct ps_scanner *s) {
  do
    scan_blanks(s);
  while (scan_accept(s, "\n"));
}

struct ps_node *scan_fail(struct ps_scanner *s, size_t at, const char *format, ...) {
  char message[PS_MESSAGE_SIZE];
  if (s->heap->fault != 0)
    return NULL;
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(message, sizeof message, format, arguments);
  va_end(arguments);
  ps_raise(s->heap, PS_ENDS_TEXT, "%s", message);
  s->result.line = s->text[at].line;
  s->result.column = s->text[at].column;
  return NULL;
}

struct ps_node *scan_unclosed(struct ps_scanner *s, size_t at, const char *what) {
  s->result.is_incomplete = s->result.is_incomplete || s->heap->fault == 0;
  return scan_fail(s, at, "The closing %s is missing.", what);
}

/* Signs that PowerShell or other languages have, and the console has not. */
static const char *explain_sign(const struct ps_scanner *s) {
  if (scan_sees(s, ">") || (scan_is_one_of(s, 0, "123456*") && scan_peek(s, 1) == '>'))
    return "The console does not support redirection with >. To compare, write -gt. To hide "
           "output, "
           "write | Out-Null; to hide errors, -ErrorAction SilentlyContinue.";
  if (scan_sees(s, "<"))
    return "PowerShell has no operator <. To compare, write -lt. In an example, replace a word "
           "such "
           "as <name> with your own.";
  if (scan_sees(s, "==") || scan_sees(s, "!="))
    return "PowerShell has no operators == and !=. Write -eq or -ne.";
  if (scan_sees(s, "&&") || scan_sees(s, "||"))
    return "The console does not support && and ||. Separate commands with ;, and combine "
           "conditions with -and or -or.";
  if (scan_sees(s, "&"))
    return "The console does not support the operator &.";
  if (scan_sees(s, "??") || scan_sees(s, "? "))
    return "The console does not support the operators ? and ??. Write if and else.";
  return scan_sees(s, "::") ? "The console does not support the operator :: after a value." : NULL;
}

struct ps_node *scan_expected(struct ps_scanner *s, const char *what) {
  char word[SCAN_WORD_SIZE];
  if (scan_peek(s, 0) == 0) {
    s->result.is_incomplete = s->result.is_incomplete || s->heap->fault == 0;
    return scan_fail(s, s->length, "Expected %s, but the text ends.", what);
  }
  if (explain_sign(s) != NULL)
    return scan_fail(s, s->at, "%s", explain_sign(s));
  if (scan_sees(s, "\n"))
    return scan_fail(s, s->at, "Expected %s, but the line ends.", what);
  if (scan_peek_word(s, 0, word) == 0)
    word[object_text_put(scan_peek(s, 0), word)] = '\0';
  return scan_fail(s, s->at, "Expected %s, but found '%s'.", what, word);
}

void scan_close(struct ps_scanner *s, size_t opening, const char *bracket) {
  scan_lines(s);
  if (scan_peek(s, 0) == 0)
    scan_unclosed(s, opening, bracket);
  else if (!scan_accept(s, bracket))
    scan_expected(s, bracket);
}

static void fail_too_deep(struct ps_scanner *s) {
  scan_fail(s, s->at,
            "The text has too many brackets, blocks or operators inside each other. "
            "The console takes %d levels.",
            PS_NESTING_MAX);
}

/* A level of brackets is a statement and an operand. */
void scan_descend(struct ps_scanner *s) {
  if (++s->depth > 2 * (PS_NESTING_MAX + 1))
    fail_too_deep(s);
}

struct ps_node *scan_node(struct ps_scanner *s, enum ps_node_kind kind, size_t at, int detail,
                          struct ps_value value) {
  struct ps_node *node = ps_allocate(s->heap, PS_CELL_NODE, sizeof *node);
  if (node != NULL) {
    node->kind = (int)kind;
    node->detail = detail;
    node->value = value;
    node->line = s->text[at].line;
    node->column = s->text[at].column;
  }
  return node;
}

struct ps_node *scan_add(struct ps_scanner *s, struct ps_node *parent, struct ps_node *child) {
  if (parent == NULL || child == NULL)
    return NULL;
  *(parent->first == NULL ? &parent->first : &parent->last->next) = child;
  parent->last = child;
  if (child->height >= parent->height)
    parent->height = child->height + 1;
  if (parent->height > HEIGHT_MAX)
    fail_too_deep(s);
  return parent;
}

struct ps_node *scan_wrap(struct ps_scanner *s, enum ps_node_kind kind, size_t at, int detail,
                          struct ps_node *child) {
  return scan_add(s, scan_node(s, kind, at, detail, ps_null()), child);
}
