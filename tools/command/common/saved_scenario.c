#include "tools/command/common/saved_scenario.h"
#include "sim/scenario/assertion_note.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/words.h"
#include "sim/text/whole_file.h"
#include <stdlib.h>
#include <string.h>

static bool is_command(const char *line) {
  struct words words;
  size_t column = 0;
  return words_split(line, &words, &column) == NULL && words.count > 0 &&
         (words.word[0].text[0] == '(' || scenario_word_find(words.word[0].text) != NULL);
}

static bool is_scenario(const char *path) {
  static const char saved[] = "language 1\n";
  char problem[WHOLE_FILE_PROBLEM_ROOM];
  struct scenario_file file = {0};
  size_t size = 0;
  const char *extension = strrchr(path, '.');
  char *bytes = whole_file_inspect(path, SCENARIO_BYTES_MAX, &size, problem);
  if (bytes == NULL)
    return false;
  bool is =
      (extension != NULL && strcmp(extension, ".scn") == 0 && memchr(bytes, 0, size) == NULL) ||
      (size >= strlen(saved) && memcmp(bytes, saved, strlen(saved)) == 0);
  if (!is && scenario_file_parse(path, bytes, size, &file, problem, sizeof problem)) {
    is = true;
    for (size_t i = 0; is && i < file.count; i++)
      is = is_command(file.commands[i].text);
  }
  scenario_file_free(&file);
  free(bytes);
  return is;
}

/* A server gives the same note for a line `defaults`, and assertion_note_print() drops that one. */
void tell_other_release(const char *path, const struct scenario_file *file) {
  struct text note = {0};
  if (other_release_note_of_file(file, &note))
    assertion_note_print(path, &note);
  text_free(&note);
}

const struct output_kind scenario_output = {
    .name = "a scenario", .recognize = is_scenario, .onto_scenario = ONTO_SCENARIO_ALWAYS};
