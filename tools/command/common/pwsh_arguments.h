#ifndef TOOLS_COMMAND_COMMON_PWSH_ARGUMENTS_H
#define TOOLS_COMMAND_COMMON_PWSH_ARGUMENTS_H
/* Reads the arguments of pwsh, and translates those of powershell.exe or pwsh.exe on Windows. */
#include "sim/text/string_list.h"

struct pwsh_dialect {
  bool is_windows_powershell; /* a bare argument begins a command, and -Version has a value */
  /* Stores the path at which pwsh finds a script. */
  void (*locate_script)(const char *path, struct text *located);
  /* Optional. Whether a bare argument is a script although `is_windows_powershell` is set. */
  bool (*is_script)(const char *argument);
};

void pwsh_translate_arguments(const struct string_list *given, const struct pwsh_dialect *dialect,
                              struct string_list *arguments);

/* Whether pwsh shows its prompt with these arguments, which end with NULL. */
bool pwsh_shows_prompt(char *const *arguments);

#endif
