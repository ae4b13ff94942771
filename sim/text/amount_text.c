#include "sim/text/amount_text.h"
#include <stdbool.h>
#include <stdio.h>

struct unit {
  uint64_t size;
  const char *name;
};

/* The units descend, and end with size 1. */
static struct amount_text in_largest(uint64_t value, const struct unit *unit) {
  struct amount_text amount;
  while (value < unit->size && unit->size > 1)
    unit++;
  unsigned long long whole = value / unit->size;
  unsigned tenths = (unsigned)((value % unit->size * 10 + unit->size / 2) / unit->size);
  bool rounds_up = value % unit->size * 2 >= unit->size;
  if (tenths % 10 == 0 || whole >= 100)
    (void)snprintf(amount.text, sizeof amount.text, "%llu %s", whole + rounds_up, unit->name);
  else
    (void)snprintf(amount.text, sizeof amount.text, "%llu.%u %s", whole, tenths, unit->name);
  return amount;
}

struct amount_text amount_of_bytes(uint64_t bytes) {
  static const struct unit units[] = {
      {UINT64_C(1) << 40, "TiB"}, {1 << 30, "GiB"}, {1 << 20, "MiB"}, {1 << 10, "KiB"}, {1, "B"}};
  return in_largest(bytes, units);
}

struct amount_text amount_of_rate(uint64_t bytes_per_second) {
  struct amount_text amount;
  (void)snprintf(amount.text, sizeof amount.text, "%.29s/s",
                 amount_of_bytes(bytes_per_second).text);
  return amount;
}

struct amount_text amount_of_bits(uint64_t per_second) {
  static const struct unit units[] = {
      {1000000000, "Gbit/s"}, {1000000, "Mbit/s"}, {1000, "kbit/s"}, {1, "bit/s"}};
  return in_largest(per_second, units);
}

struct amount_text amount_of_time(uint64_t microseconds) {
  static const struct unit units[] = {
      {UINT64_C(3600000000), "h"}, {60000000, "min"}, {1000000, "s"}, {1000, "ms"}, {1, "us"}};
  return microseconds == 0 ? (struct amount_text){"0 s"} : in_largest(microseconds, units);
}

struct amount_text amount_of_seconds(uint64_t seconds) {
  struct amount_text amount;
  unsigned long long hours = seconds / 3600;
  unsigned minutes = (unsigned)(seconds / 60 % 60), rest = (unsigned)(seconds % 60);
  if (hours > 0)
    (void)snprintf(amount.text, sizeof amount.text, "%llu h %u min %u s", hours, minutes, rest);
  else if (minutes > 0)
    (void)snprintf(amount.text, sizeof amount.text, "%u min %u s", minutes, rest);
  else
    (void)snprintf(amount.text, sizeof amount.text, "%u s", rest);
  return amount;
}
