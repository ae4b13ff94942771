#include "tools/command/shell/typed_text.h"
#include "model/state/status.h"
#include "sim/requests/world.h"
#include "sim/testing/protocol/remote_completion.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/text/characters.h"
#include "sim/training/console/console.h"
#include "sim/training/console/console_completion.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { OWN_WORDS_MAX = 32 };

struct typed_text {
  struct shell *shell;
  struct console *console;
  struct text lines; /* collected so far */
  size_t first_line; /* of the input */
  bool awaits_else;  /* `lines` are a complete `if` statement */
  bool failed;       /* an error of the running text was printed */
  bool interrupted;  /* by Ctrl-C */
  char unshown[200]; /* the text of a failed assertion, until it is printed */
  const char *own_words[OWN_WORDS_MAX];
  uv_loop_t loop;
  uv_signal_t interrupt;
};

/* --- what the console asks --- */

static void write_output(void *context, const char *text) {
  struct typed_text *typed = context;
  if (strstr(text, typed->unshown) != NULL)
    typed->unshown[0] = '\0';
  print_text(stdout, text);
}

static void report(void *context, const struct console_error *error) {
  struct typed_text *typed = context;
  struct shell *shell = typed->shell;
  if (error->is_refusal) {
    print_format(stdout, "%s\n", error->message);
    return;
  }
  size_t line = shell->line;
  shell->line = typed->first_line + (error->line > 0 ? error->line - 1 : 0);
  shell_print(
      shell, "",
      &(struct session_answer){.output = "", .error = error->message, .column = error->column});
  shell->line = line;
  typed->failed = true;
}

static void ask_server(struct shell *shell, const char *line, struct world_line *answer) {
  (void)shell_ask_server(shell, REQUEST_LINE, 0, line);
  *answer = shell->remote.line;
  shell->remote.line = (struct world_line){.ok = false};
}

static void read_cluster(void *context, const char *line, struct world_line *answer) {
  struct shell *shell = ((struct typed_text *)context)->shell;
  if (shell->session != NULL)
    session_read(shell->session, line, answer);
  else
    ask_server(shell, line, answer);
}

static void note_gap(void *context, const char *kind, const char *name) {
  struct shell *shell = ((struct typed_text *)context)->shell;
  if (shell->session != NULL) {
    session_note_gap(shell->session, kind, name);
    return;
  }
  remote_add_gap(kind, name);
  gap_record_add(&shell->served_gaps, kind, name, NULL, 1);
}

static void clear_screen(void *context) {
#ifdef _WIN32
  (void)context; /* its console may print escape sequences as text */
#else
  if (((struct typed_text *)context)->shell->terminal)
    (void)fputs("\033[H\033[2J", stdout);
#endif
}

static bool has_room(void *context) {
  const struct shell *shell = ((struct typed_text *)context)->shell;
  return shell->lab == NULL || session_transcript(shell->session)->count - shell->lab_setup_count <
                                   SUBMISSION_COMMANDS_MAX;
}

static bool is_in_lab(void *context) {
  const struct shell *shell = ((struct typed_text *)context)->shell;
  struct remote_standing standing;
  return shell->session != NULL ? shell->lab != NULL : remote_lab_standing(&standing);
}

/* --- opening --- */

struct typed_text *typed_text_open(struct shell *shell) {
  struct typed_text *typed = calloc(1, sizeof *typed);
  if (typed == NULL || uv_loop_init(&typed->loop) != 0) {
    free(typed);
    return NULL;
  }
  (void)uv_signal_init(&typed->loop, &typed->interrupt);
  typed->interrupt.data = typed;
  typed->shell = shell;
  size_t count = 0;
  for (const char *const *word = shell_words(); *word != NULL; word++)
    if (strcmp(*word, "help") != 0) /* shell_is_own_line() has decided about that */
      typed->own_words[count++] = *word;
  typed->console = console_open(&(struct console_host){.context = typed,
                                                       .write = write_output,
                                                       .report = report,
                                                       .read = read_cluster,
                                                       .note_gap = note_gap,
                                                       .has_room = has_room,
                                                       .is_in_lab = is_in_lab,
                                                       .clear = clear_screen,
                                                       .own_words = typed->own_words});
  if (typed->console != NULL)
    return typed;
  typed_text_close(typed);
  return NULL;
}

void typed_text_close(struct typed_text *typed) {
  if (typed == NULL)
    return;
  uv_close((uv_handle_t *)&typed->interrupt, NULL);
  (void)uv_run(&typed->loop, UV_RUN_DEFAULT);
  (void)uv_loop_close(&typed->loop);
  console_close(typed->console);
  text_free(&typed->lines);
  free(typed);
}

/* --- running --- */

static void on_interrupt(uv_signal_t *handle, int number) {
  (void)number;
  ((struct typed_text *)handle->data)->interrupted = true;
}

/* Ctrl-C is noticed only between two commands.  The second one therefore ends the process, as it
 * does during a text of one command. */
static bool must_stop(struct typed_text *typed) {
  const struct session *session = typed->shell->session;
  if (!typed->interrupted && uv_is_active((uv_handle_t *)&typed->interrupt) == 0)
    (void)uv_signal_start_oneshot(&typed->interrupt, on_interrupt, SIGINT);
  (void)uv_run(&typed->loop, UV_RUN_NOWAIT);
  return typed->interrupted || ferror(stdout) != 0 ||
         (session != NULL && session_terminated(session));
}

static void run_line(struct typed_text *typed, const struct console_line *line) {
  struct shell *shell = typed->shell;
  struct world_line answer = {.ok = true};
  if (line->is_own) {
    typed->failed = !shell_line(shell, line->text) || typed->failed;
  } else if (shell->session == NULL) {
    ask_server(shell, line->text, &answer);
  } else if (shell_run_line(shell, line->text, !line->is_first, NULL, &answer).hurried) {
    typed->interrupted = true;
    if (shell->terminal)
      puts("\nthe rest of the wait was skipped");
  }
  if (answer.failed && shell_count_failure(shell, line->text)) {
    const char *output = text_get(&answer.output);
    (void)snprintf(typed->unshown, sizeof typed->unshown, "%.*s", (int)strcspn(output, "\n"),
                   output);
  }
  /* The status of `control` or `move` is its answer.  The console knows of a cmdlet's refusal. */
  struct words words;
  if (answer.error_status != WIN32_SUCCESS && !answer.refused &&
      !words_begin(line->text, "control", &words) && !words_begin(line->text, "move", &words))
    shell_count_refusal(shell, typed->first_line);
  console_answer(typed->console, &answer);
  world_line_free(&answer);
}

static bool run(struct typed_text *typed) {
  struct shell *shell = typed->shell;
  typed->interrupted = typed->failed = false;
  if (typed->lines.failed) {
    typed_text_abandon(typed);
    return shell_say(shell, false, "", "out of memory");
  }
  console_begin(typed->console, text_get(&typed->lines));
  typed_text_abandon(typed);
  for (size_t steps = 0; !shell->over; steps++) {
    enum console_step step = console_step(typed->console);
    if (step == CONSOLE_DONE || step == CONSOLE_FAILED)
      break;
    bool may_be_only_command = steps == 0 && step == CONSOLE_LINE;
    if (!may_be_only_command && must_stop(typed)) {
      console_stop(typed->console);
      typed->failed =
          !shell_say(shell, false, "", "%sstopped; the commands that have run stay in effect",
                     shell->terminal ? "\n" : "");
      break;
    }
    (void)fflush(stdout);
    if (step == CONSOLE_LINE)
      run_line(typed, console_line(typed->console));
  }
  (void)uv_signal_stop(&typed->interrupt);
  (void)fflush(stdout);
  /* The line may have assigned or dropped the text that explains the exit code. */
  if (typed->unshown[0] != '\0' && !shell->terminal)
    (void)complain("line %zu: %s", typed->first_line, typed->unshown);
  typed->unshown[0] = '\0';
  if (console_was_refused(typed->console))
    shell_count_refusal(shell, typed->first_line);
  shell_keep_journal(shell);
  return !typed->failed;
}

/* --- collecting lines --- */

static bool begins_with_keyword(const char *text, const char *keyword) {
  const char *rest = utf8_after_prefix(text + strspn(text, " \t"), keyword, false);
  return rest != NULL && strchr(" \t\n({", *rest) != NULL;
}

bool typed_text_is_open(const struct typed_text *typed) {
  return typed->lines.used > 0 || typed->lines.failed;
}

void typed_text_abandon(struct typed_text *typed) {
  text_free(&typed->lines);
  typed->lines = (struct text){0};
  typed->awaits_else = false;
}

bool typed_text_finish(struct typed_text *typed) {
  return !typed_text_is_open(typed) || run(typed);
}

bool typed_text_add(struct typed_text *typed, const char *line, bool more_follows) {
  struct shell *shell = typed->shell;
  if (typed->awaits_else && !begins_with_keyword(line, "else") &&
      !begins_with_keyword(line, "elseif") && !run(typed) && !shell->terminal)
    return false;
  if (typed_text_is_open(typed))
    text_add(&typed->lines, "\n");
  else if (shell->json || shell_is_own_line(line) || line[strspn(line, " \t")] == '#')
    return shell_line(shell, line);
  else
    typed->first_line = shell->line;
  text_add(&typed->lines, line);
  const char *text = text_get(&typed->lines);
  bool is_incomplete = console_is_incomplete(typed->console, text);
  typed->awaits_else = !is_incomplete && more_follows && begins_with_keyword(text, "if");
  return is_incomplete || typed->awaits_else || typed_text_finish(typed);
}

/* --- completion --- */

static void find_names(void *context, const char *line, struct completion *completion) {
  const struct shell *shell = context;
  const struct world *world = shell_world(shell);
  if (shell->session == NULL)
    remote_complete(line, shell_words(), completion);
  else
    completion_find(line, world == NULL ? NULL : world_cluster(world), shell_words(), completion);
}

void typed_text_complete(struct typed_text *typed, const char *line,
                         struct completion *completion) {
  struct text text = {0};
  if (typed->shell->json) {
    find_names(typed->shell, line, completion);
    return;
  }
  if (typed_text_is_open(typed))
    text_format(&text, "%s\n", text_get(&typed->lines));
  size_t earlier = text.used;
  text_add(&text, line);
  console_complete(typed->console, text_get(&text), find_names, typed->shell, completion);
  if (text.failed || completion->from < earlier)
    completion->from = completion->count = 0;
  else
    completion->from -= earlier;
  text_free(&text);
}
