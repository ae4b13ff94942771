/* wsfcsim verify: the conformance kit. */
#include "sim/backends/interruption.h"
#include "tools/command/common/backend_option.h"
#include "tools/command/common/restore_file_store.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include "tools/command/verify/verify_report.h"
#include "tools/command/verify/verify_summary.h"
#include <stdlib.h>
#include <string.h>

struct verify_settings {
  struct backend_option backend;
  struct verify_options options;
  const char *folder;
  struct restore_file_store restore_file;
};

static const struct command_option option_table[] = {
    {"--allow-changes", OPTION_FLAG(struct verify_settings, options.allow_changes),
     .help = "Also creates, moves and fails a scratch role, and removes it again."},
    {"--vm", OPTION_NONEMPTY_TEXT("NAME", struct verify_settings, options.vm),
     .expected = "the role of a VM",
     .help = "With --allow-changes: live migrates this running test VM several times, takes it "
             "offline once, and puts it back. "
             "The simulator's VM is SQL01."},
    {"--restore-file", OPTION_NONEMPTY_TEXT("FILE", struct verify_settings, restore_file.given),
     .expected = "a file", .help = "With --allow-changes: " RESTORE_FILE_HELP},
    {"--out", OPTION_NONEMPTY_TEXT("FOLDER", struct verify_settings, folder),
     .expected = "a folder",
     .help = "Writes report.html, junit.xml and verify.json to this folder."},
    {0}};

/* --- while it runs --- */

/* Consecutive checks that were not run for the same reason are printed as one line. */
struct skipped {
  const struct verify_check *first;
  size_t count;
};

static void print_skipped(struct skipped *skipped) {
  if (skipped->count == 1)
    print_format(stdout, "not run  %s: %s\n", skipped->first->id, skipped->first->detail);
  else if (skipped->count > 1)
    print_format(stdout, "not run  %s and the next %zu: %s\n", skipped->first->id,
                 skipped->count - 1, skipped->first->detail);
  skipped->count = 0;
}

static void print_check(const struct verify_check *check, void *context) {
  struct skipped *skipped = context;
  if (skipped->count > 0 &&
      (check->outcome != VERIFY_NOT_RUN || strcmp(check->detail, skipped->first->detail) != 0))
    print_skipped(skipped);
  if (check->outcome == VERIFY_AGREES)
    printf("agrees   %s\n", check->id);
  else if (check->outcome == VERIFY_DIFFERS)
    print_format(stdout, "DIFFERS  %s: %s\n         Rule: %s\n         Source: %s\n", check->id,
                 check->detail, check->rule, check->source);
  else if (skipped->count++ == 0)
    skipped->first = check;
  (void)fflush(stdout);
}

static void print_note(const char *note) {
  print_format(stdout, "%s\n", note);
  (void)fflush(stdout);
}

/* --- afterwards --- */

static void print_summary(const struct verify_result *result, const char *library) {
  struct text text = {0};
  verify_switch_lines(result, &text);
  print_format(stdout, "\n%s%s", text_get(&text), text.used > 0 ? "\n" : "");
  text_clear(&text);
  verify_start_sentence(result, &text);
  text_add(&text, "\n");
  /* What the kit changed and restored is no news. */
  change_lists_write(&(struct change_lists){.remaining = result->changes.remaining,
                                            .of_others = result->changes.of_others},
                     "the checks", true, &text);
  if (result->changes.accepted && result->changes.remaining.used == 0)
    text_add(&text, "All changes were restored.\n");
  print_text(stdout, text_get(&text));
  print_format(stdout,
               "Library: %s\n%d checks on %s, level %s: %zu agree, %zu differ, %zu not run\n",
               library, VERIFY_CHECK_COUNT, result->cluster, result->level,
               verify_count(result, VERIFY_AGREES), verify_count(result, VERIFY_DIFFERS),
               verify_count(result, VERIFY_NOT_RUN));
  (void)fflush(stdout);
  text_free(&text);
}

static int conclude(const struct verify_result *result, const char *library, const char *folder) {
  char error[OUTPUT_ERROR_SIZE];
  if (result->end != VERIFY_UNUSABLE)
    print_summary(result, library);
  int end = result->end == VERIFY_INTERRUPTED          ? EXIT_STOPPED
            : verify_count(result, VERIFY_DIFFERS) > 0 ? EXIT_DIFFERENCE
                                                       : EXIT_AS_EXPECTED;
  if (result->end == VERIFY_UNUSABLE || result->end == VERIFY_CUT_OFF)
    end = complain("verify: %s", result->error);
  if (folder != NULL && !verify_report_write(result, library, folder, error))
    end = complain("verify: --out: %s", error);
  if (result->changes.remaining.used == 0)
    return end;
  (void)complain("verify: the cluster was not completely restored; see the list above");
  return EXIT_PARTIAL;
}

static int verify(struct verify_settings *settings, bool is_real) {
  struct verify_result *result = malloc(sizeof *result);
  struct skipped skipped = {0};
  char library[FILE_PATH_SIZE] = "the simulator in wsfcsim " WSFCSIM_VERSION;
  if (result == NULL)
    return complain("out of memory");
  settings->options.is_simulator = !is_real || backend_option_is_simulator();
  settings->options.on_note = print_note;
  settings->options.on_check = print_check;
  settings->options.context = &skipped;
  if (settings->options.allow_changes)
    interruption_catch();
  if (is_real) {
    snprintf(library, sizeof library, "%s (%s)", win32_backend_library(), win32_backend_version());
    verify_cluster(&settings->backend.backend, &settings->options, result);
  } else {
    verify_simulator(&settings->options, result);
  }
  print_skipped(&skipped);
  int end = conclude(result, library, settings->folder);
  restore_file_store_end(&settings->restore_file, result->changes.remaining.used == 0);
  settings->options.context = NULL;
  verify_result_free(result);
  free(result);
  return end;
}

static bool withdraw_reports(const struct command_line *line, const char *folder, char *error) {
  (void)line;
  return verify_report_prepare(folder, error);
}

static int verify_command(const struct command_line *line) {
  struct verify_settings settings = {0};
  char error[OUTPUT_ERROR_SIZE];
  int result = command_line_store(line, &settings);
  if (result != EXIT_AS_EXPECTED)
    return result;
  bool is_real = backend_option_is_win32(&settings.backend);
  if (!is_real && (settings.backend.library != NULL || settings.backend.cluster != NULL)) {
    if (settings.backend.kind != NULL)
      return complain("verify: --cluster and --library require --backend win32");
    is_real = true;
  }
  if (settings.options.vm != NULL && !settings.options.allow_changes)
    return complain("verify: --vm requires --allow-changes");
  if (settings.restore_file.given != NULL && !(settings.options.allow_changes && is_real))
    return complain("verify: --restore-file requires --allow-changes and a real cluster");
  if (settings.folder != NULL && !verify_report_prepare(settings.folder, error))
    return complain("verify: --out: %s", error);
  if (is_real)
    result = backend_option_open(&settings.backend, "verify");
  if (result == EXIT_AS_EXPECTED && is_real && settings.options.allow_changes)
    result = restore_file_store_begin(&settings.restore_file, "verify", &settings.backend.backend,
                                      &settings.options.restore_store);
  return result == EXIT_AS_EXPECTED ? verify(&settings, is_real) : result;
}

const struct subcommand verify_subcommand = {
    .name = "verify",
    .summary = "Check that a real cluster behaves like the simulator",
    .usages = {"[OPTIONS]"},
    .description = "Runs checks of ClusAPI, each with a rule, and reports whether the cluster "
                   "agrees. It only reads unless "
                   "--allow-changes is given, and it always restores what it changed. Without "
                   "--backend win32, --cluster or "
                   "--library it checks the simulator. The exit code is 1 if a check differs, 2 if "
                   "the cluster cannot be used, "
                   "and 3 if a change could not be restored.",
    .groups = {{"Options", option_table, 0},
               {"Real cluster", backend_option_table, offsetof(struct verify_settings, backend)}},
    .examples = {{"verify --backend win32 --out results",
                  "Runs the checks that only read on this computer's cluster."},
                 {"verify --backend win32 --allow-changes --vm TestVM --out results",
                  "Runs all checks, with live migrations of TestVM."}},
    .operands = OPERANDS_NONE,
    .run = verify_command,
    .report_option = "--out",
    .withdraw = withdraw_reports};
