#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_SYNTAX_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_SYNTAX_H
/* The syntax tree of a text.  The parser knows no command. */
#include "sim/training/console/language/ps_heap.h"

/* The comments name a node's children, and what its `value` and `detail` hold. */
enum ps_node_kind {
  /* Statements write objects to their output. */
  NODE_STATEMENTS, /* statements, and assignments */
  NODE_OUTPUT,     /* an expression */
  NODE_PIPELINE,   /* an expression or a command, and commands */
  NODE_IF,         /* pairs of a condition and statements, and perhaps the statements of `else` */
  NODE_LOOP,       /* start, condition, body, step.  detail: whether the body runs first */
  NODE_TRY,        /* the statements of `try`, and those of `catch` */
  NODE_FOREACH,    /* variable, expression, body */
  NODE_BREAK,
  NODE_CONTINUE,
  NODE_THROW,  /* an expression, if any */
  NODE_RETURN, /* a statement */

  /* Expressions have a value. */
  NODE_CONSTANT, /* value */
  NODE_VARIABLE, /* value: the name.  detail: enum ps_variable_kind */
  NODE_BLOCK,    /* the variables of param(), and statements.  value: its text */
  NODE_COLLECT, /* a statement, whose output is the value.  detail: whether it is always an array */
  NODE_LOGICAL, /* two operands.  detail: PS_AND or PS_OR */
  NODE_EXPANSION, /* the parts of a string */
  NODE_LIST,      /* items */
  NODE_TABLE,     /* pairs of a key and a value */
  NODE_MEMBER,    /* object, name */
  NODE_INDEX,     /* object, index */
  NODE_METHOD,    /* object, arguments.  value: the name */
  NODE_CAST,      /* operand.  detail: see ps_find_cast() */
  NODE_UNARY,     /* operand.  detail: the operator */
  NODE_BINARY,    /* two operands.  detail: the operator */
  NODE_ASSIGN,    /* the target's children, and the new value.  value: the target, as a block.
                     detail: the operator of +=, and the flags below */

  NODE_COMMAND,   /* arguments.  value: the name.  detail: enum ps_intake, once it is known */
  NODE_PARAMETER, /* the value after a colon, if any.  value: the name */
  NODE_SPLAT      /* a variable */
};

enum { ASSIGN_COUNTS = 128 /* ++ or -- */, ASSIGN_GIVES_OLD_VALUE = 256 };

enum ps_variable_kind {
  VARIABLE_LOCAL,
  VARIABLE_GLOBAL,
  VARIABLE_USING,
  VARIABLE_HOST,
  VARIABLE_ITEM
};

struct ps_parse {
  struct ps_node *statements; /* NULL if the heap has a fault */
  struct ps_value commands;   /* an array of all NODE_COMMAND, as blocks */
  uint32_t line, column;      /* of the fault */
  bool is_incomplete;         /* the fault is that the text ends too early */
};

struct ps_parse ps_parse(struct ps_heap *heap, const char *text);

#endif
