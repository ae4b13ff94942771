#ifndef SIM_TESTING_SERVER_RECORDED_CALL_H
#define SIM_TESTING_SERVER_RECORDED_CALL_H
/* A call in a form that can be repeated without its client: the arguments as they arrived, then
 * what each handle stood for.  A batch is recorded as its commands. */
#include "sim/testing/protocol/callee_side.h"

/* Call this before the function, which may close a handle or delete its object. */
void recorded_call_write(const struct callee_call *call, const void *arguments, size_t size,
                         struct text *record);

/* Opens handles like the recorded ones for the client that is being served.  Returns false if the
 * record is malformed.  Call callee_free() in either case. */
bool recorded_call_open(enum remote_function_id id, const void *record, size_t size,
                        struct callee_call *call);

/* Writes the members "arguments", for people and tests, and "record", for a replay. */
void recorded_call_json(enum remote_function_id id, const void *record, size_t size,
                        struct text *json);

#endif
