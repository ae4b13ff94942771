#include "tools/command/rehearse/sandbox_view.h"

#ifdef __linux__
#include "sim/remote/windows_programs.h"
#include "sim/scenario/gap_summary.h"
#include "sim/text/characters.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/remote/bubblewrap.h"
#include "tools/command/remote/host_session.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* Paths below the value of a variable, or full paths. Ansible is often installed with pipx or uv.
 */
static const struct {
  const char *variable, *paths;
  enum sight sight;
} usual_paths[] = {
    {"", "/usr/share:/usr/libexec:/usr/local/share", SIGHT_INSTALLED},
    {"", "/etc", SIGHT_READ},
    {"", "/tmp:/var/tmp", SIGHT_EMPTY},
    {"HOME", "/", SIGHT_EMPTY},
    {"HOME", "/.local/pipx:/.local/share/pipx:/.local/share/uv:/.pyenv:/.ansible/collections",
     SIGHT_INSTALLED},
    {"HOME", "/.config/powershell:/.ansible.cfg:/.ansible/roles:/.ansible/plugins", SIGHT_READ}};

static bool lies_within(const char *path, const char *folder) {
  size_t length = strlen(folder);
  return strncmp(path, folder, length) == 0 &&
         (length == 1 || path[length] == '/' || path[length] == '\0');
}

/* The home folder, /tmp and the folders above them hold much that is not the script's. */
static bool is_general_folder(const char *path) {
  char home[FILE_PATH_SIZE];
  return lies_within("/tmp", path) || lies_within("/var/tmp", path) ||
         (realpath(session_variable("HOME"), home) != NULL && lies_within(home, path));
}

static void append_seen(struct sandbox_view *view, const char *path, enum sight sight) {
  if (lies_within(path, "/proc") || lies_within(path, "/dev") || lies_within(path, "/sys"))
    return;
  char *kept = view->count < SANDBOX_PATHS_MAX ? strdup(path) : NULL;
  if (kept != NULL)
    view->paths[view->count++] = (struct seen_path){kept, sight};
  view->failed = view->failed || kept == NULL;
}

void sandbox_view_add(struct sandbox_view *view, const char *given, enum sight sight) {
  char path[FILE_PATH_SIZE], step[2 * FILE_PATH_SIZE];
  struct stat status;
  enum file_type type = file_identify(given).type;
  if ((type != FILE_IS_FOLDER && type != FILE_IS_REGULAR) ||
      realpath(given[0] == '/' ? "/" : ".", path) == NULL)
    return;
  while (*(given += strspn(given, "/")) != '\0') {
    int length = (int)strcspn(given, "/");
    snprintf(step, sizeof step, "%s/%.*s", path[1] != '\0' ? path : "", length, given);
    given += length;
    if (lstat(step, &status) != 0 || realpath(step, path) == NULL)
      return;
    if (S_ISLNK(status.st_mode))
      append_seen(view, step, SIGHT_LINK);
  }
  if (is_general_folder(path))
    sight = sight == SIGHT_COPY ? SIGHT_SHALLOW : SIGHT_EMPTY;
  append_seen(view, path, sight);
}

/* `paths` is a list such as PATH, whose entries are appended to `folder`. */
static void see_below(struct sandbox_view *view, const char *folder, const char *paths,
                      enum sight sight) {
  char below[FILE_PATH_SIZE], path[2 * FILE_PATH_SIZE];
  while (search_path_next(&paths, below)) {
    snprintf(path, sizeof path, "%s%s", folder, below);
    sandbox_view_add(view, path, sight);
  }
}

/* Shows the targets of the links in a folder, and in `depth` levels of its subfolders. */
/* NOLINTNEXTLINE(misc-no-recursion): `depth` bounds it */
static void see_links(struct sandbox_view *view, const char *folder, unsigned depth) {
  struct string_list entries = {0};
  struct stat status;
  (void)folder_list(folder, &entries);
  for (const char *one = NULL; (one = string_list_next(&entries, one)) != NULL;) {
    if (lstat(one, &status) == 0 && S_ISLNK(status.st_mode))
      sandbox_view_add(view, one, SIGHT_READ);
    if (depth > 0)
      see_links(view, one, depth - 1);
  }
  string_list_free(&entries);
}

/* The folder of a module, or of one of its versions, is often a link to another folder. */
static void see_modules(struct sandbox_view *view, const char *variable, const char *below) {
  char folder[FILE_PATH_SIZE], path[2 * FILE_PATH_SIZE];
  for (const char *rest = session_variable(variable); search_path_next(&rest, folder);) {
    snprintf(path, sizeof path, "%s%s", folder, below);
    sandbox_view_add(view, path, SIGHT_READ);
    see_links(view, path, 1);
  }
}

/* Stand-ins can replay what Export-Clixml has saved on a real host (docs/gaps.md). The rest of
 * their folder stays hidden, because it may be large, or a place where the script writes. */
static void see_saved_answers(struct sandbox_view *view, const char *stand_ins) {
  char folder[FILE_PATH_SIZE];
  struct string_list entries = {0};
  snprintf(folder, sizeof folder, "%.*s", (int)(path_base_name(stand_ins) - stand_ins), stand_ins);
  (void)folder_list(folder, &entries);
  for (const char *one = NULL; (one = string_list_next(&entries, one)) != NULL;) {
    const char *suffix = strrchr(one, '.');
    if (suffix != NULL && utf8_is_listed(suffix, ".xml .clixml"))
      sandbox_view_add(view, one, SIGHT_READ);
  }
  string_list_free(&entries);
}

static void see_programs(struct sandbox_view *view, const char *modules) {
  char folder[FILE_PATH_SIZE];
  for (const char *const *path = bubblewrap_system_paths; *path != NULL; path++)
    sandbox_view_add(view, *path, SIGHT_INSTALLED);
  for (const char *rest = session_variable("PATH"); search_path_next(&rest, folder);) {
    if (!windows_drive_contains(folder))
      sandbox_view_add(view, folder, SIGHT_READ);
    if (strcmp(path_base_name(folder), "bin") == 0)
      see_below(view, folder, "/../lib:/../lib64:/../pyvenv.cfg", SIGHT_INSTALLED);
  }
  sandbox_view_add(view, modules, SIGHT_INSTALLED);
  sandbox_view_add(view, session_variable(POWERSHELL_PROGRAM_VARIABLE), SIGHT_INSTALLED);
  /* Copying the build folder and the sources of a checkout would take longer than a run. */
  if (program_folder_with((const char *const[]){"..", NULL}, "../model/state/status.def", folder))
    see_below(view, folder, "/:/../model:/../sim:/../tools:/../tests:/../docs:/../scenarios",
              SIGHT_INSTALLED);
}

/* A script writes logs and state beside itself, so its folder is copied. */
static void see_named_file(struct sandbox_view *view, const char *path) {
  static const char *const scripts[] = {".ps1", ".PS1", ".psm1", ".psd1",
                                        ".sh",  ".py",  ".yml",  ".yaml"};
  char folder[FILE_PATH_SIZE];
  const char *suffix = strrchr(path, '.');
  if (file_identify(path).type != FILE_IS_REGULAR)
    return;
  sandbox_view_add(view, path, SIGHT_READ);
  snprintf(folder, sizeof folder, "%.*s", (int)(path_base_name(path) - path), path);
  for (size_t i = 0; suffix != NULL && i < sizeof scripts / sizeof scripts[0]; i++)
    if (strcmp(suffix, scripts[i]) == 0)
      sandbox_view_add(view, folder, SIGHT_COPY);
}

/* An argument is a path, or text such as that of -Command with quoted or plain paths in it. */
static void see_argument(struct sandbox_view *view, const char *argument) {
  static const char *const separators[] = {"", "'\"", "'\" \t\n;&|<>()=,:@"};
  char path[FILE_PATH_SIZE];
  if (file_identify(argument).type == FILE_IS_FOLDER)
    sandbox_view_add(view, argument, SIGHT_COPY);
  for (size_t i = 0; i < sizeof separators / sizeof separators[0]; i++)
    for (const char *rest = argument; *(rest += strspn(rest, separators[i])) != '\0';) {
      int length = (int)strcspn(rest, separators[i]);
      snprintf(path, sizeof path, "%.*s", length, rest);
      see_named_file(view, path);
      rest += length;
    }
}

static int compare_seen(const void *left, const void *right) {
  const struct seen_path *a = left, *b = right;
  int order = strcmp(a->path, b->path);
  return order != 0 ? order : (int)a->sight - (int)b->sight;
}

/* Whether the nearest folder in the view already shows `seen` as it is wanted. */
static bool is_already_seen(const struct sandbox_view *view, const struct seen_path *seen) {
  for (size_t i = view->count; i-- > 0;) {
    const struct seen_path *outer = &view->paths[i];
    if (!lies_within(seen->path, outer->path))
      continue;
    if (strcmp(seen->path, outer->path) == 0)
      return true;
    const char *name = path_base_name(seen->path);
    if (outer->sight == SIGHT_SHALLOW && seen->sight == SIGHT_READ)
      return (size_t)(name - seen->path) <= strlen(outer->path) + 1 && name[0] != '.' &&
             file_identify(seen->path).type == FILE_IS_REGULAR;
    return outer->sight > SIGHT_EMPTY && (seen->sight == outer->sight || seen->sight >= SIGHT_READ);
  }
  return false;
}

void sandbox_view_complete(struct sandbox_view *view, const char *modules, char *const *command) {
  static const char *const lists[] = {GAP_STAND_INS_VARIABLE,     "WSFCSIM_LIBRARY",
                                      "LD_LIBRARY_PATH",          "ANSIBLE_CONFIG",
                                      "ANSIBLE_COLLECTIONS_PATH", "WSFCSIM_FAKETIME"};
  for (size_t i = 0; i < sizeof usual_paths / sizeof usual_paths[0]; i++)
    see_below(view, session_variable(usual_paths[i].variable), usual_paths[i].paths,
              usual_paths[i].sight);
  for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
    see_below(view, "", session_variable(lists[i]), SIGHT_READ);
  see_saved_answers(view, session_variable(GAP_STAND_INS_VARIABLE));
  see_programs(view, modules);
  see_modules(view, "PSModulePath", "");
  see_modules(view, "WSFCSIM_MODULE_PATH", "");
  see_modules(view, "HOME", "/.local/share/powershell/Modules");
  see_modules(view, "XDG_DATA_HOME", "/powershell/Modules");
  sandbox_view_add(view, ".", SIGHT_COPY);
  for (; *command != NULL; command++)
    see_argument(view, *command);
  size_t wanted = view->count;
  qsort(view->paths, wanted, sizeof view->paths[0], compare_seen);
  view->count = 0;
  for (size_t i = 0; i < wanted; i++)
    if (is_already_seen(view, &view->paths[i]))
      free(view->paths[i].path);
    else
      view->paths[view->count++] = view->paths[i];
}

bool sandbox_view_shows(const struct sandbox_view *view, const char *path) {
  return is_already_seen(view, &(struct seen_path){(char *)path, SIGHT_READ});
}

bool sandbox_view_widen(char *folder, const char *path) {
  while (!lies_within(path, folder)) {
    char *slash = strrchr(folder, '/');
    slash[slash == folder] = '\0';
  }
  return !is_general_folder(folder);
}

void sandbox_view_free(struct sandbox_view *view) {
  while (view->count > 0)
    free(view->paths[--view->count].path);
}
#endif
