#ifndef SIM_SCENARIO_COMMANDS_NEW_OBJECTS_H
#define SIM_SCENARIO_COMMANDS_NEW_OBJECTS_H
/* The objects that the running line has created.  Such a line has several steps: it also configures
 * the object and starts it.  For a check of the history, all that is the object's initial state. */
#include "sim/requests/world.h"

struct new_objects {
  uint64_t line;
  uint64_t evicted;   /* a bit for each node that has left the cluster; it is not new again */
  bool forms_cluster; /* nodes, networks and core resources are all new then */
  bool failed;        /* memory ran out */
  struct new_object {
    enum object_kind kind;
    uint32_t index;
  } * items; /* the owner frees them */
  size_t count;
};

/* Call this after every step of the history. */
void new_objects_step(struct new_objects *objects, const struct world *world);

/* `objects` is NULL where the whole line counts, as in a lab. */
bool new_objects_have(const struct new_objects *objects, enum object_kind kind, uint32_t index);

#endif
