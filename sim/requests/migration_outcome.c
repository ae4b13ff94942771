#include "sim/requests/migration_outcome.h"
#include "sim/requests/world_state.h"

enum migration_outcome world_migration_outcome(const struct world *world, uint32_t vm) {
  const struct transfer *transfer = &world->engine->transfers[vm];
  if (transfer->attempt == 0)
    return MIGRATION_OUTCOME_NONE;
  if (transfer->phase == MIGRATION_CANCELED)
    return MIGRATION_OUTCOME_CANCELED;
  if (transfer->phase == MIGRATION_FAILURE)
    return MIGRATION_OUTCOME_FAILED;
  if (!transfer->ended)
    return MIGRATION_OUTCOME_RUNNING;
  return transfer->succeeded ? MIGRATION_OUTCOME_SUCCEEDED : MIGRATION_OUTCOME_LOST;
}
