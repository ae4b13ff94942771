/* Statements, pipelines and commands. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_operators.h"
#include "sim/training/console/language/ps_scanner.h"
#include <stdlib.h>
#include <string.h>

static struct ps_node *parse_statement(struct ps_scanner *s);

static bool statement_ends(const struct ps_scanner *s) {
  return scan_peek(s, 0) == 0 || scan_is_one_of(s, 0, "\n;)}");
}

/* --- commands --- */

/* One item of an argument.  "$folder\file" is a word that begins with a variable. */
static struct ps_node *parse_item(struct ps_scanner *s) {
  size_t start = s->at;
  if (parse_sees_variable(s)) {
    struct ps_node *variable = parse_variable(s);
    if (parse_word_ends(s, 0) || scan_is_one_of(s, 0, ".[="))
      return parse_members(s, variable);
    s->at = start;
  } else if (scan_is_one_of(s, 0, "({'\"") || scan_sees(s, "$(") ||
             (scan_sees(s, "@") && scan_is_one_of(s, 1, "({'\""))) {
    return parse_members(s, parse_primary(s));
  }
  if (parse_word_ends(s, 0) || scan_is_one_of(s, 0, "<>") ||
      (scan_is_one_of(s, 0, "123456*") && scan_peek(s, 1) == '>'))
    return scan_expected(s, "an argument");
  return parse_bare_word(s);
}

static struct ps_node *parse_items(struct ps_scanner *s) {
  size_t start = s->at;
  struct ps_node *node = parse_item(s);
  scan_blanks(s);
  if (scan_sees(s, ","))
    node = scan_wrap(s, NODE_LIST, start, 0, node);
  while (scan_accept(s, ",")) {
    scan_lines(s);
    scan_add(s, node, parse_item(s));
    scan_blanks(s);
  }
  return node;
}

static struct ps_node *parse_argument(struct ps_scanner *s) {
  struct text name = {0};
  size_t start = s->at;
  uint32_t second = scan_peek(s, 1);
  if (scan_sees(s, "@") && character_is_word(second))
    return scan_wrap(s, NODE_SPLAT, start, 0, parse_variable(s));
  if (scan_sees(s, "--%") || (scan_sees(s, "--") && parse_word_ends(s, 2)))
    return scan_fail(s, start,
                     "The console does not support -- and --%%. Put the argument in quotes.");
  if (!scan_sees(s, "-") || character_is_digit(second) ||
      !(character_is_word(second) || second == '?'))
    return parse_items(s);
  for (s->at++; !parse_word_ends(s, 0) && !scan_sees(s, ":");)
    scan_take(s, &name);
  struct ps_node *parameter = scan_node(s, NODE_PARAMETER, start, 0, ps_take_text(s->heap, &name));
  if (!scan_accept(s, ":"))
    return parameter;
  scan_blanks(s);
  return scan_add(s, parameter, parse_items(s));
}

/* `NAME -?` becomes `Get-Help NAME`. */
static struct ps_node *ask_for_help(struct ps_scanner *s, size_t start, struct ps_node *command) {
  for (const struct ps_node *p = command == NULL ? NULL : command->first; p != NULL; p = p->next)
    if (p->kind == NODE_PARAMETER && strcmp(ps_chars(p->value), "?") == 0)
      return scan_add(s, scan_node(s, NODE_COMMAND, start, 0, ps_string(s->heap, "Get-Help")),
                      scan_node(s, NODE_CONSTANT, start, 0, command->value));
  return command;
}

static struct ps_node *parse_command(struct ps_scanner *s) {
  struct text name = {0};
  size_t start = s->at;
  if (scan_sees(s, ". ") || scan_sees(s, ":"))
    return scan_fail(s, start, "The console does not support %s.",
                     scan_sees(s, ":") ? "labels" : "dot-sourcing");
  if (parse_word_ends(s, 0) || scan_is_one_of(s, 0, "<>=") || parse_sees_expression(s))
    return scan_expected(s, "a command");
  while (!parse_word_ends(s, 0))
    if (scan_accept(s, "-"))
      text_add(&name, "-");
    else
      scan_take(s, &name);
  struct ps_node *command = scan_node(s, NODE_COMMAND, start, 0, ps_take_text(s->heap, &name));
  for (scan_blanks(s); !statement_ends(s) && !scan_sees(s, "|"); scan_blanks(s))
    scan_add(s, command, parse_argument(s));
  command = ask_for_help(s, start, command);
  ps_append(s->heap, s->result.commands, ps_block(command));
  return command;
}

/* --- pipelines --- */

/* The next line may begin with the |. */
static bool accept_pipe(struct ps_scanner *s) {
  size_t start = s->at;
  scan_lines(s);
  if (!scan_sees(s, "||") && scan_accept(s, "|"))
    return true;
  s->at = start;
  return false;
}

static struct ps_node *parse_assignment(struct ps_scanner *s, struct ps_node *target) {
  static const char signs[] = "+-*/%";
  size_t at = s->at;
  int operation = 0;
  if (!scan_accept(s, "=")) {
    operation = PS_ADD + (int)(strchr(signs, (int)scan_peek(s, 0)) - signs);
    s->at += 2;
  }
  scan_lines(s);
  return parse_assignment_to(s, at, target, operation, parse_value(s));
}

static struct ps_node *parse_pipeline(struct ps_scanner *s) {
  size_t start = s->at;
  bool is_expression = parse_sees_expression(s);
  struct ps_node *first = is_expression ? parse_expression(s) : parse_command(s);
  if (first == NULL)
    return NULL;
  if (is_expression && !scan_sees(s, "==") && scan_peek(s, scan_is_one_of(s, 0, "+-*/%")) == '=')
    return parse_assignment(s, first);
  bool is_piped = accept_pipe(s);
  if (is_expression && !is_piped)
    return first->kind == NODE_ASSIGN && !first->is_grouped
               ? first
               : scan_wrap(s, NODE_OUTPUT, start, 0, first);
  struct ps_node *pipeline = scan_wrap(s, NODE_PIPELINE, start, 0, first);
  for (; is_piped; is_piped = accept_pipe(s)) {
    scan_lines(s);
    scan_add(s, pipeline, parse_command(s));
  }
  return pipeline;
}

struct ps_node *parse_value(struct ps_scanner *s) {
  size_t start = s->at;
  struct ps_node *statement = parse_statement(s);
  if (statement == NULL || statement->kind == NODE_ASSIGN)
    return statement;
  return statement->kind == NODE_OUTPUT ? statement->first
                                        : scan_wrap(s, NODE_COLLECT, start, false, statement);
}

/* --- keywords --- */

/* The word ahead, or "" if it is a part of a longer name such as ForEach-Object. */
static size_t peek_keyword(const struct ps_scanner *s, char word[SCAN_WORD_SIZE]) {
  size_t length = scan_peek_word(s, 0, word);
  if (!parse_word_ends(s, length))
    word[length = 0] = '\0';
  return length;
}

/* Also on a following line. */
static bool accept_keyword(struct ps_scanner *s, const char *keyword) {
  char word[SCAN_WORD_SIZE];
  size_t start = s->at;
  scan_lines(s);
  size_t length = peek_keyword(s, word);
  bool found = utf8_same_name(word, keyword);
  s->at = found ? s->at + length : start;
  return found;
}

/* Skips an opening bracket, and returns its position. */
static size_t open_bracket(struct ps_scanner *s, const char *bracket) {
  scan_lines(s);
  size_t start = s->at;
  if (!scan_accept(s, bracket))
    scan_expected(s, bracket);
  scan_lines(s);
  return start;
}

static struct ps_node *parse_body(struct ps_scanner *s) {
  size_t start = open_bracket(s, "{");
  struct ps_node *body = parse_statements(s);
  scan_close(s, start, "}");
  return body;
}

static struct ps_node *parse_condition(struct ps_scanner *s) {
  size_t start = open_bracket(s, "(");
  struct ps_node *condition = parse_value(s);
  scan_close(s, start, ")");
  return condition;
}

static struct ps_node *no_statements(struct ps_scanner *s) {
  return scan_node(s, NODE_STATEMENTS, s->at, 0, ps_null());
}

static struct ps_node *parse_if(struct ps_scanner *s, size_t start) {
  struct ps_node *node = scan_node(s, NODE_IF, start, 0, ps_null());
  do {
    scan_add(s, node, parse_condition(s));
    scan_add(s, node, parse_body(s));
  } while (accept_keyword(s, "elseif"));
  return accept_keyword(s, "else") ? scan_add(s, node, parse_body(s)) : node;
}

static struct ps_node *parse_while(struct ps_scanner *s, size_t start) {
  struct ps_node *loop = scan_wrap(s, NODE_LOOP, start, false, no_statements(s));
  scan_add(s, loop, parse_condition(s));
  scan_add(s, loop, parse_body(s));
  return scan_add(s, loop, no_statements(s));
}

static struct ps_node *parse_do(struct ps_scanner *s, size_t start) {
  struct ps_node *loop = scan_wrap(s, NODE_LOOP, start, true, no_statements(s));
  struct ps_node *body = parse_body(s);
  scan_lines(s);
  if (accept_keyword(s, "until"))
    scan_add(s, loop, scan_wrap(s, NODE_UNARY, start, PS_NOT, parse_condition(s)));
  else
    scan_add(s, loop,
             accept_keyword(s, "while") ? parse_condition(s) : scan_expected(s, "while or until"));
  return scan_add(s, scan_add(s, loop, body), no_statements(s));
}

static void end_clause(struct ps_scanner *s) {
  scan_blanks(s);
  if (!scan_accept(s, ";") && !scan_accept(s, "\n") && !scan_sees(s, ")"))
    scan_expected(s, ";");
  scan_lines(s);
}

static struct ps_node *parse_for(struct ps_scanner *s, size_t start) {
  size_t opening = open_bracket(s, "(");
  struct ps_node *loop = scan_wrap(s, NODE_LOOP, start, false,
                                   statement_ends(s) ? no_statements(s) : parse_statement(s));
  end_clause(s);
  scan_add(s, loop,
           statement_ends(s) ? scan_node(s, NODE_CONSTANT, start, 0, ps_bool(true))
                             : parse_value(s));
  end_clause(s);
  struct ps_node *step = statement_ends(s) ? no_statements(s) : parse_statement(s);
  scan_close(s, opening, ")");
  return scan_add(s, scan_add(s, loop, parse_body(s)), step);
}

static struct ps_node *parse_own_variable(struct ps_scanner *s) {
  size_t start = s->at;
  struct ps_node *variable =
      parse_sees_variable(s) ? parse_variable(s) : scan_expected(s, "a variable");
  if (variable != NULL && (variable->kind != NODE_VARIABLE || variable->detail != VARIABLE_LOCAL))
    return scan_fail(s, start, "Expected a variable of your own, such as $name.");
  return variable;
}

static struct ps_node *parse_foreach(struct ps_scanner *s, size_t start) {
  size_t opening = open_bracket(s, "(");
  struct ps_node *loop = scan_wrap(s, NODE_FOREACH, start, 0, parse_own_variable(s));
  scan_lines(s);
  if (!accept_keyword(s, "in"))
    scan_expected(s, "in");
  scan_lines(s);
  scan_add(s, loop, parse_value(s));
  scan_close(s, opening, ")");
  return scan_add(s, loop, parse_body(s));
}

static struct ps_node *parse_break(struct ps_scanner *s, size_t start) {
  return scan_node(s, NODE_BREAK, start, 0, ps_null());
}

static struct ps_node *parse_continue(struct ps_scanner *s, size_t start) {
  return scan_node(s, NODE_CONTINUE, start, 0, ps_null());
}

static struct ps_node *parse_return(struct ps_scanner *s, size_t start) {
  scan_blanks(s);
  return scan_wrap(s, NODE_RETURN, start, 0,
                   statement_ends(s) ? no_statements(s) : parse_statement(s));
}

static struct ps_node *parse_throw(struct ps_scanner *s, size_t start) {
  struct ps_node *node = scan_node(s, NODE_THROW, start, 0, ps_null());
  scan_blanks(s);
  return statement_ends(s) ? node : scan_add(s, node, parse_value(s));
}

static struct ps_node *parse_try(struct ps_scanner *s, size_t start) {
  struct ps_node *node = scan_wrap(s, NODE_TRY, start, 0, parse_body(s));
  bool catches = accept_keyword(s, "catch");
  scan_lines(s);
  if (catches && scan_sees(s, "["))
    return scan_fail(s, s->at, "The console does not support catch with a type of exception.");
  if (catches)
    scan_add(s, node, parse_body(s));
  if (accept_keyword(s, "finally"))
    return scan_fail(s, s->at - strlen("finally"),
                     "The console does not support the keyword 'finally'.");
  return catches ? node : scan_expected(s, "catch");
}

static struct ps_node *parse_any_statement(struct ps_scanner *s) {
  static const struct {
    const char *word;
    struct ps_node *(*parse)(struct ps_scanner *s, size_t start);
  } keywords[] = {{"if", parse_if},
                  {"while", parse_while},
                  {"do", parse_do},
                  {"for", parse_for},
                  {"foreach", parse_foreach},
                  {"break", parse_break},
                  {"continue", parse_continue},
                  {"return", parse_return},
                  {"try", parse_try},
                  {"throw", parse_throw}};
  char word[SCAN_WORD_SIZE];
  size_t start = s->at, length = peek_keyword(s, word);
  for (size_t i = 0; i < sizeof keywords / sizeof keywords[0]; i++)
    if (utf8_same_name(word, keywords[i].word)) {
      s->at += length;
      return keywords[i].parse(s, start);
    }
  if (utf8_same_name(word, "catch"))
    return scan_fail(s, start, "This 'catch' has no 'try'.");
  if (utf8_is_listed(word, "else elseif"))
    return scan_fail(s, start, "'%s' has no 'if'. Write it on the line of the closing brace: } %s",
                     word, word);
  if (utf8_is_listed(word, "begin class clean configuration data dynamicparam end enum exit filter "
                           "finally function param process switch trap using workflow"))
    return scan_fail(s, start, "The console does not support the keyword '%s'.", word);
  return parse_pipeline(s);
}

static struct ps_node *parse_statement(struct ps_scanner *s) {
  scan_descend(s);
  struct ps_node *statement = parse_any_statement(s);
  s->depth--;
  return statement;
}

struct ps_node *parse_statements(struct ps_scanner *s) {
  struct ps_node *list = no_statements(s);
  for (;;) {
    do
      scan_lines(s);
    while (scan_accept(s, ";"));
    if (statement_ends(s))
      return list;
    struct ps_node *statement = parse_statement(s);
    if (scan_add(s, list, statement) == NULL)
      return NULL;
    scan_blanks(s);
    if (!statement_ends(s) && (statement->kind < NODE_IF || statement->kind > NODE_FOREACH))
      return scan_expected(s, "an operator or the end of the statement");
  }
}

struct ps_node *parse_script_block(struct ps_scanner *s) {
  struct text text = {0};
  size_t start = s->at++;
  struct ps_node *block = scan_node(s, NODE_BLOCK, start, 0, ps_null());
  if (accept_keyword(s, "param")) {
    size_t opening = open_bracket(s, "(");
    for (bool has_more = !scan_sees(s, ")"); has_more; has_more = scan_accept(s, ",")) {
      scan_lines(s);
      scan_add(s, block, parse_own_variable(s));
      scan_lines(s);
    }
    scan_close(s, opening, ")");
  }
  scan_add(s, block, parse_statements(s));
  scan_close(s, start, "}");
  if (s->heap->fault != 0 || block == NULL)
    return NULL;
  for (size_t i = start + 1; i + 1 < s->at; i++)
    utf8_add(&text, s->text[i].c);
  block->value = ps_take_text(s->heap, &text);
  return block;
}

struct ps_parse ps_parse(struct ps_heap *heap, const char *text) {
  struct ps_scanner s = {.heap = heap,
                         .result = {.commands = ps_array(heap), .line = 1, .column = 1}};
  if (scan_begin(&s, text))
    s.result.statements = parse_statements(&s);
  if (scan_peek(&s, 0) != 0)
    scan_fail(&s, s.at, "This %c closes nothing.", (char)scan_peek(&s, 0));
  if (heap->fault != 0)
    s.result.statements = NULL;
  free(s.text);
  return s.result;
}
