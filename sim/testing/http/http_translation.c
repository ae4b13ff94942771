#include "sim/testing/http/http_translation.h"
#include "model/state/status.h"
#include "sim/requests/world.h"
#include "sim/scenario/command_help.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/protocol/remote_completion.h"
#include "sim/text/json_writer.h"
#include <stdlib.h>

static const struct own_command own_table[] = {
    {"task", "task", "Prints the task of the lab."},
    {"hint", "hint", "Prints the next hint of the lab."},
    {"grade", "grade", "Lists the checks of the lab."},
    {"solution", "solution", "Prints a solution of the lab."},
    {"undo", "undo",
     "Reverses the last command, unless another client has changed something since."},
    {"snapshot", "snapshot NAME", "Saves the current state under a name until the server ends."},
    {"restore", "restore NAME", "Returns to a snapshot, for all clients."},
    {"reset", "reset", "Returns to the cluster that was loaded last, for all clients."},
    {"help", "help [COMMAND [TOPIC]]", "Lists the commands, or explains one."}};

static const struct own_commands own = {"Server", own_table, sizeof own_table / sizeof own_table[0],
                                        true};

/* --- requests --- */

/* Returns false unless the line is `help`. */
static bool answer_help(struct server *server, const char *line, struct server_receiver *receiver) {
  struct words words;
  struct remote_answer answer = {.line.ok = true, .time = world_now(server_world(server))};
  if (!words_begin(line, "help", &words))
    return false;
  if (!command_help_answer(&own, &words, &answer.line.output))
    remote_answer_fail(&answer, WIN32_SUCCESS, COMMAND_HELP_UNKNOWN);
  receiver->on_answer(receiver->context, &answer);
  remote_answer_free(&answer);
  return true;
}

void http_ask_server(struct server *server, struct server_client *client,
                     const struct http_request *request, struct server_receiver *receiver) {
  static const enum remote_request kinds[] = {
      [HTTP_COMMAND] = REQUEST_LINE, [HTTP_COMPLETION] = REQUEST_COMPLETE,
      [HTTP_SAVE] = REQUEST_SAVE,    [HTTP_SCENARIO] = REQUEST_LOAD,
      [HTTP_LAB] = REQUEST_LAB,      [HTTP_SUBMISSION] = REQUEST_SUBMIT,
      [HTTP_CLOCK] = REQUEST_CLOCK,  [HTTP_STEP] = REQUEST_STEP};
  enum remote_request kind = kinds[request->route->action];
  uint32_t flags = (request->wants_files ? REQUEST_TAKES_FILES : 0U) |
                   (request->wants_jump ? REQUEST_JUMPS : 0U);
  struct text text = {0};
  assert(kind >= REQUEST_LINE);
  if (kind == REQUEST_LINE && answer_help(server, text_get(&request->members[0]), receiver))
    return;
  for (size_t i = 0; kind == REQUEST_COMPLETE && i < own.count; i++)
    text_format(&text, "%s ", own_table[i].word);
  if (kind == REQUEST_COMPLETE || kind == REQUEST_LAB)
    text_format(&text, "%s\n", text_get(&request->members[1]));
  text_add(&text, text_get(&request->members[0]));
  if (text.failed)
    receiver->on_answer(
        receiver->context,
        &(struct remote_answer){.status = WIN32_NOT_ENOUGH_MEMORY, .line.error = "out of memory"});
  else
    server_request(server, client, kind, flags, text_get(&text), receiver);
  text_free(&text);
}

/* --- answers --- */

/* The server counts the commands of a scenario; its author counts lines. */
static void put_line_of_error(const struct text *scenario, uint32_t command, struct text *json) {
  struct scenario_file file;
  char error[256];
  if (scenario_file_parse("scenario", text_get(scenario), scenario->used, &file, error,
                          sizeof error) &&
      command <= file.count)
    json_put_number(json, "line", file.commands[command - 1].line);
  scenario_file_free(&file);
}

static void put_files(const struct text *files, struct text *json) {
  struct frame_reader reader = frame_reader_of(text_get(files), files->used);
  json_begin_array(json, "files");
  while (reader.left > 0 && !reader.failed) {
    struct text name = {0}, content = {0};
    frame_get_string(&reader, &name);
    frame_get_text(&reader, &content);
    json_begin_object(json, NULL);
    json_put_string(json, "name", text_get(&name));
    json_put_string(json, "text", text_get(&content));
    json_end_object(json);
    json->failed = json->failed || name.failed || content.failed;
    text_free(&name);
    text_free(&content);
  }
  json_end_array(json);
}

static void put_completion(const char *line, const struct text *output, struct text *json) {
  struct frame_reader reader = frame_reader_of(text_get(output), output->used);
  struct completion *completion = malloc(sizeof *completion);
  json->failed = json->failed || completion == NULL;
  if (completion == NULL)
    return;
  remote_completion_get(&reader, line, completion);
  completion_put_json(completion, json);
  free(completion);
}

unsigned http_answer_json(const struct http_request *request, const struct remote_answer *answer,
                          struct text *json) {
  enum http_action action = request->route->action;
  bool interrupted =
      answer->status == WIN32_RPC_S_SERVER_UNAVAILABLE || answer->status == WIN32_NOT_ENOUGH_MEMORY;
  if (answer->line.ok && action == HTTP_COMPLETION) {
    json_put_bool(json, "ok", true);
    put_completion(text_get(&request->members[0]), &answer->line.output, json);
  } else if (answer->line.ok && (action == HTTP_SAVE || action == HTTP_SUBMISSION)) {
    json_put_bool(json, "ok", true);
    json_put_string(json, "text", text_get(&answer->line.output));
  } else {
    world_line_json(&answer->line, answer->time, answer->status, json);
  }
  if (answer->line.ok && request->wants_files)
    put_files(&answer->files, json);
  if (answer->command > 0)
    put_line_of_error(&request->members[0], answer->command, json);
  return answer->line.ok ? 200 : interrupted ? 503 : 422;
}
