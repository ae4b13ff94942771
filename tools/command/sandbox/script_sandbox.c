#include "tools/command/sandbox/script_sandbox.h"
#include "tools/command/sandbox/bubblewrap.h"
#include "tools/command/sandbox/confinement.h"
#include <assert.h>

#ifdef __linux__
#include "sim/scenario/gap_summary.h"
#include "sim/testing/protocol/remote_socket.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_folders.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/sandbox/file_set.h"
#include "tools/command/sandbox/kept_changes.h"
#include "tools/command/sandbox/overlay_root.h"
#include "tools/command/sandbox/pwsh_installation.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

/* In the sandbox's own /dev, where no clean-up of a script meets them. */
#define SERVER_INSIDE   "/dev/wsfcsim-server"
#define GAP_FILE_INSIDE "/dev/wsfcsim-gaps"

struct script_sandbox {
  const char *subcommand;
  char bubblewrap[FILE_PATH_SIZE], program[FILE_PATH_SIZE], current_folder[FILE_PATH_SIZE];
  struct string_list wanted; /* see struct overlay_root */
  struct string_list given;  /* the command's words and other paths, as given and resolved */
  struct crowded_folders crowded;
  struct host_folders files; /* has a folder for each run */
  bool has_unkept_files;
  /* Only in a fork; else empty */
  char folder_of_forks[FILE_PATH_SIZE];
  struct string_list restore_tmpdir; /* options of bwrap */
  struct overlay_root root;
  struct timespec begun;      /* of the run */
  struct string_list wrapper; /* bwrap and its options; empty between runs */
};

/* --- once --- */

bool script_sandbox_enter(const char *subcommand) {
  char path[FILE_PATH_SIZE];
  char host[REMOTE_HOST_SIZE];
  if (remote_address_split(session_variable("WSFCSIM_SERVER"), host, &(unsigned){0}))
    return confinement_refuse(subcommand, "it has no network, but WSFCSIM_SERVER is a TCP address; "
                                          "expected the path of the server's local socket.");
  if (!program_in_path("bwrap", path))
    return confinement_refuse(subcommand,
                              "there is no bwrap in PATH; install the package bubblewrap.");
  return overlay_root_unshare(subcommand);
}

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

/* Finds the program that programs/rehearsal/pwsh starts, or that the command names. */
static bool find_real_pwsh(const char *program, char *path, size_t size) {
  char folder[FILE_PATH_SIZE];
  bool is_named = strchr(program, '/') != NULL && strcmp(path_base_name(program), "pwsh") == 0;
  if (snprintf(path, size, "%s", is_named ? program : session_variable("WSFCSIM_REHEARSAL_PWSH")) >
      0)
    return true;
  for (const char *rest = session_variable("PATH"); search_path_next(&rest, folder);)
    if (snprintf(path, size, "%s/pwsh", folder) > 0 &&
        strstr(path, "/programs/rehearsal/pwsh") == NULL && program_is_executable(path))
      return true;
  return false;
}

/* The sandbox throws the cache away, so each run would compile the modules again. If this fails,
 * the command may be another client, and otherwise its pwsh says what is wrong. */
static void compile_modules(const struct script_sandbox *sandbox, const char *program) {
  char modules[FILE_PATH_SIZE];
  char pwsh[FILE_PATH_SIZE + 16];
  struct pwsh_installation found;
  if (!powershell_modules_find(modules) || !find_real_pwsh(program, pwsh, sizeof pwsh))
    return;
  if (pwsh_installation_find(pwsh, modules, sandbox->files.parent, &found))
    for (const char *one = NULL; (one = string_list_next(&found.variables, one)) != NULL;)
      if (strncmp(one, "WSFCSIM_ASSEMBLY=", strlen("WSFCSIM_ASSEMBLY=")) == 0)
        (void)setenv("WSFCSIM_ASSEMBLY", strchr(one, '=') + 1, 1);
  if (path_lies_within(found.cache, sandbox->files.parent)) /* the user has no cache */
    (void)setenv("XDG_CACHE_HOME", found.cache, 1);
  pwsh_installation_free(&found);
}

/* Adds the folder that `given` is, or that it is in. Any other text adds the current folder. */
static void want_folder_of(struct script_sandbox *sandbox, const char *given) {
  char path[FILE_PATH_SIZE];
  string_list_add(&sandbox->given, given);
  if (given[0] == '\0' || file_resolve(given, path) != 0)
    return;
  string_list_add(&sandbox->given, path);
  if (file_identify(path).type != FILE_IS_FOLDER)
    *strrchr(path, '/') = '\0';
  string_list_add(&sandbox->wanted, path);
}

static void list_wanted_folders(struct script_sandbox *sandbox, char *const *command) {
  static const char *const variables[] = {
      "HOME",          "XDG_CACHE_HOME",   "XDG_CONFIG_HOME",      "XDG_DATA_HOME",
      "WSFCSIM_STATE", "WSFCSIM_SCENARIO", GAP_STAND_INS_VARIABLE, SANDBOX_DATABASE_VARIABLE};
  char path[FILE_PATH_SIZE];
  const char *const fixed[] = {sandbox->current_folder, sandbox->files.parent, sandbox->program,
                               "/usr/bin", "/var/tmp"};
  for (size_t i = 0; i < sizeof fixed / sizeof fixed[0]; i++)
    want_folder_of(sandbox, fixed[i]);
  want_folder_of(sandbox, DOTNET_SHARED_FOLDER "/shm"); /* the first user of .NET owns it */
  for (size_t i = 0; i < sizeof variables / sizeof variables[0]; i++)
    want_folder_of(sandbox, session_variable(variables[i]));
  if (program_in_path(command[0], path))
    want_folder_of(sandbox, path);
  for (; *command != NULL; command++)
    want_folder_of(sandbox, *command);
}

static bool prepare_runs(struct script_sandbox *sandbox, char *const *command) {
  size_t size = sizeof sandbox->program;
  if (!program_in_path("bwrap", sandbox->bubblewrap) || !bubblewrap_works(sandbox->bubblewrap))
    return confinement_refuse_namespaces(sandbox->subcommand, "bubblewrap fails here");
  if (realpath(".", sandbox->current_folder) == NULL || uv_exepath(sandbox->program, &size) != 0)
    return confinement_refuse(sandbox->subcommand, "the current folder cannot be used (%s).",
                              strerror(errno));
  if (host_folders_get(&sandbox->files) == NULL)
    return confinement_refuse(sandbox->subcommand, "no temporary folder can be created (%s).",
                              strerror(errno));
  compile_modules(sandbox, command[0]);
  list_wanted_folders(sandbox, command);
  return (sandbox->wanted.items.used > 0 && !sandbox->wanted.items.failed) ||
         confinement_refuse(sandbox->subcommand, "out of memory.");
}

struct script_sandbox *script_sandbox_open(const char *subcommand, char *const *command) {
  struct script_sandbox *sandbox = calloc(1, sizeof *sandbox);
  if (sandbox == NULL) {
    (void)complain("out of memory");
    return NULL;
  }
  sandbox->subcommand = subcommand;
  sandbox->files.purpose = "sandbox";
  sandbox->crowded.current_folder = sandbox->current_folder;
  if (prepare_runs(sandbox, command))
    return sandbox;
  script_sandbox_close(sandbox);
  return NULL;
}

void script_sandbox_close(struct script_sandbox *sandbox) {
  if (sandbox == NULL)
    return;
  if (!sandbox->has_unkept_files)
    host_folders_remove(&sandbox->files);
  string_list_free(&sandbox->wanted);
  string_list_free(&sandbox->given);
  crowded_folders_free(&sandbox->crowded);
  string_list_free(&sandbox->restore_tmpdir);
  free(sandbox);
}

/* --- runs side by side --- */

bool script_sandbox_prepare_forks(struct script_sandbox *sandbox) {
  return session_variable(GAP_FILE_VARIABLE)[0] == '\0' &&
         host_folders_get(&sandbox->files) != NULL;
}

bool script_sandbox_separate(struct script_sandbox *sandbox) {
  const char *tmpdir = getenv("TMPDIR");
  if (tmpdir != NULL)
    ADD_WORDS(&sandbox->restore_tmpdir, "--setenv", "TMPDIR", tmpdir);
  else
    ADD_WORDS(&sandbox->restore_tmpdir, "--unsetenv", "TMPDIR");
  memcpy(sandbox->folder_of_forks, sandbox->files.current, sizeof sandbox->folder_of_forks);
  sandbox->files = (struct host_folders){.purpose = sandbox->files.purpose};
  if (sandbox->restore_tmpdir.items.failed || setenv("TMPDIR", sandbox->folder_of_forks, 1) != 0)
    return confinement_refuse(sandbox->subcommand, "out of memory.");
  /* The mounts of another run would change how this one's root is built. */
  return overlay_root_unshare(sandbox->subcommand);
}

/* --- each run --- */

/* A copy would not follow the server's commits. SQLite can read a database with these files
 * read-only, as long as its writer runs. */
static void show_database(struct string_list *words) {
  char path[FILE_PATH_SIZE + 16];
  const char *database = session_variable(SANDBOX_DATABASE_VARIABLE);
  for (enum set_member member = SET_MAIN; database[0] == '/' && member < SET_MEMBER_COUNT;
       member++) {
    snprintf(path, sizeof path, "%s%s", database, set_member_suffixes[member]);
    if (member != SET_JOURNAL)
      ADD_WORDS(words, "--ro-bind-try", path, path);
  }
}

/* If the socket is missing, the client says so. */
static void add_ways_out(struct string_list *words, const char *const *shared) {
  const char *server = session_variable("WSFCSIM_SERVER");
  const char *gap_file = session_variable(GAP_FILE_VARIABLE);
  if (access(server, F_OK) == 0) {
    ADD_WORDS(words, "--ro-bind", server, SERVER_INSIDE);
    ADD_WORDS(words, "--setenv", "WSFCSIM_SERVER", SERVER_INSIDE);
    if (strcmp(server, session_variable(GAP_SERVER_VARIABLE)) == 0)
      ADD_WORDS(words, "--setenv", GAP_SERVER_VARIABLE, SERVER_INSIDE);
    show_database(words);
  }
  if (gap_file[0] != '\0')
    ADD_WORDS(words, "--bind-try", gap_file, GAP_FILE_INSIDE, "--setenv", GAP_FILE_VARIABLE,
              GAP_FILE_INSIDE);
  for (; *shared != NULL; shared++)
    ADD_WORDS(words, "--bind-try", *shared, *shared);
}

static void add_all(struct string_list *list, const struct string_list *more) {
  for (const char *one = NULL; (one = string_list_next(more, one)) != NULL;)
    string_list_add(list, one);
}

static void add_identity(const struct script_sandbox *sandbox, struct string_list *words) {
  static const char *const unset[] = {"SSH_AUTH_SOCK", "DBUS_SESSION_BUS_ADDRESS", "DOCKER_HOST",
                                      "WSL_INTEROP", "XDG_RUNTIME_DIR"};
  for (size_t i = 0; i < sizeof unset / sizeof unset[0]; i++)
    ADD_WORDS(words, "--unsetenv", unset[i]);
  /* `wsfcsim winrm` and `remote` cannot make their own sandbox inside this one. They refuse root
   * without it, so root, who has no capabilities here, becomes the user nobody. */
  if (geteuid() == 0)
    ADD_WORDS(words, "--uid", "65534", "--gid", "65534");
  ADD_WORDS(words, "--setenv", UNCONFINED_VARIABLE, "1");
  ADD_WORDS(words, "--setenv", SANDBOX_VARIABLE, sandbox->files.current);
  add_all(words, &sandbox->restore_tmpdir);
  if (path_lies_within(sandbox->files.parent, "/dev"))
    ADD_WORDS(words, "--setenv", "TMPDIR", "/dev/shm");
}

/* A crowded folder must also show PowerShell's own folders, and the places that bwrap mounts on. */
static bool list_naming_texts(struct script_sandbox *sandbox, const char *const *shared) {
  struct string_list *texts = &sandbox->crowded.naming_texts;
  struct housekeeping_places housekeeping = {0};
  string_list_free(texts);
  add_all(texts, &sandbox->given);
  bubblewrap_add_words(texts, (const char *const *)environ);
  add_ways_out(texts, shared);
  housekeeping_find(sandbox->current_folder, sandbox->files.parent, &housekeeping);
  for (enum housekeeping kind = HOUSEKEEPING_CACHE; kind <= HOUSEKEEPING_SETTINGS; kind++)
    add_all(texts, &housekeeping.folders[kind]);
  housekeeping_free(&housekeeping);
  return (!texts->items.failed && !sandbox->given.items.failed) ||
         confinement_refuse(sandbox->subcommand, "out of memory.");
}

bool script_sandbox_begin_run(struct script_sandbox *sandbox, const char *const *shared) {
  char root[FILE_PATH_SIZE + sizeof OVERLAY_ROOT_NAME];
  struct string_list *words = &sandbox->wrapper;
  assert(words->items.used == 0);
  (void)clock_gettime(CLOCK_REALTIME, &sandbox->begun);
  sandbox->root = (struct overlay_root){.subcommand = sandbox->subcommand,
                                        .folder = host_folders_get(&sandbox->files),
                                        .wanted = &sandbox->wanted,
                                        .crowded = &sandbox->crowded};
  if (sandbox->root.folder == NULL)
    return confinement_refuse(sandbox->subcommand, "no temporary folder can be created.");
  sandbox->root.hidden =
      sandbox->folder_of_forks[0] != '\0' ? sandbox->folder_of_forks : sandbox->root.folder;
  if (!list_naming_texts(sandbox, shared) || !overlay_root_mount(&sandbox->root))
    return false;
  snprintf(root, sizeof root, "%s" OVERLAY_ROOT_NAME, sandbox->root.folder);
  ADD_WORDS(words, sandbox->bubblewrap, "--bind", root, "/");
  bubblewrap_isolate(words);
  add_ways_out(words, shared);
  add_identity(sandbox, words);
  ADD_WORDS(words, "--chdir", sandbox->current_folder, "--as-pid-1");
  return !words->items.failed || confinement_refuse(sandbox->subcommand, "out of memory.");
}

void script_sandbox_refresh(const struct script_sandbox *sandbox) {
  overlay_root_refresh(&sandbox->root);
}

static void note_full_folder(const struct script_sandbox *sandbox, struct change_summary *summary) {
  const char *own = sandbox->files.parent;
  text_format(&summary->lines[FILE_NOT_KEPT].items,
              "any file: the temporary folder %.*s is full, so files may be incomplete%c",
              (int)session_parent_length(own), own, '\0');
}

static void unmount_and_settle(struct script_sandbox *sandbox, bool keeps,
                               struct change_summary *summary) {
  char written[FILE_PATH_SIZE + sizeof OVERLAY_ROOT_NAME];
  struct housekeeping_places housekeeping = {0};
  const struct changes_order order = {.written = written,
                                      .current_folder = sandbox->current_folder,
                                      .housekeeping = &housekeeping,
                                      .crowded = &sandbox->crowded,
                                      .begun = sandbox->begun,
                                      .keeps = keeps};
  snprintf(written, sizeof written, "%s" OVERLAY_ROOT_NAME, sandbox->files.current);
  housekeeping_find(sandbox->current_folder, sandbox->files.parent, &housekeeping);
  bool is_full = overlay_root_is_full(&sandbox->root);
  overlay_root_unmount(&sandbox->root);
  if (sandbox->root.is_mounted)
    string_list_add(&summary->lines[FILE_NOT_KEPT], "any file: the sandbox cannot be unmounted");
  else if (is_full) /* PowerShell does not report every write that fails */
    note_full_folder(sandbox, summary);
  else
    kept_changes_apply(&order, summary);
  housekeeping_free(&housekeeping);
  sandbox->has_unkept_files = keeps && change_summary_has(summary, FILE_NOT_KEPT);
  if (sandbox->has_unkept_files)
    text_add(&summary->left_in, written);
}

void script_sandbox_end_run(struct script_sandbox *sandbox, bool keeps,
                            struct change_summary *summary) {
  if (sandbox == NULL)
    return;
  if (summary != NULL && sandbox->wrapper.items.used > 0)
    unmount_and_settle(sandbox, keeps, summary);
  else
    overlay_root_unmount(&sandbox->root);
  if (!sandbox->has_unkept_files)
    host_folders_empty(&sandbox->files);
  string_list_free(&sandbox->wrapper);
}
#else
struct script_sandbox {
  char program[1];
  struct string_list wrapper;
};

bool script_sandbox_enter(const char *subcommand) {
  return confinement_refuse(subcommand, "it needs Linux.");
}

struct script_sandbox *script_sandbox_open(const char *subcommand, char *const *command) {
  (void)subcommand;
  (void)command;
  return NULL;
}

bool script_sandbox_prepare_forks(struct script_sandbox *sandbox) {
  (void)sandbox;
  return false;
}

bool script_sandbox_separate(struct script_sandbox *sandbox) {
  (void)sandbox;
  return false;
}

bool script_sandbox_begin_run(struct script_sandbox *sandbox, const char *const *shared) {
  (void)sandbox;
  (void)shared;
  return false;
}

void script_sandbox_end_run(struct script_sandbox *sandbox, bool keeps,
                            struct change_summary *summary) {
  (void)sandbox;
  (void)keeps;
  (void)summary;
}

void script_sandbox_close(struct script_sandbox *sandbox) {
  (void)sandbox;
}
#endif

void script_sandbox_wrap(const struct script_sandbox *sandbox, enum sandbox_role role,
                         char *const *command, struct string_list *words) {
  if (sandbox != NULL) {
    assert(sandbox->wrapper.items.used > 0); /* or the command would run unconfined */
    for (const char *word = NULL; (word = string_list_next(&sandbox->wrapper, word)) != NULL;)
      string_list_add(words, word);
    if (role == SANDBOX_SESSION)
      ADD_WORDS(words, "--new-session", "--info-fd", "4");
    ADD_WORDS(words, "--", sandbox->program, "--as", "init",
              role == SANDBOX_SILENT ? "silent" : "reporting");
  }
  bubblewrap_add_words(words, (const char *const *)command);
}
