#include "sim/training/console/language/ps_commands.h"
#include <stdlib.h>
#include <string.h>

enum { WORK_OF_A_STEP = 32 };

struct ps_session *ps_session_create(const struct ps_host *host) {
  struct ps_session *session = calloc(1, sizeof *session);
  if (session == NULL)
    return NULL;
  session->host = *host;
  session->heap.host = &session->host;
  session->scope = ps_new_scope(&session->heap, ps_null(), ps_null());
  session->operands = ps_array(&session->heap);
  if (session->heap.fault == 0)
    return session;
  ps_session_free(session);
  return NULL;
}

void ps_session_free(struct ps_session *session) {
  if (session != NULL)
    ps_sweep(&session->heap);
  free(session);
}

struct ps_heap *ps_session_heap(struct ps_session *session) {
  return &session->heap;
}

struct ps_value ps_variables(struct ps_session *session) {
  return ps_variables_of(session->scope);
}

/* --- collecting --- */

static void mark_all(struct ps_heap *heap, const struct ps_value *values, size_t count) {
  for (size_t i = 0; i < count; i++)
    ps_mark(heap, values[i]);
}

static void mark_stage(struct ps_heap *heap, const struct ps_stage *stage) {
  const struct ps_value values[] = {stage->arguments,   stage->kept,          stage->bound,
                                    stage->keys,        stage->formats,       stage->replies,
                                    stage->items,       stage->memory,        stage->pending,
                                    stage->begin_block, stage->process_block, stage->end_block};
  mark_all(heap, values, sizeof values / sizeof values[0]);
  ps_display_mark(heap, &stage->display);
}

static void collect(struct ps_session *session) {
  struct ps_heap *heap = &session->heap;
  const struct ps_value roots[] = {session->scope, session->operands, session->result};
  mark_all(heap, roots, sizeof roots / sizeof roots[0]);
  ps_display_mark(heap, &session->console);
  for (const struct ps_frame *frame = session->frames; frame < session->frames + session->depth;
       frame++) {
    const struct ps_value values[] = {ps_block(frame->node),
                                      frame->value,
                                      frame->other,
                                      frame->third,
                                      frame->context.scope,
                                      frame->context.item,
                                      frame->context.sink.array};
    mark_all(heap, values, sizeof values / sizeof values[0]);
  }
  for (size_t i = 0; i < session->stage_count; i++)
    mark_stage(heap, &session->stages[i]);
  ps_sweep(heap);
}

/* --- errors --- */

void ps_write(struct ps_session *session, const char *text) {
  ps_display_write(&session->heap, &session->console, text);
}

/* Clears the fault, and reports it after the output so far. */
static void report(struct ps_session *session, struct ps_error error) {
  char message[PS_MESSAGE_SIZE];
  error.message = memcpy(message, session->heap.message, sizeof message);
  session->heap.fault = 0;
  session->heap.work = 0;
  ps_write(session, "");
  session->host.report(session->host.context, &error);
}

void ps_stop(struct ps_session *session) {
  session->heap.fault = 0;
  session->heap.work = 0;
  ps_write(session, "");
  ps_unwind(session, 0);
  session->heap.fault = 0;
  session->wants_host = false;
  session->result = ps_null();
  session->at = NULL;
}

static void handle_fault(struct ps_session *session) {
  struct ps_heap *heap = &session->heap;
  const struct ps_stage *stage = session->blamed;
  enum ps_reach reach = heap->fault;
  enum ps_error_action action = PS_ACTION_CONTINUE;
  if (reach == PS_ENDS_NOTHING && stage != NULL && stage->action != PS_ACTION_OF_SCOPE)
    action = stage->action;
  else if (reach != PS_ENDS_TEXT)
    action = ps_error_preference(heap, session->frames[session->stepping].context.scope);
  if (reach != PS_ENDS_TEXT && action == PS_ACTION_CONTINUE && session->at->kind == NODE_THROW)
    action = PS_ACTION_STOP;
  /* A refusal or a limit is never caught. */
  if ((reach == PS_ENDS_STATEMENT || action == PS_ACTION_STOP) &&
      ps_catch(session, action == PS_ACTION_STOP))
    return;
  reach = action == PS_ACTION_STOP ? PS_ENDS_TEXT : reach;
  if (action == PS_ACTION_HIDE)
    heap->fault = 0;
  else
    report(session, (struct ps_error){reach, session->at->line, session->at->column,
                                      stage != NULL ? ps_chars(stage->node->value) : NULL, NULL});
  session->has_failed = reach == PS_ENDS_TEXT;
  if (reach == PS_ENDS_TEXT)
    ps_stop(session);
  else if (reach == PS_ENDS_STATEMENT)
    ps_end_statement(session);
}

/* --- running --- */

static void check_with_host(struct ps_session *session, struct ps_node *command) {
  struct text refusal = {0};
  command->detail =
      (int)session->host.find_command(session->host.context, ps_chars(command->value), &refusal);
  if (command->detail == PS_REFUSED && refusal.failed)
    ps_out_of_memory(&session->heap);
  else if (command->detail == PS_REFUSED)
    ps_raise(&session->heap, PS_ENDS_TEXT, "%s", text_get(&refusal));
  text_free(&refusal);
}

/* Refuses all that can be seen without running anything. */
static void check_commands(struct ps_session *session, struct ps_parse *parse) {
  for (size_t i = 0; i < ps_count(parse->commands) && session->heap.fault == 0; i++) {
    struct ps_node *command = ps_node_of(ps_item(parse->commands, i));
    const struct ps_node *at = ps_check_command(&session->heap, command);
    if (ps_command_of(command) == NULL)
      check_with_host(session, command);
    parse->line = at->line;
    parse->column = at->column;
  }
}

enum ps_readiness ps_start(struct ps_session *session, const char *text) {
  ps_stop(session);
  if (ps_should_collect(&session->heap) || session->heap.size_in_use > PS_MEMORY_MAX / 2)
    collect(session);
  session->console.last = PS_PRINTED_NOTHING;
  struct ps_parse parse = ps_parse(&session->heap, text);
  check_commands(session, &parse);
  session->has_failed = session->heap.fault != 0;
  if (!session->has_failed) {
    ps_begin(session, parse.statements,
             (struct ps_context){.scope = session->scope, .item = ps_nothing()});
    session->at = parse.statements;
    session->blamed = NULL;
    session->stepping = 0;
    return PS_READY;
  }
  if (!parse.is_incomplete)
    report(session, (struct ps_error){PS_ENDS_TEXT, parse.line, parse.column, NULL, NULL});
  session->heap.fault = 0;
  return parse.is_incomplete ? PS_INCOMPLETE : PS_INVALID;
}

bool ps_is_incomplete(const char *text, struct text *why) {
  struct ps_heap heap = {.host = NULL};
  bool is_incomplete = ps_parse(&heap, text).is_incomplete;
  if (is_incomplete && why != NULL)
    text_add(why, heap.message);
  ps_sweep(&heap);
  return is_incomplete;
}

static void step(struct ps_session *session) {
  struct ps_heap *heap = &session->heap;
  struct ps_frame *frame = &session->frames[session->depth - 1];
  session->stepping = session->depth - 1;
  session->at = frame->node;
  session->blamed = frame->stage;
  if (ps_should_collect(heap)) {
    collect(session);
    if (heap->size_in_use > PS_MEMORY_MAX) {
      ps_out_of_memory(heap);
      return;
    }
  }
  frame->step(session, frame);
  if (session->depth == 0 && heap->fault == 0)
    ps_write(session, "");
}

enum ps_status ps_run(struct ps_session *session, size_t steps) {
  struct ps_heap *heap = &session->heap;
  session->wants_host = false;
  for (size_t used = 0;; used += 1 + heap->work / WORK_OF_A_STEP) {
    heap->work = 0;
    while (heap->fault != 0 && session->at != NULL)
      handle_fault(session);
    if (session->depth == 0) {
      ps_stop(session);
      return session->has_failed ? PS_FAILED : PS_DONE;
    }
    if (session->wants_host)
      return PS_WANTS_HOST;
    if (used > steps)
      return PS_BUDGET_USED;
    step(session);
  }
}
