#ifndef SIM_SCENARIO_REAL_CLUSTER_STATED_PROPERTIES_H
#define SIM_SCENARIO_REAL_CLUSTER_STATED_PROPERTIES_H
/* Writes the numeric properties that a source states and the simulation uses, also those that equal
 * their default, so that a corrected default does not change the described cluster.  A line
 * "properties" has the values that the objects of a kind share.  Each other value gets a line of
 * its own. */
#include "model/properties/property_schema.h"
#include "sim/scenario/reading/object_access.h"

#define VALUE_UNSTATED UINT64_MAX

struct stated_properties {
  struct scenario *twin;
  struct text *text;
  void (*put)(void *context, const char *line); /* runs and writes the line for one object */
  void *context;
  uint64_t *values[SCHEMA_COUNT]; /* by the object's index in the twin; NULL if none is stated */
};

/* Notes a value for an object of the twin.  Returns false if the simulation has no use for a
 * default of this property; the caller then writes the value if the twin has another one. */
bool stated_properties_add(struct stated_properties *stated, const struct object_name *object,
                           bool is_private, const char *name, uint32_t value);

/* Runs and writes the lines for the values that were noted, and frees them. */
void stated_properties_write(struct stated_properties *stated);

/* The value to write once for `count` objects: one that at least `least` of them have, which must
 * be more than half; otherwise `usual` if an object has it; otherwise VALUE_UNSTATED.  If an object
 * has no stated value, only `usual` can be shared, because that object must keep it. */
uint64_t stated_shared_value(const uint64_t *values, size_t count, size_t least, uint64_t usual);

#endif
