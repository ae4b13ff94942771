#ifndef TOOLS_COMMAND_COMMON_COMMAND_LINE_H
#define TOOLS_COMMAND_COMMON_COMMAND_LINE_H
/* The tables that describe a subcommand, and the parser that reads arguments by them. The help, the
 * manual page and bash completion are generated from the same tables. */
#include "sim/scenario/language/option_spelling.h"
#include "sim/scenario/language/option_table.h"
#include <stddef.h>

struct command_line;

/* Options that fill one structure. Subcommands can share a list. */
struct option_group {
  const char *title;                    /* NULL continues the previous group in the help */
  const struct command_option *options; /* ends with an empty row */
  size_t base;                          /* offset of the structure in the subcommand's settings */
};

enum { USAGES_MAX = 5, OPTION_GROUPS_MAX = 6, EXAMPLE_COUNT = 2 };

struct subcommand {
  const char *name;
  const char *summary;                /* one line for the list of subcommands */
  const char *usages[USAGES_MAX + 1]; /* what follows the name; ends with NULL */
  const char *description;
  struct option_group groups[OPTION_GROUPS_MAX + 1]; /* ends with an empty group */
  struct {
    const char *arguments, *effect;
  } examples[EXAMPLE_COUNT];
  enum { OPERANDS_NONE, OPERANDS_FILES, OPERANDS_WORDS } operands;
  const char *actions; /* for completion: the words that its first operand can be, or NULL */
  int (*run)(const struct command_line *line); /* returns the exit code */
  /* An earlier pass/fail report must not stand for this run, even after a usage error or a kill.
   * So `withdraw` is called first if the value of `report_option` exists. It returns false and sets
   * `error` on failure. */
  const char *report_option;
  bool (*withdraw)(const struct command_line *line, const char *path, char *error);
};

struct given_option {
  const struct option_group *group;
  const struct command_option *option;
  const char *value;                   /* NULL for a flag */
  char spelling[OPTION_SPELLING_SIZE]; /* the settings may point to it; see option_respell() */
};

struct command_line {
  const struct subcommand *command;
  struct given_option *options; /* in the order they were typed */
  size_t option_count;
  const char **operands; /* ends with NULL */
  size_t operand_count;
  size_t before_separator; /* how many of the operands precede "--" */
  bool wants_help;
};

/* Splits the arguments into options and operands; arguments[0] is the subcommand's name. Prints an
 * error and returns its exit code on failure. Call it once in a process, because getopt_long()
 * keeps its position in global variables, and call command_line_free() in either case. */
int command_line_parse(const struct subcommand *command, int count, char **arguments,
                       struct command_line *line);

/* Stores the given options in the subcommand's settings. Returns an exit code, as above. */
int command_line_store(const struct command_line *line, void *settings);

/* The last use of an option, even on a line with a mistake. `option` is NULL if there is none. */
struct given_option command_line_find(const struct command_line *line, const char *name);

void command_line_free(struct command_line *line);

/* Returns the option with this index, counted through all groups. `option` is NULL after the last.
 */
struct given_option subcommand_option(const struct subcommand *command, size_t index);

#endif
