#ifndef SIM_TRAINING_CONSOLE_CONSOLE_STATE_H
#define SIM_TRAINING_CONSOLE_CONSOLE_STATE_H
/* For the files of sim/training/console only. */
#include "sim/text/string_list.h"
#include "sim/training/console/cmdlet_call.h"
#include "sim/training/console/console.h"
#include "sim/training/console/remote_block.h"

enum console_state {
  CONSOLE_BETWEEN_PIECES,
  CONSOLE_PASSES_PIECE, /* the piece is a line of the scenario language, and runs as it is */
  CONSOLE_EVALUATES,
  CONSOLE_CALLS, /* `call` serves a request of the language */
  CONSOLE_HAS_FAILED,
};

struct console {
  struct console_host host;
  struct ps_session *language;
  struct ps_heap *heap;
  enum console_state state;

  /* The typed text runs in pieces, each of as few lines as are complete. */
  struct text typed, piece;
  size_t next_piece;              /* its offset in `typed` */
  size_t piece_line, piece_lines; /* the number of its first line, and how many it has */
  bool piece_has_block;
  bool has_run, has_changed, was_refused;

  /* The language's error about the piece, while the piece is tried as a line of a scenario. */
  bool defers_errors;
  struct text deferred;
  size_t deferred_column;

  struct string_list recorded_reads; /* the cmdlets that this piece has put into the transcript */
  struct string_list refusals;       /* the messages of the last request that are the cluster's */

  /* Counts the occasions on which the cluster may have changed.  Objects that follow it remember
   * the era of their stored properties. */
  int64_t era;
  size_t pauses;

  struct cmdlet_call call;

  struct text line_text;
  struct console_line line;
};

#endif
