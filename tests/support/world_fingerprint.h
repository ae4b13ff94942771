#ifndef TESTS_SUPPORT_WORLD_FINGERPRINT_H
#define TESTS_SUPPORT_WORLD_FINGERPRINT_H
/* world_digest() leaves out what only the engine knows, such as timers, timings and the memory of
 * guests.  The fingerprint adds everything that a database would store. */
#include "model/state/digest.h"
#include "sim/requests/world_state.h"
#include "sim/store/store_rows.h"

static inline uint64_t table_fingerprint(struct engine *engine, enum store_table table,
                                         uint64_t digest) {
  const struct state_field *columns[STORE_COLUMNS_MAX];
  int64_t values[STORE_COLUMNS_MAX];
  uint32_t count = store_table_columns(table, columns);
  for (uint32_t place = 0, id = 0; store_row_at(engine, table, place, &id); place++) {
    if (!store_row_exists(engine, table, id))
      continue;
    uint64_t row = digest_number(DIGEST_START, id);
    store_row_read(engine, table, id, values);
    for (uint32_t i = 0; i < count; i++)
      row = digest_number(row, (uint64_t)values[i]);
    digest += row; /* timers come in any order */
  }
  return digest;
}

static inline uint64_t world_fingerprint(const struct world *world) {
  uint64_t digest = world_digest(world);
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    digest = digest_number(digest, world->engine->timings[i]);
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++)
    digest =
        table_fingerprint(world->engine, (enum store_table)table, digest_number(digest, table));
  return digest;
}

#endif
