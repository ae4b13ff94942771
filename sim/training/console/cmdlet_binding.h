#ifndef SIM_TRAINING_CONSOLE_CMDLET_BINDING_H
#define SIM_TRAINING_CONSOLE_CMDLET_BINDING_H
/* Binds the evaluated arguments of a cmdlet to its parameters, and writes its lines.  What the
 * cmdlet does not take is written as it was typed, so that the scenario language refuses it in its
 * own words. */
#include "sim/training/console/language/ps_session.h"

struct console;

enum { BOUND_MAX = 40 };

struct bound_argument {
  const char *name; /* NULL: it has only a position */
  struct ps_value value;
  bool is_switch;
  bool selects; /* its objects become arguments through object_select() */
};

struct binding {
  const char *cmdlet; /* as the scenario language writes it */
  const char *place;  /* the computer of Invoke-Command, or NULL */
  struct bound_argument arguments[BOUND_MAX];
  size_t count;

  /* The cmdlet gets a line for each of these, or one line if this is $null. */
  struct ps_value targets;

  /* Parameters that the console carries out itself. */
  bool what_if, passes_through, hides_warnings;
  struct ps_value out_variable, error_variable; /* their names */

  bool is_as_typed;   /* nothing had to be added or removed */
  bool finds_nothing; /* the console has expanded the wildcards of an argument, without a match */
};

/* These two return false after they have failed the request with ps_fail(). */
bool binding_make(struct console *console, const struct ps_request *request, const char *cmdlet,
                  struct binding *binding);

/* `target` is one of the targets, or $null. */
bool binding_write(struct console *console, struct binding *binding, struct ps_value target,
                   struct text *line);

/* Makes the VMs that the first parameter names the targets, if it takes VMs.  A name
 * that finds none stays a string. */
void binding_find_vms(struct console *console, struct binding *binding);

/* The argument of this parameter, also if it is the first one and has no name; or NULL. */
const struct bound_argument *binding_argument(const struct binding *binding, const char *name);

/* These two remove a parameter that the scenario cmdlet does not have, and return its value. */
struct ps_value binding_take(struct binding *binding, const char *name);
bool binding_take_switch(struct binding *binding, const char *name);

#endif
