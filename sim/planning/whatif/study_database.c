#include "sim/planning/whatif/study_database.h"
#include "model/state/digest.h"
#include "sim/requests/world_cautions.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool file_has_line(const struct scenario_file *file, const char *line) {
  for (size_t i = 0; i < file->count; i++)
    if (strcmp(file->commands[i].text, line) == 0)
      return true;
  return false;
}

bool study_database_insert_cautions(struct study *study, size_t index, char *error, size_t room) {
  struct scenario_file *file = &study->file;
  size_t size = 0, stored = 0, count = index + 1;
  if (!world_read_cautions(study->database, &study->database_cautions, &size, error, room))
    return false;
  if (size == 0)
    return true;
  const char *lines = study->database_cautions;
  for (size_t at = 0; at < size; at += strlen(lines + at) + 1)
    stored++;
  struct scenario_command *commands = calloc(file->count + stored, sizeof *commands);
  if (commands == NULL) {
    (void)snprintf(error, room, "%s: out of memory", study->path);
    return false;
  }
  memcpy(commands, file->commands, count * sizeof *commands);
  for (size_t at = 0, number = 1; at < size; at += strlen(lines + at) + 1, number++)
    if (!file_has_line(file, lines + at))
      commands[count++] = (struct scenario_command){
          .path = study->database, .line = number, .text = lines + at, .expected = ""};
  for (size_t i = index + 1; i < file->count; i++)
    commands[count++] = file->commands[i];
  free(file->commands);
  file->commands = commands;
  file->count = count;
  file->digest = DIGEST_START; /* a shard's copy of the study has these lines too */
  for (size_t i = 0; i < count; i++)
    file->digest = digest_text(file->digest, commands[i].text);
  return true;
}
