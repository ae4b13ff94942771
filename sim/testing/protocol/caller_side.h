#ifndef SIM_TESTING_PROTOCOL_CALLER_SIDE_H
#define SIM_TESTING_PROTOCOL_CALLER_SIDE_H
/* A call in the client: writes its arguments, and reads its outputs into the caller's buffers. */
#include "sim/testing/protocol/remote_frame.h"
#include "sim/testing/protocol/remote_functions.h"

/* How the caller's handles correspond to the server's. */
struct caller_handles {
  void *context;
  uint32_t (*to_server)(void *context, const void *handle);
  void *(*from_server)(void *context, uint32_t number);
  /* Returns memory that lasts until the call's first handle is closed, or NULL. */
  void *(*allocate)(void *context, size_t size);
};

/* Returns false if an input is larger than REMOTE_BUFFER_MAX. */
bool caller_put_arguments(struct text *frame, const struct remote_function *function,
                          const union remote_value *values, const struct caller_handles *handles);

/* Marks the reader as failed if an output does not fit the caller's buffer. */
void caller_get_outputs(struct frame_reader *reader, const struct remote_function *function,
                        const union remote_value *values, const struct caller_handles *handles);

/* Writes a UTF-16 text or NULL.  A text that is too long for any function is cut. */
void caller_put_text(struct text *frame, LPCWSTR text);

#endif
