#ifndef TOOLS_COMMAND_SANDBOX_BUBBLEWRAP_H
#define TOOLS_COMMAND_SANDBOX_BUBBLEWRAP_H
/* The arguments of bwrap that the sandboxes of `remote`, `rehearse` and `powershell` share. */
#include "sim/text/string_list.h"

/* The system's programs and libraries. Some may not exist. The list ends with NULL. */
extern const char *const bubblewrap_system_paths[];

/* Appends the options that take away the network, other processes, devices and capabilities. */
void bubblewrap_isolate(struct string_list *arguments);

/* The words end with NULL. */
void bubblewrap_add_words(struct string_list *list, const char *const *words);

#define ADD_WORDS(list, ...) bubblewrap_add_words(list, (const char *const[]){__VA_ARGS__, NULL})

#endif
