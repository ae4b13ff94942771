#include "sim/requests/defaults_digest.h"
#include "model/state/digest.h"
#include "sim/engine/engine.h"

uint64_t defaults_digest(uint32_t defaults) {
  uint64_t digest = digest_number(DIGEST_START, defaults);
  for (unsigned i = 0; i < TIMING_COUNT; i++) {
    uint64_t microseconds = timing_of_release((enum timing)i, defaults);
    /* A timing from after 0.9.0 that is 0 must not change the digests in journals. */
    if (i < TIMING_HOST_SHUTDOWN || microseconds != 0)
      digest = digest_number(digest, microseconds);
  }
  return digest;
}
