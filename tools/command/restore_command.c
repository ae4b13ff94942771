/* wsfcsim restore: undoes the changes of a run that was cut off. */
#include "sim/backends/interruption.h"
#include "sim/scenario/real_cluster/change_record.h"
#include "sim/text/whole_file.h"
#include "tools/command/common/backend_option.h"
#include "tools/command/common/restore_file_store.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdlib.h>

enum { RESTORE_FILE_SIZE_MAX = 1 << 30, ERROR_SIZE = FILE_PATH_SIZE + 256 };

struct restore_settings {
  struct backend_option backend;
  struct later_restoring options;
  bool allow_changes;
};

static const struct command_option restore_option_table[] = {
    {"--allow-changes", OPTION_FLAG(struct restore_settings, allow_changes),
     .help = "Lets the command change the cluster."},
    {"--allow-destructive",
     OPTION_NONEMPTY_TEXT("CLUSTERNAME", struct restore_settings, options.allow_destructive),
     .expected = "the name of the cluster",
     .help = "As --allow-changes, and also lets it add or evict nodes, rename objects and change "
             "the quorum."},
    {"--dry-run", OPTION_FLAG(struct restore_settings, options.dry_run),
     .help = "Lists the changes, and undoes none."},
    {"--force", OPTION_FLAG(struct restore_settings, options.force),
     .help = "Also undoes changes that may be the run's or somebody else's."},
    {0}};

static void print_list(const char *heading, const struct text *list) {
  if (list->used > 0)
    print_format(stdout, "%s:\n%s", heading, text_get(list));
}

static void print_lists(const struct change_lists *lists, bool dry_run) {
  print_list(dry_run ? "These changes of the run would be undone" : "The run changed the cluster",
             &lists->made);
  if (lists->made.used == 0 && lists->disputed.used == 0)
    puts("No change of the run is left.");
  else if (lists->made.used > 0 && lists->remaining.used == 0 && !dry_run)
    puts("  All of this was restored.");
  print_list("NOT RESTORED", &lists->remaining);
  print_list("NOT RESTORED without --force, because somebody else may have changed this since",
             &lists->disputed);
  print_list("Other changes, which are left as they are", &lists->of_others);
  print_format(stdout, "Library: %s\n", win32_backend_library());
}

static int restore(const struct restore_settings *settings, struct restore_file *file,
                   struct restore_file_store *store) {
  char error[ERROR_SIZE];
  struct change_lists lists;
  if (!settings->options.dry_run)
    interruption_catch();
  if (!change_record_restore_later(&settings->backend.backend, file, &settings->options, &lists,
                                   error, sizeof error))
    return complain("restore: %s; nothing was changed", error);
  bool restored = lists.remaining.used == 0 && lists.disputed.used == 0 &&
                  !lists.remaining.failed && !lists.disputed.failed;
  print_lists(&lists, settings->options.dry_run);
  change_lists_free(&lists);
  if (settings->options.dry_run)
    return EXIT_AS_EXPECTED;
  restore_file_store_end(store, restored);
  if (restored)
    return EXIT_AS_EXPECTED;
  (void)complain("restore: the cluster was not completely restored; see the list above");
  return EXIT_PARTIAL;
}

static int read_file(const char *path, struct restore_file *file) {
  char problem[WHOLE_FILE_PROBLEM_ROOM], error[ERROR_SIZE];
  size_t size = 0;
  char *bytes = whole_file_read(path, RESTORE_FILE_SIZE_MAX, &size, problem);
  if (bytes == NULL)
    return complain("restore: %s: %s", path, problem);
  bool ok = restore_file_parse(path, bytes, size, file, error, sizeof error);
  free(bytes);
  return ok ? EXIT_AS_EXPECTED : complain("restore: %s; nothing was changed", error);
}

static int ask_for_file(void) {
  struct string_list paths = {0};
  restore_file_store_list(&paths);
  int result = complain("restore: expected one restore file%s",
                        paths.items.used > 0 ? "; the state folder has these:"
                                             : "; the state folder has none");
  for (const char *path = NULL; (path = string_list_next(&paths, path)) != NULL;)
    print_format(stderr, "  %s\n", path);
  string_list_free(&paths);
  return result;
}

static int check_settings(const struct restore_settings *settings) {
  if (!backend_option_is_win32(&settings->backend))
    return complain("restore: --backend: expected win32");
  if (!settings->allow_changes && settings->options.allow_destructive == NULL &&
      !settings->options.dry_run)
    return complain("restore: this changes the cluster; --allow-changes permits it, and --dry-run "
                    "lists what would be undone");
  return EXIT_AS_EXPECTED;
}

static int restore_command(const struct command_line *line) {
  struct restore_settings settings = {.backend.kind = "win32"};
  struct restore_file file = {0};
  int result = command_line_store(line, &settings);
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (line->operand_count != 1)
    return ask_for_file();
  struct restore_file_store store = {.given = line->operands[0]};
  result = check_settings(&settings);
  if (result == EXIT_AS_EXPECTED)
    result = restore_file_store_resume(&store);
  if (result == EXIT_AS_EXPECTED)
    result = read_file(store.given, &file);
  if (result == EXIT_AS_EXPECTED)
    result = backend_option_open(&settings.backend, "restore");
  if (result == EXIT_AS_EXPECTED)
    result = restore(&settings, &file, &store);
  restore_file_store_release(&store);
  restore_file_free(&file);
  return result;
}

const struct subcommand restore_subcommand = {
    .name = "restore",
    .summary = "Undo the changes of a run that was cut off",
    .usages = {"FILE [OPTIONS]"},
    .description =
        "Undoes the changes that 'run --restore' or 'verify' left on a real cluster, for example "
        "after a kill or a lost connection. FILE is the restore file that the run named; it is "
        "removed when nothing is left to undo. What others have changed since is listed and left "
        "alone. The exit code is 2 if the file is damaged or belongs to another cluster, and 3 if "
        "a change is left.",
    .groups = {{"Options", restore_option_table, 0},
               {"Real cluster", backend_option_table, offsetof(struct restore_settings, backend)}},
    .examples = {{"restore HVC01-1.restore --dry-run",
                  "Lists what the run left on this computer's cluster."},
                 {"restore HVC01-1.restore --cluster HVC01 --allow-changes",
                  "Undoes those changes on the cluster HVC01."}},
    .operands = OPERANDS_FILES,
    .run = restore_command};
