#include "sim/testing/protocol/windows_programs.h"
#include "sim/text/environment.h"
#include "sim/text/file_identity.h"
#include "sim/text/wildcard.h"
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const system_folders[] = {"/Windows", "/Windows/*", NULL};
static const char *const installation_folders[] = {"/Program Files*/*", "/ProgramData/*",
                                                   "/Users/*/AppData/*", NULL};
static const char *const program_extensions[] = {"*.exe", "*.com", NULL};

/* Most programs in Windows' own folder manage something, so the others are listed. */
static const char *const harmless_system_programs[] = {
    "calc",     "charmap",  "choice", "clip",         "comp",     "curl", "edit",
    "explorer", "fc",       "find",   "findstr",      "hostname", "more", "mspaint",
    "notepad",  "nslookup", "ping",   "snippingtool", "sort",     "tar",  "timeout",
    "tracert",  "tree",     "where",  "whoami",       "write",    NULL};

/* Shells and management tools that are installed in other folders. */
static const char *const other_management_programs[] = {
    "az",     "bash",        "choco",   "cmd",     "debian",     "git-bash",    "git-cmd", "paexec",
    "plink",  "powershell*", "psexec*", "pskill*", "psservice*", "psshutdown*", "putty",   "pwsh*",
    "racadm", "sh",          "ssh",     "ubuntu*", "winget",     "wsl*",        "wt",      NULL};

/* Ignores case, as Windows does. */
static bool matches_any_pattern(const char *text, const char *const *patterns) {
  for (; *patterns != NULL; patterns++)
    if (wildcard_matches(&(struct wildcard){.pattern = *patterns}, text))
      return true;
  return false;
}

static bool begins_with_drive(const char *at) {
  return at != NULL && at[1] >= 'a' && at[1] <= 'z' && at[2] == '/';
}

/* Returns the path below its drive, or "" if it is on none. WSL mounts C: as /mnt/c, unless
 * wsl.conf names another root, as for /c or /windir/c. */
static const char *path_below_drive(const char *resolved) {
  assert(resolved[0] == '/');
  const char *usual_root = strstr(resolved, "/mnt/");
  const char *drives[] = {resolved, strchr(resolved + 1, '/'),
                          usual_root != NULL ? usual_root + strlen("/mnt") : NULL};
  for (size_t i = 0; i < sizeof drives / sizeof drives[0]; i++)
    if (begins_with_drive(drives[i]))
      return drives[i] + strlen("/c");
  return "";
}

bool windows_drive_contains(const char *resolved) {
  return path_below_drive(resolved)[0] != '\0';
}

bool windows_system_folder_contains(const char *resolved) {
  return matches_any_pattern(path_below_drive(resolved), system_folders);
}

/* WSL hands a file that begins with MZ to Windows. A user's stub of the same name is a script. */
static bool has_windows_signature(const char *path) {
  char signature[3] = "";
  FILE *file = fopen(path, "rb");
  if (file == NULL)
    return false;
  bool has_it = fgets(signature, sizeof signature, file) != NULL && strcmp(signature, "MZ") == 0;
  (void)fclose(file);
  return has_it;
}

bool windows_program_is_refused(const char *resolved) {
  char name[FILE_PATH_SIZE];
  const char *guard = environment_value(WSL_GUARD_VARIABLE), *slash = strrchr(resolved, '/');
  if (guard == NULL || slash == NULL)
    return false;
  bool refuses_all = strcmp(guard, WSL_GUARD_ALL) == 0;
  (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(slash + 1, "."), slash + 1);
  if (windows_system_folder_contains(resolved))
    return refuses_all || !matches_any_pattern(name, harmless_system_programs);
  if (!refuses_all && !matches_any_pattern(name, other_management_programs))
    return false;
  return matches_any_pattern(path_below_drive(resolved), installation_folders) ||
         (matches_any_pattern(slash, program_extensions) && has_windows_signature(resolved));
}

bool windows_program_is_refused_at(const char *path) {
  char resolved[FILE_PATH_SIZE];
  return file_identify(path).type == FILE_IS_REGULAR && file_resolve(path, resolved) == 0 &&
         windows_program_is_refused(resolved);
}
