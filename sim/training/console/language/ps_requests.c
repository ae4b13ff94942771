/* Requests to the host, and the replies of all commands. */
#include "sim/training/console/language/ps_machine.h"

void ps_reply(struct ps_heap *heap, struct ps_value replies, int kind, struct ps_value value) {
  ps_append(heap, replies, ps_integer(kind));
  ps_append(heap, replies, value);
}

static void step_request(struct ps_session *session, struct ps_frame *frame);

enum { BLOCK, ARGUMENTS, PLACE, OUTPUT }; /* the items of a PS_REPLY_BLOCK */

static void begin_host_block(struct ps_session *session, const struct ps_frame *frame,
                             struct ps_value call) {
  struct ps_heap *heap = &session->heap;
  const struct ps_node *block = ps_node_of(ps_item(call, BLOCK));
  struct ps_value arguments = ps_item(call, ARGUMENTS), place = ps_item(call, PLACE),
                  rest = ps_array(heap);
  struct ps_context context = {ps_new_scope(heap, frame->context.scope, place),
                               place.type == PS_NULL ? frame->context.item : ps_nothing(),
                               {.array = ps_item(call, OUTPUT)}};
  size_t used = 0;
  for (const struct ps_node *p = block == NULL ? NULL : block->first; p != NULL && p->next != NULL;
       p = p->next)
    ps_set_variable(heap, p, context.scope, ps_item(arguments, used++));
  while (used < ps_count(arguments))
    ps_append(heap, rest, ps_item(arguments, used++));
  ps_put(heap, ps_variables_of(context.scope), "args", rest);
  /* The errors of another computer arrive as the errors of the command that has sent the block. */
  if (place.type != PS_NULL)
    ps_set_error_preference(heap, context.scope,
                            frame->stage->action != PS_ACTION_OF_SCOPE
                                ? frame->stage->action
                                : ps_error_preference(heap, frame->context.scope));
  ps_begin_block(session, ps_item(call, BLOCK), context);
}

/* A request's frame has the piped objects or the file's path in `value`, the replies in `other`,
 * and the output of a block in `third`.  `index` is the turn of its last block. */
enum {
  ASK_COMMAND,
  ASK_FILE = PS_REPLY_READ_FILE,
  ASK_FILES = PS_REPLY_LIST_FILES,
  ASK_SETTING,
  ANSWERED = 16,
  PASSED_ON = 32
};

static void step_replies(struct ps_session *session, struct ps_frame *frame) {
  if (frame->index >= ps_count(frame->value)) {
    ps_pop(session);
    return;
  }
  int kind = (int)ps_item(frame->value, frame->index++).integer;
  struct ps_value value = ps_item(frame->value, frame->index++);
  if (kind == PS_REPLY_OBJECT) {
    ps_emit(session, frame->context.sink, value);
  } else if (kind <= PS_ENDS_TEXT) {
    ps_raise(&session->heap, (enum ps_reach)kind, "%s", ps_chars(value));
    session->heap.fault = (enum ps_reach)kind;
  } else if (kind == PS_REPLY_FEED) {
    ps_feed(session, frame->stage, value);
  } else if (kind == PS_REPLY_BLOCK) {
    begin_host_block(session, frame, value);
  } else {
    struct ps_frame *request = ps_push(session, step_request, frame->node, frame->context);
    request->stage = request->context.sink.stage = frame->stage;
    request->phase = kind;
    request->value = value;
  }
}

void ps_begin_replies(struct ps_session *session, struct ps_stage *stage, struct ps_value replies) {
  struct ps_frame *frame = ps_push(session, step_replies, stage->node, stage->context);
  frame->stage = stage;
  frame->value = replies;
}

static struct ps_request make_request(struct ps_session *session, const struct ps_frame *frame) {
  const struct ps_sink *sink = &frame->context.sink;
  struct ps_request request = {.line = frame->node->line,
                               .column = frame->node->column,
                               .place = ps_place_of(frame->context.scope)};
  if (frame->phase == ASK_SETTING) {
    request.kind = PS_SET_MEMBER;
    request.object = ps_item(frame->value, 0);
    request.name = ps_chars(ps_item(frame->value, 1));
    request.value = ps_item(frame->value, 2);
  } else if (frame->phase == ASK_COMMAND) {
    request.kind = frame->index > 0 ? PS_BLOCK_ENDED : PS_RUN_COMMAND;
    request.name = ps_chars(frame->node->value);
    request.arguments = (const void *)ps_chars(frame->stage->arguments);
    request.argument_count = frame->stage->argument_count;
    request.is_piped = frame->stage->is_piped;
    request.input = frame->value;
    request.is_printed = sink->stage == NULL && sink->array.type == PS_NULL;
    request.turn = frame->index;
    request.is_continued = frame->stage->count++ > 0;
    request.block_output = frame->third;
  } else {
    session->file_argument =
        (struct ps_argument){NULL, true, frame->value, request.line, request.column};
    request.name = frame->phase == ASK_FILE ? "Get-Content" : "Get-ChildItem";
    request.arguments = &session->file_argument;
    request.argument_count = 1;
  }
  return request;
}

static void step_request(struct ps_session *session, struct ps_frame *frame) {
  if (frame->phase < ANSWERED) {
    frame->other = ps_array(&session->heap);
    session->request = make_request(session, frame);
    session->wants_host = session->heap.fault == 0;
    frame->phase += ANSWERED;
    frame->third = ps_null(); /* nothing is collected while the request is open */
  } else if (frame->phase < PASSED_ON) {
    struct ps_frame *replies = ps_push(session, step_replies, frame->node, frame->context);
    replies->stage = frame->stage;
    replies->value = frame->other;
    frame->phase += PASSED_ON - ANSWERED;
  } else if (frame->phase == PASSED_ON + ASK_COMMAND && frame->third.type != PS_NULL) {
    frame->phase = ASK_COMMAND;
  } else {
    ps_pop(session);
  }
}

void ps_begin_request(struct ps_session *session, struct ps_stage *stage, struct ps_value input) {
  struct ps_frame *frame = ps_push(session, step_request, stage->node, stage->context);
  frame->stage = stage;
  frame->value = input;
}

void ps_begin_setting(struct ps_session *session, const struct ps_frame *assignment,
                      struct ps_value object, struct ps_value name, struct ps_value value) {
  struct ps_frame *frame = ps_push(session, step_request, assignment->node, assignment->context);
  frame->phase = ASK_SETTING;
  frame->value = ps_array(&session->heap);
  ps_append(&session->heap, frame->value, object);
  ps_append(&session->heap, frame->value, name);
  ps_append(&session->heap, frame->value, value);
}

const struct ps_request *ps_request(const struct ps_session *session) {
  return &session->request;
}

static void add_reply(struct ps_session *session, int kind, struct ps_value value) {
  if (session->wants_host)
    ps_reply(&session->heap, session->frames[session->depth - 1].other, kind, value);
}

void ps_output(struct ps_session *session, struct ps_value value) {
  add_reply(session, PS_REPLY_OBJECT, value);
}

void ps_fail(struct ps_session *session, enum ps_reach reach, const char *message) {
  add_reply(session, (int)reach, ps_string(&session->heap, message));
}

void ps_run_block(struct ps_session *session, struct ps_value block, struct ps_value arguments,
                  const char *place, size_t turn) {
  struct ps_heap *heap = &session->heap;
  if (!session->wants_host)
    return;
  struct ps_value call = ps_array(heap), *output = &session->frames[session->depth - 1].third;
  if (output->type == PS_NULL)
    *output = ps_array(heap);
  session->frames[session->depth - 1].index = turn;
  ps_append(heap, call, block);
  ps_append(heap, call, arguments);
  ps_append(heap, call, ps_string(heap, place));
  ps_append(heap, call, *output);
  add_reply(session, PS_REPLY_BLOCK, call);
}
