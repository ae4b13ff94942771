#ifndef SIM_TESTING_PROTOCOL_REMOTE_ANSWER_H
#define SIM_TESTING_PROTOCOL_REMOTE_ANSWER_H
/* The answers of a server. */
#include "sim/scenario/world_line.h"
#include "sim/testing/protocol/remote_frame.h"

/* In `last_error`: the function did not set it. */
#define REMOTE_ERROR_UNCHANGED UINT32_MAX

/* The answer to a call.  Its outputs follow (callee_side.h). */
struct remote_outcome {
  uint32_t status; /* why the function was not called, or its wait ended; else 0 */
  uint32_t flags, last_error;
  /* Handles are valid under the lease that they were opened with.  A client gets a new one when it
   * reconnects, and when the cluster is replaced. */
  uint64_t lease;
  uint64_t result;
};

void remote_outcome_put(struct text *frame, const struct remote_outcome *outcome);
struct remote_outcome remote_outcome_get(struct frame_reader *reader);

/* The answer to every other request. */
struct remote_answer {
  uint32_t status; /* a Win32 code if the server could not complete the request; see line.error */
  uint32_t flags;
  uint64_t time, digest;
  uint64_t loads;   /* how many scenarios and labs have replaced the cluster */
  uint32_t command; /* the command of a loaded scenario that failed, from 1; else 0 */
  struct world_line line;
  struct text files; /* for the client to write: path and content of each, as in a frame */
};

void remote_answer_put(struct text *frame, const struct remote_answer *answer);

/* Returns false for a malformed answer.  Call remote_answer_free() in either case. */
bool remote_answer_get(struct frame_reader *reader, struct remote_answer *answer);

/* Marks the answer as not ok. */
void remote_answer_fail(struct remote_answer *answer, uint32_t status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void remote_answer_free(struct remote_answer *answer);

#endif
