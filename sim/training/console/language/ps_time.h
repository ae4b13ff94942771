#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_TIME_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_TIME_H
/* Time spans and dates, as .NET has them in the culture en-US. */
#include "sim/training/console/language/ps_heap.h"

#define PS_SECOND INT64_C(1000000)
#define PS_MINUTE (60 * PS_SECOND)
#define PS_HOUR   (60 * PS_MINUTE)
#define PS_DAY    (24 * PS_HOUR)

/* These return $null unless the text is like -1.02:03:04.5, or like 2025-01-31 22:00 or
 * 1/31/2025 10:00:00 PM. */
struct ps_value ps_parse_span(const char *text);
struct ps_value ps_parse_date(const char *text);

/* Returns `time` moved by `count` units of microseconds.  Raises a fault if .NET has no such time.
 */
struct ps_value ps_move_time(struct ps_heap *heap, struct ps_value time, double count,
                             int64_t unit);

/* Appends a time span or a date in one of .NET's formats.  Returns false for one that it lacks. */
bool ps_print_time(struct ps_value time, const char *format, struct text *out);

/* All properties of a time span or a date, as an object. */
struct ps_value ps_time_properties(struct ps_heap *heap, struct ps_value time);

#endif
