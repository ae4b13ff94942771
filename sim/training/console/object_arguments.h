#ifndef SIM_TRAINING_CONSOLE_OBJECT_ARGUMENTS_H
#define SIM_TRAINING_CONSOLE_OBJECT_ARGUMENTS_H
/* The scenario language has no objects as arguments.  This finds the words that make a cmdlet work
 * on a piped object, or on that of -InputObject or -VM. */
#include "sim/text/string_list.h"
#include "sim/training/console/result_objects.h"

struct selection {
  struct text before;          /* commands that stand before the cmdlet, each with its | */
  struct text arguments;       /* each begins with a blank */
  struct string_list supplied; /* the parameters among them */
};

/* Adds to the selection.  A string or number goes to the cmdlet's first parameter.  Returns false
 * if the cmdlet does not take such objects. */
bool object_select(struct console *console, const char *cmdlet, struct ps_value object,
                   struct selection *selection);

/* Records the gap that the use of such an object by the cmdlet is not modelled. */
void object_note_gap(struct console *console, const char *cmdlet, struct ps_value object);

bool selection_supplies(const struct selection *selection, const char *parameter);
void selection_free(struct selection *selection);

/* Appends the arguments that select an object of a class with keys. */
void object_write_keys(struct ps_value object, const struct catalog_class *of, const char *cmdlet,
                       struct text *line);

#endif
