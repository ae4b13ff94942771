#include "sim/training/console/module_catalog.h"
#include "sim/text/characters.h"
#include <string.h>

/* The names in the tables are ASCII, and this is much faster than object_name_is(). */
static bool is_same(const char *a, const char *b) {
  while (*a != '\0' && text_lower(*a) == text_lower(*b))
    a++, b++;
  return *a == '\0' && *b == '\0';
}

const struct module_cmdlet *module_cmdlet_find(const char *name) {
  for (const struct module_cmdlet *row = module_cmdlets; row->name != NULL; row++)
    if (is_same(name, row->name) || (row->alias[0] != '\0' && is_same(name, row->alias)))
      return row;
  return NULL;
}

struct module_class module_class_find(const char *type_name) {
  const char *name = catalog_short_name(type_name);
  struct module_class found = {.properties = module_properties};
  while (found.properties->name != NULL && strcmp(found.properties->class_name, name) != 0)
    found.properties++;
  while (found.properties[found.count].name != NULL &&
         strcmp(found.properties[found.count].class_name, name) == 0)
    found.count++;
  return found;
}

const struct ps_enumeration *module_enumeration_find(const char *type_name) {
  const char *name = catalog_short_name(type_name);
  for (const struct ps_enumeration *row = module_enumerations; row->type_name != NULL; row++)
    if (strcmp(catalog_short_name(row->type_name), name) == 0)
      return row;
  return NULL;
}

const struct module_view *module_view_find(const char *type_name) {
  const char *name = catalog_short_name(type_name);
  for (const struct module_view *row = module_views; row->class_name != NULL; row++)
    if (row->class_name[0] == name[0] && utf8_is_listed(name, row->class_name))
      return row;
  return NULL;
}

const struct module_property *module_property_find(struct module_class of, const char *name) {
  for (size_t i = 0; i < of.count; i++)
    if (is_same(name, of.properties[i].name))
      return &of.properties[i];
  return NULL;
}
