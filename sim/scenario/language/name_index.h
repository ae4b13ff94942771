#ifndef SIM_SCENARIO_LANGUAGE_NAME_INDEX_H
#define SIM_SCENARIO_LANGUAGE_NAME_INDEX_H
/* An index from names to object numbers.  By default it ignores case, as Windows does. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct name_index {
  struct indexed_name {
    const char *name; /* NULL in a free slot */
    size_t object;
  } * places; /* a hash table that is never full */
  size_t count, room;
  bool (*equal)(const char *a, const char *b); /* a stricter comparison, or NULL */
};

#define NAME_INDEX_NONE SIZE_MAX

/* An empty index in which case matters. */
struct name_index name_index_exact(void);

/* The name is not copied and must outlive the index.  Returns false if memory runs out. */
bool name_index_add(struct name_index *index, const char *name, size_t object);

/* Returns NAME_INDEX_NONE if the name is unknown. */
size_t name_index_find(const struct name_index *index, const char *name);
void name_index_free(struct name_index *index);

#endif
