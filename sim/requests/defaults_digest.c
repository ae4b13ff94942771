#include "sim/requests/defaults_digest.h"
#include "model/state/digest.h"
#include "sim/engine/engine.h"

uint64_t defaults_digest(uint32_t defaults) {
  uint64_t digest = digest_number(DIGEST_START, defaults);
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    digest = digest_number(digest, timing_of_release((enum timing)i, defaults));
  return digest;
}
