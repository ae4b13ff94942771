#ifndef SIM_SCENARIO_LANGUAGE_OBJECT_LIST_H
#define SIM_SCENARIO_LANGUAGE_OBJECT_LIST_H
/* The objects that a command would have printed, kept for Where-Object, Format-List and the like.
 * The list owns copies of all texts.  A failed allocation sets `failed`. */
#include "sim/scenario/language/powershell_table.h"

struct object_property {
  char *name, *text;
  uint64_t number;
  bool is_number;
  bool is_column; /* a column such as MemoryAssigned(M), which no wildcard selects */
};

struct listed_object {
  struct object_property *properties;
  size_t count;
};

struct object_list {
  struct listed_object *objects;
  size_t count;
  struct string_list shown; /* the properties that are printed unless others are named */
  bool as_list;             /* they are printed one below the other */
  bool as_lines;            /* the objects are lines of text, which need no heading */
  bool uncut;               /* a table may be wider than the console */
  bool selected;            /* the objects have lost their other properties */
  bool failed;
};

/* Adds an object.  The first one decides what is shown: the printed columns of `table`, or all
 * members as a list if `table` is NULL. */
void object_list_add(struct object_list *list, const struct table *table,
                     const struct member *members);

/* Adds the rows of a table as objects. */
void object_list_add_rows(struct object_list *list, const struct table *table);

/* Gives an object a property, unless it has one of this name. */
void object_list_extend(struct object_list *list, struct listed_object *object,
                        const struct member *member);

/* Ignores case.  NULL if the object has no such property. */
const struct object_property *listed_object_find(const struct listed_object *object,
                                                 const char *name);

void listed_object_free(struct listed_object *object);
void object_list_free(struct object_list *list);

#endif
