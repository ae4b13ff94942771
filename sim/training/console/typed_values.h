#ifndef SIM_TRAINING_CONSOLE_TYPED_VALUES_H
#define SIM_TRAINING_CONSOLE_TYPED_VALUES_H
/* Reads the fields of a typed answer (sim/scenario/language/typed_answer.h) as PowerShell values.
 */
#include "sim/training/console/language/ps_value.h"

/* Returns an array.  A JSON object becomes a hash table, and a time in seconds a TimeSpan.  It
 * reads only what json_writer.h writes; anything else raises a fault in the heap. */
struct ps_value typed_values_read(struct ps_heap *heap, const struct text *sequence);

/* The value of a hash table's entry or an object's stored property; $null if there is none. */
struct ps_value typed_value(struct ps_value row, const char *name);

/* The same as text; "" unless it is a string. */
const char *typed_text(struct ps_value row, const char *name);

#endif
