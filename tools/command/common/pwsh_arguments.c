#include "tools/command/common/pwsh_arguments.h"
#include <string.h>

enum role {
  ROLE_FLAG,
  ROLE_NO_EXIT,
  ROLE_HAS_VALUE,
  ROLE_ENCODED_COMMAND,
  ROLE_COMMAND, /* all further arguments belong to it */
  ROLE_FILE,
  ROLE_VERSION,
  ROLE_WINDOWS_FLAG, /* pwsh on Linux refuses these two kinds, and they change no result */
  ROLE_WINDOWS_VALUE
};

/* An option may be cut to its first `shortest` letters. Those that are not listed are flags. */
static const struct {
  const char *name;
  size_t shortest;
  enum role role;
} options[] = {{"command", 1, ROLE_COMMAND},
               {"commandwithargs", 15, ROLE_COMMAND},
               {"cwa", 3, ROLE_COMMAND},
               {"file", 1, ROLE_FILE},
               {"noexit", 3, ROLE_NO_EXIT},
               {"encodedcommand", 1, ROLE_ENCODED_COMMAND},
               {"ec", 2, ROLE_ENCODED_COMMAND},
               {"encodedarguments", 8, ROLE_HAS_VALUE},
               {"ea", 2, ROLE_HAS_VALUE},
               {"executionpolicy", 2, ROLE_HAS_VALUE},
               {"ep", 2, ROLE_HAS_VALUE},
               {"inputformat", 3, ROLE_HAS_VALUE},
               {"if", 2, ROLE_HAS_VALUE},
               {"outputformat", 1, ROLE_HAS_VALUE},
               {"of", 2, ROLE_HAS_VALUE},
               {"configurationname", 6, ROLE_HAS_VALUE},
               {"configurationfile", 17, ROLE_HAS_VALUE},
               {"custompipename", 3, ROLE_HAS_VALUE},
               {"settingsfile", 8, ROLE_HAS_VALUE},
               {"workingdirectory", 2, ROLE_HAS_VALUE},
               {"wd", 2, ROLE_HAS_VALUE},
               {"version", 1, ROLE_VERSION},
               {"windowstyle", 1, ROLE_WINDOWS_VALUE},
               {"sta", 3, ROLE_WINDOWS_FLAG},
               {"mta", 3, ROLE_WINDOWS_FLAG}};

static enum role role_of(const char *argument) {
  const char *name = argument + (strncmp(argument, "--", 2) == 0 ? 2 : 1);
  size_t length = strlen(name);
  for (size_t i = 0; i < sizeof options / sizeof options[0]; i++) {
    size_t same = 0;
    while (same < length && text_lower(name[same]) == options[i].name[same])
      same++;
    if (same == length && length >= options[i].shortest)
      return options[i].role;
  }
  return ROLE_FLAG;
}

static bool takes_value(enum role role) {
  return role == ROLE_HAS_VALUE || role == ROLE_ENCODED_COMMAND || role == ROLE_WINDOWS_VALUE;
}

/* /NoProfile is an option, and /tmp/script.ps1 is not. */
static bool is_option(const char *argument) {
  return argument[0] == '-' ? argument[1] != '\0'
                            : argument[0] == '/' && strpbrk(argument + 1, "/.") == NULL;
}

bool pwsh_shows_prompt(char *const *arguments) {
  bool runs_command = false;
  for (; *arguments != NULL && is_option(*arguments); arguments++) {
    enum role role = role_of(*arguments);
    if (role == ROLE_NO_EXIT || role == ROLE_COMMAND || role == ROLE_FILE || role == ROLE_VERSION)
      return role == ROLE_NO_EXIT;
    runs_command = runs_command || role == ROLE_ENCODED_COMMAND;
    arguments += takes_value(role) && arguments[1] != NULL;
  }
  return *arguments == NULL && !runs_command;
}

/* Returns the argument after the script. */
static const char *add_script(const struct string_list *given, const char *path,
                              const struct pwsh_dialect *dialect, struct string_list *arguments) {
  struct text located = {0};
  string_list_add(arguments, "-File");
  if (path == NULL)
    return NULL;
  dialect->locate_script(path, &located);
  string_list_add(arguments, text_get(&located));
  arguments->items.failed = arguments->items.failed || located.failed;
  text_free(&located);
  return string_list_next(given, path);
}

/* Returns the first argument that is passed on unchanged with all that follow, or NULL. */
static const char *add_options(const struct string_list *given, const struct pwsh_dialect *dialect,
                               struct string_list *arguments) {
  const char *at = string_list_next(given, NULL);
  while (at != NULL && is_option(at)) {
    const char *next = string_list_next(given, at);
    enum role role = role_of(at);
    if (role == ROLE_VERSION)
      role = dialect->is_windows_powershell && next != NULL ? ROLE_WINDOWS_VALUE : ROLE_FLAG;
    if (role == ROLE_COMMAND)
      return at;
    if (role == ROLE_FILE)
      return add_script(given, next, dialect, arguments);
    bool has_value = next != NULL && takes_value(role);
    bool is_kept = role != ROLE_WINDOWS_FLAG && role != ROLE_WINDOWS_VALUE;
    if (is_kept)
      string_list_add(arguments, at);
    if (is_kept && has_value)
      string_list_add(arguments, next);
    at = has_value ? string_list_next(given, next) : next;
  }
  if (at == NULL)
    return NULL;
  if (!dialect->is_windows_powershell || (dialect->is_script != NULL && dialect->is_script(at)))
    return add_script(given, at, dialect, arguments);
  string_list_add(arguments, "-Command");
  return at;
}

void pwsh_translate_arguments(const struct string_list *given, const struct pwsh_dialect *dialect,
                              struct string_list *arguments) {
  for (const char *at = add_options(given, dialect, arguments); at != NULL;
       at = string_list_next(given, at))
    string_list_add(arguments, at);
}
