#ifndef SIM_TRAINING_CONSOLE_MODULE_CATALOG_H
#define SIM_TRAINING_CONSOLE_MODULE_CATALOG_H
/* The cmdlets, classes, enumerations and views of Windows' modules.  They come from the tables in
 * clients/powershell/data, so the console and our PowerShell modules have the same types. */
#include "sim/scenario/cmdlets/class_catalog.h"
#include "sim/training/console/language/ps_value.h"

struct module_cmdlet {
  const char *name, *alias;
  const char *output; /* the class that it returns, or "" */
  bool has_what_if;
  bool is_in_modules; /* our PowerShell modules implement it */
};

struct module_property {
  const char *name_space, *class_name, *name;
  const char *type;  /* as in C#: System.UInt32, ClusterNode, System.String[] */
  const char *known; /* "" if it is modelled, "no" if not, or "is:" and its constant value */
};

/* The default view of a class.  A column that begins with ? names the host. */
struct module_view {
  const char *class_name; /* or several, separated by blanks */
  const char *columns;    /* as in ps_description */
  bool is_list;
};

/* Each ends with a row whose name is NULL.  The properties of a class are consecutive. */
extern const struct module_cmdlet module_cmdlets[];
extern const struct module_property module_properties[];
extern const struct ps_enumeration module_enumerations[];
extern const struct module_view module_views[];

/* By name or alias, ignoring case.  NULL if there is none. */
const struct module_cmdlet *module_cmdlet_find(const char *name);

struct module_class {
  const struct module_property *properties;
  size_t count; /* 0 if the modules have no such class */
};

/* These three take a type's name with or without its namespace. */
struct module_class module_class_find(const char *type_name);
const struct ps_enumeration *module_enumeration_find(const char *type_name);
const struct module_view *module_view_find(const char *type_name);

/* Ignores case.  NULL if the class has no such property. */
const struct module_property *module_property_find(struct module_class of, const char *name);

#endif
