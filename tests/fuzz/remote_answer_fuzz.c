/* Any bytes as a server's answer: a client stays within its caller's buffers.  The first byte
 * chooses the function. */
#include "sim/testing/protocol/callee_side.h"
#include "sim/testing/protocol/caller_side.h"
#include "sim/testing/protocol/remote_answer.h"
#include "sim/testing/protocol/remote_completion.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

enum { BUFFER_UNITS = 128, KEPT_MAX = 3 };

struct kept {
  void *blocks[KEPT_MAX];
  size_t count;
};

static void *from_server(void *context, uint32_t number) {
  (void)context;
  return remote_handle_of(number);
}

static void *allocate(void *context, size_t size) {
  struct kept *kept = context;
  return kept->count < KEPT_MAX ? kept->blocks[kept->count++] = malloc(size) : NULL;
}

static void read_outputs(enum remote_function_id id, struct frame_reader reader) {
  const struct remote_function function = remote_function(id);
  union remote_value values[REMOTE_ARGUMENTS_MAX] = {0};
  struct kept kept = {0};
  for (size_t i = 0; function.shapes[i] != '\0'; i++) {
    char shape = function.shapes[i];
    size_t size = remote_fixed_size(shape) > 0 ? remote_fixed_size(shape)
                  : shape == SHAPE_OUT_TEXT    ? BUFFER_UNITS * sizeof(WCHAR)
                                               : BUFFER_UNITS;
    if (shape == SHAPE_VALUE)
      values[i].number = BUFFER_UNITS;
    else if ((values[i].pointer = malloc(size)) != NULL && shape == SHAPE_SIZE)
      *(DWORD *)values[i].pointer = BUFFER_UNITS;
  }
  (void)remote_outcome_get(&reader);
  caller_get_outputs(&reader, &function, values,
                     &(struct caller_handles){&kept, NULL, from_server, allocate});
  for (size_t i = 0; function.shapes[i] != '\0'; i++)
    if (function.shapes[i] != SHAPE_VALUE)
      free(values[i].pointer);
  while (kept.count > 0)
    free(kept.blocks[--kept.count]);
}

static void read_completion(struct frame_reader reader) {
  static const char line[] = "Get-ClusterNode N";
  static struct completion completion;
  remote_completion_get(&reader, line, &completion);
  assert(completion.from < sizeof line && completion.count <= COMPLETIONS_MAX);
  assert(completion.common <= (completion.count > 0 ? strlen(completion.candidates[0]) : 0));
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct remote_answer answer;
  if (size == 0)
    return 0;
  struct frame_reader reader = frame_reader_of(bytes + 1, size - 1);
  read_outputs((enum remote_function_id)(bytes[0] % REMOTE_FUNCTION_COUNT), reader);
  read_completion(reader);
  (void)remote_answer_get(&reader, &answer);
  remote_answer_free(&answer);
  return 0;
}
