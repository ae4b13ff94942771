#include "tools/command/common/prompt_session.h"
#include "sim/text/characters.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/pwsh_arguments.h"
#include <string.h>
#include <uv.h>

static bool runs_one_of(char *const *command, const char *programs) {
  return command[0] != NULL && utf8_is_listed(path_base_name(command[0]), programs);
}

static char *const *after_separator(char *const *words) {
  while (*words != NULL && strcmp(*words, "--") != 0)
    words++;
  return *words != NULL ? words + 1 : words;
}

bool command_is_system_prompt(char *const *command) {
  return uv_guess_handle(0) == UV_TTY && runs_one_of(command, "sh bash dash fish ksh zsh") &&
         command[1] == NULL;
}

bool command_is_prompt(char *const *command) {
  if (uv_guess_handle(0) != UV_TTY)
    return false;
  if (runs_one_of(command, "pwsh pwsh.exe pwsh-preview"))
    return pwsh_shows_prompt(command + 1);
  if (!runs_one_of(command, "wsfcsim wsfcsim.exe") || command[1] == NULL)
    return command_is_system_prompt(command);
  if (strcmp(command[1], "powershell") == 0)
    return pwsh_shows_prompt(after_separator(command));
  return utf8_is_listed(command[1], "shell lab");
}
