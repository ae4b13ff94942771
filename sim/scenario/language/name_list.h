#ifndef SIM_SCENARIO_LANGUAGE_NAME_LIST_H
#define SIM_SCENARIO_LANGUAGE_NAME_LIST_H
/* The names of any number of objects, in their order, as a pipeline or a wildcard gives them. */
#include "sim/scenario/language/name_index.h"

struct name_list {
  const char **names; /* copies */
  size_t count;
  struct name_index places;
};

/* Returns false if memory runs out. */
bool name_list_add(struct name_list *list, const char *name);

/* Returns the last place of a name in any case, or NAME_INDEX_NONE. */
size_t name_list_find(const struct name_list *list, const char *name);

/* Leaves an empty list. */
void name_list_free(struct name_list *list);

#endif
