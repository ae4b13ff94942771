/* Operands and operators. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"
#include "sim/training/console/language/ps_scanner.h"
#include <stdio.h>
#include <string.h>

/* `has_commas` is false among the arguments of a method, where a comma makes no array. */
static struct ps_node *parse_binary(struct ps_scanner *s, int least_level, bool has_commas);
static struct ps_node *parse_unary(struct ps_scanner *s);

/* The number of characters of the number ahead, or 0. */
static size_t peek_number(const struct ps_scanner *s, struct ps_value *number) {
  char text[SCAN_WORD_SIZE] = "";
  for (size_t i = 0; i < sizeof text - 1 && scan_peek(s, i) > ' ' && scan_peek(s, i) < 0x80; i++)
    text[i] = (char)scan_peek(s, i);
  const char *end = ps_scan_number(text, number);
  size_t length = end == NULL ? 0 : (size_t)(end - text);
  return character_is_word(scan_peek(s, length)) ? 0 : length;
}

bool parse_sees_expression(const struct ps_scanner *s) {
  struct ps_value number;
  return scan_is_one_of(s, 0, "$([{@'\",!+-") || peek_number(s, &number) > 0;
}

/* --- operands --- */

static struct ps_node *parse_number_literal(struct ps_scanner *s) {
  struct ps_value number;
  size_t start = s->at, length = peek_number(s, &number);
  if (length == 0 && character_is_word(scan_peek(s, 0))) {
    char word[SCAN_WORD_SIZE];
    scan_peek_word(s, 0, word);
    return scan_fail(s, start,
                     "Expected a value, but found the word %s. Put text in quotes, '%s', "
                     "and a command in parentheses.",
                     word, word);
  }
  if (length == 0)
    return scan_expected(s, "a value");
  if (number.type == PS_NULL)
    return scan_fail(
        s, start, "The console has no decimal numbers, and no whole numbers of more than 64 bits.");
  s->at += length;
  return scan_node(s, NODE_CONSTANT, start, 0, number);
}

/* A word as a string; NULL if there is none. */
static struct ps_node *parse_name(struct ps_scanner *s) {
  struct text name = {0};
  size_t start = s->at;
  while (character_is_word(scan_peek(s, 0)))
    scan_take(s, &name);
  return s->at == start ? NULL
                        : scan_node(s, NODE_CONSTANT, start, 0, ps_take_text(s->heap, &name));
}

static struct ps_node *parse_table(struct ps_scanner *s, size_t start) {
  struct ps_node *table = scan_node(s, NODE_TABLE, start, 0, ps_null());
  for (;;) {
    do
      scan_lines(s);
    while (scan_accept(s, ";"));
    if (scan_sees(s, "}") || scan_peek(s, 0) == 0)
      break;
    struct ps_node *key = parse_sees_expression(s) ? parse_unary(s) : parse_name(s);
    scan_blanks(s);
    if (key == NULL || !scan_accept(s, "="))
      return scan_expected(s, "a key and =, as in @{ Name = 'WEB' }");
    scan_lines(s);
    scan_add(s, scan_add(s, table, key), parse_value(s));
    scan_blanks(s);
    if (scan_peek(s, 0) != 0 && !scan_is_one_of(s, 0, "\n;}"))
      return scan_expected(s, "; or }");
  }
  scan_close(s, start, "}");
  return table;
}

struct ps_node *parse_primary(struct ps_scanner *s) {
  size_t start = s->at;
  struct ps_node *node = NULL;
  if (scan_accept(s, "$(") || scan_accept(s, "@(")) {
    bool is_array = s->text[start].c == '@';
    node = parse_statements(s);
    /* An error in @(EXPRESSION) ends the statement around it. */
    if (is_array && node != NULL && node->first != NULL && node->first->next == NULL &&
        node->first->kind == NODE_OUTPUT)
      node = node->first;
    node = scan_wrap(s, NODE_COLLECT, start, is_array, node);
  } else if (scan_accept(s, "(")) {
    scan_lines(s);
    node = parse_value(s);
  } else if (scan_accept(s, "@{")) {
    return parse_table(s, start);
  } else if (scan_sees(s, "@'") || scan_sees(s, "@\"")) {
    return scan_fail(s, start,
                     "The console does not support here-strings. A string in plain quotes may have "
                     "several lines.");
  } else if (scan_sees(s, "{")) {
    return parse_script_block(s);
  } else if (parse_sees_variable(s)) {
    return parse_variable(s);
  } else {
    return scan_is_one_of(s, 0, "'\"") ? parse_string(s) : parse_number_literal(s);
  }
  scan_close(s, start, ")");
  if (node != NULL)
    node->is_grouped = true;
  return node;
}

static struct ps_node *parse_call(struct ps_scanner *s, size_t start, struct ps_node *object,
                                  struct ps_value name) {
  struct ps_node *call = scan_add(s, scan_node(s, NODE_METHOD, start, 0, name), object);
  size_t opening = s->at++;
  scan_lines(s);
  for (bool has_more = !scan_sees(s, ")"); has_more; has_more = scan_accept(s, ",")) {
    scan_lines(s);
    scan_add(s, call, parse_binary(s, 0, false));
    scan_lines(s);
  }
  scan_close(s, opening, ")");
  return call;
}

static struct ps_node *parse_member(struct ps_scanner *s, struct ps_node *object) {
  size_t start = ++s->at;
  bool is_word = character_is_word(scan_peek(s, 0));
  struct ps_node *name = is_word ? parse_name(s) : parse_primary(s);
  struct ps_value number;
  const char *end = is_word && name != NULL ? ps_scan_number(ps_chars(name->value), &number) : NULL;
  if (end != NULL && *end == '\0')
    name->value = number; /* $Matches.1 */
  if (name == NULL || !scan_is_one_of(s, 0, "({"))
    return scan_add(s, scan_wrap(s, NODE_MEMBER, start, 0, object), name);
  if (!is_word || scan_sees(s, "{") || !ps_is_method(ps_chars(name->value)))
    return scan_fail(s, start, "The console does not support the method %s.%s",
                     is_word ? ps_chars(name->value) : "of a computed name",
                     utf8_is_listed(ps_chars(name->value), "Where ForEach")
                         ? " Pipe the objects to Where-Object or ForEach-Object."
                         : "");
  return parse_call(s, start, object, name->value);
}

struct ps_node *parse_members(struct ps_scanner *s, struct ps_node *object) {
  for (;;) {
    size_t start = s->at;
    if (scan_sees(s, ".") &&
        (character_is_word(scan_peek(s, 1)) || scan_is_one_of(s, 1, "$('\""))) {
      object = parse_member(s, object);
    } else if (scan_accept(s, "[")) {
      scan_lines(s);
      object = scan_wrap(s, NODE_INDEX, start, 0, object);
      scan_add(s, object, parse_expression(s));
      scan_close(s, start, "]");
    } else {
      return object;
    }
  }
}

static struct ps_node *parse_static_call(struct ps_scanner *s, size_t start, const char *type) {
  char member[SCAN_WORD_SIZE], name[3 * SCAN_WORD_SIZE];
  const char *plain = utf8_after_prefix(type, "System.", false);
  s->at += scan_peek_word(s, 0, member);
  (void)snprintf(name, sizeof name, "%.*s::%s", SCAN_WORD_SIZE, plain != NULL ? plain : type,
                 member);
  if (!scan_sees(s, "(") || !ps_is_method(name))
    return scan_fail(
        s, start,
        "The console does not support [%.100s]::%s. It has few of .NET's types and methods.", type,
        member);
  struct ps_node *nothing = scan_node(s, NODE_CONSTANT, start, 0, ps_null());
  return parse_members(s, parse_call(s, start, nothing, ps_string(s->heap, name)));
}

/* [int]$x, or [math]::Round($x). */
static struct ps_node *parse_type(struct ps_scanner *s) {
  struct text text = {0};
  size_t start = s->at++;
  for (int open = 0; scan_peek(s, 0) > ' ' && (open > 0 || !scan_sees(s, "]")); scan_take(s, &text))
    open += scan_sees(s, "[") - scan_sees(s, "]");
  const char *name = ps_chars(ps_take_text(s->heap, &text));
  if (!scan_accept(s, "]"))
    return scan_fail(s, start, "Expected the name of a type and ], as in [int].");
  if (scan_accept(s, "::"))
    return parse_static_call(s, start, name);
  int cast = ps_find_cast(name);
  if (cast < 0)
    return scan_fail(s, start, "The console does not support the type [%.100s].", name);
  scan_blanks(s);
  if (scan_peek(s, 0) == 0 || scan_is_one_of(s, 0, "\n;|)}"))
    return scan_fail(s, start, "The console takes [%s] only before a value that it converts.",
                     name);
  return scan_wrap(s, NODE_CAST, start, cast, parse_unary(s));
}

/* --- operators --- */

struct ps_node *parse_assignment_to(struct ps_scanner *s, size_t at, struct ps_node *target,
                                    int detail, struct ps_node *value) {
  if (target == NULL)
    return NULL;
  bool is_null = target->kind == NODE_CONSTANT && target->value.type == PS_NULL && detail == 0;
  bool is_variable = target->kind == NODE_VARIABLE && target->detail <= VARIABLE_GLOBAL;
  if (target->kind == NODE_CAST || target->kind == NODE_LIST)
    return scan_fail(s, at, "The console does not support %s.",
                     target->kind == NODE_CAST
                         ? "variables with a type. Convert the value instead: $count = [int]'5'"
                         : "an assignment to several variables at once");
  if (!is_null && !is_variable && target->kind != NODE_MEMBER && target->kind != NODE_INDEX)
    return scan_fail(s, at,
                     "Only a variable of your own, a property or an item of an array can be "
                     "changed. To compare, write -eq.");
  struct ps_node *node = scan_node(s, NODE_ASSIGN, at, detail, ps_block(target));
  if (target->first != NULL)
    scan_add(s, scan_add(s, node, target->first), target->last);
  else if (detail != 0)
    scan_add(s, node, target); /* += reads a variable before it runs its right side */
  return scan_add(s, node, value);
}

static int accept_counting(struct ps_scanner *s) {
  return scan_accept(s, "++")   ? PS_ADD + ASSIGN_COUNTS
         : scan_accept(s, "--") ? PS_SUBTRACT + ASSIGN_COUNTS
                                : 0;
}

static struct ps_node *count_by_one(struct ps_scanner *s, size_t at, struct ps_node *target,
                                    int detail) {
  return parse_assignment_to(s, at, target, detail,
                             scan_node(s, NODE_CONSTANT, at, 0, ps_integer(1)));
}

/* The operator ahead, and its number of characters. */
static int peek_operator(struct ps_scanner *s, size_t *length) {
  static const char signs[] = "+-*/%";
  char word[SCAN_WORD_SIZE];
  *length = scan_sees(s, "..") ? 2 : 1;
  if (scan_sees(s, "-") && !character_is_digit(scan_peek(s, 1)) &&
      character_is_word(scan_peek(s, 1))) {
    while (character_lower(scan_peek(s, *length)) >= 'a' &&
           character_lower(scan_peek(s, *length)) <= 'z')
      ++*length;
    scan_peek_word(s, 1, word);
    word[*length <= sizeof word ? *length - 1 : 0] = '\0';
    if (ps_find_operator(word) == PS_NO_OPERATOR)
      scan_fail(s, s->at, "The console does not support the operator -%s.", word);
    return ps_find_operator(word);
  }
  if (scan_is_one_of(s, 0, signs) && !scan_is_one_of(s, 1, "=>"))
    return PS_ADD + (int)(strchr(signs, (int)scan_peek(s, 0)) - signs);
  return *length == 2                               ? PS_RANGE
         : scan_sees(s, "!") && !scan_sees(s, "!=") ? PS_NOT
                                                    : PS_NO_OPERATOR;
}

static struct ps_node *parse_operand(struct ps_scanner *s) {
  size_t start = s->at, length = 0;
  int counting = accept_counting(s), operation = counting != 0 ? 0 : peek_operator(s, &length);
  if (counting != 0)
    return count_by_one(s, start, parse_unary(s), counting);
  if (operation == PS_ADD || operation == PS_SUBTRACT || operation == PS_NOT ||
      operation == PS_JOIN || operation == PS_SPLIT) {
    s->at += length;
    return scan_wrap(s, NODE_UNARY, start, operation, parse_unary(s));
  }
  if (scan_accept(s, ","))
    return scan_wrap(s, NODE_LIST, start, 0, parse_unary(s));
  if (scan_sees(s, "["))
    return parse_type(s);
  struct ps_node *node = parse_members(s, parse_primary(s));
  scan_blanks(s);
  counting = accept_counting(s);
  return counting == 0 ? node : count_by_one(s, start, node, counting + ASSIGN_GIVES_OLD_VALUE);
}

static struct ps_node *parse_unary(struct ps_scanner *s) {
  scan_descend(s);
  scan_lines(s);
  struct ps_node *node = parse_operand(s);
  s->depth--;
  scan_blanks(s);
  return node;
}

static struct ps_node *parse_list(struct ps_scanner *s) {
  size_t start = s->at;
  struct ps_node *node = parse_unary(s);
  if (scan_sees(s, ","))
    node = scan_wrap(s, NODE_LIST, start, 0, node);
  while (scan_accept(s, ","))
    scan_add(s, node, parse_unary(s));
  return node;
}

/* -1 for what is no operator between two operands. */
static int level_of(int operation) {
  static const int first_of_level[] = {PS_AND,      PS_BAND,   PS_JOIN, PS_ADD,
                                       PS_MULTIPLY, PS_FORMAT, PS_RANGE};
  int level = -1;
  for (int i = 0; i < (int)(sizeof first_of_level / sizeof(int)) && operation != PS_NOT; i++)
    if (operation % PS_WITH_CASE >= first_of_level[i])
      level = i;
  return level;
}

static struct ps_node *parse_binary(struct ps_scanner *s, int least_level, bool has_commas) {
  struct ps_node *left = has_commas ? parse_list(s) : parse_unary(s);
  for (;;) {
    size_t at = s->at, length = 0;
    int operation = peek_operator(s, &length), level = level_of(operation);
    if (level < least_level)
      return left;
    s->at += length;
    left = scan_wrap(s, operation <= PS_OR ? NODE_LOGICAL : NODE_BINARY, at, operation, left);
    scan_add(s, left, parse_binary(s, level + 1, has_commas));
  }
}

struct ps_node *parse_expression(struct ps_scanner *s) {
  return parse_binary(s, 0, true);
}
