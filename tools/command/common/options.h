#ifndef TOOLS_COMMAND_COMMON_OPTIONS_H
#define TOOLS_COMMAND_COMMON_OPTIONS_H
/* Kinds of values, and options, that more than one subcommand takes. */
#include "tools/command/common/command_line.h"

option_reader option_flag;          /* sets a bool */
option_reader option_text;          /* stores a const char * */
option_reader option_nonempty_text; /* the same, and refuses "" */
option_reader option_quantity;      /* stores a uint64_t: `quantity`, from `least` to `most` */
option_reader option_quantity_text; /* checks the same, and stores the text as it was typed */

/* The offset of a member. It does not compile unless the member has the given type. */
#define OPTION_FIELD(structure, member, type)                                                      \
  _Generic(((structure *)0)->member, type : offsetof(structure, member))

/* The members `value`, `read` and `field` of a row. */
#define OPTION_FLAG(structure, member) NULL, option_flag, OPTION_FIELD(structure, member, bool)
#define OPTION_TEXT(value, structure, member)                                                      \
  value, option_text, OPTION_FIELD(structure, member, const char *)
#define OPTION_NONEMPTY_TEXT(value, structure, member)                                             \
  value, option_nonempty_text, OPTION_FIELD(structure, member, const char *)
#define OPTION_QUANTITY(value, structure, member)                                                  \
  value, option_quantity, OPTION_FIELD(structure, member, uint64_t)
#define OPTION_QUANTITY_TEXT(value, structure, member)                                             \
  value, option_quantity_text, OPTION_FIELD(structure, member, const char *)

/* --db, --durable and --pace. They fill a struct scenario_options. */
extern const struct command_option simulation_option_table[];

/* Checks the value of --db, which may be NULL. Returns an exit code. */
int option_check_database(const char *command, const char *path);

#endif
