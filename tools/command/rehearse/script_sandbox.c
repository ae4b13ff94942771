#include "tools/command/rehearse/script_sandbox.h"
#include "tools/command/subcommands.h"
#include <assert.h>

#ifdef __linux__
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/state_folder.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/rehearse/folder_copy.h"
#include "tools/command/rehearse/sandbox_view.h"
#include "tools/command/remote/bubblewrap.h"
#include "tools/command/remote/host_session.h"
#include "tools/command/remote/pwsh_installation.h"
#include "tools/command/serve/host_folders.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

struct script_sandbox {
  const char *subcommand;
  char bubblewrap[FILE_PATH_SIZE], current_folder[FILE_PATH_SIZE];
  char cache[FILE_PATH_SIZE]; /* the folder in which PowerShell writes at each start */
  struct sandbox_view view;
  struct string_list left_out; /* of the copies */
  struct host_folders files;   /* the throw-away ones */
  struct string_list wrapper;  /* the words before a command; empty between runs */
};

/* --- once --- */

/* bwrap prints its own reason if it fails. */
static bool bubblewrap_works(const char *program) {
  struct string_list words = {0};
  int status = 0;
  ADD_WORDS(&words, program, "--ro-bind", "/", "/");
  bubblewrap_isolate(&words);
  ADD_WORDS(&words, "/bin/sh", "-c", ":");
  char **vector = string_list_vector(&words);
  pid_t child = vector != NULL ? fork() : -1;
  if (child == 0) {
    (void)setsid(); /* a Ctrl-C that kills bwrap early can leave its child waiting for ever */
    (void)execv(program, vector);
    _exit(EXIT_UNUSABLE);
  }
  free(vector);
  string_list_free(&words);
  return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}

/* Finds the program that programs/rehearsal/pwsh starts. */
static bool find_real_pwsh(char *path, size_t size) {
  char folder[FILE_PATH_SIZE];
  if (snprintf(path, size, "%s", session_variable("WSFCSIM_REHEARSAL_PWSH")) > 0)
    return true;
  for (const char *rest = session_variable("PATH"); search_path_next(&rest, folder);)
    if (snprintf(path, size, "%s/pwsh", folder) > 0 &&
        strstr(path, "/programs/rehearsal/pwsh") == NULL && program_is_executable(path))
      return true;
  return false;
}

/* Compiles the modules now, because each run would otherwise do that in its empty home folder. */
static bool provide_powershell(struct script_sandbox *sandbox, const char *modules) {
  char path[FILE_PATH_SIZE + 16];
  struct pwsh_installation pwsh;
  if (!find_real_pwsh(path, sizeof path))
    return true; /* the command may be another client */
  sandbox_view_add(&sandbox->view, path, SIGHT_READ);
  bool ok =
      pwsh_installation_find(sandbox->subcommand, path, modules, sandbox->files.parent, &pwsh);
  for (const char *one = NULL; (one = string_list_next(&pwsh.paths, one)) != NULL;)
    sandbox_view_add(&sandbox->view, one, SIGHT_INSTALLED);
  for (const char *one = NULL; ok && (one = string_list_next(&pwsh.variables, one)) != NULL;) {
    int length = snprintf(path, sizeof path, "%.*s", (int)strcspn(one, "="), one);
    ok = one[length] == '=' && setenv(path, one + length + 1, 1) == 0;
  }
  snprintf(path, sizeof path, "%s/powershell", pwsh.cache); /* PowerShell starts faster with it */
  sandbox_view_add(&sandbox->view, path, SIGHT_COPY);
  (void)file_resolve(path, sandbox->cache);
  ok = ok && setenv("XDG_CACHE_HOME", pwsh.cache, 1) == 0;
  /* The pwsh in PATH may be a wrapper, whose own files the sandbox does not show. */
  snprintf(path, sizeof path, "%s/programs/sandbox/pwsh", modules);
  ok = ok && setenv("WSFCSIM_REHEARSAL_PWSH", path, 1) == 0;
  pwsh_installation_free(&pwsh);
  return ok;
}

/* Only checks the size if `to` is NULL. Prints an error and returns false on failure. */
static bool copy_seen(const struct script_sandbox *sandbox, const struct seen_path *seen,
                      const char *to) {
  struct folder_copy copy = {.is_shallow = seen->sight == SIGHT_SHALLOW,
                             .left_out = &sandbox->left_out};
  int result =
      copy.is_shallow || seen->sight == SIGHT_COPY ? folder_copy(&copy, seen->path, to) : 0;
  if (result == UV_EFBIG)
    (void)complain("%s: --sandbox: %s is too large to copy (over %d files or %d MB); put the "
                   "script and its files into a smaller folder, and start there",
                   sandbox->subcommand, seen->path, FOLDER_COPY_FILES_MAX,
                   FOLDER_COPY_MEGABYTES_MAX);
  else if (result != 0)
    (void)complain("%s: --sandbox: %s cannot be copied: %s", sandbox->subcommand, seen->path,
                   uv_strerror(result));
  else if (copy.is_shallow && to == NULL)
    print_format(stderr, "The sandbox leaves out the subfolders and hidden files of %s.\n",
                 seen->path);
  return result == 0;
}

int script_sandbox_open(const char *subcommand, char *const *command,
                        const struct string_list *inputs, struct script_sandbox **opened) {
  char modules[FILE_PATH_SIZE];
  struct script_sandbox *sandbox = *opened = calloc(1, sizeof *sandbox);
  if (sandbox == NULL)
    return complain("out of memory");
  struct sandbox_view *view = &sandbox->view;
  sandbox->subcommand = subcommand;
  if (!program_in_path("bwrap", sandbox->bubblewrap))
    return complain("%s: --sandbox: there is no bwrap in PATH; install the package bubblewrap",
                    subcommand);
  if (!bubblewrap_works(sandbox->bubblewrap))
    return complain(
        "%s: --sandbox: bubblewrap cannot make a sandbox here. It needs user "
        "namespaces, which most containers and Ubuntu's AppArmor deny. docs/install.md "
        "says how to allow them. Or leave out --sandbox in a throw-away container that has "
        "no network and no mounted folder",
        subcommand);
  if (realpath(".", sandbox->current_folder) == NULL || host_folders_get(&sandbox->files) == NULL)
    return complain("%s: --sandbox: the current or the temporary folder cannot be used: %s",
                    subcommand, strerror(errno));
  if (!powershell_modules_find(modules) || !provide_powershell(sandbox, modules))
    return EXIT_UNUSABLE;
  for (const char *one = NULL; (one = string_list_next(inputs, one)) != NULL;)
    sandbox_view_add(view, one, SIGHT_READ);
  sandbox_view_complete(view, modules, command);
  string_list_add(&sandbox->left_out, sandbox->files.parent); /* TMPDIR may be in a copied folder */
  for (size_t i = 0; i < view->count; i++)
    string_list_add(&sandbox->left_out, view->paths[i].path);
  if (view->failed || sandbox->left_out.items.failed)
    return complain("%s: --sandbox: the command has too many files and modules", subcommand);
  for (size_t i = 0; i < view->count; i++)
    if (!copy_seen(sandbox, &view->paths[i], NULL))
      return EXIT_UNUSABLE;
  return EXIT_AS_EXPECTED;
}

void script_sandbox_close(struct script_sandbox *sandbox) {
  if (sandbox == NULL)
    return;
  host_folders_remove(&sandbox->files);
  sandbox_view_free(&sandbox->view);
  string_list_free(&sandbox->left_out);
  free(sandbox);
}

/* --- each run --- */

/* A read-only mount does not keep a process from using a socket or a named pipe in it. */
static void mount_read_only(const struct seen_path *seen, struct string_list *words) {
  struct string_list sockets = {0};
  ADD_WORDS(words, "--ro-bind", seen->path, seen->path);
  if (seen->sight == SIGHT_READ)
    folder_find_sockets(seen->path, &sockets);
  for (const char *one = NULL; (one = string_list_next(&sockets, one)) != NULL;)
    ADD_WORDS(words, "--ro-bind", "/dev/null", one);
  words->items.failed = words->items.failed || sockets.items.failed;
  string_list_free(&sockets);
}

/* The source of a mount is never below the sandbox's root. A script could replace it there with a
 * link to a real folder, which the next command of the run would then get. */
static bool provide_seen(struct script_sandbox *sandbox, size_t index) {
  const struct seen_path *seen = &sandbox->view.paths[index];
  char path[2 * FILE_PATH_SIZE + 32], target[FILE_PATH_SIZE];
  bool is_link = seen->sight == SIGHT_LINK;
  if (seen->sight == SIGHT_READ || seen->sight == SIGHT_INSTALLED) {
    mount_read_only(seen, &sandbox->wrapper);
    return true;
  }
  if (seen->sight == SIGHT_COPY) {
    snprintf(path, sizeof path, "%s/%zu/", sandbox->files.current, index);
    ADD_WORDS(&sandbox->wrapper, "--bind", path, seen->path);
  } else {
    snprintf(path, sizeof path, "%s/root%s%s", sandbox->files.current, seen->path,
             is_link ? "" : "/");
  }
  if (!state_make_folders(path) || (is_link && (realpath(seen->path, target) == NULL ||
                                                (symlink(target, path) != 0 && errno != EEXIST))))
    return complain("%s: --sandbox: %s cannot be created", sandbox->subcommand, path) ==
           EXIT_AS_EXPECTED;
  return copy_seen(sandbox, seen, path);
}

bool script_sandbox_begin_run(struct script_sandbox *sandbox, const char *const *options) {
  static const char *const unset[] = {"SSH_AUTH_SOCK", "DBUS_SESSION_BUS_ADDRESS", "DOCKER_HOST",
                                      "WSL_INTEROP", "XDG_RUNTIME_DIR"};
  char root[FILE_PATH_SIZE + 8];
  struct string_list *words = &sandbox->wrapper;
  assert(words->items.used == 0);
  if (host_folders_get(&sandbox->files) == NULL)
    return complain("%s: --sandbox: no temporary folder can be created", sandbox->subcommand) ==
           EXIT_AS_EXPECTED;
  snprintf(root, sizeof root, "%s/root", sandbox->files.current);
  ADD_WORDS(words, sandbox->bubblewrap, "--bind", root, "/");
  bubblewrap_isolate(words);
  for (size_t i = 0; i < sandbox->view.count; i++)
    if (!provide_seen(sandbox, i))
      return false;
  bubblewrap_add_words(words, options);
  for (size_t i = 0; i < sizeof unset / sizeof unset[0]; i++)
    ADD_WORDS(words, "--unsetenv", unset[i]);
  /* `wsfcsim winrm` and `remote` cannot make their own sandbox inside this one. They refuse root
   * without it, so root, who has no capabilities here, becomes the user nobody. */
  if (geteuid() == 0)
    ADD_WORDS(words, "--uid", "65534", "--gid", "65534");
  ADD_WORDS(words, "--setenv", "WSFCSIM_UNCONFINED", "1", "--setenv", "TMPDIR", "/tmp");
  ADD_WORDS(words, "--chdir", sandbox->current_folder, "--");
  return !words->items.failed || complain("out of memory") == EXIT_AS_EXPECTED;
}

/* `left_out` also has each path on which bwrap creates a file, to mount another. */
void script_sandbox_list_files(const struct script_sandbox *sandbox, struct sandbox_files *files) {
  const struct sandbox_exceptions exceptions = {&sandbox->left_out, sandbox->cache};
  char folder[FILE_PATH_SIZE + 32];
  snprintf(folder, sizeof folder, "%s/root", sandbox->files.current);
  sandbox_files_add(files, folder, "", &exceptions);
  for (size_t i = 0; i < sandbox->view.count; i++) {
    const struct seen_path *seen = &sandbox->view.paths[i];
    snprintf(folder, sizeof folder, "%s/%zu", sandbox->files.current, i);
    if (seen->sight == SIGHT_COPY)
      sandbox_files_add(files, folder, seen->path, &exceptions);
  }
}

void script_sandbox_end_run(struct script_sandbox *sandbox) {
  if (sandbox == NULL)
    return;
  host_folders_empty(&sandbox->files);
  string_list_free(&sandbox->wrapper);
}

void script_sandbox_list_hidden(const struct script_sandbox *sandbox,
                                const struct string_list *paths, struct text *lines) {
  enum { LISTED_FILES_MAX = 3 };
  char path[FILE_PATH_SIZE], folder[FILE_PATH_SIZE];
  int count = 0;
  for (const char *given = NULL; sandbox != NULL && count < LISTED_FILES_MAX &&
                                 (given = string_list_next(paths, given)) != NULL;) {
    if (realpath(given, path) == NULL || sandbox_view_shows(&sandbox->view, path))
      continue;
    count++;
    memcpy(folder, sandbox->current_folder, sizeof folder);
    text_format(lines, "The command did not find %s, because that is outside the sandbox. ", path);
    if (sandbox_view_widen(folder, path))
      text_format(lines, "Start the rehearsal in %s.\n", folder);
    else
      text_add(lines, "Put it and the script into one folder, and start there.\n");
  }
}
#else

struct script_sandbox {
  struct string_list wrapper;
};

int script_sandbox_open(const char *subcommand, char *const *command,
                        const struct string_list *inputs, struct script_sandbox **opened) {
  (void)command;
  (void)inputs;
  *opened = NULL;
  return complain("%s: --sandbox needs Linux, because the sandbox is bubblewrap", subcommand);
}

void script_sandbox_close(struct script_sandbox *sandbox) {
  (void)sandbox;
}

bool script_sandbox_begin_run(struct script_sandbox *sandbox, const char *const *options) {
  (void)sandbox;
  (void)options;
  return false;
}

void script_sandbox_end_run(struct script_sandbox *sandbox) {
  (void)sandbox;
}

void script_sandbox_list_hidden(const struct script_sandbox *sandbox,
                                const struct string_list *paths, struct text *lines) {
  (void)sandbox;
  (void)paths;
  (void)lines;
}
#endif

void script_sandbox_wrap(const struct script_sandbox *sandbox, char *const *command,
                         struct string_list *words) {
  if (sandbox != NULL) {
    assert(sandbox->wrapper.items.used > 0); /* or the command would run unconfined */
    for (const char *word = NULL; (word = string_list_next(&sandbox->wrapper, word)) != NULL;)
      string_list_add(words, word);
  }
  for (; *command != NULL; command++)
    string_list_add(words, *command);
}
