#include "sim/scenario/language/name_list.h"
#include "sim/text/growing_array.h"
#include <string.h>

bool name_list_add(struct name_list *list, const char *name) {
  const char **names = array_with_one_more((void *)list->names, list->count, sizeof *names);
  if (names == NULL)
    return false;
  list->names = names;
  size_t size = strlen(name) + 1;
  char *copy = malloc(size);
  if (copy == NULL || !name_index_add(&list->places, memcpy(copy, name, size), list->count)) {
    free(copy);
    return false;
  }
  names[list->count++] = copy;
  return true;
}

size_t name_list_find(const struct name_list *list, const char *name) {
  return name_index_find(&list->places, name);
}

void name_list_free(struct name_list *list) {
  for (size_t i = 0; i < list->count; i++)
    free((void *)list->names[i]);
  free((void *)list->names);
  name_index_free(&list->places);
  *list = (struct name_list){.names = NULL};
}
