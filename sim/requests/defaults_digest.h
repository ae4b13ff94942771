#ifndef SIM_REQUESTS_DEFAULTS_DIGEST_H
#define SIM_REQUESTS_DEFAULTS_DIGEST_H
#include <stdint.h>

/* Identifies a set of defaults (model/state/release_defaults.h) with its timings.  Between two
 * releases the defaults change while the version stays the same; this tells such builds apart. */
uint64_t defaults_digest(uint32_t defaults);

#endif
