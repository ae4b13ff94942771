#ifndef SIM_TRAINING_CONSOLE_OBJECT_MEMBERS_H
#define SIM_TRAINING_CONSOLE_OBJECT_MEMBERS_H
/* The properties of objects that follow the cluster.  As in our PowerShell modules, a node, group
 * or VM in a variable shows what is true now, and not what was true when it was read. */
#include "sim/training/console/language/ps_value.h"

struct console;

/* For ps_host.read_member and ps_host.complete_object.  `context` is the console. */
bool object_member_read(void *context, struct ps_value object, const char *name,
                        enum ps_reading reading, struct ps_value *value);
void object_members_complete(void *context, struct ps_value object);

/* The present value of a property; $null if there is none. */
struct ps_value object_member(struct console *console, struct ps_value object, const char *name);

/* Appends a command that gets exactly this cluster object. */
void object_write_getter(struct ps_value object, struct text *line);

/* Writes a non-terminating error, and returns true, if a cluster object was removed or renamed. */
bool object_report_missing(struct console *console, struct ps_value object);

#endif
