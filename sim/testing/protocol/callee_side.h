#ifndef SIM_TESTING_PROTOCOL_CALLEE_SIDE_H
#define SIM_TESTING_PROTOCOL_CALLEE_SIDE_H
/* A call in the server: reads its arguments into memory of its own, and writes its outputs. */
#include "sim/testing/protocol/remote_frame.h"
#include "sim/testing/protocol/remote_functions.h"

struct callee_call {
  struct remote_function function;
  union remote_value values[REMOTE_ARGUMENTS_MAX];
  bool given[REMOTE_ARGUMENTS_MAX];      /* the caller's pointer is not NULL */
  uint32_t inputs[REMOTE_ARGUMENTS_MAX]; /* the first member of an output, before the call */
  struct callee_block *blocks;
};

/* Every length is checked, so that the function stays within the memory of the call.  Returns false
 * for a malformed request.  Call callee_free() in either case. */
bool callee_get_arguments(struct frame_reader *reader, enum remote_function_id id,
                          struct callee_call *call);

/* Writes only what the function wrote. */
void callee_put_outputs(struct text *frame, const struct callee_call *call,
                        union remote_value result);
void callee_free(struct callee_call *call);

/* Reads what caller_put_text() wrote, into the memory of the call. */
WCHAR *callee_get_text(struct frame_reader *reader, struct callee_call *call);

#endif
