#include "tools/command/sandbox/confinement.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

bool confinement_is_off(void) {
  const char *value = getenv(UNCONFINED_VARIABLE);
  return value != NULL && strcmp(value, "1") == 0;
}

int confinement_choose(const char *subcommand, struct confinement_options *options) {
  if (options->sandbox && options->unconfined)
    return complain("%s: expected either --sandbox or --unconfined", subcommand);
  if (options->unconfined && uv_os_setenv(UNCONFINED_VARIABLE, "1") != 0)
    return complain("out of memory");
  options->chosen = options->sandbox                              ? CONFINEMENT_DISCARDS
                    : options->unconfined || confinement_is_off() ? CONFINEMENT_NONE
                                                                  : CONFINEMENT_KEEPS;
  return EXIT_AS_EXPECTED;
}

bool confinement_refuse(const char *subcommand, const char *format, ...) {
  char reason[3 * FILE_PATH_SIZE];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(reason, sizeof reason, format, arguments);
  va_end(arguments);
  print_format(stderr,
               "wsfcsim: %s: nothing was run, because no sandbox can be made: %s\n"
               "To run without one, %sgive --unconfined or set " UNCONFINED_VARIABLE
               "=1. A script can then delete your files and use your network.\n",
               subcommand, reason, confinement_is_off() ? "leave out --sandbox, and " : "");
  return false;
}

static bool apparmor_restricts_namespaces(void) {
  FILE *setting = fopen("/proc/sys/kernel/apparmor_restrict_unprivileged_userns", "r");
  if (setting == NULL)
    return false;
  bool restricts = getc(setting) == '1';
  (void)fclose(setting);
  return restricts;
}

bool confinement_refuse_namespaces(const char *subcommand, const char *reason) {
  static const char *const folders[] = {"../../packaging", "../share/wsfcsim", NULL};
  char folder[FILE_PATH_SIZE];
  char program[FILE_PATH_SIZE];
  size_t size = sizeof program;
  if (!apparmor_restricts_namespaces() || uv_exepath(program, &size) != 0 ||
      !program_folder_with(folders, "allow_sandbox.sh", folder))
    return confinement_refuse(subcommand, "%s. Most containers forbid namespaces.", reason);
  return confinement_refuse(subcommand,
                            "%s. AppArmor restricts namespaces here. This command allows them:\n"
                            "  sudo sh '%s/allow_sandbox.sh' '%s'",
                            reason, folder, program);
}
