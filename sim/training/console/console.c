/* Cuts typed text into pieces, and drives the language and the calls of cmdlets for each. */
#include "sim/scenario/commands/scenario_command.h"
#include "sim/training/console/command_lookup.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/object_members.h"
#include "sim/training/console/typed_line.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* One call of console_step() takes a few milliseconds.  A step of the language can read a property
 * from the cluster, which costs as much as a hundred other steps. */
enum { STEPS_PER_RUN = 2000, ROUNDS_PER_STEP = 32 };

/* Time may pass while the console is busy.  Reading all objects again is slow, so it is rare. */
enum { PAUSES_PER_ERA = 64 };

/* --- errors --- */

static void tell(struct console *console, bool is_refusal, size_t line, size_t column,
                 const char *message) {
  console->was_refused = console->was_refused || is_refusal;
  console->host.report(console->host.context,
                       &(struct console_error){.is_refusal = is_refusal,
                                               .line = console->piece_line + line - 1,
                                               .column = column,
                                               .message = message});
}

static void end_with_error(struct console *console, size_t line, size_t column,
                           const char *message) {
  ps_write(console->language, "");
  tell(console, false, line, column, message);
  ps_stop(console->language);
  console->state = CONSOLE_HAS_FAILED;
}

static bool is_refusal(const struct console *console, const char *message) {
  for (const char *each = NULL; (each = string_list_next(&console->refusals, each)) != NULL;)
    if (strncmp(each, message, PS_MESSAGE_SIZE - 1) == 0)
      return true;
  return false;
}

static void report(void *context, const struct ps_error *error) {
  struct console *console = context;
  bool refusal = is_refusal(console, error->message);
  struct text message = {0};
  if (error->command != NULL && (refusal || strstr(error->message, error->command) == NULL))
    text_format(&message, refusal ? "%s : " : "%s: ", error->command);
  text_add(&message, error->message);
  if (!console->defers_errors) {
    tell(console, refusal, error->line, error->column,
         message.failed ? error->message : text_get(&message));
  } else if (console->deferred.used == 0) {
    text_add(&console->deferred, text_get(&message));
    console->deferred_column = error->column;
  }
  text_free(&message);
}

/* --- opening --- */

static void write_output(void *context, const char *text) {
  const struct console *console = context;
  if (text[0] != '\0')
    console->host.write(console->host.context, text);
}

struct console *console_open(const struct console_host *host) {
  struct console *console = calloc(1, sizeof *console);
  if (console == NULL)
    return NULL;
  console->host = *host;
  console->language =
      ps_session_create(&(struct ps_host){.context = console,
                                          .write = write_output,
                                          .report = report,
                                          .find_command = command_lookup_intake,
                                          .read_member = object_member_read,
                                          .complete_object = object_members_complete,
                                          .read_variable = remote_block_read_variable});
  if (console->language == NULL) {
    free(console);
    return NULL;
  }
  console->heap = ps_session_heap(console->language);
  return console;
}

void console_close(struct console *console) {
  if (console == NULL)
    return;
  ps_session_free(console->language);
  text_free(&console->typed);
  text_free(&console->piece);
  text_free(&console->deferred);
  text_free(&console->line_text);
  string_list_free(&console->recorded_reads);
  string_list_free(&console->refusals);
  free(console);
}

struct ps_session *console_language(struct console *console) {
  console->era++;
  return console->language;
}

bool console_was_refused(const struct console *console) {
  return console->was_refused;
}

/* --- pieces --- */

static bool begins_with_word(const char *line, const char *word, const char *ends) {
  char begin[32];
  line += strspn(line, " \t");
  (void)snprintf(begin, sizeof begin, "%.*s", (int)strcspn(line, ends), line);
  return object_name_is(begin, word);
}

static bool is_own(const struct console *console, const char *line) {
  const char *begin = line + strspn(line, " \t");
  for (const char *const *own = console->host.own_words; own != NULL && *own != NULL; own++)
    if (strncmp(begin, *own, strlen(*own)) == 0 && strchr(" \t", begin[strlen(*own)]) != NULL)
      return true;
  return false;
}

/* A scenario keeps its comments, and the lab of a server hears them. */
static bool is_passed(const struct console *console, const char *line) {
  return line[strspn(line, " \t")] == '#' || is_own(console, line) ||
         typed_line_is_simulators(line) || typed_line_is_plain_assignment(line);
}

/* In a scenario, the apostrophe of O'Brien opens no string. */
static bool is_open(const char *piece) {
  return ps_is_incomplete(piece, NULL) &&
         (strchr(piece, '\'') == NULL || !typed_line_may_be_scenarios(piece));
}

/* PowerShell reads ahead for these. */
static bool continues_statement(const char *rest) {
  static const char *const words[] = {"else", "elseif", "catch", "finally"};
  rest += strspn(rest, " \t\r\n");
  for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
    if (begins_with_word(rest, words[i], " \t\r\n({"))
      return true;
  return rest[0] == '|';
}

static size_t add_line(const char *text, struct text *piece) {
  size_t length = strcspn(text, "\n");
  text_add_n(piece, text, length - (length > 0 && text[length - 1] == '\r'));
  return length + (text[length] == '\n');
}

/* Returns the length of the next piece in `text`, and counts its lines. */
static size_t cut_piece(const struct console *console, const char *text, struct text *piece,
                        size_t *lines) {
  text_clear(piece);
  size_t used = add_line(text, piece);
  *lines = 1;
  if (is_passed(console, text_get(piece)))
    return used;
  for (; text[used] != '\0' && (continues_statement(text + used) || is_open(text_get(piece)));
       ++*lines) {
    text_add(piece, "\n");
    used += add_line(text + used, piece);
  }
  return used;
}

bool console_is_incomplete(const struct console *console, const char *text) {
  struct text piece = {0};
  size_t lines = 0;
  while (*text != '\0')
    text += cut_piece(console, text, &piece, &lines);
  bool is_incomplete = !is_passed(console, text_get(&piece)) && is_open(text_get(&piece));
  text_free(&piece);
  return is_incomplete;
}

void console_stop(struct console *console) {
  ps_write(console->language, "");
  ps_stop(console->language);
  console->next_piece = console->typed.used;
  console->state = CONSOLE_BETWEEN_PIECES;
}

void console_begin(struct console *console, const char *text) {
  console_stop(console);
  text_free(&console->typed);
  text_free(&console->piece);
  text_free(&console->line_text);
  text_add(&console->typed, text);
  console->next_piece = console->piece_lines = 0;
  console->piece_line = 1;
  console->has_run = console->has_changed = console->was_refused = false;
  if (console->typed.failed)
    end_with_error(console, 1, 0, "out of memory");
}

static void begin_piece(struct console *console) {
  console->piece_line += console->piece_lines;
  console->next_piece += cut_piece(console, text_get(&console->typed) + console->next_piece,
                                   &console->piece, &console->piece_lines);
  const char *piece = text_get(&console->piece);
  console->era++;
  console->piece_has_block = typed_line_has_block(piece);
  text_free(&console->deferred);
  string_list_free(&console->recorded_reads);
  string_list_free(&console->refusals);
  if (console->piece.failed) {
    end_with_error(console, 1, 0, "out of memory");
    return;
  }
  if (is_passed(console, piece)) {
    console->state = CONSOLE_PASSES_PIECE;
    return;
  }
  console->defers_errors = typed_line_may_be_scenarios(piece) && !is_open(piece);
  enum ps_readiness readiness = ps_start(console->language, piece);
  console->state = readiness == PS_READY    ? CONSOLE_EVALUATES
                   : console->defers_errors ? CONSOLE_PASSES_PIECE
                                            : CONSOLE_HAS_FAILED;
  console->defers_errors = false;
  if (readiness == PS_INCOMPLETE && console->state == CONSOLE_HAS_FAILED) {
    (void)ps_is_incomplete(piece, &console->deferred);
    end_with_error(console, console->piece_lines, 0, text_get(&console->deferred));
  }
}

/* --- lines --- */

/* The transcript gets the first use of each cmdlet that reads, so that a loop does not fill it.  A
 * cluster log is found again by replaying the lines up to Get-ClusterLog. */
static bool is_repeated_read(struct console *console, const char *line) {
  const char *cmdlet = console->call.name;
  if (cmdlet == NULL || !console->call.acts || strcmp(cmdlet, "Get-ClusterLog") == 0 ||
      scenario_line_effect(line) != LINE_READS)
    return false;
  for (const char *each = NULL; (each = string_list_next(&console->recorded_reads, each)) != NULL;)
    if (strcmp(each, cmdlet) == 0)
      return true;
  string_list_add(&console->recorded_reads, cmdlet);
  return false;
}

static bool offer(struct console *console, const struct text *line) {
  bool own = console->state == CONSOLE_PASSES_PIECE && is_own(console, text_get(line));
  if (line->failed) {
    end_with_error(console, 1, 0, "out of memory");
    return false;
  }
  if (!own && console->host.has_room != NULL && !console->host.has_room(console->host.context)) {
    end_with_error(console, 1, 0,
                   "stopped, because a submission cannot hold more commands; undo takes the last "
                   "ones back");
    return false;
  }
  enum line_effect effect = scenario_line_effect(text_get(line));
  if (console->state == CONSOLE_CALLS && console->call.acts &&
      (effect == LINE_SLEEPS || effect == LINE_AWAITS))
    ps_write(console->language, "");
  console->line = (struct console_line){.text = text_get(line),
                                        .is_own = own,
                                        .is_first = !console->has_run,
                                        .follows_change = console->has_changed};
  return true;
}

const struct console_line *console_line(const struct console *console) {
  return &console->line;
}

static void take_for_call(struct console *console, const struct world_line *answer) {
  const struct ps_request *request = console->call.request;
  bool is_as_typed = strcmp(text_get(&console->line_text), text_get(&console->piece)) == 0;
  if (answer->ok)
    cmdlet_call_take(console, answer);
  else
    end_with_error(console, request->line, is_as_typed ? answer->column : request->column,
                   answer->error);
}

void console_answer(struct console *console, const struct world_line *answer) {
  if (console->state != CONSOLE_CALLS && console->state != CONSOLE_PASSES_PIECE)
    return;
  bool changes = console->line.is_own || scenario_line_effect(console->line.text) != LINE_READS;
  console->era += changes;
  /* What follows a command such as `undo` cannot be undone together with what came before. */
  console->has_run = !console->line.is_own && (console->has_run || answer->ok);
  console->has_changed = !console->line.is_own && (console->has_changed || (answer->ok && changes));
  if (console->state == CONSOLE_CALLS) {
    take_for_call(console, answer);
  } else if (answer->ok) {
    console->state = CONSOLE_BETWEEN_PIECES;
    console->was_refused = console->was_refused || answer->refused;
    write_output(console, text_get(&answer->output));
  } else if (console->deferred.used > 0) {
    end_with_error(console, 1, console->deferred_column, text_get(&console->deferred));
  } else {
    end_with_error(console, 1, answer->column, answer->error);
  }
}

/* --- steps --- */

/* Returns true if the front end has to run a line. */
static bool continue_call(struct console *console) {
  if (!cmdlet_call_next(console, &console->line_text)) {
    console->state = CONSOLE_EVALUATES;
    return false;
  }
  if (console->line_text.failed || !is_repeated_read(console, text_get(&console->line_text)))
    return offer(console, &console->line_text);
  struct world_line answer = {.ok = false};
  console->host.read(console->host.context, text_get(&console->line_text), &answer);
  take_for_call(console, &answer);
  world_line_free(&answer);
  return false;
}

/* Returns false if the language has used up its steps. */
static bool evaluate(struct console *console) {
  enum ps_status status = ps_run(console->language, STEPS_PER_RUN);
  if (status == PS_DONE || status == PS_FAILED)
    console->state = status == PS_DONE ? CONSOLE_BETWEEN_PIECES : CONSOLE_HAS_FAILED;
  if (status != PS_WANTS_HOST)
    return status != PS_BUDGET_USED;
  const struct ps_request *request = ps_request(console->language);
  console_command *own = request->kind == PS_SET_MEMBER ? NULL : command_lookup_own(request->name);
  if (own != NULL) {
    own(console, request);
  } else {
    cmdlet_call_begin(console, request);
    console->state = CONSOLE_CALLS;
  }
  return true;
}

enum console_step console_step(struct console *console) {
  bool goes_on = true;
  for (size_t round = 0; goes_on && round < ROUNDS_PER_STEP; round++) {
    switch (console->state) {
    case CONSOLE_BETWEEN_PIECES:
      if (console->next_piece == console->typed.used)
        return CONSOLE_DONE;
      begin_piece(console);
      break;
    case CONSOLE_PASSES_PIECE:
      if (offer(console, &console->piece))
        return CONSOLE_LINE;
      break;
    case CONSOLE_EVALUATES:
      goes_on = evaluate(console);
      break;
    case CONSOLE_CALLS:
      if (continue_call(console))
        return CONSOLE_LINE;
      break;
    case CONSOLE_HAS_FAILED:
      return CONSOLE_FAILED;
    }
  }
  console->era += ++console->pauses % PAUSES_PER_ERA == 0;
  return CONSOLE_BUSY;
}
