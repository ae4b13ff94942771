#ifndef TOOLS_COMMAND_CODE_SEARCH_H
#define TOOLS_COMMAND_CODE_SEARCH_H
/* What `wsfcsim code` and `codes` find besides an exact name or number. */
#include "model/control/control_codes.h"

/* Whether the code's name contains the text, ignoring case. */
bool code_name_contains(const struct control_code *code, const char *text);

/* Prints a line for each code whose name contains the text, and returns their number. */
size_t code_print_matches(const char *text);

/* Prints a line if the text is the name of a Win32 status of status.def, and returns whether it is.
 */
bool code_print_status_named(const char *text);

/* Prints a line if the number is such a status, or the HRESULT of one. */
void code_print_status(uint32_t number);

#endif
