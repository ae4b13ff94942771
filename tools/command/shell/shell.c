/* The lines a shell takes, and how it answers. */
#include "tools/command/shell/shell.h"
#include "sim/requests/world.h"
#include "sim/scenario/assertion_note.h"
#include "sim/scenario/command_help.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/session_file.h"
#include "sim/scenario/unrecorded_output.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/text/json_writer.h"
#include "sim/text/used_files.h"
#include "sim/training/console/console_help.h"
#include "tools/command/common/saved_scenario.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/shell/saved_session.h"
#include "tools/command/subcommands.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static const struct {
  const char *word;
  shell_handler *handler;
} table[] = {
#define SHELL_WORD(word, handler, usage, help) {word, handler},
#include "tools/command/shell/shell_words.def"
#undef SHELL_WORD
};

enum { TABLE_COUNT = sizeof table / sizeof table[0], SENTENCE_ROOM = 1024 };

const char *const *shell_words(void) {
  static const char *const words[] = {
#define SHELL_WORD(word, handler, usage, help) word,
#include "tools/command/shell/shell_words.def"
#undef SHELL_WORD
      NULL};
  return words;
}

/* --- the session or the server --- */

struct session_answer shell_execute(struct shell *shell, const char *line, bool with_previous) {
  return shell->session != NULL ? shell_run_line(shell, line, with_previous, NULL, NULL)
                                : shell_ask_server(shell, REQUEST_LINE, 0, line);
}

const struct world *shell_world(const struct shell *shell) {
  return shell->session != NULL ? session_world(shell->session) : NULL;
}

uint64_t shell_time(const struct shell *shell) {
  return shell_world(shell) != NULL ? world_now(shell_world(shell)) : shell->remote.time;
}

static bool is_for_server(const struct shell *shell, shell_handler *handler) {
  return shell->session == NULL && (handler == shell_snapshot || handler == shell_restore ||
                                    handler == shell_undo || handler == shell_reset);
}

struct session_answer shell_ask_server(struct shell *shell, enum remote_request kind,
                                       uint32_t flags, const char *text) {
  const struct world_line *answer = &shell->remote.line;
  remote_answer_free(&shell->remote);
  remote_request(kind, flags | (shell->terminal ? REQUEST_NO_TEST : 0U), text, &shell->remote);
  assertion_note_print(text, &answer->typed.note);
  gap_command_follow(text, &answer->typed.gaps, &shell->served_gaps);
  return (struct session_answer){.ok = answer->ok,
                                 .output = text_get(&answer->output),
                                 .error = answer->ok ? NULL : answer->error,
                                 .column = answer->column,
                                 .refused = answer->refused,
                                 .failed = answer->failed,
                                 .note = text_get(&answer->typed.note)};
}

/* --- answers --- */

static void print_json(const struct shell *shell, const char *command,
                       const struct session_answer *answer) {
  struct text line = {0};
  json_begin_object(&line, NULL);
  json_put_number(&line, "line", shell->line);
  json_put_string(&line, "command", command);
  json_put_bool(&line, "ok", answer->ok);
  json_put_number(&line, "time_us", shell_time(shell));
  json_put_string(&line, "output", answer->output);
  if (answer->failed)
    json_put_bool(&line, "failed", true);
  if (answer->note != NULL && answer->note[0] != '\0')
    json_put_string(&line, "note", answer->note);
  if (shell->expected != NULL)
    json_put_string(&line, "expected", shell->expected);
  if (!answer->ok) {
    json_put_string(&line, "error", answer->error);
    json_put_number(&line, "column", answer->column);
  }
  json_end_object(&line);
  text_add(&line, "\n");
  fputs(line.failed ? "{\"ok\":false,\"error\":\"out of memory\"}\n" : text_get(&line), stdout);
  text_free(&line);
}

void shell_print(struct shell *shell, const char *command, const struct session_answer *answer) {
  if (shell->json) {
    print_json(shell, command, answer);
  } else if (answer->ok) {
    print_text(stdout, answer->output);
  } else if (shell->terminal) {
    print_format(stdout, "%s\n", answer->error);
  } else {
    (void)fflush(stdout);
    fputs("wsfcsim", stderr);
    if (shell->line > 0)
      fprintf(stderr, ": line %zu", shell->line);
    if (shell->line > 0 && answer->column > 0)
      fprintf(stderr, ", column %zu", answer->column);
    print_format(stderr, ": %s\n", answer->error);
  }
  (void)fflush(stdout);
}

bool shell_say(struct shell *shell, bool ok, const char *command, const char *format, ...) {
  char sentence[SENTENCE_ROOM];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(sentence, sizeof sentence - 1, format, arguments);
  va_end(arguments);
  struct session_answer answer = {.ok = ok, .output = "", .error = sentence};
  if (ok) {
    memcpy(sentence + strlen(sentence), "\n", sizeof "\n");
    answer.output = sentence;
  }
  shell_print(shell, command, &answer);
  return ok;
}

/* --- the journal: what a session that is cut off leaves behind --- */

void shell_keep_journal(struct shell *shell) {
  struct text text = {0};
  char error[OUTPUT_ERROR_SIZE];
  if (shell->journal != NULL && session_save(shell->session, &text).ok)
    (void)output_write(shell->journal, &scenario_output, &text, error);
  text_free(&text);
}

/* --- the shell's own words --- */

/* The one word behind the command; NULL with a sentence where it is another number of words. */
static const char *one_word(struct shell *shell, const struct words *words, const char *expected) {
  if (words->count == 2)
    return words->word[1].text;
  (void)shell_say(shell, false, words->word[0].text, "%s: expected %s", words->word[0].text,
                  expected);
  return NULL;
}

static bool answered(struct shell *shell, const char *command, struct session_answer answer,
                     const char *sentence) {
  if (!answer.ok || shell->json)
    shell_print(shell, command, &answer);
  else if (shell->terminal)
    print_format(stdout, "%s\n", sentence);
  if (answer.ok)
    shell_keep_journal(shell);
  return answer.ok;
}

bool shell_snapshot(struct shell *shell, const struct words *words) {
  const char *name = one_word(shell, words, "the snapshot's name");
  return name != NULL && answered(shell, "snapshot", session_snapshot(shell->session, name),
                                  "saved until the session ends");
}

bool shell_restore(struct shell *shell, const struct words *words) {
  const char *name = one_word(shell, words, "a snapshot's name");
  return name != NULL && answered(shell, "restore", session_restore(shell->session, name),
                                  "restored; 'undo' reverses it");
}

bool shell_undo(struct shell *shell, const struct words *words) {
  if (words->count != 1)
    return shell_say(shell, false, "undo", "undo: unexpected argument");
  return answered(shell, "undo", session_undo(shell->session), "undone");
}

bool shell_save(struct shell *shell, const struct words *words) {
  const char *path = one_word(shell, words, "a file");
  struct text text = {0}, backup = {0};
  if (path == NULL)
    return false;
  struct session_answer answer = shell->session != NULL
                                     ? session_save(shell->session, &text)
                                     : shell_ask_server(shell, REQUEST_SAVE, 0, "");
  if (shell->session == NULL)
    text_add(&text, answer.output);
  char error[OUTPUT_ERROR_SIZE];
  bool ok = answer.ok && saved_session_write(path, &text, &backup, error);
  if (!answer.ok)
    shell_print(shell, "save", &answer);
  else if (!ok)
    (void)shell_say(shell, false, "save", "%s", error);
  else if (shell->terminal || shell->json || backup.used > 0)
    (void)shell_say(shell, true, "save", "session saved as %s%s%s; run it with: wsfcsim run %s",
                    path, backup.used > 0 ? "; the old file is now " : "", text_get(&backup),
                    AS_SHELL(path));
  text_free(&backup);
  text_free(&text);
  return ok;
}

bool shell_run(struct shell *shell, const struct words *words) {
  const char *path = one_word(shell, words, "a scenario");
  return path != NULL && shell_run_file(shell, path);
}

bool shell_reset(struct shell *shell, const struct words *words) {
  (void)words;
  return shell_say(shell, false, "reset",
                   "reset: this shell is not attached to a server; use snapshot and restore");
}

bool shell_exit(struct shell *shell, const struct words *words) {
  if (words->count != 1)
    return shell_say(shell, false, "exit", "exit: unexpected argument");
  return shell->over = true;
}

bool shell_help(struct shell *shell, const struct words *words) {
  static const struct own_command commands[] = {
#define SHELL_WORD(word, handler, usage, help) {word, usage, help},
#include "tools/command/shell/shell_words.def"
#undef SHELL_WORD
  };
  const struct own_commands own = {"Shell", commands, TABLE_COUNT, false};
  struct text text = {0};
  bool found = command_help_answer(&own, words, &text);
  if (words->count == 1 && !shell->json)
    text_add(&text, CONSOLE_HELP_REMARK);
  if (found)
    shell_print(shell, "help", &(struct session_answer){.ok = true, .output = text_get(&text)});
  else
    (void)shell_say(shell, false, "help", COMMAND_HELP_UNKNOWN);
  text_free(&text);
  return found;
}

/* --- lines --- */

/* In a lab, the grade is the result, and a trainee's checks are only a way to look. */
static bool counts_failures(const struct shell *shell) {
  struct remote_standing standing;
  return !shell->json && shell->lab == NULL &&
         (shell->session != NULL || !remote_lab_standing(&standing));
}

void shell_count_refusal(struct shell *shell, size_t line) {
  if (shell->terminal || !counts_failures(shell))
    return;
  shell->failures++;
  (void)complain("line %zu: the run fails, because a request was refused or has failed. If you "
                 "expect that, give "
                 "the cmdlet -ErrorAction Ignore, or put it into try and catch.",
                 line);
}

void shell_follow_gaps(struct shell *shell, bool are_excused) {
  gap_record_follow(&shell->judged_gaps,
                    shell->session != NULL ? &session_scenario(shell->session)->gaps
                                           : &shell->served_gaps,
                    NULL, are_excused);
}

bool shell_count_failure(struct shell *shell, const char *line) {
  bool counts = counts_failures(shell);
  shell->failures += counts;
  /* The text of a failed `await` does not name its object, and a pipe does not show the line. */
  if (counts && !shell->terminal && scenario_line_effect(line) == LINE_AWAITS)
    (void)complain("line %zu: this wait has failed: %s", shell->line, line);
  return counts;
}

static bool run_command(struct shell *shell, const char *line, bool with_previous) {
  struct session_answer answer = shell_execute(shell, line, with_previous);
  if (answer.failed)
    (void)shell_count_failure(shell, line);
  if (answer.hurried && shell->terminal)
    puts("\nthe rest of the wait was skipped");
  bool silent = answer.ok && line[strspn(line, " \t")] == '\0';
  if (!silent)
    shell_print(shell, line, &answer);
  return answer.ok;
}

static shell_handler *handler_of(const char *line, struct words *words) {
  size_t column = 0;
  bool split = words_split(line, words, &column) == NULL && words->count > 0;
  for (size_t i = 0; split && i < TABLE_COUNT; i++)
    if (strcmp(words->word[0].text, table[i].word) == 0 &&
        (words->count == 1 || scenario_word_find(table[i].word) == NULL)) /* hint "..." is a line */
      return table[i].handler;
  return NULL;
}

bool shell_is_own_line(const char *line) {
  struct words words;
  shell_handler *handler = handler_of(line, &words);
  return handler == shell_help ? !console_help_takes(&words, shell_words()) : handler != NULL;
}

bool shell_line(struct shell *shell, const char *line) {
  struct words words;
  shell_handler *handler = handler_of(line, &words);
  if (handler != NULL && !is_for_server(shell, handler)) {
    shell_tell_story(shell, handler == shell_run);
    bool is_done = handler(shell, &words);
    shell_tell_story(shell, true);
    return is_done;
  }
  bool ok = run_command(shell, line, false);
  if (ok)
    shell_keep_journal(shell);
  return ok;
}

/* --- a file --- */

/* The error of a line has no status; that of a lost connection has one. */
static bool server_line_is_excused(const struct shell *shell, const struct scenario_file *file,
                                   const char *line) {
  return shell->session == NULL && shell->remote.status == WIN32_SUCCESS &&
         saved_lines_have(file, line);
}

static struct session_answer run_line_of_file(struct shell *shell, const struct scenario_file *file,
                                              const struct scenario_command *command,
                                              bool with_previous) {
  bool describes = shell->is_in_set_up || command->describes;
  uint32_t flags = REQUEST_HOSTS_FOLLOW | (describes ? REQUEST_DESCRIBES : 0U) |
                   (file->has_task ? REQUEST_NO_TEST : 0U);
  shell_follow_gaps(shell, false);
  struct session_answer answer =
      shell->session != NULL ? shell_run_line(shell, command->text, with_previous, file, NULL)
                             : shell_ask_server(shell, REQUEST_LINE, flags, command->text);
  shell_follow_gaps(shell, describes || file->has_task);
  return answer;
}

/* As in `wsfcsim run`, an included file need not state its output, except that of a refusal. */
static bool was_refused(const struct shell *shell, const struct scenario_file *file,
                        const struct session_answer *answer) {
  uint32_t status = shell->session != NULL ? session_scenario(shell->session)->error_status
                                           : shell->remote.line.error_status;
  return (answer->refused || status != WIN32_SUCCESS) && !shell->json && !file->has_task;
}

static bool run_commands(struct shell *shell, const struct scenario_file *file, const char *path,
                         size_t *differences) {
  bool has_run = false, has_refusal = false;
  size_t unrecorded = 0;
  tell_other_release(path, file);
  for (size_t i = 0; i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    const char *source = command->path != NULL ? command->path : path;
    if (shell->terminal)
      print_format(stdout, "> %s\n", command->text);
    struct session_answer answer = run_line_of_file(shell, file, command, has_run);
    if (!answer.ok && !server_line_is_excused(shell, file, command->text)) {
      char error[SENTENCE_ROOM];
      snprintf(error, sizeof error, "%s", answer.error);
      size_t failed_at = answer.column;
      if (has_run && shell->session != NULL)
        (void)session_undo(shell->session);
      return shell_say(shell, false, command->text, "%s:%zu:%zu: %s; %s", source, command->line,
                       failed_at, error,
                       shell->session != NULL ? "all commands of the file were rolled back"
                                              : "the commands before it stay in effect");
    }
    bool is_invalid = !answer.ok || answer.excused;
    bool differs =
        is_invalid || (strcmp(answer.output, command->expected) != 0 &&
                       (scenario_output_is_compared(command) || was_refused(shell, file, &answer)));
    has_run = has_run || !is_invalid;
    *differences += differs;
    unrecorded +=
        differs && !is_invalid && command->expected[0] == '\0' && !answer.failed && !answer.refused;
    has_refusal = has_refusal || (differs && answer.refused && command->expected[0] == '\0');
    shell->expected = differs ? command->expected : NULL;
    shell_print(shell, command->text, &answer);
    shell->expected = NULL;
    if (differs && !shell->json)
      print_format(stdout, "%s:%zu: the output differs\n", source, command->line);
  }
  if (unrecorded > 0 && unrecorded == *differences && !shell->json)
    print_format(stdout, "%s: %s\n", path, UNRECORDED_OUTPUT_ADVICE);
  if (has_refusal && !shell->json)
    print_format(stdout, "%s: %s\n", path, UNEXPECTED_REFUSAL_ADVICE);
  return true;
}

bool shell_run_file(struct shell *shell, const char *path) {
  struct scenario_file file;
  char error[SENTENCE_ROOM];
  size_t differences = 0;
  bool ok = scenario_file_read(path, &file, error, sizeof error);
  if (!ok)
    (void)shell_say(shell, false, "run", "%s", error);
  else
    ok = run_commands(shell, &file, path, &differences);
  shell->differences += differences;
  if (ok) {
    bool is_guessed = scenario_file_with_guessed_encoding(path, &file) != NULL;
    /* If that fails, the file stays protected as an input. */
    (void)used_files_add(path,
                         is_guessed ? FILE_USED_AS_GUESSED_SCENARIO : FILE_USED_AS_MAIN_SCENARIO);
    shell_keep_journal(shell);
    if (shell->terminal)
      print_format(stdout, "%s: %zu commands, %zu difference%s\n", path, file.count, differences,
                   differences == 1 ? "" : "s");
  }
  scenario_file_free(&file);
  return ok;
}
