#ifndef SIM_SCENARIO_LANGUAGE_QUOTING_H
#define SIM_SCENARIO_LANGUAGE_QUOTING_H
/* Writes users' text into the commands that wsfcsim generates.  The result is literal, and means
 * the same in PowerShell and in a scenario.  No other file may put quotes around a name. */
#include "model/state/object_name.h"
#include "sim/text/string_list.h"

enum quoting {
  QUOTE_NAME,    /* an argument that takes no wildcards; a simple name gets no quotes */
  QUOTE_PATTERN, /* an argument that takes wildcards, and must match this name only */
  QUOTE_STRING,  /* always in quotes, because PowerShell runs a bare word after "=" */
  QUOTE_SH,      /* a word for a POSIX shell */
#ifdef _WIN32
  QUOTE_SHELL = QUOTE_NAME /* an argument of a program, in the usual shell of this system */
#else
  QUOTE_SHELL = QUOTE_SH
#endif
};

/* Appends the value as one word. */
void quoting_add(struct text *line, const char *value, enum quoting how);

/* Appends the values as the right side of an assignment: "A","B".  An empty list is "". */
void quoting_add_strings(struct text *line, const struct string_list *values);

/* Holds any name with every character doubled.  A longer text becomes an open quote, so
 * that the command is refused. */
enum { QUOTED_SIZE = 2 * NAME_BYTES_MAX + 2 };
const char *quoting_write(const char *value, enum quoting how, char out[QUOTED_SIZE]);

/* For printf arguments.  The result is valid until the end of the enclosing block. */
#define AS_NAME(value)    quoting_write(value, QUOTE_NAME, (char[QUOTED_SIZE]){0})
#define AS_PATTERN(value) quoting_write(value, QUOTE_PATTERN, (char[QUOTED_SIZE]){0})
#define AS_STRING(value)  quoting_write(value, QUOTE_STRING, (char[QUOTED_SIZE]){0})
#define AS_SHELL(value)   quoting_write(value, QUOTE_SHELL, (char[QUOTED_SIZE]){0})

/* The characters that a backtick makes literal in a pattern. */
#define PATTERN_CHARACTERS "*?[]`"

#endif
