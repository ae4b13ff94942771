#ifndef SIM_SCENARIO_COMMANDS_GAP_COMMANDS_H
#define SIM_SCENARIO_COMMANDS_GAP_COMMANDS_H
/* The commands `show gaps` and `clear gaps`. They need no world, take no simulated time, and
 * enter no transcript or journal. */
#include "sim/scenario/language/gap_record.h"
#include "sim/scenario/language/typed_answer.h"

enum gap_command { GAP_COMMAND_NONE, GAP_COMMAND_SHOW, GAP_COMMAND_CLEAR };
enum gap_command gap_command_of(const char *line);

/* Prints the record. `typed` may be NULL; its values have Kind, Name, Count and Place. */
void gap_command_show(const struct gap_record *record, struct text *output,
                      struct typed_answer *typed);

/* Runs either command on the record. Returns false for any other line. */
bool gap_command_run(const char *line, struct gap_record *record, struct text *output,
                     struct typed_answer *typed);

/* Keeps a client's own record in step with a line that a server has answered with these gaps. */
void gap_command_follow(const char *line, const struct text *met, struct gap_record *record);

#endif
