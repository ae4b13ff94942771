/* The stack of frames, and the steps of statements. */
#include "sim/training/console/language/ps_machine.h"
#include <string.h>

struct ps_frame *ps_push(struct ps_session *session, ps_step *step, struct ps_node *node,
                         struct ps_context context) {
  struct ps_frame *frame = &session->frames[session->depth];
  *frame = (struct ps_frame){step,
                             node,
                             node->first,
                             context,
                             .operand_base = ps_count(session->operands),
                             .stage_base = session->stage_count};
  if (session->depth < PS_FRAMES_MAX)
    session->depth++;
  else
    ps_raise(&session->heap, PS_ENDS_TEXT, "Too many blocks are running inside each other.");
  return frame;
}

void ps_unwind(struct ps_session *session, size_t depth) {
  if (depth >= session->depth)
    return;
  ps_list_of(session->operands)->count = session->frames[depth].operand_base;
  session->stage_count = session->frames[depth].stage_base;
  session->depth = depth;
}

void ps_pop(struct ps_session *session) {
  ps_unwind(session, session->depth - 1);
}

void ps_emit(struct ps_session *session, struct ps_sink sink, struct ps_value value) {
  if (ps_is_nothing(value))
    return;
  if (sink.stage != NULL)
    ps_feed(session, sink.stage, value);
  else if (sink.array.type == PS_ARRAY)
    ps_append(&session->heap, sink.array, value);
  else
    ps_display_add(&session->heap, &session->console, value);
}

/* A frame that goes through the items of `value` keeps their first count in `other`. */
static bool has_next_item(struct ps_session *session, struct ps_frame *frame) {
  if (frame->index == 0)
    frame->other = ps_integer((int64_t)ps_count(frame->value));
  if ((size_t)frame->other.integer != ps_count(frame->value))
    ps_raise(&session->heap, PS_ENDS_STATEMENT,
             "The collection was changed while a loop went through it.");
  return session->heap.fault == 0 && frame->index < ps_count(frame->value);
}

static void step_items(struct ps_session *session, struct ps_frame *frame) {
  if (has_next_item(session, frame))
    ps_emit(session, frame->context.sink, ps_item(frame->value, frame->index++));
  else
    ps_pop(session);
}

void ps_emit_all(struct ps_session *session, struct ps_node *node, struct ps_context context,
                 struct ps_value value) {
  if (value.type == PS_ARRAY)
    ps_push(session, step_items, node, context)->value = value;
  else
    ps_emit(session, context.sink, value);
}

static void step_statements(struct ps_session *session, struct ps_frame *frame) {
  struct ps_node *statement = frame->child;
  if (statement == NULL) {
    ps_pop(session);
    return;
  }
  /* Pasted lines print as if each had been entered by itself. */
  if (frame == session->frames && statement->line != frame->index)
    ps_display_write(&session->heap, &session->console, "");
  frame->index = statement->line;
  frame->child = statement->next;
  ps_begin(session, statement, frame->context);
}

static void step_output(struct ps_session *session, struct ps_frame *frame) {
  if (frame->phase == 0)
    ps_begin(session, frame->child, frame->context);
  else if (frame->phase == 1)
    ps_emit_all(session, frame->node, frame->context, session->result);
  else
    ps_pop(session);
  frame->phase++;
}

static void step_if(struct ps_session *session, struct ps_frame *frame) {
  enum { NEXT, TESTED, DONE };
  struct ps_node *child = frame->child;
  if (frame->phase == DONE || child == NULL) {
    ps_pop(session);
  } else if (frame->phase == NEXT) {
    frame->phase = child->next == NULL ? DONE : TESTED;
    ps_begin(session, child, frame->context);
  } else if (ps_is_true(session->result)) {
    frame->phase = DONE;
    ps_begin(session, child->next, frame->context);
  } else {
    frame->phase = NEXT;
    frame->child = child->next->next;
  }
}

static void step_loop(struct ps_session *session, struct ps_frame *frame) {
  enum { START, TEST, TESTED, BODY, STEP };
  struct ps_node *start = frame->node->first, *condition = start->next, *body = condition->next;
  switch (frame->phase++) {
  case START:
    frame->phase = frame->node->detail != 0 ? BODY : TEST;
    ps_begin(session, start, frame->context);
    break;
  case TEST:
    ps_begin(session, condition, frame->context);
    break;
  case TESTED:
    if (!ps_is_true(session->result))
      ps_pop(session);
    break;
  case BODY:
    ps_begin(session, body, frame->context);
    break;
  default:
    frame->phase = TEST;
    ps_begin(session, body->next, frame->context);
  }
}

static void step_foreach(struct ps_session *session, struct ps_frame *frame) {
  struct ps_node *variable = frame->node->first;
  if (frame->phase == 0) {
    frame->phase = 1;
    ps_begin(session, variable->next, frame->context);
    return;
  }
  if (frame->index == 0)
    frame->value = session->result;
  if (!has_next_item(session, frame)) {
    ps_pop(session);
    return;
  }
  ps_set_variable(&session->heap, variable, frame->context.scope,
                  ps_item(frame->value, frame->index++));
  ps_begin(session, frame->node->last, frame->context);
}

static void step_block(struct ps_session *session, struct ps_frame *frame) {
  if (frame->phase++ == 0)
    ps_begin(session, frame->node->last, frame->context);
  else
    ps_pop(session);
}

void ps_begin_block(struct ps_session *session, struct ps_value block, struct ps_context context) {
  if (block.type == PS_BLOCK)
    ps_push(session, step_block, ps_node_of(block), context);
}

/* The number of frames up to the innermost one with either step, or 0.  A command's frames lie on
 * top of the command that wrote to it, but they belong to their pipeline. */
static size_t enclosing(const struct ps_session *session, size_t depth, ps_step *one,
                        ps_step *other) {
  while (depth > 0 && session->frames[depth - 1].step != one &&
         session->frames[depth - 1].step != other) {
    const struct ps_stage *stage = session->frames[depth - 1].stage;
    depth = stage != NULL ? stage->pipeline : depth - 1;
  }
  return depth;
}

/* The number of frames below the operation or the pipeline that has failed. */
static size_t failed_depth(const struct ps_session *session) {
  return session->blamed != NULL ? session->blamed->pipeline : session->stepping;
}

enum { TRY_BEGINS, TRY_RUNS, TRY_HAS_CAUGHT };

static void step_try(struct ps_session *session, struct ps_frame *frame) {
  if (frame->phase++ == TRY_BEGINS)
    ps_begin(session, frame->child, frame->context);
  else
    ps_pop(session);
}

/* Whether the frame belongs to the computer on which this step runs. */
static bool is_on_this_computer(const struct ps_session *session, const struct ps_frame *frame) {
  return ps_place_of(frame->context.scope) ==
         ps_place_of(session->frames[session->stepping].context.scope);
}

bool ps_catch(struct ps_session *session, bool leaves_computer) {
  size_t depth = enclosing(session, failed_depth(session), step_try, NULL);
  while (depth > 0 && session->frames[depth - 1].phase != TRY_RUNS)
    depth = enclosing(session, depth - 1, step_try, NULL);
  if (depth == 0 || !(leaves_computer || is_on_this_computer(session, &session->frames[depth - 1])))
    return false;
  struct ps_frame *frame = &session->frames[depth - 1];
  ps_unwind(session, depth);
  session->heap.fault = 0;
  frame->phase = TRY_HAS_CAUGHT;
  frame->context.item = ps_error_record(&session->heap, session->heap.message);
  ps_begin(session, frame->node->last, frame->context);
  return true;
}

/* Inside `catch`, the statement that ends is the whole `try`. */
void ps_end_statement(struct ps_session *session) {
  size_t depth = failed_depth(session), inner = 0;
  while ((inner = enclosing(session, depth, step_try, NULL)) > 0 &&
         is_on_this_computer(session, &session->frames[inner - 1]))
    depth = inner - 1;
  ps_unwind(session, enclosing(session, depth, step_statements, NULL));
}

/* Without a value, it passes on the error that was caught. */
static void step_throw(struct ps_session *session, struct ps_frame *frame) {
  if (frame->phase++ == 0 && frame->child != NULL) {
    ps_begin(session, frame->child, frame->context);
    return;
  }
  struct ps_value thrown = frame->child != NULL ? session->result
                           : strcmp(ps_type_name(frame->context.item), PS_ERROR_TYPE) == 0
                               ? frame->context.item
                               : ps_null();
  ps_raise(&session->heap, PS_ENDS_STATEMENT, "%s",
           thrown.type == PS_NULL ? "ScriptHalted"
                                  : ps_chars(ps_to_string(&session->heap, thrown)));
}

/* Without a loop, break and continue end the text, as in PowerShell. */
static void step_jump(struct ps_session *session, struct ps_frame *frame) {
  if (frame->node->kind == NODE_RETURN && frame->phase++ == 0) {
    ps_begin(session, frame->child, frame->context);
    return;
  }
  size_t depth = frame->node->kind == NODE_RETURN
                     ? enclosing(session, session->depth, step_block, NULL)
                     : enclosing(session, session->depth, step_loop, step_foreach);
  if (!is_on_this_computer(session, &session->frames[depth > 0 ? depth - 1 : 0]))
    ps_raise(&session->heap, PS_ENDS_TEXT,
             "In the console, break and continue cannot leave a block that runs on another "
             "computer. Write return.");
  else
    ps_unwind(session, depth > 0 && frame->node->kind == NODE_BREAK ? depth - 1 : depth);
}

void ps_begin(struct ps_session *session, struct ps_node *node, struct ps_context context) {
  static ps_step *const steps[] = {[NODE_STATEMENTS] = step_statements,
                                   [NODE_OUTPUT] = step_output,
                                   [NODE_PIPELINE] = ps_step_pipeline,
                                   [NODE_IF] = step_if,
                                   [NODE_LOOP] = step_loop,
                                   [NODE_TRY] = step_try,
                                   [NODE_THROW] = step_throw,
                                   [NODE_FOREACH] = step_foreach,
                                   [NODE_BREAK] = step_jump,
                                   [NODE_CONTINUE] = step_jump,
                                   [NODE_RETURN] = step_jump};
  if (node->kind <= NODE_RETURN)
    ps_push(session, steps[node->kind], node, context);
  else
    ps_begin_expression(session, node, context);
}
