#include "sim/scenario/set_up.h"
#include "model/state/status.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/saved_lines.h"
#include <stdio.h>
#include <string.h>

static const char *line_of_set_up(const void *from, size_t index) {
  const struct scenario_file *file = from;
  return file->commands[index].text;
}

bool set_up_run_line(struct scenario *scenario, size_t index) {
  text_clear(&scenario->output);
  scenario->current = index;
  scenario->course = (struct scenario_course){line_of_set_up, scenario->file, index, NULL};
  scenario->issued = false;
  scenario->started_at = scenario->world == NULL ? 0 : world_now(scenario->world);
  const char *line = scenario->file->commands[index].text;
  return scenario_execute(scenario, line) || saved_line_excuse(scenario, line);
}

bool set_up_line_has_failed(const struct scenario *scenario,
                            const struct scenario_command *command) {
  return (scenario->refused || scenario->failed || scenario->error_status != WIN32_SUCCESS) &&
         strcmp(text_get(&scenario->output), command->expected) != 0;
}

static void record_failed_line(const char *place, const char *output, struct text *record) {
  struct gap_record one = {.gaps = NULL};
  struct text joined = {.bytes = NULL};
  for (size_t length = 0; *output != '\0'; output += length + (output[length] == '\n')) {
    length = strcspn(output, "\n");
    text_format(&joined, "%.*s" GAP_LINE_SEPARATOR, (int)length, output);
  }
  gap_record_add(&one, GAP_FAILED_SET_UP, text_get(&joined), place, 1);
  gap_record_write(&one, record);
  gap_record_clear(&one);
  text_free(&joined);
}

void set_up_judge_line(const struct scenario *scenario, const struct scenario_command *command,
                       const struct set_up_report *report) {
  const char *output = text_get(&scenario->output);
  const char *path = command->path != NULL ? command->path : report->path;
  char place[GAP_TEXT_ROOM];
  if (report->warnings != NULL && scenario->note.used > 0)
    text_format(report->warnings, "%s%s: %s\n", report->prefix, command->text,
                text_get(&scenario->note));
  if (!set_up_line_has_failed(scenario, command))
    return;
  if (path != NULL)
    snprintf(place, sizeof place, "%s:%zu", path, command->line);
  else
    snprintf(place, sizeof place, "%s", command->text);
  if (report->warnings != NULL)
    text_format(report->warnings, "%s%s: %.*s\n", report->prefix, place, (int)strcspn(output, "\n"),
                output);
  if (report->record != NULL)
    record_failed_line(place, output, report->record);
}
