#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_CONVERT_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_CONVERT_H
/* PowerShell's conversions between types.  ps_value.h declares those that a host needs. */
#include "sim/training/console/language/ps_heap.h"
#include <math.h>

bool ps_is_number(struct ps_value value);

/* The value of a number as a double. */
double ps_real(struct ps_value number);

/* mingw-w64's macros isfinite(), isnan() and signbit() convert to float, and draw a warning. */
static inline bool ps_is_finite(double real) {
  return real > -HUGE_VAL && real < HUGE_VAL;
}

/* Reads a number without a sign: 12, 1.5, 1e3, 0x1F, 4GB.  Returns what follows it, or NULL.  The
 * number is $null if it needs a type that the console lacks. */
const char *ps_scan_number(const char *text, struct ps_value *number);

/* Converts an operand of arithmetic.  Returns false if that fails. */
bool ps_try_number(struct ps_value value, struct ps_value *number);

/* These two raise a fault if the conversion fails, and return 0. */
struct ps_value ps_need_number(struct ps_heap *heap, struct ps_value value);
int32_t ps_need_int(struct ps_heap *heap, struct ps_value value);

/* Converts `value` to the type of `model`, which is an enumeration, a time span or a date. */
bool ps_try_like(struct ps_value model, struct ps_value value, struct ps_value *converted);

/* Raises the fault for a value that cannot be converted to `wanted`: "a number". */
struct ps_value ps_cannot_convert(struct ps_heap *heap, struct ps_value value, const char *wanted);

/* Appends what ToString() gives.  Unlike "$value", it shows dates as in the United States. */
void ps_print_local(struct ps_value value, struct text *out);

/* Appends an item of an array.  It opens no further array or object, so a cycle does no harm. */
void ps_print_item(struct ps_value value, struct text *out);

/* Appends printf()'s conversion f, E or G, with a decimal point in any locale. */
void ps_add_real(struct text *out, char conversion, int precision, double real);

/* The type's name without its namespace: Int32. */
const char *ps_short_type_name(struct ps_value value);

/* The number of the type that a cast names, with or without "System.", or -1. */
int ps_find_cast(const char *name);
struct ps_value ps_cast(struct ps_heap *heap, int cast, struct ps_value value);

#endif
