#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/program_version.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/scenario/language/transcript.h"
#include <string.h>

static const char *after_line_end(const char *line) {
  line += strcspn(line, "\n");
  return line + (*line == '\n');
}

/* Release 0.2 did not name itself, and a person may begin with `language 1` too.  So the rest must
 * be as `save` wrote it: with recorded output, and an empty line only where such output ends. */
static bool is_unnamed_session(const struct scenario_file *file) {
  struct words words;
  size_t outputs = 0, empty_lines = 0;
  if (file->commands[0].line != 1 || strcmp(file->commands[0].text, "language 1") != 0)
    return false;
  for (size_t i = 0; i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    if (words_begin(command->text, "defaults", &words) ||
        words_begin(command->text, "include", &words))
      return false;
    outputs += command->expected[0] != '\0';
  }
  for (const char *line = file->bytes; *line != '\0'; line = after_line_end(line))
    empty_lines += *line == '\n' || *line == '\r';
  return outputs > 0 && empty_lines <= outputs;
}

/* A comment that names a writer holds until the next such comment. */
static void read_writer(const char *line, char saved_by[RELEASE_NAME_SIZE]) {
  size_t length = strlen(TRANSCRIPT_SAVED_BY);
  if (strncmp(line, SCENARIO_WRITTEN_BY, strlen(SCENARIO_WRITTEN_BY)) == 0 ||
      (strncmp(line, TRANSCRIPT_SAVED_BY, length) == 0 &&
       release_of_version(line + length, saved_by) && strcmp(saved_by, program_release()) == 0))
    saved_by[0] = '\0';
}

void saved_lines_mark(struct scenario_file *file) {
  char saved_by[RELEASE_NAME_SIZE] = "";
  const char *line = file->bytes;
  for (size_t i = 0; i < file->count; i++) {
    struct scenario_command *command = &file->commands[i];
    if (i == 1 && is_unnamed_session(file))
      memcpy(saved_by, UNNAMED_RELEASE, sizeof UNNAMED_RELEASE);
    for (; line < file->bytes + command->command_end; line = after_line_end(line))
      read_writer(line, saved_by);
    memcpy(command->saved_by, saved_by, sizeof saved_by);
    line = file->bytes + command->block_end;
  }
}

void saved_lines_name_writer(struct text *text) {
  text_format(text, SCENARIO_WRITTEN_BY "%s.\n", program_version());
}

void saved_lines_name_origin(const struct scenario_file *file, size_t index, struct text *text) {
  const char *saved_by = file->commands[index].saved_by;
  if (index > 0 && strcmp(saved_by, file->commands[index - 1].saved_by) == 0)
    return;
  if (saved_by[0] != '\0')
    text_format(text, TRANSCRIPT_SAVED_BY "%s\n", saved_by);
  else
    saved_lines_name_writer(text);
}

bool saved_lines_have(const struct scenario_file *file, const char *line) {
  for (size_t i = 0; file != NULL && !file->has_task && i < file->count; i++)
    if (file->commands[i].text == line)
      return file->commands[i].saved_by[0] != '\0';
  return false;
}

bool scenario_excuse_line(struct scenario *scenario) {
  if (scenario->stopped || scenario->output.failed || scenario->refusal != WIN32_SUCCESS ||
      (scenario->world != NULL && world_refusal(scenario->world) != WIN32_SUCCESS))
    return false;
  text_clear(&scenario->output);
  scenario_fail(scenario, "this line is invalid: %s", scenario->error);
  scenario->excused_lines++;
  return true;
}

bool saved_line_excuse(struct scenario *scenario, const char *line) {
  return saved_lines_have(scenario->file, line) && scenario_excuse_line(scenario);
}
