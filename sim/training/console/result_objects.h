#ifndef SIM_TRAINING_CONSOLE_RESULT_OBJECTS_H
#define SIM_TRAINING_CONSOLE_RESULT_OBJECTS_H
/* Makes the objects that cmdlets return, with the classes and types that our PowerShell modules
 * give them. */
#include "sim/scenario/world_line.h"
#include "sim/training/console/module_catalog.h"

struct console;

/* The first row of the object's class, or NULL. */
const struct catalog_class *object_class_of(struct ps_value object);

/* Whether the object is of the class with this short name. */
bool object_is(struct ps_value object, const char *class_name);

/* Columns that no view shows.  The side is the -Cluster with which an object was read. */
#define OBJECT_ERA  "wsfcsim era"
#define OBJECT_SIDE "wsfcsim side"

struct object_source {
  const char *side;        /* or "" */
  struct ps_value subject; /* the cluster object that the cmdlet was about, or $null */
  struct ps_value session; /* the computer of -CimSession, or $null */
  bool names_one_host;
};

/* Whether the answer's text shows its objects as their default view does.  Making the objects of a
 * large cluster takes twenty times as long as passing that text on. */
bool result_objects_are_printed(struct console *console, const struct object_source *source,
                                const struct world_line *answer);

/* Returns an array of the answer's objects, without those whose request has failed. */
struct ps_value result_objects_make(struct console *console, const struct object_source *source,
                                    const struct world_line *answer);

/* Runs a line that reads, outside the transcript.  Returns an array of its objects, or $null if the
 * line was invalid or refused. */
struct ps_value result_objects_read(struct console *console, const char *line);

/* A node, group or other cluster object.  Returns $null if `class_name` is not one of them. */
struct ps_value cluster_object_named(struct console *console, const char *class_name,
                                     const char *name, const char *side);

/* Converts a value of an answer to the type of a property. */
struct ps_value cluster_value_as(struct console *console, const char *type, struct ps_value raw,
                                 const char *side);

#endif
