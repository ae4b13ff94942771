#ifndef SIM_TEXT_AMOUNT_TEXT_H
#define SIM_TEXT_AMOUNT_TEXT_H
/* Sizes, speeds and durations as people read them, with at most one decimal. */
#include <stdint.h>

struct amount_text {
  char text[32];
};

struct amount_text amount_of_bytes(uint64_t bytes);           /* "7.5 GiB" */
struct amount_text amount_of_rate(uint64_t bytes_per_second); /* "1.1 GiB/s" */
struct amount_text amount_of_bits(uint64_t per_second);       /* "10 Gbit/s" */
struct amount_text amount_of_time(uint64_t microseconds);     /* "218 ms", "4 min" */

/* Whole seconds, with every unit from the largest on: "1 h 0 min 5 s". */
struct amount_text amount_of_seconds(uint64_t seconds);

#endif
