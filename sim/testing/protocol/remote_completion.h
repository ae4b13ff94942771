#ifndef SIM_TESTING_PROTOCOL_REMOTE_COMPLETION_H
#define SIM_TESTING_PROTOCOL_REMOTE_COMPLETION_H
/* Both sides of REQUEST_COMPLETE.  The request is the client's own first words, each followed by a
 * space, then a line end and the line. */
#include "sim/scenario/completion.h"
#include "sim/testing/protocol/remote_frame.h"

/* As completion_find(), with the names of the server's cluster.  Finds nothing if the server does
 * not answer. */
void remote_complete(const char *line, const char *const *more, struct completion *completion);

/* For the server: appends the output that answers a request. */
void remote_completion_answer(const char *request, const struct cluster *cluster,
                              struct text *output);

/* Leaves `completion` empty if the output is malformed, or does not fit the line. */
void remote_completion_get(struct frame_reader *output, const char *line,
                           struct completion *completion);

#endif
