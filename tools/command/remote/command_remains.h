#ifndef TOOLS_COMMAND_REMOTE_COMMAND_REMAINS_H
#define TOOLS_COMMAND_REMOTE_COMMAND_REMAINS_H
/* Removes what a command has left in a kept sandbox, and what would have ended with a sandbox of
 * its own. */
#include "sim/text/string_list.h"

/* Call it before the first command. Only a sandbox has temporary folders of its own to empty. */
void command_remains_begin(bool is_confined);

/* Adds the IDs of all descendants of this process. */
void command_remains_list(struct string_list *ids);

/* Kills every descendant of this process except `pwsh`, and empties the temporary folders. Returns
 * false if something has stayed. */
bool command_remains_remove(int pwsh);

#endif
