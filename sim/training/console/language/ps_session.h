#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_SESSION_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_SESSION_H
/* Runs text in the console's subset of PowerShell (docs/training/console.md).  A session has the
 * variables, and runs one text at a time.  It knows nothing about clusters: its host runs every
 * command that is not built in.
 *
 * Running never blocks, so that a page can return to its event loop while a cmdlet waits:
 *
 *   if (ps_start(session, text) == PS_READY)
 *     while ((status = ps_run(session, 10000)) != PS_DONE && status != PS_FAILED)
 *       if (status == PS_WANTS_HOST)
 *         ... serve ps_request(session), for as long as it takes, with ps_output() and ps_fail()
 */
#include "sim/training/console/language/ps_value.h"

enum {
  PS_TEXT_MAX = 65536,     /* bytes of one text */
  PS_NESTING_MAX = 64,     /* brackets, blocks and operators inside each other */
  PS_ITEMS_MAX = 1000000,  /* of one array or hash table */
  PS_STRING_MAX = 1 << 24, /* bytes of one string */
  PS_MEMORY_MAX = 1 << 27, /* bytes of all values in use */
  PS_MESSAGE_SIZE = 1024
};

struct ps_error {
  enum ps_reach reach;
  size_t line, column; /* from 1; the column counts characters */
  const char *command; /* as it was typed; NULL unless the error is a command's */
  const char *message; /* a sentence, without the place or the command */
};

/* How a command of the host takes the objects of a pipeline. */
enum ps_intake {
  PS_REFUSED,     /* there is no such command */
  PS_EACH_OBJECT, /* one request for each object, as soon as it arrives */
  PS_ALL_OBJECTS  /* one request with all objects, even if there are none */
};

/* None of these may wait, or call ps_start(), ps_run() or ps_stop().  The last three may be NULL.
 */
struct ps_host {
  void *context;

  /* Receives formatted output.  Only Write-Host -NoNewline leaves a line open. */
  void (*write)(void *context, const char *text);

  /* Receives every error, also those that end the text. */
  void (*report)(void *context, const struct ps_error *error);

  /* Called for each command of a text that is not built in, before anything of the text runs.  With
   * PS_REFUSED, it writes the reason to `refusal`. */
  enum ps_intake (*find_command)(void *context, const char *name, struct text *refusal);

  /* Called for each read of a property of a ps_object().  Returns false to have the stored value
   * used, or $null if there is none.  It may call ps_raise().  */
  bool (*read_member)(void *context, struct ps_value object, const char *name,
                      enum ps_reading reading, struct ps_value *value);

  /* Called before all properties of a ps_object() are listed, so that it can ps_put() more. */
  void (*complete_object)(void *context, struct ps_value object);

  /* Called for a variable that is not set, such as "env:COMPUTERNAME".  `place` is as in
   * ps_request.  Returns false if the host does not know it either. */
  bool (*read_variable)(void *context, const char *name, const char *place, struct ps_value *value);
};

/* The language cannot know which parameters are switches.  "-Name WEB" is therefore two arguments,
 * a name without a value and a value without a name.  "-Force:$true" and each entry of a splatted
 * hash table are one argument with both.  -ErrorAction is the language's and never appears. */
struct ps_argument {
  const char *name; /* without the dash, as it was typed; or NULL */
  bool has_value;
  struct ps_value value;
  size_t line, column;
};

enum ps_request_kind {
  PS_RUN_COMMAND, /* `NAME -?` arrives as `Get-Help NAME`, also for a built-in command */
  PS_BLOCK_ENDED, /* the same request again, after ps_run_block() */
  PS_SET_MEMBER   /* of a ps_object(); the host also stores the value with ps_put(), if it wants */
};

struct ps_request {
  enum ps_request_kind kind;
  const char *name; /* of the command or the member, as it was typed */
  size_t line, column;
  const char *place; /* given to the innermost ps_run_block() that is running; else NULL */

  const struct ps_argument *arguments;
  size_t argument_count;
  bool is_piped;         /* the command follows a | */
  struct ps_value input; /* an array of the piped objects */
  bool is_continued;     /* the command has had earlier objects of the same pipeline */
  bool is_printed;       /* its output goes straight to the console */

  size_t turn;                  /* PS_BLOCK_ENDED: as given to ps_run_block(); else 0 */
  struct ps_value block_output; /* PS_BLOCK_ENDED: an array; the host passes on what it wants */

  struct ps_value object, value; /* PS_SET_MEMBER */
};

struct ps_session;

/* Copies `host`.  Returns NULL if memory runs out. */
struct ps_session *ps_session_create(const struct ps_host *host);
void ps_session_free(struct ps_session *session);
struct ps_heap *ps_session_heap(struct ps_session *session);

/* All variables, as a hash table.  The names have no $. */
struct ps_value ps_variables(struct ps_session *session);

enum ps_readiness {
  PS_READY,
  PS_INCOMPLETE, /* more lines must follow; nothing was reported */
  PS_INVALID     /* the error was reported, and nothing will run */
};

/* Ends a text that still runs, and prepares this one.  Lines end with LF or CRLF.  The last line
 * needs no line end, and one that it has does not count as an empty line. */
enum ps_readiness ps_start(struct ps_session *session, const char *text);

/* Whether ps_start() would return PS_INCOMPLETE.  If so, and `why` is not NULL, appends a sentence
 * for input that ends there. */
bool ps_is_incomplete(const char *text, struct text *why);

enum ps_status {
  PS_DONE,        /* errors that did not end the text may have been reported */
  PS_FAILED,      /* a reported error ended the text */
  PS_BUDGET_USED, /* call ps_run() again, or ps_stop() */
  PS_WANTS_HOST   /* serve ps_request(); the next ps_run() takes it as served */
};

/* Runs for about `steps` steps.  A large operation counts as many steps, but is not interrupted. */
enum ps_status ps_run(struct ps_session *session, size_t steps);

/* Abandons the text, like Ctrl-C, also while a request is open.  Variables keep their values. */
void ps_stop(struct ps_session *session);

/* The open request.  It is valid until the next ps_run(), ps_start() or ps_stop(). */
const struct ps_request *ps_request(const struct ps_session *session);

/* Adds an object to the output of the open request.  An array stays one object. */
void ps_output(struct ps_session *session, struct ps_value value);

/* Adds an error to the output of the open request, at this point among its objects.  What follows
 * an error that ends the statement or the text is dropped. */
void ps_fail(struct ps_session *session, enum ps_reach reach, const char *message);

/* Has the block run after the output so far has been passed on; PS_BLOCK_ENDED follows.  The items
 * of `arguments` become its param() or $args.  With a `place`, the block runs as on another
 * computer: it has variables of its own, and reads the caller's with $using:NAME.
 * `turn` is not 0, and tells the host afterwards which of its blocks has ended. */
void ps_run_block(struct ps_session *session, struct ps_value block, struct ps_value arguments,
                  const char *place, size_t turn);

/* Prints text at once, as Write-Host does, after the rows of a table that are still held back to
 * measure its columns.  Call it with "" before a long wait. */
void ps_write(struct ps_session *session, const char *text);

/* The built-in commands, for help and completion. */
struct ps_builtin {
  const char *name;
  const char *aliases;    /* separated by blanks */
  const char *parameters; /* separated by blanks; a name that ends with = takes a value */
  const char *summary, *example;
};

/* NULL after the last one. */
const struct ps_builtin *ps_builtin_at(size_t index);

/* By name or alias, ignoring case; NULL if there is none. */
const struct ps_builtin *ps_builtin_find(const char *name);

#endif
