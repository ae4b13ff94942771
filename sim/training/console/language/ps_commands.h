#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_COMMANDS_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_COMMANDS_H
/* The built-in commands.  None of their functions runs a script block, so none has to pause.
 * Instead, `prepare` names the stage's keys: properties and blocks.  The pipeline evaluates them
 * for each object, and gives `process` a row: an object with a property for each key.  The property
 * is nothing where the object lacks it, and the row is $null if there are no keys. */
#include "sim/training/console/language/ps_machine.h"

struct ps_command {
  struct ps_builtin about;
  const char *positions; /* the parameters that need no name, separated by blanks */
  bool takes_rest;       /* the last of them gets an array of all further arguments */
  bool takes_null;       /* `process` is called for $null too */
  void (*prepare)(struct ps_stage *stage);
  void (*process)(struct ps_stage *stage, struct ps_value object, struct ps_value row);
  void (*end)(struct ps_stage *stage);
};

extern const struct ps_command ps_where_object, ps_foreach_object, ps_select_object, ps_sort_object,
    ps_group_object, ps_measure_object, ps_get_member, ps_select_string, ps_format_table,
    ps_format_list, ps_out_string, ps_out_host, ps_out_null, ps_write_output, ps_write_host,
    ps_write_warning, ps_write_verbose, ps_write_error, ps_add_member, ps_new_object,
    ps_new_time_span;

/* NULL if the command is the host's. */
const struct ps_command *ps_command_of(const struct ps_node *node);
bool ps_is_error_action(const char *parameter);

/* Raises a fault if a built-in command is written in a way that can never run.  Returns the node to
 * report it at. */
const struct ps_node *ps_check_command(struct ps_heap *heap, const struct ps_node *node);

/* Fills `bound` with the arguments under their parameters' names, and calls `prepare`. */
void ps_bind(struct ps_stage *stage);

bool ps_has(const struct ps_stage *stage, const char *parameter);

/* $null if the parameter was not given. */
struct ps_value ps_given(const struct ps_stage *stage, const char *parameter);
bool ps_is_on(const struct ps_stage *stage, const char *parameter);

/* Adds keys for the value of -Property.  A hash table may have Expression and the keys that
 * `options` lists; `formats` gets the value of its FormatString or Descending. */
void ps_add_keys(struct ps_stage *stage, struct ps_value properties, const char *options);

/* Reads the property that a key names into the row, or all that its wildcards match. */
void ps_read_key(struct ps_stage *stage, struct ps_value object, struct ps_entry key,
                 struct ps_value row);

/* Whether any of the patterns matches the name. */
bool ps_is_like_any(struct ps_heap *heap, struct ps_value name, struct ps_value patterns);

/* These write to the pipeline. */
void ps_give(struct ps_stage *stage, int kind, struct ps_value value);
void ps_give_all(struct ps_stage *stage, struct ps_value values);

/* Turns a fault that ends the statement into an error that the command continues after. */
void ps_tolerate_fault(struct ps_stage *stage);

/* Raises a fault unless New-Object has the type.  Returns whether it is the StringCollection. */
bool ps_check_new_type(struct ps_heap *heap, struct ps_value name);

#endif
