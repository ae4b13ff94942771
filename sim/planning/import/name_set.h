#ifndef SIM_PLANNING_IMPORT_NAME_SET_H
#define SIM_PLANNING_IMPORT_NAME_SET_H
/* A set of names in any case, which is filled first and asked afterwards. */
#include "sim/planning/import/planner_file.h"
#include "sim/scenario/language/name_index.h"

struct name_set {
  struct string_list names;
  struct name_index index;
};

void name_set_add(struct name_set *set, const char *name);

/* Adds the name with and without its domain. */
void name_set_add_host(struct name_set *set, struct cell name);

/* Ends the filling.  Returns false if memory runs out. */
bool name_set_finish(struct name_set *set);

bool name_set_has(const struct name_set *set, const char *name);

/* Whether the set has a host that files can spell like this: see host_name_resembles(). */
bool name_set_has_host(const struct name_set *set, const char *name);
void name_set_free(struct name_set *set);

#endif
