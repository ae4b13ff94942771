#include "tools/command/rehearse/rehearsal_guards.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/wsl_guard.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

/* A search in PATH passes over a script that cannot be started, and finds the real program. */
static const char *guard_script_problem(const char *path) {
  char line[16];
  FILE *script = fopen(path, "rb");
  if (script == NULL)
    return "cannot be read; install wsfcsim again";
  bool is_script = fgets(line, sizeof line, script) != NULL && strcmp(line, "#!/bin/sh\n") == 0;
  (void)fclose(script);
  if (!is_script)
    return "is damaged or has the line ends of Windows; install wsfcsim again";
  return program_is_executable(path)
             ? NULL
             : "is not executable; run 'chmod -R a+x' on the folder 'programs'";
}

static int check_guard_scripts(const char *modules) {
  static const char *const scripts[] = {"rehearsal/pwsh",
                                        "shutdown",
                                        "shell/powershell",
                                        "shell/powershell.exe",
                                        "shell/capitalized/PowerShell",
                                        "shell/capitalized/PowerShell.exe",
                                        "wsl/xdg-open"};
  char path[FILE_PATH_SIZE + 64];
  for (size_t i = 0; i < sizeof scripts / sizeof scripts[0]; i++) {
    snprintf(path, sizeof path, "%s/programs/%s", modules, scripts[i]);
    const char *problem = strchr(path, ':') != NULL
                              ? "cannot be in PATH; move wsfcsim to a path without a colon"
                              : guard_script_problem(path);
    if (problem != NULL)
      return complain(
          "rehearse: not started, because the command could restart this computer. The guard %s %s",
          path, problem);
  }
  return EXIT_AS_EXPECTED;
}

/* `unguarded` is where the program was found before PATH was changed. */
static int check_start_in_wsl(const char *program, const char *unguarded) {
  char path[FILE_PATH_SIZE];
  if (windows_program_is_refused_at(strchr(program, '/') != NULL     ? program
                                    : program_in_path(program, path) ? path
                                                                     : unguarded))
    return complain("rehearse: %s is a program of Windows, and would act on real computers; "
                    "expected one of Linux, such as pwsh",
                    program);
  /* WSL starts in System32 from an administrator's prompt, and .NET looks for programs in the
   * current folder. */
  if (file_resolve(".", path) == 0 && windows_system_folder_contains(path))
    return complain("rehearse: not started, because the command could find the real programs in "
                    "%s; change to another folder",
                    path);
  return EXIT_AS_EXPECTED;
}

int rehearsal_guards_export(const char *modules, const char *program) {
  char unguarded[FILE_PATH_SIZE];
  if (!program_in_path(program, unguarded))
    unguarded[0] = '\0';
  if (check_guard_scripts(modules) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  int result = wsl_guard_export(WSL_GUARD_ALL);
  if (result == 0)
    result = powershell_modules_export(modules);
  if (result == 0)
    result = powershell_modules_prepend("PATH", modules, "/programs");
  if (result == 0)
    result = powershell_modules_prepend("PATH", modules, "/programs/rehearsal");
  if (result != 0)
    return complain("rehearse: %s", uv_strerror(result));
  return getenv(WSL_GUARD_VARIABLE) != NULL ? check_start_in_wsl(program, unguarded)
                                            : EXIT_AS_EXPECTED;
}
