#ifndef SIM_PLANNING_WHATIF_TABLE_READER_H
#define SIM_PLANNING_WHATIF_TABLE_READER_H
/* A strict reader for the CSV tables of shards, so that damage is detected.  All functions
 * advance the pointer and may modify the text. */
#include "sim/planning/whatif/outage.h"

/* Returns the next line without its newline, or NULL if no complete line is left. */
char *table_next_line(char **text);

/* Parses a quoted field.  Returns NULL if there is none. */
char *table_take_name(char **line);

/* Parse a comma and the value after it. */
bool table_take_number(char **line, uint64_t *value);
bool table_take_cause(char **line, enum outage_cause *cause);

#endif
