#include "sim/testing/server/shared_submission.h"
#include "model/state/status.h"
#include "sim/testing/server/hex.h"
#include "sim/testing/server/server_state.h"
#include "sim/training/labs/lab_rules.h"
#include "sim/training/labs/lab_settling.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Each waiting line has a thread, and is tested after every step. */
enum { WAITS_MAX = 64 };

/* --- writing --- */

struct writer {
  struct submitted_command *commands; /* they own their texts */
  uint64_t *entries;                  /* the journal's number of each, or 0 unless it is a line */
  size_t count;
  bool failed;
};

/* Returns the number of the command that an entry became, or 0. */
static size_t command_of(const struct writer *writer, uint64_t entry) {
  size_t number = writer->count;
  while (number > 0 && writer->entries[number - 1] != entry)
    number--;
  return number;
}

/* PowerShell asks the same things again and again, and a check needs to hear each only once. */
static bool was_read(const struct writer *writer, const char *line) {
  for (size_t i = 0; i < writer->count; i++) {
    const char *kind = strchr(writer->commands[i].text + strlen(SHARED_PREFIX), ' ');
    if (strncmp(kind, " read ", 6) == 0 && strcmp(kind + 6, line) == 0)
      return true;
  }
  return false;
}

/* Returns false if a replay does not need the entry. */
static bool describe(const struct writer *writer, const struct journal_entry *entry,
                     struct text *text) {
  const char *line = entry->text + strspn(entry->text, " \t#");
  text_format(text, SHARED_PREFIX "%" PRIu64 " ", entry->steps);
  switch (entry->kind) {
  case ENTRY_LINE:
    text_format(text, "line %s", line);
    return true;
  case ENTRY_CALL:
    text_format(text, "call %s ", remote_function(entry->function).name);
    hex_write(entry->text, entry->size, text);
    return true;
  case ENTRY_ABANDON:
    text_format(text, "abandon %zu", command_of(writer, entry->value));
    return command_of(writer, entry->value) > 0;
  case ENTRY_UNDONE:
    text_add(text, "end");
    return true;
  default:
    text_format(text, "read %s", line);
    return lab_line_is_work(line) && !was_read(writer, line);
  }
}

static void add_entry(struct writer *writer, const struct journal_entry *entry) {
  struct text text = {0};
  if (!describe(writer, entry, &text) || text.failed) {
    writer->failed = text.failed;
    text_free(&text);
    return;
  }
  writer->entries[writer->count] = entry->kind == ENTRY_LINE ? entry->number : 0;
  writer->commands[writer->count++] =
      (struct submitted_command){.time = entry->time, .text = text.bytes};
}

void server_submit(struct server *server, const char *trainee, struct remote_answer *answer) {
  char error[LAB_ERROR_SIZE] = "out of memory";
  struct server_entries work = {0};
  if (server_attempt(server) == NULL) {
    remote_answer_fail(answer, WIN32_SUCCESS, "no lab is active");
    return;
  }
  struct writer writer = {.failed = !server_work(server, &work)};
  struct lab_ending ending = lab_ending_of(server_lab(server));
  if (!writer.failed) {
    work.items[work.count - 1].time = ending.time;
    work.items[work.count - 1].steps += ending.instants;
  }
  writer.commands = calloc(work.count + 1, sizeof *writer.commands);
  writer.entries = calloc(work.count + 1, sizeof *writer.entries);
  writer.failed = writer.failed || writer.commands == NULL || writer.entries == NULL;
  for (size_t i = 0; i < work.count && !writer.failed && writer.count <= SUBMISSION_COMMANDS_MAX;
       i++)
    add_entry(&writer, &work.items[i]);
  if (writer.failed || !submission_write(server_lab(server), trainee, writer.commands, writer.count,
                                         ending.time, &answer->line.output, error))
    remote_answer_fail(answer, WIN32_SUCCESS, "%s", error);
  while (writer.count > 0)
    free((char *)writer.commands[--writer.count].text);
  free(writer.commands);
  free(writer.entries);
  free(work.items);
}

/* --- reading --- */

/* Moves past `word` if the text begins with it. */
static bool take(const char **text, const char *word) {
  bool found = strncmp(*text, word, strlen(word)) == 0;
  *text += found ? strlen(word) : 0;
  return found;
}

static bool take_number(const char **text, uint64_t *number) {
  size_t digits = strspn(*text, "0123456789");
  *number = strtoull(*text, NULL, 10);
  *text += digits;
  return digits > 0 && digits <= 18;
}

static bool read_call(const char *text, struct journal_entry *entry, struct text *bytes) {
  char name[64] = "";
  size_t length = strcspn(text, " ");
  if (length >= sizeof name || text[length] == '\0')
    return false;
  memcpy(name, text, length);
  bool ok = journal_function_named(name, &entry->function) && hex_read(text + length + 1, bytes);
  entry->text = text_get(bytes);
  entry->size = bytes->used;
  return ok && !bytes->failed;
}

/* The entry points into `text` or `bytes`. */
static bool read_entry(const char *text, struct journal_entry *entry, struct text *bytes) {
  if (!take(&text, SHARED_PREFIX) || !take_number(&text, &entry->steps) || !take(&text, " "))
    return false;
  entry->kind = take(&text, "line ")      ? ENTRY_LINE
                : take(&text, "read ")    ? ENTRY_READ
                : take(&text, "call ")    ? ENTRY_CALL
                : take(&text, "abandon ") ? ENTRY_ABANDON
                                          : ENTRY_UNDONE;
  entry->text = text;
  if (entry->kind == ENTRY_CALL)
    return read_call(text, entry, bytes);
  if (entry->kind == ENTRY_ABANDON)
    return take_number(&text, &entry->value) && *text == '\0';
  if (entry->kind == ENTRY_UNDONE)
    return strcmp(text, "end") == 0;
  return entry->kind == ENTRY_READ || lab_line_is_work(text);
}

/* --- replaying --- */

/* The server does not know the line's place in the submission or the lab. */
static void name_invalid_line(void *context, const char *line, const char *error) {
  struct lab_verdict *verdict = context;
  text_format(&verdict->skipped, "'%.200s': %.*s\n", line, (int)strcspn(error, "\n"), error);
}

static bool apply(struct server *server, struct journal_entry *entry, struct lab_verdict *verdict,
                  struct remote_answer *answer) {
  char error[LAB_ERROR_SIZE];
  const struct lab_attempt *attempt = server_attempt(server);
  if (entry->steps > SUBMISSION_STEPS_MAX || lab_attempt_steps(attempt) > SUBMISSION_STEPS_MAX) {
    verdict->result = LAB_OVER_LIMIT;
    remote_answer_fail(answer, 0, "more than %d simulated steps", SUBMISSION_STEPS_MAX);
  } else if (server->own.waits > WAITS_MAX) {
    verdict->result = LAB_OVER_LIMIT;
    remote_answer_fail(answer, 0, "more than %d commands wait at once", WAITS_MAX);
  } else if (!server_run_near(server, entry)) {
    verdict->result = LAB_OVER_LIMIT;
    remote_answer_fail(answer, 0, "the simulation takes far more steps than the file says");
  } else if (entry->kind == ENTRY_LINE &&
             !lab_permits(lab_attempt_lab(attempt), entry->text, error)) {
    name_invalid_line(verdict, entry->text, error);
    return true;
  } else {
    return server_apply(server, entry, answer);
  }
  return false;
}

static bool replay_command(struct server *server, const struct submission *submission, size_t index,
                           struct lab_verdict *verdict) {
  const struct submitted_command *command = &submission->commands[index];
  struct journal_entry entry = {.number = index + 1, .time = command->time};
  struct remote_answer answer = {0};
  struct text bytes = {0};
  bool ok = read_entry(command->text, &entry, &bytes);
  if (!ok)
    remote_answer_fail(&answer, 0, "expected 'shared', a number of steps, and what a client did");
  ok = ok && apply(server, &entry, verdict, &answer);
  if (!ok)
    text_format(&verdict->details, "line %zu: %s\n", command->line, answer.line.error);
  remote_answer_free(&answer);
  text_free(&bytes);
  return ok;
}

struct lab_verdict shared_submission_replay(struct lab *lab, const struct submission *submission) {
  struct lab_verdict verdict = {.result = LAB_NOT_REPLAYED, .checks = lab->checks.count};
  struct remote_answer answer;
  struct text text = {0};
  if (submission->digest != lab->digest)
    return lab_replay(lab, submission); /* it says so */
  lab_write(lab, true, &text);
  struct server *server =
      server_open(&(struct server_options){.scenario = text.failed ? "" : text_get(&text),
                                           .lab = lab->path,
                                           .context = &verdict,
                                           .on_invalid_line = name_invalid_line},
                  &answer);
  bool ok = server != NULL;
  if (ok)
    server->replaying = true;
  else
    text_format(&verdict.details, "%s\n", answer.line.error);
  for (size_t i = 0; ok && i < submission->count; i++)
    ok = replay_command(server, submission, i, &verdict);
  if (ok)
    lab_replay_grade(server_lab(server), &verdict);
  server_close(server);
  remote_answer_free(&answer);
  text_free(&text);
  return verdict;
}
