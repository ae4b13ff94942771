/* The steps of expressions. */
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_machine.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"

static void finish(struct ps_session *session, struct ps_value result) {
  session->result = result;
  ps_pop(session);
}

const struct ps_value *ps_gather_operands(struct ps_session *session, struct ps_frame *frame) {
  static const struct ps_value none[1];
  struct ps_node *child = frame->child;
  /* A number that was typed as an argument keeps its spelling only until it is used. */
  if (ps_is_number(session->result) && frame->node->kind != NODE_LIST &&
      frame->node->kind < NODE_ASSIGN)
    session->result.cell = NULL;
  if (frame->index > 0)
    ps_append(&session->heap, session->operands, session->result);
  if (session->heap.fault != 0)
    return NULL;
  if (child == NULL)
    return frame->index == 0 ? none : ps_list_of(session->operands)->items + frame->operand_base;
  frame->index++;
  frame->child = child->next;
  ps_begin_expression(session, child, frame->context);
  return NULL;
}

static struct ps_value make_string(struct ps_heap *heap, const struct ps_value *parts,
                                   size_t count) {
  struct text text = {0};
  for (size_t i = 0; i < count; i++)
    ps_print(parts[i], &text);
  return ps_take_text(heap, &text);
}

static struct ps_value make_array(struct ps_heap *heap, const struct ps_value *items,
                                  size_t count) {
  struct ps_value array = ps_array(heap);
  for (size_t i = 0; i < count; i++)
    ps_append(heap, array, items[i].type == PS_NULL ? ps_null() : items[i]);
  return array;
}

static struct ps_value make_table(struct ps_heap *heap, const struct ps_value *pairs,
                                  size_t count) {
  struct ps_value table = ps_table(heap);
  for (size_t i = 0; i < count; i += 2) {
    if (pairs[i].type == PS_NULL)
      return ps_raise(heap, PS_ENDS_STATEMENT, "A key of a hash table cannot be $null.");
    if (ps_find(table, pairs[i]) != NULL)
      return ps_raise(heap, PS_ENDS_STATEMENT, "The hash table has the key '%s' twice.",
                      ps_chars(ps_to_string(heap, pairs[i])));
    ps_store(heap, table, pairs[i], pairs[i + 1]);
  }
  return table;
}

static struct ps_value operate(struct ps_heap *heap, const struct ps_frame *frame,
                               const struct ps_value *operands) {
  struct ps_value matches = ps_null();
  struct ps_value result =
      ps_operate(heap, frame->node->detail, operands[0], operands[1], &matches);
  ps_set_matches(heap, frame->context.scope, matches);
  return result;
}

static struct ps_value apply(struct ps_heap *heap, const struct ps_frame *frame,
                             const struct ps_value *operands, size_t count) {
  const struct ps_node *node = frame->node;
  switch (node->kind) {
  case NODE_EXPANSION:
    return make_string(heap, operands, count);
  case NODE_LIST:
    return make_array(heap, operands, count);
  case NODE_TABLE:
    return make_table(heap, operands, count);
  case NODE_MEMBER:
    return ps_read_member(heap, operands[0], operands[1]);
  case NODE_INDEX:
    return ps_read_index(heap, operands[0], operands[1]);
  case NODE_METHOD:
    return ps_call_method(heap, operands[0], ps_chars(node->value), operands + 1, count - 1);
  case NODE_CAST:
    return ps_cast(heap, node->detail, operands[0]);
  case NODE_UNARY:
    return ps_operate_on_one(heap, node->detail, operands[0]);
  case NODE_BINARY:
    return operate(heap, frame, operands);
  default: /* a parameter or a splatted variable */
    return operands[0];
  }
}

static void step_operation(struct ps_session *session, struct ps_frame *frame) {
  const struct ps_value *operands = ps_gather_operands(session, frame);
  if (operands != NULL)
    finish(session, apply(&session->heap, frame, operands, frame->index));
}

static void step_logical(struct ps_session *session, struct ps_frame *frame) {
  bool is_true = frame->phase > 0 && ps_is_true(session->result);
  if (frame->phase == 0 || (frame->phase == 1 && is_true == (frame->node->detail == PS_AND)))
    ps_begin_expression(session, frame->phase++ == 0 ? frame->node->first : frame->node->last,
                        frame->context);
  else
    finish(session, ps_bool(is_true));
}

static void step_collect(struct ps_session *session, struct ps_frame *frame) {
  struct ps_context context = frame->context;
  if (frame->phase++ > 0) {
    finish(session, frame->node->detail != 0 ? frame->value : ps_unwrap(frame->value));
    return;
  }
  frame->value = ps_array(&session->heap);
  context.sink = (struct ps_sink){.array = frame->value};
  ps_begin(session, frame->child, context);
}

/* Returns the new value, and keeps the value of the whole assignment in the frame. */
static struct ps_value new_value(struct ps_heap *heap, struct ps_frame *frame,
                                 const struct ps_value *operands) {
  const struct ps_node *target = ps_node_of(frame->node->value);
  int detail = frame->node->detail;
  struct ps_value old = operands[0];
  frame->value = operands[frame->index - 1];
  if (detail == 0)
    return frame->value;
  if (target->kind != NODE_VARIABLE)
    old = (target->kind == NODE_MEMBER ? ps_read_member : ps_read_index)(heap, operands[0],
                                                                         operands[1]);
  if ((detail & ASSIGN_COUNTS) != 0 && old.type != PS_NULL && !ps_is_number(old))
    return ps_raise(heap, PS_ENDS_STATEMENT, "The operators ++ and -- work only on numbers.");
  struct ps_value value =
      ps_calculate(heap, (enum ps_operator)(detail % PS_WITH_CASE), old, frame->value);
  frame->value = (detail & ASSIGN_GIVES_OLD_VALUE) == 0 ? value
                 : old.type == PS_NULL                  ? ps_integer(0)
                                                        : old;
  return value;
}

static void step_assign(struct ps_session *session, struct ps_frame *frame) {
  struct ps_heap *heap = &session->heap;
  const struct ps_node *target = ps_node_of(frame->node->value);
  if (frame->phase > 0) {
    finish(session, frame->value);
    return;
  }
  const struct ps_value *operands = ps_gather_operands(session, frame);
  struct ps_value value = operands == NULL ? ps_null() : new_value(heap, frame, operands);
  if (operands == NULL || heap->fault != 0)
    return;
  frame->phase = 1;
  if (target->kind == NODE_VARIABLE)
    ps_set_variable(heap, target, frame->context.scope, value);
  else if (target->kind == NODE_INDEX)
    ps_set_index(heap, operands[0], operands[1], value);
  else if (target->kind == NODE_MEMBER && ps_describe(operands[0]).type_name != NULL)
    ps_begin_setting(session, frame, operands[0], ps_to_string(heap, operands[1]), value);
  else if (target->kind == NODE_MEMBER)
    ps_set_member(heap, operands[0], operands[1], value);
}

void ps_begin_expression(struct ps_session *session, struct ps_node *node,
                         struct ps_context context) {
  if (node->kind == NODE_CONSTANT || node->kind == NODE_BLOCK) {
    session->result = node->kind == NODE_BLOCK ? ps_block(node) : node->value;
  } else if (node->kind == NODE_VARIABLE) {
    session->at = node;
    session->blamed = NULL;
    session->result = ps_read_variable(&session->heap, node, &context);
  } else {
    ps_push(session,
            node->kind == NODE_COLLECT   ? step_collect
            : node->kind == NODE_LOGICAL ? step_logical
            : node->kind == NODE_ASSIGN  ? step_assign
                                         : step_operation,
            node, context);
  }
}
