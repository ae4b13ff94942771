#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_MACHINE_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_MACHINE_H
/* The state of a running text.  The evaluator does not recurse in C: each unfinished statement or
 * expression is a frame, and a step calls the function of the top frame once.  Running can
 * therefore pause between any two steps.
 *
 * As in PowerShell, a pipeline pushes its objects.  Writing an object puts a frame for the next
 * command on top of the writer's, so the object passes the whole pipeline before the next is made.
 */
#include "sim/training/console/language/ps_display.h"
#include "sim/training/console/language/ps_syntax.h"

enum { PS_FRAMES_MAX = 32 * PS_NESTING_MAX, PS_STAGES_MAX = 4 * PS_NESTING_MAX };

/* Where objects go: to a command, into an array, or else to the console. */
struct ps_sink {
  struct ps_stage *stage;
  struct ps_value array;
};

/* What code can see, and where it writes. */
struct ps_context {
  struct ps_value scope; /* see ps_new_scope() */
  struct ps_value item;  /* $_, or nothing */
  struct ps_sink sink;
};

enum ps_error_action { PS_ACTION_OF_SCOPE, PS_ACTION_CONTINUE, PS_ACTION_HIDE, PS_ACTION_STOP };

/* A command of a running pipeline. */
struct ps_stage {
  struct ps_session *session;
  struct ps_heap *heap;
  struct ps_node *node;
  const struct ps_command *command; /* NULL for one of the host */
  size_t pipeline;                  /* the index of its frame */
  struct ps_context context;
  enum ps_error_action action;
  bool is_piped, has_begun;
  bool is_satisfied; /* it wants no more objects, so the commands before it stop */

  struct ps_value arguments; /* bytes that hold struct ps_argument; `kept` holds their values */
  size_t argument_count;
  struct ps_value kept;

  /* The rest is for built-in commands; see ps_commands.h.  For the others, `count` counts requests.
   */
  struct ps_value bound, keys, formats, replies, items, memory, pending;
  struct ps_value begin_block, process_block, end_block;
  int64_t count;
  int operation;
  bool keys_share_scope;
  struct ps_display display;
};

struct ps_frame {
  void (*step)(struct ps_session *session, struct ps_frame *frame);
  struct ps_node *node, *child;
  struct ps_context context;
  struct ps_stage *stage; /* the command that it works for, if any */
  int phase;
  size_t index;
  size_t operand_base, stage_base; /* what was in use before it */
  struct ps_value value, other, third;
};

struct ps_session {
  struct ps_host host;
  struct ps_heap heap;
  struct ps_value scope;    /* the outermost one */
  struct ps_value operands; /* an array that is used as a stack */
  struct ps_value result;   /* of the last expression */
  struct ps_display console;

  struct ps_node *at;      /* where a fault of this step is reported */
  struct ps_stage *blamed; /* the command whose fault it is, if any */
  size_t stepping;         /* the index of this step's frame */

  bool wants_host, has_failed;
  struct ps_request request;
  struct ps_argument file_argument;

  size_t depth, stage_count;
  struct ps_frame
      frames[PS_FRAMES_MAX + 1]; /* the last one takes what is pushed beyond the limit */
  struct ps_stage stages[PS_STAGES_MAX];
};

typedef void ps_step(struct ps_session *session, struct ps_frame *frame);

/* --- ps_statements.c --- */

struct ps_frame *ps_push(struct ps_session *session, ps_step *step, struct ps_node *node,
                         struct ps_context context);

/* Removes all frames but the first `depth`. */
void ps_unwind(struct ps_session *session, size_t depth);
void ps_pop(struct ps_session *session);

/* Removes frames up to the next statement after the one that has failed. */
void ps_end_statement(struct ps_session *session);

/* Clears the fault and starts the innermost `catch`.  Returns false if there is none.  One on
 * another computer counts only with `leaves_computer`. */
bool ps_catch(struct ps_session *session, bool leaves_computer);

/* Starts a statement or an expression.  When the caller's frame is on top again, an expression's
 * value is in `result`. */
void ps_begin(struct ps_session *session, struct ps_node *node, struct ps_context context);
void ps_begin_block(struct ps_session *session, struct ps_value block, struct ps_context context);

/* The first writes one object.  The second writes the items of an array, or any other value. */
void ps_emit(struct ps_session *session, struct ps_sink sink, struct ps_value value);
void ps_emit_all(struct ps_session *session, struct ps_node *node, struct ps_context context,
                 struct ps_value value);

/* --- ps_expressions.c --- */

void ps_begin_expression(struct ps_session *session, struct ps_node *node,
                         struct ps_context context);

/* A step that evaluates the frame's children.  Returns their values once it has all, else NULL. */
const struct ps_value *ps_gather_operands(struct ps_session *session, struct ps_frame *frame);

/* --- ps_variables.c --- */

/* With a `place`, which is a string, only $using: reads the variables of `outer`. */
struct ps_value ps_new_scope(struct ps_heap *heap, struct ps_value outer, struct ps_value place);
struct ps_value ps_variables_of(struct ps_value scope);
const char *ps_place_of(struct ps_value scope);
struct ps_value ps_read_variable(struct ps_heap *heap, const struct ps_node *variable,
                                 const struct ps_context *context);
void ps_set_variable(struct ps_heap *heap, const struct ps_node *variable, struct ps_value scope,
                     struct ps_value value);

/* Sets $Matches, unless `matches` is $null. */
void ps_set_matches(struct ps_heap *heap, struct ps_value scope, struct ps_value matches);

/* Converts a value of -ErrorAction, or raises a fault. */
enum ps_error_action ps_to_error_action(struct ps_heap *heap, struct ps_value value);
enum ps_error_action ps_error_preference(struct ps_heap *heap, struct ps_value scope);
void ps_set_error_preference(struct ps_heap *heap, struct ps_value scope,
                             enum ps_error_action action);

/* --- ps_pipeline.c --- */

void ps_step_pipeline(struct ps_session *session, struct ps_frame *frame);

/* Has the command process one object, or run without input if `object` is nothing. */
void ps_feed(struct ps_session *session, struct ps_stage *stage, struct ps_value object);

/* --- ps_requests.c --- */

/* A command does not act on its pipeline directly.  It adds replies to an array, and the machine
 * works through them in later steps.  An error is a reply whose kind is its enum ps_reach. */
enum ps_reply {
  PS_REPLY_OBJECT = 0,
  PS_REPLY_BLOCK = PS_ENDS_TEXT + 1,
  PS_REPLY_FEED,      /* feeds the command itself with this object */
  PS_REPLY_READ_FILE, /* the same with the lines of the file at this path */
  PS_REPLY_LIST_FILES /* the same with the files that match this path */
};

void ps_reply(struct ps_heap *heap, struct ps_value replies, int kind, struct ps_value value);
void ps_begin_replies(struct ps_session *session, struct ps_stage *stage, struct ps_value replies);

/* `input` is the array of piped objects. */
void ps_begin_request(struct ps_session *session, struct ps_stage *stage, struct ps_value input);
void ps_begin_setting(struct ps_session *session, const struct ps_frame *assignment,
                      struct ps_value object, struct ps_value name, struct ps_value value);

#endif
