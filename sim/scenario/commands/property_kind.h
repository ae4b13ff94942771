#ifndef SIM_SCENARIO_COMMANDS_PROPERTY_KIND_H
#define SIM_SCENARIO_COMMANDS_PROPERTY_KIND_H
/* The kinds of objects that the command "properties" names: the cluster, its nodes, networks and
 * resource types, and the groups or resources of one type. */
#include "model/properties/property_schema.h"
#include "model/properties/stored_property.h"
#include "sim/requests/world.h"
#include "sim/scenario/reading/object_access.h"

struct property_class {
  const char *word;   /* in the command */
  const char *cmdlet; /* returns such an object */
  enum control_object object;
  enum object_kind kind; /* OBJECT_CLUSTER also for its resource types */
  bool has_types;
};

enum { PROPERTY_CLASS_COUNT = 6 };
extern const struct property_class property_classes[PROPERTY_CLASS_COUNT];

struct property_kind {
  const struct property_class *of;
  uint32_t type; /* 0 if the class has no types */
};

/* One more than the highest index that an object of the class has. */
uint32_t property_class_end(const struct cluster *cluster, const struct property_class *of);

/* The type of a group or resource, 0 for other objects, and CLUSTER_NONE for an unused index. */
uint32_t property_class_type(const struct cluster *cluster, const struct property_class *of,
                             uint32_t index);

struct object_name property_class_name(const struct cluster *cluster,
                                       const struct property_class *of, uint32_t index);

/* Reads a DWORD property as its list shows it.  Returns false if the index is no object of the
 * kind, or the object lacks the property. */
bool property_kind_number(const struct world *world, struct property_kind kind, uint32_t index,
                          const struct property_schema *row, uint32_t *number);

/* The published DWORD property of an object with this name, or NULL. */
const struct property_schema *property_find_dword(const struct cluster *cluster,
                                                  struct property_holder holder, bool is_private,
                                                  const char *name);

#endif
