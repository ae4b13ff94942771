/* wsfcsim shell: a session at a terminal, or from a pipe. */
#include "sim/requests/world.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/session_file.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/testing/story/live_story.h"
#include "sim/testing/story/narrator.h"
#include "sim/text/file_text.h"
#include "tools/command/common/gap_options.h"
#include "tools/command/common/options.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/shell/line_editor.h"
#include "tools/command/shell/session_journal.h"
#include "tools/command/shell/shell.h"
#include "tools/command/shell/typed_text.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { ERROR_ROOM = 512, PROMPT_ROOM = NAME_BYTES_MAX + 64 };

struct shell_options {
  struct scenario_options scenario;
  const char *file;
  struct lab *lab; /* to begin with; it excludes `file` */
  const char *trainee;
  bool json, explain;
  struct gap_options gaps;
};

/* --- options --- */

static const struct command_option option_table[] = {
    {"--json", OPTION_FLAG(struct shell_options, json),
     .help = "Answers each line with one JSON object, for use by programs. The lines are then "
             "those of a scenario, not PowerShell."},
    {"--explain", OPTION_FLAG(struct shell_options, explain),
     .help = "Tells on standard error what the cluster does after each command, and why. The "
             "scenario FILE is left out."},
    {0}};

static int take_options(const struct command_line *line, struct shell_options *options) {
  int result = command_line_store(line, options);
  if (gap_options_export(&options->gaps) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (line->operand_count > 1)
    return complain("shell: '%s': expected at most one scenario", line->operands[1]);
  options->file = line->operands[0];
  if (options->scenario.durable && options->scenario.database == NULL)
    return complain("shell: --durable requires --db FILE");
  if (remote_is_named() &&
      (options->scenario.database != NULL || options->scenario.speed_percent != 0))
    return complain("shell: WSFCSIM_SERVER is set, so the database and the clock are the server's; "
                    "--db and --pace cannot be used");
  return option_check_database("shell", options->scenario.database);
}

/* --- what the line editor asks --- */

static struct completion candidates;

static const struct cluster *cluster_of(const struct shell *shell) {
  const struct world *world = shell_world(shell);
  return world == NULL ? NULL : world_cluster(world);
}

static const struct completion *complete(void *context, const char *line) {
  const struct shell *shell = context;
  if (!shell_complete_lab(line, &candidates))
    typed_text_complete(shell->typed, line, &candidates);
  return &candidates;
}

static void abandon(void *context) {
  const struct shell *shell = context;
  typed_text_abandon(shell->typed);
}

/* "LAB 12.3 s> ": the cluster, and what time it is there. */
static const char *prompt(void *context) {
  static char text[PROMPT_ROOM];
  const struct shell *shell = context;
  const struct cluster *cluster = cluster_of(shell);
  if (typed_text_is_open(shell->typed))
    return ">> ";
  bool named = cluster != NULL && cluster->created;
  uint64_t now = shell_time(shell);
  snprintf(text, sizeof text, "%s%s%llu.%llu s> ",
           named ? cluster_name(cluster, OBJECT_CLUSTER, 0) : "", named ? " " : "",
           (unsigned long long)(now / 1000000), (unsigned long long)(now % 1000000 / 100000));
  return text;
}

static bool idle(void *context) {
  struct shell *shell = context;
  if (shell->session == NULL)
    return true;
  session_keep_up(shell->session);
  shell_tell_story(shell, true);
  return !session_terminated(shell->session);
}

/* --- the two ways lines come --- */

static int run_terminal(struct shell *shell) {
  char history[JOURNAL_PATH_ROOM];
  bool kept = session_journal_history(history);
  struct line_editor *editor = line_editor_open(&(struct line_editor_options){
      .history = kept ? history : NULL,
      .context = shell,
      .prompt = prompt,
      .complete = complete,
      .abandon = abandon,
      .idle = idle,
  });
  enum line_end end = LINE_END;
  const char *line = NULL;
  if (editor == NULL)
    return complain("shell: the terminal cannot be used");
  while (!shell->over && (end = line_editor_read(editor, &line)) == LINE_READ) {
    shell->line++;
    (void)idle(shell);
    (void)typed_text_add(shell->typed, line, line_editor_has_input(editor));
  }
  line_editor_close(editor);
  if (end == LINE_END && !shell->over)
    putchar('\n');
  return end == LINE_LOST ? EXIT_UNUSABLE : EXIT_AS_EXPECTED;
}

/* Returns false at the end.  It stops reading a line that is longer than a scenario may be. */
static bool read_line(struct text *line) {
  int c = getchar();
  text_clear(line);
  if (c == EOF)
    return false;
  for (; c != EOF && c != '\n' && line->used <= SCENARIO_BYTES_MAX; c = getchar()) {
    char byte = (char)c;
    text_add_n(line, &byte, 1);
  }
  return !line->failed;
}

/* A script ends at its first mistake. */
static int run_pipe(struct shell *shell) {
  struct text line = {0};
  bool ok = true, is_marked = false; /* the mark in the first line holds for all others */
  while (ok && !shell->over && read_line(&line)) {
    bool is_too_long = line.used > SCENARIO_BYTES_MAX;
    shell->line++;
    if (line.used > 0 && line.bytes[line.used - 1] == '\r')
      line.bytes[--line.used] = '\0';
    struct file_text text;
    const char *problem = file_text_decode(text_get(&line), line.used, &text);
    is_marked = is_marked || file_text_has_utf8_mark(text_get(&line), line.used);
    if (strlen(text_get(&line)) != line.used)
      problem = "a NUL byte, as in UTF-16: a script on standard input is UTF-8 or Windows-1252";
    else if (is_too_long)
      problem = "expected a line of at most 16 MiB";
    else if (is_marked && text.is_windows_1252)
      problem = FILE_TEXT_DAMAGED;
    ok = problem != NULL ? shell_say(shell, false, "", "%s", problem)
                         : typed_text_add(shell->typed, text.bytes, true);
    free(text.bytes);
  }
  bool failed = line.failed || ferror(stdin);
  ok = ok && (failed || typed_text_finish(shell->typed));
  text_free(&line);
  if (failed)
    return complain("shell: the input could not be read");
  return !ok                                        ? EXIT_UNUSABLE
         : shell->differences + shell->failures > 0 ? EXIT_DIFFERENCE
                                                    : EXIT_AS_EXPECTED;
}

static void greet(const struct shell_options *options) {
  print_format(stdout, "wsfcsim %s. help lists the commands, Tab completes, exit or Ctrl-D ends.\n",
               WSFCSIM_VERSION);
  if (remote_is_named())
    puts("This shell is attached to a server; other programs may change the cluster.");
  if (options->scenario.resume)
    print_format(stdout, "%s contains a cluster; the session continues it.\n",
                 options->scenario.database);
  else if (!remote_is_named() && options->file == NULL && options->lab == NULL)
    puts("There is no cluster yet. Type 'lab 1' for the first lab, or 'run FILE' for a scenario.\n"
         "To build your own, use host, network, vm and New-Cluster; 'help host' shows how.");
}

static int run_session(struct shell *shell, const struct shell_options *options) {
  struct session_journal *journal = NULL;
  if (shell->terminal) {
    (void)signal(SIGHUP, SIG_IGN); /* a terminal that goes away is an end of input */
    greet(options);
  }
  if (shell->terminal && shell->session != NULL) {
    session_journal_tell();
    journal = session_journal_open(&shell->journal);
  }
  shell->is_in_set_up = true;
  bool ok = options->file == NULL || shell_run_file(shell, options->file);
  shell->is_in_set_up = false;
  if (options->lab != NULL)
    ok = shell_begin_lab(shell, options->lab);
  shell_tell_story(shell, true);
  int end = EXIT_UNUSABLE;
  if (ok || (shell->terminal && options->lab == NULL))
    end = shell->terminal ? run_terminal(shell) : run_pipe(shell);
  bool lost = shell->terminal && (ok || options->lab == NULL) && end != EXIT_AS_EXPECTED;
  const char *why = shell->session != NULL && session_terminated(shell->session)
                        ? "stopped"
                        : "the terminal was closed";
  if (lost && options->scenario.database != NULL)
    (void)complain("%s; the session is saved in %s", why, options->scenario.database);
  else if (lost && session_journal_used(journal))
    (void)complain("%s; the session is saved in %s", why, shell->journal);
  else if (lost)
    (void)complain("%s", why);
  session_journal_close(journal, lost);
  return end;
}

/* The story is paused until the set-up is over. */
static int prepare_story(struct shell *shell, struct scenario_options *options) {
  if (remote_is_named()) {
    (void)complain(LIVE_STORY_ON_SERVER);
    return EXIT_AS_EXPECTED;
  }
  shell->narrator = narrator_new(&(struct narrator_options){.is_live = true});
  if (shell->narrator == NULL)
    return complain("shell: out of memory");
  narrator_pause(shell->narrator, true);
  options->on_world = narrator_watch;
  options->context = shell->narrator;
  return EXIT_AS_EXPECTED;
}

/* Piped lines are judged as a file of 'wsfcsim run' is. A server with a command judges itself. */
static int conclude_gaps(struct shell *shell, const struct shell_options *options, int result) {
  struct gap_options gaps = options->gaps;
  gaps.is_client = shell->session == NULL;
  gaps.only_lists = shell->terminal || shell->json || shell->started_lab != NULL;
  gaps.excuses_set_up = true;
  shell_follow_gaps(shell, false);
  if (shell->has_assertion && !gaps.only_lists && shell_world(shell) != NULL &&
      options->scenario.database == NULL && result != EXIT_UNUSABLE)
    fault_check_record_all(shell_world(shell), 0, &shell->judged_gaps);
  (void)fflush(stdout);
  return gap_options_conclude(&gaps, &shell->judged_gaps, result);
}

static int run_shell(struct shell_options options) {
  char error[ERROR_ROOM];
  int result = EXIT_AS_EXPECTED;
  options.scenario.resume =
      options.scenario.database != NULL && world_is_saved_in(options.scenario.database);
  struct shell shell = {.json = options.json,
                        .in_course = options.lab != NULL,
                        .trainee = options.trainee,
                        .terminal = !options.json && uv_guess_handle(0) == UV_TTY &&
                                    uv_guess_handle(1) == UV_TTY};
  options.scenario.wants_proof = !shell.terminal;
  if (options.explain && prepare_story(&shell, &options.scenario) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  if (!remote_is_named() &&
      (shell.session = session_open(&options.scenario, error, sizeof error)) == NULL) {
    (void)narrator_close(shell.narrator);
    return complain("%s", error);
  }
  shell.typed = typed_text_open(&shell);
  if (shell.typed == NULL)
    result = complain("shell: out of memory");
  else if (shell.session == NULL && !shell_execute(&shell, "", false).ok)
    result = complain("shell: %s", shell.remote.line.error);
  else
    result = conclude_gaps(&shell, &options, run_session(&shell, &options));
  gap_record_clear(&shell.served_gaps);
  gap_record_clear(&shell.judged_gaps);
  typed_text_close(shell.typed);
  shell_leave_lab(&shell);
  remote_answer_free(&shell.remote);
  session_close(shell.session);
  if (shell.narrator != NULL)
    narrator_finish(shell.narrator);
  (void)narrator_close(shell.narrator);
  return result;
}

int shell_open_lab(struct lab *lab, const char *trainee) {
  return run_shell((struct shell_options){.lab = lab, .trainee = trainee});
}

static int shell_command(const struct command_line *line) {
  struct shell_options options = {.scenario.hurry = true};
  int result = take_options(line, &options);
  return result == EXIT_AS_EXPECTED ? run_shell(options) : result;
}

const struct subcommand shell_subcommand = {
    .name = "shell",
    .summary = "Type cmdlets at a simulated cluster, or solve a lab",
    .usages = {"[FILE] [OPTIONS]"},
    .description =
        "Runs the scenario FILE, then reads everyday PowerShell and the simulator's commands from "
        "the terminal or a pipe. The shell has "
        "completion, undo, snapshots and labs, and can save the session as a scenario. Input from "
        "a pipe stops at its first error, with exit code 2. If a request is refused, or a check or "
        "await "
        "fails, the rest runs and the exit code is 1. An existing database is continued. If "
        "WSFCSIM_SERVER is "
        "set, the shell uses the cluster of 'wsfcsim serve'.",
    .groups = {{"Options", option_table, 0},
               {NULL, gap_option_table, offsetof(struct shell_options, gaps)},
               {NULL, simulation_option_table, offsetof(struct shell_options, scenario)}},
    .examples = {{"shell scenarios/start-here/live-migration.scn",
                  "Continues where the scenario ends."},
                 {"shell --db lab.db --pace real",
                  "Opens a stored cluster, with time passing like the wall clock."}},
    .operands = OPERANDS_FILES,
    .run = shell_command};
