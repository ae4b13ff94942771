#include "sim/training/labs/lab_help.h"
#include "sim/text/growing_array.h"
#include <stdlib.h>

struct listed_help {
  uint64_t digest;
  struct counted_help counted;
};

struct counted_help counted_help_join(struct counted_help earlier, struct counted_help later) {
  if (earlier.is_final)
    return earlier;
  if (earlier.help.hints > later.help.hints)
    later.help.hints = earlier.help.hints;
  later.help.solution_shown = later.help.solution_shown || earlier.help.solution_shown;
  return later;
}

struct counted_help help_list_join(struct help_list *list, uint64_t digest,
                                   struct counted_help later) {
  for (size_t i = 0; i < list->count; i++)
    if (list->items[i].digest == digest)
      return list->items[i].counted = counted_help_join(list->items[i].counted, later);
  struct listed_help *grown = array_with_one_more(list->items, list->count, sizeof *grown);
  if (grown != NULL) {
    list->items = grown;
    grown[list->count++] = (struct listed_help){digest, later};
  }
  return later;
}

void help_list_free(struct help_list *list) {
  free(list->items);
  *list = (struct help_list){0};
}
