#ifndef TOOLS_COMMAND_HELP_MARKDOWN_REFERENCE_H
#define TOOLS_COMMAND_HELP_MARKDOWN_REFERENCE_H
/* Prints the reference pages of docs/generated. */

void markdown_reference_command_line(void);
void markdown_reference_language(void);

#endif
