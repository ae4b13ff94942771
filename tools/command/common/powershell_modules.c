#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/program_files.h"
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

bool powershell_modules_find(char folder[FILE_PATH_SIZE]) {
  static const char *const folders[] = {"../../clients/powershell", "../share/wsfcsim/powershell",
                                        NULL};
  return program_folder_with(folders, "Wsfcsim/Wsfcsim.psd1", folder);
}

#ifdef _WIN32
static const char list_separator[] = ";";
#else
static const char list_separator[] = ":";
#endif

int powershell_modules_prepend(const char *variable, const char *modules, const char *below) {
  char before[8 * FILE_PATH_SIZE] = "", path[11 * FILE_PATH_SIZE];
  size_t size = sizeof before;
  int found = uv_os_getenv(variable, before, &size);
  if (found != 0 && found != UV_ENOENT)
    return found;
  snprintf(path, sizeof path, "%s%s%s%s", modules, below, before[0] == '\0' ? "" : list_separator,
           before);
  return uv_os_setenv(variable, path);
}

/* Windows has the real programs for which programs/shell has stand-ins. */
static int set_search_paths(const char *modules) {
  int result = powershell_modules_prepend("PSModulePath", modules, "");
#ifndef _WIN32
  if (result == 0)
    result = powershell_modules_prepend("PATH", modules, "/programs/shell/capitalized");
  if (result == 0)
    result = powershell_modules_prepend("PATH", modules, "/programs/shell");
#endif
  return result;
}

/* A session has drives of its own, even if another session starts it. */
static int set_session(void) {
  int result = uv_os_unsetenv(SESSION_DRIVES_VARIABLE);
#if defined __linux__ || defined __APPLE__
  char program[FILE_PATH_SIZE];
  size_t size = sizeof program;
  if (result == 0)
    result = uv_exepath(program, &size);
  if (result == 0)
    result = uv_os_setenv(POWERSHELL_PROGRAM_VARIABLE, program);
#endif
  return result;
}

const struct dotnet_setting powershell_dotnet_settings[] = {
    {"DOTNET_TieredPGO", "0"},
    {"DOTNET_TC_CallCountThreshold", "2000"},
    {"DOTNET_gcConcurrent", "0"},
    {"DOTNET_GCgen0size", "4000000"}, /* hexadecimal: 64 MiB */
    {NULL, NULL}};

/* .NET also reads each setting with the older prefix COMPlus_. */
static int set_dotnet_settings(void) {
  int result = 0;
  for (const struct dotnet_setting *one = powershell_dotnet_settings;
       result == 0 && one->name != NULL; one++) {
    char older[64];
    (void)snprintf(older, sizeof older, "COMPlus%s", strchr(one->name, '_'));
    if (getenv(one->name) == NULL && getenv(older) == NULL)
      result = uv_os_setenv(one->name, one->value);
  }
  return result;
}

int powershell_modules_export(const char *modules) {
  int result = set_search_paths(modules);
  if (result == 0)
    result = set_dotnet_settings();
  return result != 0 ? result : set_session();
}

/* A session configuration imports the modules without a change to the caller's arguments. */
void powershell_modules_add_pwsh(struct string_list *words, const char *pwsh, const char *modules,
                                 const char *const *arguments) {
  struct text configuration = {.bytes = NULL};
  text_format(&configuration, "%s/session.pssc", modules);
  const char *const at_prompt[] = {"-NoLogo", "-NoExit", "-Command",
                                   "Import-Module FailoverClusters, Hyper-V, Wsfcsim", NULL};
  string_list_add(words, pwsh);
  if (arguments[0] == NULL) {
    arguments = at_prompt;
  } else if (strcmp(arguments[0], "-ConfigurationFile") != 0) {
    string_list_add(words, "-ConfigurationFile");
    string_list_add(words, text_get(&configuration));
  }
  for (; *arguments != NULL; arguments++)
    string_list_add(words, *arguments);
  text_free(&configuration);
}
