/* Finds parameters in the generated tables.  It also serves parameter_lookup.h and the installed
 * parameter_table.h. */
#include "sim/scenario/cmdlets/parameter_catalog.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/parameter_lookup.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/text/characters.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COMMON_PARAMETERS (&catalog_cmdlets[0])

/* The names in the tables are ASCII. */
static int compare_without_case(const char *a, const char *b) {
  while (*a != '\0' && text_lower(*a) == text_lower(*b))
    a++, b++;
  return (unsigned char)text_lower(*a) - (unsigned char)text_lower(*b);
}

static int compare_with_cmdlet(const void *name, const void *cmdlet) {
  return compare_without_case(name, ((const struct catalog_cmdlet *)cmdlet)->name);
}

const struct catalog_cmdlet *catalog_cmdlet_find(const char *name) {
  static const struct catalog_cmdlet unknown = {"", "", catalog_parameters, catalog_parameters};
  const struct catalog_cmdlet *found = bsearch(name, catalog_cmdlets + 1, catalog_cmdlet_count - 1,
                                               sizeof *found, compare_with_cmdlet);
  return found != NULL ? found : &unknown;
}

/* The cmdlet's own parameters, then the common ones, then NULL.  `row` is NULL at first. */
static const struct catalog_parameter *next_parameter(const struct catalog_cmdlet *cmdlet,
                                                      const struct catalog_parameter *row) {
  if (row != NULL && row < COMMON_PARAMETERS->end)
    return row + 1 < COMMON_PARAMETERS->end ? row + 1 : NULL;
  row = row == NULL ? cmdlet->first : row + 1;
  return row < cmdlet->end ? row : COMMON_PARAMETERS->first;
}

const struct catalog_parameter *catalog_find(const struct catalog_cmdlet *cmdlet,
                                             const char *name) {
  for (const struct catalog_parameter *row = NULL; (row = next_parameter(cmdlet, row)) != NULL;)
    if (row->same_as == NULL && compare_without_case(name, row->name) == 0)
      return row;
  return NULL;
}

/* --- what was typed --- */

static const struct catalog_parameter *by_whole_word(const struct catalog_cmdlet *cmdlet,
                                                     const char *typed, bool yields) {
  const struct catalog_parameter *row = NULL;
  while ((row = next_parameter(cmdlet, row)) != NULL)
    if (row->yields == yields && compare_without_case(typed, row->name) == 0)
      return row;
  while ((row = next_parameter(cmdlet, row)) != NULL)
    if (row->yields == yields && utf8_is_listed(typed, row->aliases))
      return row;
  return NULL;
}

static const struct catalog_parameter *by_released_alias(const struct catalog_cmdlet *cmdlet,
                                                         const char *typed) {
  static const struct {
    const char *cmdlets, *alias, *name;
  } aliases[] = {
#define ALIAS(cmdlets, alias, name) {cmdlets, alias, name},
#include "sim/scenario/cmdlets/released_aliases.def"
#undef ALIAS
  };
  for (size_t i = 0; i < sizeof aliases / sizeof aliases[0]; i++)
    if (compare_without_case(typed, aliases[i].alias) == 0 &&
        name_pattern_matches(aliases[i].cmdlets, cmdlet->name))
      return catalog_find(cmdlet, aliases[i].name);
  return NULL;
}

/* With `all`, the rows that yield and the other names of parameters count too. */
static const struct catalog_parameter *by_prefix(const struct catalog_cmdlet *cmdlet,
                                                 const char *typed, bool all) {
  const struct catalog_parameter *found = NULL;
  for (const struct catalog_parameter *row = NULL; (row = next_parameter(cmdlet, row)) != NULL;) {
    if ((!all && (row->yields || row->same_as != NULL)) ||
        utf8_after_prefix(row->name, typed, false) == NULL)
      continue;
    if (found != NULL)
      return NULL;
    found = row;
  }
  return found;
}

const struct catalog_parameter *catalog_find_typed(const struct catalog_cmdlet *cmdlet,
                                                   const char *typed) {
  const struct catalog_parameter *row = by_whole_word(cmdlet, typed, false);
  row = row != NULL ? row : by_released_alias(cmdlet, typed);
  row = row != NULL ? row : by_prefix(cmdlet, typed, false);
  row = row != NULL ? row : by_whole_word(cmdlet, typed, true);
  row = row != NULL ? row : by_prefix(cmdlet, typed, true);
  return row != NULL && row->same_as != NULL ? catalog_find(cmdlet, row->same_as) : row;
}

/* --- by their purpose --- */

const struct catalog_parameter *catalog_find_use(const struct catalog_cmdlet *cmdlet,
                                                 enum parameter_use use) {
  for (const struct catalog_parameter *row = cmdlet->first; row < cmdlet->end; row++)
    if (row->use == use)
      return row;
  return NULL;
}

const struct catalog_parameter *catalog_find_position(const struct catalog_cmdlet *cmdlet,
                                                      size_t position) {
  for (const struct catalog_parameter *row = cmdlet->first; row < cmdlet->end; row++)
    if (row->position != PARAMETER_NO_POSITION && (size_t)row->position == position)
      return row;
  return NULL;
}

const struct catalog_parameter *catalog_find_piped(const struct catalog_cmdlet *cmdlet,
                                                   enum control_object object) {
  static const uint32_t kinds[PIPELINE_DISKS + 1] = {
      [PIPELINE_MACHINES] = 1U << OBJECT_VM,
      [CONTROL_OBJECT_NODE] = 1U << OBJECT_NODE,
      [CONTROL_OBJECT_NETWORK] = 1U << OBJECT_NETWORK,
      [CONTROL_OBJECT_GROUP] = 1U << OBJECT_GROUP,
      [CONTROL_OBJECT_RESOURCE] = 1U << OBJECT_RESOURCE,
      [CONTROL_OBJECT_RESOURCE_TYPE] = 1U << OBJECT_RESOURCE_TYPE,
      [CONTROL_OBJECT_GROUPSET] = 1U << OBJECT_GROUP_SET,
      [CONTROL_OBJECT_AFFINITYRULE] = 1U << OBJECT_AFFINITY_RULE,
      [PIPELINE_FAULT_DOMAINS] = 1U << OBJECT_FAULT_DOMAIN};
  for (const struct catalog_parameter *row = cmdlet->first; row < cmdlet->end; row++)
    if ((row->piped & kinds[object & PIPELINE_DISKS]) != 0)
      return row;
  return NULL;
}

bool catalog_takes_several(const struct catalog_parameter *parameter) {
  return parameter->kind == PARAMETER_LIST || parameter->kind == PARAMETER_EACH;
}

bool catalog_takes_patterns(const struct catalog_cmdlet *cmdlet,
                            const struct catalog_parameter *parameter) {
  bool is_list = parameter->kind == PARAMETER_LIST;
  if (parameter->names == OBJECT_VM)
    return catalog_takes_several(parameter);
  if (strcmp(parameter->name, "Name") == 0)
    return is_list ||
           (strstr(cmdlet->name, "-VMSwitch") != NULL && strcmp(cmdlet->name, "New-VMSwitch") != 0);
  return is_list && strstr(parameter->name, "AdapterName") != NULL;
}

/* --- parameter_lookup.h --- */

static const char *name_or_null(const struct catalog_parameter *row) {
  return row != NULL ? row->name : NULL;
}

struct parameter_facts parameter_lookup(const char *cmdlet, const char *typed) {
  const struct catalog_parameter *row = catalog_find_typed(catalog_cmdlet_find(cmdlet), typed);
  if (row == NULL)
    return (struct parameter_facts){.name = NULL};
  return (struct parameter_facts){.name = row->name,
                                  .modelled = row->kind != PARAMETER_UNMODELLED,
                                  .flag = row->is_switch,
                                  .required = row->use == PARAMETER_REQUIRED,
                                  .names_this_node = row->use == PARAMETER_THIS_NODE,
                                  .takes_several = catalog_takes_several(row)};
}

bool parameter_exists(const char *cmdlet, const char *name) {
  const struct catalog_parameter *row = catalog_find(catalog_cmdlet_find(cmdlet), name);
  return row != NULL && row->kind != PARAMETER_UNMODELLED;
}

const char *parameter_at_position(const char *cmdlet, size_t position) {
  return name_or_null(catalog_find_position(catalog_cmdlet_find(cmdlet), position));
}

const char *parameter_for_objects(const char *cmdlet, enum control_object object) {
  return name_or_null(catalog_find_piped(catalog_cmdlet_find(cmdlet), object));
}

/* --- parameter_table.h --- */

size_t scenario_parameter_count(void) {
  return (size_t)(catalog_cmdlets[catalog_cmdlet_count - 1].end - catalog_parameters);
}

static int compare_with_rows(const void *row, const void *cmdlet) {
  const struct catalog_parameter *sought = row;
  const struct catalog_cmdlet *owner = cmdlet;
  return sought < owner->first ? -1 : sought >= owner->end;
}

struct scenario_parameter scenario_parameter_at(size_t index) {
  assert(index < scenario_parameter_count());
  const struct catalog_parameter *row = &catalog_parameters[index];
  const struct catalog_cmdlet *cmdlet =
      bsearch(row, catalog_cmdlets, catalog_cmdlet_count, sizeof *cmdlet, compare_with_rows);
  assert(cmdlet != NULL);
  const struct catalog_parameter *meant =
      row->same_as != NULL ? catalog_find(cmdlet, row->same_as) : row;
  assert(meant != NULL);
  return (struct scenario_parameter){.cmdlet = cmdlet->name,
                                     .name = row->name,
                                     .modelled = meant->kind != PARAMETER_UNMODELLED,
                                     .flag = meant->is_switch,
                                     .names = meant->names < OBJECT_KIND_COUNT ? meant->names
                                                                               : OBJECT_KIND_COUNT};
}

const char *scenario_parameter_meant(const char *cmdlet, const char *typed) {
  char name[64];
  (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(typed, ":"), typed);
  return parameter_lookup(cmdlet, name).name;
}
