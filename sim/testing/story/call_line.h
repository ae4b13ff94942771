#ifndef SIM_TESTING_STORY_CALL_LINE_H
#define SIM_TESTING_STORY_CALL_LINE_H
/* A call of the simulated ClusAPI as one line of a story:
 *   GetClusterGroupState(SQL01) = Online, "NODE1" */
#include "model/state/object_name.h"
#include "sim/clusapi/cluster_handles.h"
#include "sim/testing/protocol/remote_functions.h"
#include "sim/text/string_list.h"

/* Initialize it with {0}.  It can be used for one call after another. */
struct call_line {
  struct remote_function function;
  union remote_value values[REMOTE_ARGUMENTS_MAX];
  struct string_list handle_names;
  bool has_valid_handles; /* otherwise the call's texts and buffers are not read */
  uint32_t status;        /* what the call returned, or its last error if it failed */
  bool asks_for_change;
  struct text text;
  struct text reason; /* why a migration was refused, or empty */
};

/* Call this before the function, which may close a handle or rename its object. */
void call_line_begin(struct call_line *call, const struct remote_function *function,
                     const union remote_value *values);

/* Call this directly after the function.  It sets the members from `status` on. */
void call_line_end(struct call_line *call, union remote_value result);

void call_line_free(struct call_line *call);

/* Appends "ERROR_BUSY (170)". */
void call_line_add_status(struct text *out, uint32_t status);

/* The name of what a handle stands for.  Returns NULL if there is no such object, which a damaged
 * journal can claim. */
const char *call_line_object_name(enum handle_kind kind, uint32_t object,
                                  char buffer[NAME_BYTES_MAX]);

#endif
