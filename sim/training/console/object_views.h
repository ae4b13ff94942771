#ifndef SIM_TRAINING_CONSOLE_OBJECT_VIEWS_H
#define SIM_TRAINING_CONSOLE_OBJECT_VIEWS_H
/* How the objects of an answer are shown when no Format- command names properties. */
#include "sim/training/console/language/ps_value.h"

/* A view prints the column with this suffix in place of the property. */
#define SHOWN_SUFFIX " shown"

/* Appends the view of one of the answer's `types`, in the form of ps_description: that of its class
 * in the catalogue, or else the one that the line has printed.  Returns whether it is a list. */
bool object_view_write(struct ps_value type, bool names_one_host, struct text *view);

/* Whether the line has printed the objects of this type as their view would. */
bool object_view_is_printed(struct ps_value type, bool names_one_host);

/* Gives the object a column for each of its printed cells that is not simply a property: 4 GB. */
void object_view_put_cells(struct ps_heap *heap, struct ps_value object, struct ps_value cells);

#endif
