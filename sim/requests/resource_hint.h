#ifndef SIM_REQUESTS_RESOURCE_HINT_H
#define SIM_REQUESTS_RESOURCE_HINT_H
/* Users often give the name of a VM or its role where that of its resource is needed. */
#include "model/state/cluster.h"

/* The end of an error message about the last resource that was not found: empty, or
 * "; did you mean 'Virtual Machine SQL01'?".  Whoever reads it clears it before the request. */
extern char resource_hint[NAME_BYTES_MAX + sizeof "; did you mean ''?"];

/* The last name of a resource that could not be opened, or "".  A real cluster gives no hint, so
 * one is looked up for this name if the error is reported. */
extern char resource_hint_missing[NAME_BYTES_MAX];

/* Makes the hint suggest this resource, and returns it. */
const char *resource_hint_suggest(const char *resource);

/* Sets the hint for a name that no resource has, and returns it. */
const char *resource_hint_note(const struct cluster *cluster, const char *name);

/* The same for the first such name in a dependency expression. */
void resource_hint_note_expression(const struct cluster *cluster, const char *expression);

#endif
