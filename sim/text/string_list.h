#ifndef SIM_TEXT_STRING_LIST_H
#define SIM_TEXT_STRING_LIST_H
/* A growing list of strings.  A failed allocation sets `items.failed`. */
#include "sim/text/text.h"

struct string_list {
  struct text items; /* each string with its NUL */
};

void string_list_add(struct string_list *list, const char *item);

/* Adds a string, or ends one that was begun in `items`. */
void string_list_format(struct string_list *list, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Returns the string after `item`, the first one if `item` is NULL, and NULL after the last. */
const char *string_list_next(const struct string_list *list, const char *item);

/* Appends the strings to `out`, separated by ", ". */
void string_list_join(const struct string_list *list, struct text *out);

/* Appends "A, B and C", or beyond `most` strings "A, B and 3 more".  Returns their number. */
size_t string_list_enumerate(const struct string_list *list, size_t most, struct text *out);

/* A vector for exec, which ends with NULL and points into the list. Returns NULL if memory runs
 * out, or did while the list grew. */
char **string_list_vector(const struct string_list *list);

/* Sorts the strings by their bytes.  Returns false if memory runs out, or did while the list grew.
 */
bool string_list_sort(struct string_list *list);

/* Cuts the next piece that is not empty out of a text with commas, and moves `rest` behind it.
 * Returns NULL after the last.  Unlike strtok(), it disturbs no loop of the calling program. */
char *string_list_cut(char **rest);

void string_list_free(struct string_list *list);

#endif
