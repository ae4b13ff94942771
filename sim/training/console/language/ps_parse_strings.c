/* Variables, strings and bare words. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_scanner.h"
#include <string.h>

/* PowerShell sets these itself, or changes its behaviour with them. */
static const char reserved_variables[] =
    "? $ ^ Error ExecutionContext foreach FormatEnumerationLimit HOME Host input LASTEXITCODE "
    "MyInvocation OFS PID PROFILE PSBoundParameters PSCmdlet PSDefaultParameterValues PSHOME "
    "PSScriptRoot PSStyle PSVersionTable PWD this DebugPreference InformationPreference "
    "VerbosePreference WarningPreference WhatIfPreference";

static bool is_name_character(uint32_t c) {
  return character_is_word(c) || c == '?';
}

bool parse_sees_variable(const struct ps_scanner *s) {
  return scan_sees(s, "$") && (is_name_character(scan_peek(s, 1)) || scan_is_one_of(s, 1, "{$^"));
}

static void read_name(struct ps_scanner *s, size_t start, struct text *name) {
  if (scan_accept(s, "{")) {
    while (scan_peek(s, 0) != '}' && scan_peek(s, 0) != 0)
      scan_take(s, name);
    scan_close(s, start, "}");
  } else if (scan_is_one_of(s, 0, "$^?")) {
    scan_take(s, name);
  } else {
    while (is_name_character(scan_peek(s, 0)) || (scan_sees(s, ":") && !scan_sees(s, "::")))
      scan_take(s, name);
  }
}

static struct ps_node *variable_node(struct ps_scanner *s, size_t start, const char *name) {
  static const struct {
    const char *prefix;
    enum ps_variable_kind kind;
  } scopes[] = {{"global:", VARIABLE_GLOBAL},
                {"script:", VARIABLE_GLOBAL},
                {"using:", VARIABLE_USING},
                {"env:", VARIABLE_HOST}};
  enum ps_variable_kind kind = utf8_is_listed(name, "_ PSItem") ? VARIABLE_ITEM : VARIABLE_LOCAL;
  const char *plain = name;
  for (size_t i = 0; i < sizeof scopes / sizeof scopes[0] && plain == name; i++) {
    const char *rest = utf8_after_prefix(name, scopes[i].prefix, false);
    if (rest != NULL && *rest != '\0') {
      kind = scopes[i].kind;
      plain = rest;
    }
  }
  int before_colon = (int)strcspn(name, ":");
  if (strchr(plain, ':') != NULL)
    return scan_fail(s, start,
                     "The console has no variables that begin with $%.*s:. For a variable "
                     "before a colon, write ${%.*s}:.",
                     before_colon, name, before_colon, name);
  if (*name == '\0' || (kind != VARIABLE_HOST && utf8_is_listed(plain, reserved_variables)))
    return scan_fail(
        s, start, "The console does not support $%s, a variable that PowerShell reserves.", name);
  if (kind != VARIABLE_HOST && utf8_is_listed(plain, "null true false"))
    return scan_node(s, NODE_CONSTANT, start, 0,
                     utf8_same_name(plain, "null") ? ps_null()
                                                   : ps_bool(utf8_same_name(plain, "true")));
  return scan_node(s, NODE_VARIABLE, start, (int)kind,
                   ps_string(s->heap, kind == VARIABLE_HOST ? name : plain));
}

struct ps_node *parse_variable(struct ps_scanner *s) {
  struct text name = {0};
  size_t start = s->at++;
  read_name(s, start, &name);
  return variable_node(s, start, ps_chars(ps_take_text(s->heap, &name)));
}

/* A string that is being read: the parts so far, and the text after them. */
struct expansion {
  size_t start;
  struct ps_node *parts;
  struct text text;
};

static struct ps_node *take_constant(struct ps_scanner *s, struct expansion *string) {
  return scan_node(s, NODE_CONSTANT, string->start, 0, ps_take_text(s->heap, &string->text));
}

static void read_escape(struct ps_scanner *s, struct text *text) {
  static const char letters[] = "abefnrtv", controls[] = "\a\b\033\f\n\r\t\v";
  if (scan_sees(s, "0") || scan_sees(s, "u")) {
    scan_fail(s, s->at - 1, "The console does not support the escape sequences `0 and `u.");
  } else if (scan_is_one_of(s, 0, letters)) {
    text_add_n(text, &controls[strchr(letters, (int)scan_peek(s, 0)) - letters], 1);
    s->at++;
  } else {
    scan_take(s, text);
  }
}

/* Reads a character, an escape sequence, a variable or $(...). */
static void read_expandable(struct ps_scanner *s, struct expansion *string) {
  if (scan_accept(s, "`")) {
    read_escape(s, &string->text);
  } else if (scan_sees(s, "$(") || parse_sees_variable(s)) {
    if (string->parts == NULL)
      string->parts = scan_node(s, NODE_EXPANSION, string->start, 0, ps_null());
    if (string->text.used > 0 || string->text.failed)
      scan_add(s, string->parts, take_constant(s, string));
    scan_add(s, string->parts, parse_primary(s));
  } else {
    scan_take(s, &string->text);
  }
}

static void read_quoted(struct ps_scanner *s, struct expansion *string) {
  size_t start = s->at;
  uint32_t quote = scan_peek(s, 0);
  for (s->at++; scan_peek(s, 0) != quote || scan_peek(s, 1) == quote;) {
    if (scan_peek(s, 0) == 0) {
      scan_unclosed(s, start, quote == '"' ? "\"" : "'");
      return;
    }
    bool is_doubled = scan_peek(s, 0) == quote;
    s->at += is_doubled;
    if (quote == '"' && !is_doubled)
      read_expandable(s, string);
    else
      scan_take(s, &string->text);
  }
  s->at++;
}

static struct ps_node *finish_string(struct ps_scanner *s, struct expansion *string) {
  struct ps_node *rest = take_constant(s, string);
  return string->parts == NULL ? rest : scan_add(s, string->parts, rest);
}

struct ps_node *parse_string(struct ps_scanner *s) {
  struct expansion string = {.start = s->at};
  read_quoted(s, &string);
  return finish_string(s, &string);
}

bool parse_word_ends(const struct ps_scanner *s, size_t ahead) {
  uint32_t c = scan_peek(s, ahead), next = scan_peek(s, ahead + 1);
  return c == 0 || scan_is_one_of(s, ahead, " \n;,|&(){}") ||
         (c == '`' && (next == '\n' || next == 0));
}

/* A word that is a number keeps its spelling, because a command may want it as text. */
struct ps_node *parse_bare_word(struct ps_scanner *s) {
  struct expansion string = {.start = s->at};
  struct ps_value number;
  while (!parse_word_ends(s, 0))
    (scan_is_one_of(s, 0, "'\"") ? read_quoted : read_expandable)(s, &string);
  struct ps_node *word = finish_string(s, &string);
  if (word == NULL || word->kind != NODE_CONSTANT || ps_size(word->value) != s->at - string.start)
    return word;
  const char *end = ps_scan_number(ps_chars(word->value), &number);
  if (end != NULL && *end == '\0' && number.type != PS_NULL) {
    number.cell = word->value.cell;
    word->value = number;
  }
  return word;
}
