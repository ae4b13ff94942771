#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_MEMBERS_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_MEMBERS_H
/* Properties, indexes and methods. */
#include "sim/training/console/language/ps_heap.h"

/* Reads a property of this very value, or an entry of a hash table, as cmdlets do.  Returns false
 * if there is none.  `reading` is for the host's read_member(). */
bool ps_read_property(struct ps_heap *heap, struct ps_value value, const char *name,
                      enum ps_reading reading, struct ps_value *property);

/* An object whose entries are the value's properties, or $null if it has none.  Take only the names
 * from it, because a host may know newer values. */
struct ps_value ps_list_properties(struct ps_heap *heap, struct ps_value value);

/* $value.name: also Count and Length of anything, and the properties of an array's items. */
struct ps_value ps_read_member(struct ps_heap *heap, struct ps_value value, struct ps_value name);

/* Not for an object of the host. */
void ps_set_member(struct ps_heap *heap, struct ps_value object, struct ps_value name,
                   struct ps_value value);

struct ps_value ps_read_index(struct ps_heap *heap, struct ps_value value, struct ps_value index);
void ps_set_index(struct ps_heap *heap, struct ps_value object, struct ps_value index,
                  struct ps_value value);

/* --- ps_methods.c --- */

/* Whether any type has the method.  A static one is called "Math::Round". */
bool ps_is_method(const char *name);

/* The names of the value's methods, as an array. */
struct ps_value ps_list_methods(struct ps_heap *heap, struct ps_value value);

/* Calls a method of the value, or of each item of an array.  A static method ignores `value`. */
struct ps_value ps_call_method(struct ps_heap *heap, struct ps_value value, const char *name,
                               const struct ps_value *arguments, size_t count);

/* The entries of a hash table, as objects with Name, Key and Value. */
struct ps_value ps_list_pairs(struct ps_heap *heap, struct ps_value table);

/* How deep members and methods follow arrays inside arrays. */
enum { PS_ARRAY_DEPTH_MAX = 16 };

/* Appends the items of the array and of all arrays in it. */
void ps_flatten(struct ps_heap *heap, struct ps_value array, struct ps_value leaves, int depth);

#endif
