#ifndef SIM_SCENARIO_REAL_CLUSTER_NAME_MAP_H
#define SIM_SCENARIO_REAL_CLUSTER_NAME_MAP_H
/* Replaces the names in a scenario with those of a real cluster: NODE1=HV01,SQL01=TestVM.
 *
 * A name is replaced wherever it is a whole word, in any case, so also in "Virtual Machine SQL01".
 * All names are replaced in one pass, so two can be exchanged. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/text/string_list.h"

struct name_map {
  struct string_list from, to; /* in step */
};

/* Adds the pairs of a list. Returns false and sets `error` if it is malformed. */
bool name_map_add(struct name_map *map, const char *pairs, char *error, size_t room);
void name_map_free(struct name_map *map);

/* Appends a command with the new names, in quotes where they need them. */
void name_map_command(const struct name_map *map, const char *command, struct text *mapped);

/* Makes a copy of the file's commands and expected output with the new names, for
 * scenario_file_free(). The copy refers to `file`. Returns false if memory is short. */
bool name_map_file(const struct name_map *map, const struct scenario_file *file,
                   struct scenario_file *mapped);

/* Whether an output is the expected one, apart from what other names change in it: the width of
 * columns, the order of a table's rows, and the case in which a name was typed. */
bool name_map_output_matches(const char *expected, const char *output);

#endif
