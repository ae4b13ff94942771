#include "sim/scenario/language/file_purpose.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/words.h"
#include <string.h>

bool scenario_line_asserts(const char *line) {
  struct words words;
  const char *command = scenario_line_command(line);
  return words_begin(command, "check", &words) ||
         (words_begin(command, "await", &words) && !words_is(&words, 1, "quiet") &&
          !words_is(&words, 1, "settled") && !words_is(&words, 1, "repaired"));
}

bool scenario_file_asserts(const struct scenario_file *file) {
  for (size_t i = 0; !file->has_task && i < file->count; i++)
    if (scenario_line_asserts(file->commands[i].text))
      return true;
  return false;
}

/* wsfcsim writes no check, so a person has turned a file with one into a test. */
void file_purpose_mark(struct scenario_file *file) {
  bool describes =
      (strstr(file->bytes, SCENARIO_WRITTEN_BY) != NULL || has_heading_of_writer(file->bytes)) &&
      !scenario_file_asserts(file);
  for (size_t i = 0; i < file->count; i++)
    file->commands[i].describes = describes;
}
