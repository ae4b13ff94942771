#include "sim/testing/protocol/remote_lines.h"
#include "model/state/status.h"
#include "sim/scenario/cmdlets/cluster/cluster_log_output.h"
#include "sim/scenario/language/gap_record.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/scenario.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/text/output_file.h"
#include "sim/training/labs/lab_description.h"
#include <stdio.h>
#include <string.h>

static bool is_cluster_log(const struct text *path) {
  size_t length = strlen(CLUSTER_LOG_SUFFIX);
  return path->used > length && strcmp(path->bytes + path->used - length, CLUSTER_LOG_SUFFIX) == 0;
}

/* Only Get-ClusterLog has files, so a server cannot make its client write anything else.
 * Returns false if one could not be written; `reasons` is for REQUEST_FILE_ERRORS. */
static bool write_files(struct remote_answer *answer, struct text *reasons) {
  bool written = true;
  struct frame_reader reader = frame_reader_of(answer->files.bytes, answer->files.used);
  while (answer->line.ok && reader.left > 0) {
    struct text path = {0}, content = {0};
    char error[OUTPUT_ERROR_SIZE];
    frame_get_string(&reader, &path);
    frame_get_text(&reader, &content);
    if (reader.failed || !is_cluster_log(&path))
      remote_answer_fail(answer, WIN32_INVALID_DATA, "the server sent an unexpected file");
    else if (!output_write(path.bytes, &cluster_log_output, &content, error)) {
      text_add_n(reasons, output_error_reason(error), strcspn(output_error_reason(error), "\t\n"));
      written = false;
    }
    text_add(reasons, "\t");
    text_free(&path);
    text_free(&content);
  }
  return written;
}

static uint32_t flags_of_watcher(const struct line_watcher *watcher) {
  static const uint32_t flags[] = {[WATCH_EVERY_WAIT] = REQUEST_WATCHES_SLEEP,
                                   [WATCH_EVERY_JUMP] = REQUEST_WATCHES_SLEEP,
                                   [WATCH_JOB] = REQUEST_OF_JOB};
  return watcher == NULL ? 0 : REQUEST_WATCHED | flags[watcher->watch];
}

static void exchange_line(enum remote_request kind, uint32_t flags, const char *text,
                          const struct line_watcher *watcher, struct remote_answer *answer) {
  struct text request = {0}, reply = {0};
  char error[REMOTE_ERROR_SIZE];
  *answer = (struct remote_answer){0};
  frame_begin(&request);
  frame_put_u32(&request, kind);
  frame_put_u32(&request, flags | REQUEST_TAKES_FILES | flags_of_watcher(watcher) |
                              remote_clusapi_thread_flags());
  frame_put_string(&request, text);
  frame_end(&request);
  uint32_t status = remote_exchange(&request, kind != REQUEST_LINE, watcher, &reply, error);
  if (status != WIN32_SUCCESS) {
    remote_answer_fail(answer, status, "%s", error);
  } else {
    struct frame_reader reader =
        frame_reader_of(reply.bytes + FRAME_HEADER_SIZE, reply.used - FRAME_HEADER_SIZE);
    if (!remote_answer_get(&reader, answer))
      remote_answer_fail(answer, WIN32_INVALID_DATA, "the server's answer is malformed");
  }
  text_free(&request);
  text_free(&reply);
}

void remote_request(enum remote_request kind, uint32_t flags, const char *text,
                    struct remote_answer *answer) {
  remote_request_watched(kind, flags, text, NULL, answer);
}

void remote_request_watched(enum remote_request kind, uint32_t flags, const char *text,
                            const struct line_watcher *watcher, struct remote_answer *answer) {
  struct text again = {0};
  exchange_line(kind, flags, text, watcher, answer);
  if (!write_files(answer, &again)) {
    int cancel_state = DEFER_CANCEL();
    text_format(&again, "\n%s", text);
    remote_answer_free(answer);
    exchange_line(kind, flags | REQUEST_FILE_ERRORS, again.failed ? text : again.bytes, watcher,
                  answer);
    RESUME_CANCEL(cancel_state);
  }
  text_free(&again);
}

void remote_scenario_text(const struct scenario_file *file, struct text *text) {
  for (size_t i = 0; i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    saved_lines_name_origin(file, i, text);
    text_format(text, "%s\n", command->text);
    if (command->expected[0] != '\0')
      text_format(text, "----\n%s\n", command->expected);
  }
}

void remote_locate_error(const char *path, const struct scenario_file *file,
                         struct remote_answer *answer) {
  char error[sizeof answer->line.error];
  if (answer->line.ok || answer->command == 0 || answer->command > file->count)
    return;
  const struct scenario_command *command = &file->commands[answer->command - 1];
  memcpy(error, answer->line.error, sizeof error);
  remote_answer_fail(answer, answer->status, "%s:%zu: %s",
                     command->path != NULL ? command->path : path, command->line, error);
}

/* `text` is the beginning of the request, and is freed. */
static void send_file(enum remote_request kind, struct text *text, const char *path,
                      const struct scenario_file *file, struct remote_answer *answer) {
  remote_scenario_text(file, text);
  if (text->failed)
    remote_answer_fail(answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory");
  else
    remote_request(kind, 0, text_get(text), answer);
  remote_locate_error(path, file, answer);
  text_free(text);
}

void remote_load_file(const char *path, struct remote_answer *answer) {
  struct scenario_file file;
  char error[REMOTE_ERROR_SIZE];
  int cancel_state = DEFER_CANCEL();
  *answer = (struct remote_answer){0};
  if (scenario_file_read(path, &file, error, sizeof error))
    send_file(REQUEST_LOAD, &(struct text){0}, path, &file, answer);
  else
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s", error);
  scenario_file_free(&file);
  RESUME_CANCEL(cancel_state);
}

void remote_start_lab(const struct lab *lab, struct remote_answer *answer) {
  struct text text = {0};
  *answer = (struct remote_answer){0};
  text_format(&text, "%.*s\n", (int)strcspn(lab->name, "\n"), lab->name);
  send_file(REQUEST_LAB, &text, lab->path, &lab->file, answer);
}

bool remote_lab_standing(struct remote_standing *standing) {
  struct remote_answer answer;
  size_t size = 0;
  remote_request(REQUEST_STANDING, 0, "", &answer);
  struct frame_reader reader =
      frame_reader_of(text_get(&answer.line.output), answer.line.output.used);
  const char *name = frame_get_bytes(&reader, &size);
  snprintf(standing->name, sizeof standing->name, "%.*s", (int)size, name);
  standing->met = frame_get_u32(&reader);
  standing->count = frame_get_u32(&reader);
  standing->solved = frame_get_u32(&reader) != 0;
  const char *score = frame_get_bytes(&reader, &size);
  snprintf(standing->score, sizeof standing->score, "%.*s", (int)size, score);
  remote_answer_free(&answer);
  /* The name becomes part of a file's name. */
  return frame_is_consumed(&reader) && strpbrk(standing->name, "/\\") == NULL;
}

/* The call that met the gaps has had its effect, so its thread must not be cancelled here. */
void remote_add_gaps(const char *lines) {
  struct remote_answer answer;
  int cancel_state = DEFER_CANCEL();
  remote_request(REQUEST_ADD_GAPS, 0, lines, &answer);
  RESUME_CANCEL(cancel_state);
  remote_answer_free(&answer);
}

void remote_add_gap(const char *kind, const char *name) {
  struct gap_record record = {.gaps = NULL};
  struct text lines = {0};
  gap_record_add(&record, kind, name, NULL, 1);
  gap_record_write(&record, &lines);
  remote_add_gaps(text_get(&lines));
  text_free(&lines);
  gap_record_clear(&record);
}
