#include "sim/planning/import/name_set.h"
#include "sim/planning/import/host_names.h"
#include <stdio.h>
#include <string.h>

void name_set_add(struct name_set *set, const char *name) {
  if (name[0] != '\0')
    string_list_add(&set->names, name);
}

void name_set_add_host(struct name_set *set, struct cell name) {
  name_set_add(set, name.text);
  if (!host_name_has_domain(name.text))
    return;
  host_name_shorten(name.text);
  name_set_add(set, name.text);
}

bool name_set_finish(struct name_set *set) {
  for (const char *name = NULL; (name = string_list_next(&set->names, name)) != NULL;)
    if (!name_index_add(&set->index, name, 0))
      return false;
  return !set->names.items.failed;
}

bool name_set_has(const struct name_set *set, const char *name) {
  return name_index_find(&set->index, name) != NAME_INDEX_NONE;
}

bool name_set_has_host(const struct name_set *set, const char *name) {
  char short_name[PLANNER_VALUE_ROOM];
  (void)snprintf(short_name, sizeof short_name, "%s", name);
  host_name_shorten(short_name);
  if (name_set_has(set, short_name))
    return true;
  bool may_be_cut = strlen(short_name) >= NODE_NAME_UNITS_MAX;
  for (size_t i = 0; may_be_cut && i < set->index.room; i++)
    if (set->index.places[i].name != NULL && host_name_resembles(set->index.places[i].name, name))
      return true;
  return false;
}

void name_set_free(struct name_set *set) {
  name_index_free(&set->index);
  string_list_free(&set->names);
}
