#include "sim/training/console/session_console.h"

static void write_session_output(void *context, const char *text) {
  struct session_console *console = context;
  text_add(&console->output, text);
}

static void report_session_error(void *context, const struct console_error *error) {
  struct session_console *console = context;
  if (error->is_refusal)
    text_format(&console->output, "%s\n", error->message);
  else
    text_format(&console->errors, "%zu:%zu: %s\n", error->line, error->column, error->message);
}

static void read_line(void *context, const char *line, struct world_line *answer) {
  const struct session_console *console = context;
  session_read(console->session, line, answer);
}

static void note_gap(void *context, const char *kind, const char *name) {
  const struct session_console *console = context;
  session_note_gap(console->session, kind, name);
}

static bool has_room(void *context) {
  const struct session_console *console = context;
  return console->line_limit == 0 ||
         session_transcript(console->session)->count < console->line_limit;
}

bool session_console_open(struct session_console *console, struct session *session) {
  *console = (struct session_console){.session = session};
  console->console = console_open(&(struct console_host){.context = console,
                                                         .write = write_session_output,
                                                         .report = report_session_error,
                                                         .read = read_line,
                                                         .note_gap = note_gap,
                                                         .has_room = has_room});
  return console->console != NULL;
}

void session_console_close(struct session_console *console) {
  console_close(console->console);
  text_free(&console->output);
  text_free(&console->errors);
  *console = (struct session_console){.session = NULL};
}

void session_console_begin(struct session_console *console, const char *text) {
  console_stop(console->console);
  text_clear(&console->output);
  text_clear(&console->errors);
  console_begin(console->console, text);
}

void session_console_run_line(struct session_console *console) {
  const struct console_line *line = console_line(console->console);
  struct world_line answer;
  (void)session_run_typed(console->session, line->text, !line->is_first, &answer);
  console_answer(console->console, &answer);
  world_line_free(&answer);
}

bool session_console_run(struct session_console *console, const char *text) {
  enum console_step step = CONSOLE_BUSY;
  session_console_begin(console, text);
  while ((step = console_step(console->console)) != CONSOLE_DONE && step != CONSOLE_FAILED)
    if (step == CONSOLE_LINE)
      session_console_run_line(console);
  return step == CONSOLE_DONE && console->errors.used == 0;
}
