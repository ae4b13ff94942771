/* The steps of a pipeline: its commands get their arguments, begin, process objects, and end. */
#include "sim/training/console/language/ps_commands.h"

/* --- arguments --- */

static void add_argument(struct ps_stage *stage, const struct ps_node *node, struct ps_value name,
                         bool has_value, struct ps_value value) {
  struct ps_argument *arguments = (void *)((struct ps_bytes *)stage->arguments.cell)->bytes;
  size_t count = stage->argument_count;
  ps_append(stage->heap, stage->kept, name);
  ps_append(stage->heap, stage->kept, value);
  if (name.type == PS_NULL && count > 0 && !arguments[count - 1].has_value &&
      ps_is_error_action(arguments[count - 1].name)) {
    stage->argument_count--;
    stage->action = ps_to_error_action(stage->heap, value);
  } else if (has_value && ps_is_error_action(ps_chars(name))) {
    stage->action = ps_to_error_action(stage->heap, value);
  } else {
    arguments[stage->argument_count++] = (struct ps_argument){
        name.type == PS_NULL ? NULL : ps_chars(name), has_value, value, node->line, node->column};
  }
}

static void add_splatted(struct ps_stage *stage, const struct ps_node *node,
                         struct ps_value value) {
  const struct ps_entry *entry = NULL;
  for (size_t i = 0;
       value.type == PS_TABLE && (entry = ps_entry_at(value, i)) != NULL && stage->heap->fault == 0;
       i++)
    add_argument(stage, node, ps_to_string(stage->heap, entry->key), true, entry->value);
  for (size_t i = 0; value.type != PS_TABLE && i < ps_count(value) && stage->heap->fault == 0; i++)
    add_argument(stage, node, ps_null(), true, ps_item(value, i));
}

static void take_arguments(struct ps_stage *stage, const struct ps_value *operands) {
  size_t count = 0, i = 0;
  for (const struct ps_node *p = stage->node->first; p != NULL && count <= PS_ITEMS_MAX;
       p = p->next, i++)
    count += p->kind != NODE_SPLAT          ? 1
             : operands[i].type == PS_TABLE ? ps_map_of(operands[i])->count
                                            : ps_count(operands[i]);
  if (count > PS_ITEMS_MAX)
    ps_raise(stage->heap, PS_ENDS_TEXT, "The command has too many arguments.");
  struct ps_bytes *bytes =
      ps_allocate(stage->heap, PS_CELL_BYTES, sizeof *bytes + count * sizeof(struct ps_argument));
  if (bytes == NULL)
    return;
  stage->arguments = (struct ps_value){.type = PS_STRING, .cell = &bytes->cell};
  stage->kept = ps_array(stage->heap);
  for (const struct ps_node *p = stage->node->first; p != NULL && stage->heap->fault == 0;
       p = p->next, operands++)
    if (p->kind == NODE_SPLAT)
      add_splatted(stage, p, *operands);
    else if (p->kind == NODE_PARAMETER)
      add_argument(stage, p, p->value, p->first != NULL, *operands);
    else
      add_argument(stage, p, ps_null(), true, *operands);
  const struct ps_argument *arguments = (const void *)bytes->bytes;
  for (i = 0; i < stage->argument_count; i++)
    if (!arguments[i].has_value && ps_is_error_action(arguments[i].name))
      ps_raise(stage->heap, PS_ENDS_STATEMENT, "The parameter -ErrorAction needs a value.");
}

static void step_arguments(struct ps_session *session, struct ps_frame *frame) {
  struct ps_stage *stage = frame->stage;
  const struct ps_value *operands = ps_gather_operands(session, frame);
  if (operands == NULL)
    return;
  take_arguments(stage, operands);
  stage->items = ps_array(&session->heap);
  if (stage->command != NULL && session->heap.fault == 0)
    ps_bind(stage);
  ps_pop(session);
}

/* --- one command --- */

static struct ps_frame *push_for(struct ps_session *session, ps_step *step,
                                 struct ps_stage *stage) {
  struct ps_frame *frame = ps_push(session, step, stage->node, stage->context);
  frame->stage = stage;
  return frame;
}

static void begin_own_block(struct ps_session *session, const struct ps_stage *stage,
                            struct ps_value block, struct ps_value item) {
  struct ps_context context = stage->context;
  context.item = item.type == PS_NULL ? ps_null() : item;
  ps_begin_block(session, block, context);
}

static void pass_replies_on(struct ps_session *session, struct ps_stage *stage) {
  struct ps_value replies = stage->replies;
  stage->replies = ps_null();
  if (replies.type != PS_NULL)
    ps_begin_replies(session, stage, replies);
}

/* Evaluates the next key for the object in `value` into the row in `other`.  `third` collects the
 * output of a key's block.  Returns false after the last key. */
static bool evaluate_key(struct ps_session *session, struct ps_frame *frame) {
  struct ps_stage *stage = frame->stage;
  const struct ps_entry *key = ps_entry_at(stage->keys, frame->index);
  if (key == NULL)
    return false;
  if (key->value.type == PS_BLOCK && frame->third.type == PS_NULL) {
    struct ps_value scope = stage->context.scope;
    frame->third = ps_array(&session->heap);
    if (!stage->keys_share_scope)
      scope = ps_new_scope(&session->heap, scope, ps_null());
    ps_begin_block(session, key->value,
                   (struct ps_context){scope, frame->value, {.array = frame->third}});
    return true;
  }
  if (key->value.type == PS_BLOCK)
    ps_store(&session->heap, frame->other, key->key,
             ps_count(frame->third) == 0 ? ps_null() : ps_unwrap(frame->third));
  else
    ps_read_key(stage, frame->value, *key, frame->other);
  frame->third = ps_null();
  frame->index++;
  return true;
}

enum { BEGIN, TAKE, KEYS, TAKEN, END, ENDED };

static void take(struct ps_session *session, struct ps_frame *frame) {
  struct ps_stage *stage = frame->stage;
  struct ps_value object = frame->value;
  frame->phase = TAKEN;
  if (stage->command == NULL && stage->is_piped && stage->node->detail == PS_ALL_OBJECTS) {
    ps_append(&session->heap, stage->items, object);
  } else if (stage->command == NULL) {
    struct ps_value input = ps_array(&session->heap);
    if (stage->is_piped)
      ps_append(&session->heap, input, object);
    ps_begin_request(session, stage, input);
  } else if (stage->process_block.type == PS_BLOCK) {
    begin_own_block(session, stage, stage->process_block, object);
  } else if (stage->command->process != NULL && !ps_is_nothing(object) &&
             (object.type != PS_NULL || stage->command->takes_null)) {
    frame->other =
        ps_entry_at(stage->keys, 0) == NULL ? ps_null() : ps_own_object(&session->heap, NULL, NULL);
    frame->phase = KEYS;
  }
}

static void end(struct ps_session *session, struct ps_stage *stage) {
  if (stage->command == NULL && stage->is_piped && stage->node->detail == PS_ALL_OBJECTS) {
    ps_begin_request(session, stage, stage->items);
  } else if (stage->end_block.type == PS_BLOCK) {
    begin_own_block(session, stage, stage->end_block, ps_null());
  } else if (stage->command != NULL && stage->command->end != NULL) {
    stage->command->end(stage);
    pass_replies_on(session, stage);
  }
}

enum { PIPELINE_ARGUMENTS, PIPELINE_BEGIN, PIPELINE_SOURCE, PIPELINE_INPUT, PIPELINE_END };

/* Select-Object -First: the commands before it get neither more objects nor their end. */
static void stop_earlier_commands(struct ps_session *session, const struct ps_stage *stage) {
  struct ps_frame *pipeline = &session->frames[stage->pipeline];
  pipeline->phase = PIPELINE_END;
  pipeline->index = (size_t)(stage - session->stages) - pipeline->stage_base;
  ps_unwind(session, stage->pipeline + 1);
}

static void step_command(struct ps_session *session, struct ps_frame *frame) {
  struct ps_stage *stage = frame->stage;
  if (!stage->has_begun) {
    stage->has_begun = true;
    begin_own_block(session, stage, stage->begin_block, ps_null());
  } else if (frame->phase == TAKE) {
    take(session, frame);
  } else if (frame->phase == KEYS) {
    if (evaluate_key(session, frame))
      return;
    frame->phase = TAKEN;
    stage->command->process(stage, frame->value, frame->other);
    pass_replies_on(session, stage);
  } else if (frame->phase == END) {
    frame->phase = ENDED;
    end(session, stage);
  } else if (frame->phase == TAKEN && stage->is_satisfied) {
    stop_earlier_commands(session, stage);
  } else {
    ps_pop(session);
  }
}

void ps_feed(struct ps_session *session, struct ps_stage *stage, struct ps_value object) {
  struct ps_frame *frame = push_for(session, step_command, stage);
  frame->phase = TAKE;
  frame->value = object;
}

/* --- the pipeline --- */

static void add_stage(struct ps_session *session, const struct ps_frame *frame,
                      struct ps_node *node) {
  if (session->stage_count == PS_STAGES_MAX) {
    ps_raise(&session->heap, PS_ENDS_TEXT, "The console runs at most %d commands at once.",
             PS_STAGES_MAX);
    return;
  }
  struct ps_stage *stage = &session->stages[session->stage_count++];
  *stage = (struct ps_stage){.session = session,
                             .heap = &session->heap,
                             .node = node,
                             .command = ps_command_of(node),
                             .pipeline = (size_t)(frame - session->frames),
                             .context = frame->context,
                             .is_piped = node != frame->node->first};
  if (session->stage_count > frame->stage_base + 1)
    stage[-1].context.sink = (struct ps_sink){.stage = stage};
  push_for(session, step_arguments, stage);
}

void ps_step_pipeline(struct ps_session *session, struct ps_frame *frame) {
  struct ps_stage *first = &session->stages[frame->stage_base];
  struct ps_node *source = frame->node->first, *child = frame->child;
  struct ps_context context = frame->context;
  struct ps_value input;
  if (frame->phase == PIPELINE_ARGUMENTS && child != NULL) {
    frame->child = child->next;
    if (child->kind == NODE_COMMAND)
      add_stage(session, frame, child);
  } else if ((frame->phase == PIPELINE_BEGIN || frame->phase == PIPELINE_END) &&
             frame->stage_base + frame->index < session->stage_count) {
    push_for(session, step_command, first + frame->index++)->phase =
        frame->phase == PIPELINE_END ? END : BEGIN;
  } else if (frame->phase == PIPELINE_END) {
    ps_pop(session);
  } else {
    frame->index = 0;
    context.sink = (struct ps_sink){.stage = first};
    if (++frame->phase == PIPELINE_INPUT && source->kind != NODE_COMMAND)
      ps_begin(session, source, frame->context);
    else if (frame->phase == PIPELINE_END && source->kind != NODE_COMMAND)
      ps_emit_all(session, source, context, session->result);
    else if (frame->phase == PIPELINE_END)
      ps_feed(session, first, ps_get(first->bound, "InputObject", &input) ? input : ps_nothing());
  }
}
