/* Any bytes as the journal of a server: an error or a replay, never a crash. */
#include "sim/testing/server/journal_replay.h"
#include "tests/support/small_limits.h"
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct journal_replay replay = {.limits = &small_limits};
  for (size_t at = 0, length = 0; at < size; at += length + 1) {
    const uint8_t *end = memchr(bytes + at, '\n', size - at);
    length = end != NULL ? (size_t)(end - bytes) - at : size - at;
    if (!journal_replay_line(&replay, (const char *)bytes + at, length))
      break;
  }
  journal_replay_free(&replay);
  return 0;
}
