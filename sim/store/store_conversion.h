#ifndef SIM_STORE_STORE_CONVERSION_H
#define SIM_STORE_STORE_CONVERSION_H
/* Converts the content of an older format (docs/database.md, "Formats").  All of it happens in the
 * transaction that store_format_renew() has begun, so the next commit keeps all or nothing. */
#include "sim/store/store_state.h"

struct conversion {
  int64_t format;         /* as the database was stored */
  int64_t defaults;       /* the format whose default values it has (old_defaults.def) */
  int64_t rules;          /* up to format 2: how many corrections its cluster had; 0 in 0.2.0 */
  uint64_t retired_hash;  /* what the retired switches add to its checksum */
  uint32_t earlier_sides; /* bit per retired switch that has its earlier value */
};

/* Reads what the conversion needs, before the content is loaded.  Raises the limit of properties if
 * the old defaults may not fit.  Returns false if the database refuses. */
bool store_conversion_begin(struct store *store, struct conversion *conversion);

/* Converts every view and every copy of the configuration.  The views must be checked and derived.
 * Returns NULL, or what went wrong. */
const char *store_convert(struct store *store, const struct conversion *conversion);

/* Prints a note if a retired switch has lost its earlier value. */
void store_conversion_tell(const struct conversion *conversion, const char *path);

#endif
