/* wsfcsim run: scenarios, one after another. */
#include "sim/backends/interruption.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/real_cluster/name_map.h"
#include "sim/scenario/real_cluster/real_run.h"
#include "sim/scenario/scenario.h"
#include "sim/text/growing_array.h"
#include "sim/text/terminal_safety.h"
#include "sim/text/used_files.h"
#include "tools/command/common/backend_option.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/options.h"
#include "tools/command/common/restore_file_store.h"
#include "tools/command/common/saved_scenario.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/lab/page_sources.h"
#include "tools/command/run/connected_run.h"
#include "tools/command/run/explained_run.h"
#include "tools/command/run/known_differences.h"
#include "tools/command/run/report.h"
#include "tools/command/run/rewrite.h"
#include "tools/command/run/run_gaps.h"
#include "tools/command/run/timeline.h"
#include "tools/command/subcommands.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { PATH_ROOM = 4096, ERROR_ROOM = 512 };

struct paths {
  char **items;
  size_t count;
};

struct run {
  struct scenario_options options;
  struct paths paths;
  bool explain, show, rewrite, connect, tap, digests;
  const char *junit; /* a file; NULL: none */
  struct report report;
  struct run_gaps gaps;
  size_t files, commands, differences, unusable;
  uint64_t began_ns; /* wall time */
  /* Elsewhere than in a simulation of our own. */
  struct backend_option backend;
  const char *known_file;
  struct known_differences known;
  struct string_list map; /* the values of --map */
  struct name_map names;
  struct real_run_options real;
  struct restore_file_store restore_file;
  size_t passed, known_to_differ, not_run, left_out, changed;
  bool not_restored;
};

/* --- which files --- */

static bool add_path(struct paths *paths, const char *path) {
  char **grown = array_with_one_more(paths->items, paths->count, sizeof *grown);
  if (grown == NULL)
    return false;
  paths->items = grown;
  size_t size = strlen(path) + 1;
  char *copy = malloc(size);
  if (copy == NULL)
    return false;
  paths->items[paths->count++] = memcpy(copy, path, size);
  return true;
}

static int by_name(const void *a, const void *b) {
  return strcmp(*(char *const *)a, *(char *const *)b);
}

static bool ends_in_scn(const char *name) {
  size_t length = strlen(name);
  return length > 4 && strcmp(name + length - 4, ".scn") == 0;
}

/* Every .scn file below a folder, in the order of their paths. */
static bool add_folder(struct paths *paths, const char *folder) {
  uv_fs_t request;
  uv_dirent_t entry;
  bool ok = uv_fs_scandir(NULL, &request, folder, 0, NULL) >= 0;
  while (ok && uv_fs_scandir_next(&request, &entry) != UV_EOF) {
    char path[PATH_ROOM];
    int length = snprintf(path, sizeof path, "%s/%s", folder, entry.name);
    if (length < 0 || (size_t)length >= sizeof path)
      continue;
    /* Some file systems give no types. */
    if (entry.type == UV_DIRENT_DIR || file_identify(path).type == FILE_IS_FOLDER)
      ok = folder_skip_if_linked(path) || add_folder(paths, path);
    else if (ends_in_scn(entry.name))
      ok = add_path(paths, path);
  }
  uv_fs_req_cleanup(&request);
  return ok;
}

static int collect(struct paths *paths, const char *path) {
  uv_fs_t request;
  int result = uv_fs_stat(NULL, &request, path, NULL);
  bool folder = result == 0 && (request.statbuf.st_mode & 0170000) == 0040000;
  uv_fs_req_cleanup(&request);
  if (result != 0)
    return complain("%s: %s", path, uv_strerror(result));
  size_t before = paths->count;
  if (!(folder ? add_folder(paths, path) : add_path(paths, path)))
    return complain("%s: cannot be read", path);
  if (paths->count == before)
    return complain("%s: no scenario (*.scn) in this folder", path);
  qsort(paths->items + before, paths->count - before, sizeof *paths->items, by_name);
  return EXIT_AS_EXPECTED;
}

/* --- options --- */

static bool read_seed(const struct command_option *option, const char *text, void *field) {
  struct scenario_options *options = field;
  options->seed_given = true;
  return option_quantity(option, text, &options->seed);
}

static const struct command_option option_table[] = {
    {"--explain", OPTION_FLAG(struct run, explain),
     .help = "Tells what happened and why, and draws a chart of the migrations and the downtime "
             "of up to 20 VMs. It leaves out the commands that only read or wait."},
    {"--show", OPTION_FLAG(struct run, show),
     .help = "Prints each command, its output, and every change of a state or a property."},
    {"--rewrite", OPTION_FLAG(struct run, rewrite),
     .help = "Replaces the expected output in the files with the actual output. A check or await "
             "that fails is reported and not recorded, unless the file already expects a failure."},
    {"--seed", "N", read_seed, OPTION_FIELD(struct run, options, struct scenario_options),
     .help = "Uses this seed for random values instead of the scenario's."},
    {"--connect", OPTION_FLAG(struct run, connect),
     .help = "Runs the scenarios on the server that WSFCSIM_SERVER names, each on a new cluster."},
    {"--junit", OPTION_TEXT("FILE", struct run, junit), .expected = "a file",
     .help = "Writes a JUnit XML report."},
    {"--tap", OPTION_FLAG(struct run, tap),
     .help = "Prints the results in the Test Anything Protocol."},
    {"--digests", OPTION_FLAG(struct run, digests),
     .help = "Prints the last line of each scenario, with its digest, also if there are several."},
    {"--known-differences", OPTION_TEXT("FILE", struct run, known_file), .expected = "a file",
     .help = "Reads a list of scenarios that are expected to differ."},
    {0}};

static const struct command_option database_option_table[] = {
    {"--continue", OPTION_FLAG(struct run, options.resume),
     .help = "With --db: continues a run that was stopped or killed."},
    {"--replace", OPTION_FLAG(struct run, options.replace),
     .help = "With --db: discards the cluster in an existing database."},
    {0}};

static bool read_map(const struct command_option *option, const char *text, void *field) {
  (void)option;
  string_list_add(field, text);
  return true;
}

static const struct command_option permission_option_table[] = {
    {"--allow-changes", OPTION_FLAG(struct run, options.allow_changes),
     .help = "Lets scenarios change the real cluster. Without it they can only read."},
    {"--dry-run", OPTION_FLAG(struct run, options.dry_run),
     .help = "Lists the commands that would change the real cluster, and runs none."},
    {"--restore", OPTION_FLAG(struct run, options.restore),
     .help = "Undoes the changes after each scenario, also after a failure or Ctrl-C."},
    {"--restore-file", OPTION_NONEMPTY_TEXT("FILE", struct run, restore_file.given),
     .expected = "a file", .help = "With --restore: " RESTORE_FILE_HELP},
    {"--allow-destructive",
     OPTION_NONEMPTY_TEXT("CLUSTERNAME", struct run, options.allow_destructive),
     .expected = "the name of the cluster",
     .help = "As --allow-changes, and also lets scenarios evict, rename, stop the cluster, change "
             "its quorum or functional level, and delete existing objects."},
    {"--map", "NAME=NAME,...", read_map, OPTION_FIELD(struct run, map, struct string_list),
     .expected = "pairs such as NODE1=HV01,SQL01=TestVM",
     .help = "Replaces names in the scenarios with those of the real cluster."},
    {0}};

static int check_backend(const struct run *run) {
  const struct scenario_options *options = &run->options;
  bool elsewhere = backend_option_is_win32(&run->backend);
  if (!elsewhere && (options->dry_run || options->restore || options->allow_destructive != NULL ||
                     run->map.items.used > 0))
    return complain(
        "run: --dry-run, --restore, --allow-destructive and --map require --backend win32");
  if (options->restore && !options->allow_changes && !options->dry_run)
    return complain("run: --restore requires --allow-changes");
  if (run->restore_file.given != NULL && !options->restore)
    return complain("run: --restore-file requires --restore");
  if (options->dry_run && (run->tap || run->junit != NULL))
    return complain("run: --dry-run has no results for --tap or --junit");
  if (!elsewhere &&
      (run->backend.cluster != NULL || run->backend.library != NULL || options->allow_changes))
    return complain("run: --cluster, --library and --allow-changes require --backend win32");
  if (elsewhere && (options->database != NULL || options->seed_given || run->rewrite ||
                    options->speed_percent != 0))
    return complain("run: --db, --seed, --pace and --rewrite require a simulated cluster");
  return EXIT_AS_EXPECTED;
}

static int check_options(const struct run *run) {
  const struct scenario_options *options = &run->options;
  if (run->paths.count == 0)
    return complain("run: expected a scenario, or a folder of scenarios");
  if (options->database != NULL && run->paths.count > 1)
    return complain("run: --db requires a single scenario, not %zu", run->paths.count);
  if (options->database == NULL && (options->replace || options->resume || options->durable))
    return complain("run: --replace, --continue and --durable require --db FILE");
  if (options->replace && options->resume)
    return complain("run: --continue and --replace cannot be combined");
  if (run->rewrite && options->resume)
    return complain("run: --rewrite and --continue cannot be combined");
  if (run->tap && (run->show || run->rewrite))
    return complain("run: --tap cannot be combined with --show or --rewrite");
  if (run->digests &&
      (run->tap || run->rewrite || run->explain || backend_option_is_win32(&run->backend)))
    return complain("run: --digests cannot be combined with --tap, --rewrite, --explain or "
                    "--backend win32");
  if (run->explain && (run->show || run->tap))
    return complain("run: --explain cannot be combined with --show or --tap");
  if (run->explain && (run->connect || backend_option_is_win32(&run->backend)))
    return complain("run: --explain needs a simulation of its own to watch; leave out %s",
                    run->connect ? "--connect" : "--backend win32");
  return check_backend(run);
}

/* --- one file --- */

/* What is known to differ and does is no news; what no longer does is an error of the list. */
static int finish_known(struct run *run, const char *path, const struct known_difference *known,
                        const struct scenario_result *result) {
  bool differs = result->end == SCENARIO_DIFFERS;
  run->known_to_differ += differs;
  run->differences += !differs;
  if (!run->tap)
    print_format(stdout,
                 differs ? "%s: known to differ: %s (%s:%zu)\n"
                         : "%s: known to differ, but does not: %s (%s:%zu)\n",
                 path, known->reason, run->known_file, known->line);
  return differs ? EXIT_AS_EXPECTED : EXIT_DIFFERENCE;
}

static int finish(struct run *run, const char *path, const struct scenario_file *file,
                  struct scenario_result *result) {
  bool changed = result->end == SCENARIO_DIFFERS && run->rewrite;
  run->files++;
  run->commands += result->commands;
  if (changed) {
    size_t left = 0;
    int end = rewrite_scenario(path, file, result, &left);
    run->differences += left;
    return end;
  }
  run->left_out += result->left_out;
  run->not_run += result->end == SCENARIO_NOT_RUN;
  const struct known_difference *known =
      known_differences_find(&run->known, path, run->options.elsewhere != NULL ? "win32" : "sim");
  if (known != NULL && result->end <= SCENARIO_DIFFERS && !run->options.dry_run)
    return finish_known(run, path, known, result);
  run->passed += result->end == SCENARIO_AS_EXPECTED;
  run->differences += result->differences;
  if (!run->tap)
    terminal_write_safely(result->end == SCENARIO_UNUSABLE ? stderr : stdout,
                          text_get(&result->report));
  if (result->end == SCENARIO_STOPPED && run->options.elsewhere != NULL)
    print_format(stdout, "%s%s: interrupted\n", run->tap ? "Bail out! " : "", path);
  else if (result->end == SCENARIO_STOPPED)
    print_format(stdout, "%s%s: stopped at %" PRIu64 ".%06" PRIu64 " s%s\n",
                 run->tap ? "Bail out! " : "", path, result->now / 1000000, result->now % 1000000,
                 run->options.database != NULL ? "; continue with --continue" : "");
  return result->end == SCENARIO_AS_EXPECTED ? EXIT_AS_EXPECTED
         : result->end == SCENARIO_DIFFERS   ? EXIT_DIFFERENCE
         : result->end == SCENARIO_STOPPED   ? EXIT_STOPPED
                                             : EXIT_UNUSABLE;
}

static double seconds_since(uint64_t began_ns) {
  return (double)(uv_hrtime() - began_ns) / 1e9;
}

/* Keeps what came of a file for the reports; false when memory is short. */
static bool keep(struct run *run, const char *path, enum scenario_end end, const char *text,
                 size_t commands, uint64_t began_ns) {
  if (!run->tap && run->junit == NULL)
    return true;
  if (!report_add(&run->report, path, end, text, commands, seconds_since(began_ns)))
    return complain("out of memory") == EXIT_AS_EXPECTED;
  if (run->tap)
    report_print_tap(run->report.count, &run->report.cases[run->report.count - 1]);
  return true;
}

static struct scenario_result play(struct run *run, const char *path,
                                   const struct scenario_file *file) {
  if ((run->show || run->explain) && run->paths.count > 1)
    print_format(stdout, "%s\n", path);
  if (run->show) {
    run->options.on_world = timeline_watch;
    run->options.on_command = timeline_command;
    run->options.on_output = timeline_output;
  }
  if (run->options.elsewhere != NULL)
    run_gaps_watch_library(&run->gaps, file, &run->options);
  return (run->explain   ? explained_run
          : run->connect ? connected_run
                         : scenario_run)(path, file, &run->options);
}

static void print_changes(struct run *run, const struct scenario_result *result) {
  run->changed += result->changed;
  run->not_restored = run->not_restored || result->not_restored;
  for (const char *line = text_get(&result->changes); *line != '\0';) {
    size_t length = strcspn(line, "\n");
    print_format(stdout, "%s%.*s\n", run->tap ? "# " : "", (int)length, line);
    line += length + (line[length] == '\n');
  }
  if (result->changes.used > 0)
    (void)fflush(stdout); /* the list must survive if the process is killed later */
}

static void print_notes(const struct scenario_result *result) {
  if (result->notes.used == 0)
    return;
  (void)fflush(stdout);
  terminal_write_safely(stderr, text_get(&result->notes));
}

/* A database or a server has a cluster of its own, whatever WSFCSIM_SCENARIO says. */
static bool is_scenario_of_library(const char *path) {
  const char *named = getenv("WSFCSIM_SCENARIO");
  return named != NULL && getenv("WSFCSIM_DB") == NULL && getenv("WSFCSIM_SERVER") == NULL &&
         file_is_same(file_identify(named), file_identify(path));
}

static int run_file(struct run *run, const char *path) {
  struct scenario_file file;
  char error[ERROR_ROOM];
  uint64_t began_ns = uv_hrtime();
  if (!scenario_file_read(path, &file, error, sizeof error) ||
      (run->rewrite && !rewrite_is_possible(path, &file, error, sizeof error))) {
    scenario_file_free(&file);
    run->unusable++;
    (void)keep(run, path, SCENARIO_UNUSABLE, error, 0, began_ns);
    return run->tap ? EXIT_UNUSABLE : complain("%s", error);
  }
  if (file.is_windows_1252)
    (void)complain("%s: not UTF-8, so it is read as Windows-1252", path);
  run->real.is_scenario_of_library = is_scenario_of_library(path);
  struct scenario_result result = play(run, path, &file);
  print_notes(&result);
  if (run->options.elsewhere == NULL && lab_has_task(&file))
    page_source_note_missing_goal(path);
  int end = finish(run, path, &file, &result);
  run->unusable += end == EXIT_UNUSABLE && result.end != SCENARIO_NOT_RUN;
  if (run->explain && run->paths.count > 1)
    printf("\n");
  if ((run->paths.count == 1 || run->digests) && end != EXIT_UNUSABLE && !run->rewrite &&
      !run->tap && !run->explain && run->options.elsewhere == NULL)
    print_format(stdout,
                 "%s: %zu commands, %zu difference%s, %" PRIu64 ".%06" PRIu64
                 " s, digest %016" PRIx64 "\n",
                 path, result.commands, result.differences, result.differences == 1 ? "" : "s",
                 result.now / 1000000, result.now % 1000000, result.digest);
  if (run_gaps_judge(&run->gaps, path, &file, &run->options, &result) && end == EXIT_AS_EXPECTED)
    end = EXIT_DIFFERENCE;
  if (result.not_restored) /* an error for a CI system, whatever the outputs were */
    text_format(&result.report, "%s: the cluster was not completely restored\n", path);
  enum scenario_end kept = result.not_restored || result.end == SCENARIO_NOT_RUN ? SCENARIO_UNUSABLE
                           : end == EXIT_AS_EXPECTED ? SCENARIO_AS_EXPECTED
                           : end == EXIT_DIFFERENCE  ? SCENARIO_DIFFERS
                                                     : result.end;
  if (!keep(run, path, kept, text_get(&result.report), result.commands, began_ns))
    end = EXIT_UNUSABLE;
  print_changes(run, &result);
  restore_file_store_end(&run->restore_file, !result.not_restored);
  scenario_result_free(&result);
  scenario_file_free(&file);
  return end;
}

static int run_files(struct run *run) {
  int worst = EXIT_AS_EXPECTED;
  for (size_t i = 0; i < run->paths.count; i++) {
    int end = run_file(run, run->paths.items[i]);
    if (end == EXIT_STOPPED)
      return end;
    if (interruption_seen()) /* the report must not be green although scenarios are missing */
      return report_add(&run->report, "run/complete", SCENARIO_STOPPED, "", 0, 0)
                 ? EXIT_STOPPED
                 : complain("out of memory");
    /* A loaded simulator builds a new cluster for the next scenario; a real one stays as it is. */
    if (run->not_restored && run->backend.backend.start == NULL) {
      if (run->tap)
        printf("Bail out! The cluster was not restored.\n");
      (void)complain("run: the cluster was not completely restored%s",
                     i + 1 < run->paths.count ? "; the remaining scenarios were not started" : "");
      return EXIT_PARTIAL;
    }
    if (run->not_restored)
      end = EXIT_PARTIAL;
    if (end > worst)
      worst = end;
  }
  return worst;
}

static void sum_up_elsewhere(const struct run *run) {
  size_t differ = run->files - run->passed - run->known_to_differ - run->not_run - run->unusable;
  print_format(stdout, "%sLibrary: %s\n", run->tap ? "# " : "", win32_backend_library());
  if (run->options.dry_run) {
    print_format(
        stdout,
        "Dry run of %zu scenario%s on %s: %zu would run, %zu of them with changes; %zu would "
        "not run. Nothing was changed.\n",
        run->files, run->files == 1 ? "" : "s", win32_backend_version(), run->passed, run->changed,
        run->not_run);
    return;
  }
  print_format(stdout, "%s%zu scenario%s on %s: %zu passed, %zu differ", run->tap ? "# " : "",
               run->files, run->files == 1 ? "" : "s", win32_backend_version(), run->passed,
               differ);
  if (run->known_to_differ > 0)
    printf(", %zu known to differ", run->known_to_differ);
  print_format(stdout, ", %zu not run%s; %zu commands compared, %zu left out", run->not_run,
               run->unusable > 0 ? ", some unusable" : "", run->commands, run->left_out);
  if (run->options.allow_changes)
    printf("; %zu changed the cluster", run->changed);
  printf(", %.1f s\n", seconds_since(run->began_ns));
}

static void sum_up_simulated(const struct run *run) {
  printf("%s%zu scenarios, %zu commands, %zu difference%s", run->tap ? "# " : "", run->files,
         run->commands, run->differences, run->differences == 1 ? "" : "s");
  if (run->gaps.failed_files > 0)
    printf(", %zu failed for gaps, refusals or faults", run->gaps.failed_files);
  printf("%s, %.1f s\n", run->unusable > 0 ? ", some unusable" : "", seconds_since(run->began_ns));
}

/* Loads ClusAPI where the scenarios are to go there, and reads what is known to differ. */
static int open_backend(struct run *run) {
  char error[ERROR_ROOM];
  if (run->known_file != NULL &&
      !known_differences_read(run->known_file, &run->known, error, sizeof error))
    return complain("run: %s", error);
  if (!backend_option_is_win32(&run->backend))
    return EXIT_AS_EXPECTED;
  for (const char *pairs = NULL; (pairs = string_list_next(&run->map, pairs)) != NULL;) {
    if (!name_map_add(&run->names, pairs, error, sizeof error))
      return complain("run: --map: %s", error);
    run->options.names = &run->names;
  }
  if (run->map.items.failed)
    return complain("out of memory");
  if (run->options.allow_changes && !run->options.dry_run)
    interruption_catch();
  run->options.elsewhere = &run->backend.backend;
  run->options.real_run = &run->real;
  int result = backend_option_open(&run->backend, "run");
  if (result != EXIT_AS_EXPECTED)
    return result;
  run->real.is_simulator = backend_option_is_simulator();
  run->restore_file.prefix = run->tap ? "# " : NULL;
  return run->options.restore && !run->options.dry_run
             ? restore_file_store_begin(&run->restore_file, "run", &run->backend.backend,
                                        &run->real.restore_store)
             : EXIT_AS_EXPECTED;
}

static int run_all(struct run *run) {
  char error[OUTPUT_ERROR_SIZE];
  if (run->known_file != NULL && !used_files_add(run->known_file, FILE_USED_AS_INPUT))
    return complain("out of memory");
  if (run->junit != NULL && !output_check(run->junit, &report_junit_output, NULL, error))
    return complain("run: --junit: %s", error);
  run->began_ns = uv_hrtime();
  if (run->options.elsewhere != NULL)
    run->report.library = win32_backend_library();
  if (run->tap)
    printf("TAP version 13\n1..%zu\n", run->paths.count);
  int end = run_files(run);
  if (run->options.elsewhere != NULL && end != EXIT_STOPPED)
    sum_up_elsewhere(run);
  else if (run->paths.count > 1 && end != EXIT_STOPPED)
    sum_up_simulated(run);
  if (run->junit != NULL && !report_write_junit(&run->report, run->junit, error))
    return complain("run: --junit: %s", error);
  (void)fflush(stdout);
  if (run->not_run == run->paths.count)
    (void)complain("run: no scenario could run on this cluster; if its nodes, networks or VMs "
                   "have other names, use --map NODE1=HV01,...");
  else if (run->not_run > 0)
    (void)complain("run: a scenario that is NOT RUN has not passed; name only those that can run "
                   "on this cluster");
  return end;
}

static bool withdraw_run_report(const struct command_line *line, const char *path, char *error) {
  (void)line;
  return report_withdraw_junit(path, "run/complete", error);
}

static int run_command(const struct command_line *line) {
  struct run run = {.options.wants_proof = true};
  int result = command_line_store(line, &run);
  if (run_gaps_begin(&run.gaps) != EXIT_AS_EXPECTED)
    result = EXIT_UNUSABLE;
  if (run.explain) /* the story has the note */
    run.gaps.policy.prints_note = false;
  run.options.allow_changes = run.options.allow_changes || run.options.allow_destructive != NULL;
  if (result == EXIT_AS_EXPECTED)
    result = option_check_database("run", run.options.database);
  for (size_t i = 0; i < line->operand_count && result == EXIT_AS_EXPECTED; i++)
    result = collect(&run.paths, line->operands[i]);
  if (result == EXIT_AS_EXPECTED)
    result = check_options(&run);
  if (result == EXIT_AS_EXPECTED && run.connect)
    result = connected_run_check(&run.options, run.show || backend_option_is_win32(&run.backend));
  if (result == EXIT_AS_EXPECTED)
    result = open_backend(&run);
  if (result == EXIT_AS_EXPECTED)
    result = run_all(&run);
  for (size_t i = 0; i < run.paths.count; i++)
    free(run.paths.items[i]);
  free(run.paths.items);
  run_gaps_end(&run.gaps);
  string_list_free(&run.map);
  name_map_free(&run.names);
  report_free(&run.report);
  known_differences_free(&run.known);
  return result;
}

const struct subcommand run_subcommand = {
    .name = "run",
    .summary = "Run scenarios and compare their output",
    .usages = {"FILE|FOLDER... [OPTIONS]"},
    .description =
        "Runs scenarios and compares their output with the expected output. A folder stands for "
        "every *.scn file below it. The exit code is 1 if any output differs, a file meets a gap, "
        "a "
        "check proves nothing, or a file with a check has a fault that never happened. It is 2 if "
        "an input "
        "cannot be used. On a real cluster it is also 2 if a scenario could not run, and 3 if "
        "--restore "
        "left a change. 'wsfcsim help language' lists the commands of a scenario.",
    .groups = {{"Options", option_table, 0},
               {NULL, gap_option_table, offsetof(struct run, gaps.options)},
               {"Database and time", simulation_option_table, offsetof(struct run, options)},
               {NULL, database_option_table, 0},
               {"Real cluster", backend_option_table, offsetof(struct run, backend)},
               {NULL, permission_option_table, 0}},
    .examples = {{"run scenarios/start-here/live-migration.scn --explain --db lab.db",
                  "Explains a live migration step by step, and keeps the cluster in lab.db."},
                 {"run scenarios/start-here --junit results.xml",
                  "Runs a folder of scenarios and writes a report for a CI system."}},
    .operands = OPERANDS_FILES,
    .run = run_command,
    .report_option = "--junit",
    .withdraw = withdraw_run_report};
