#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/program_version.h"
#include "sim/scenario/language/words.h"
#include <stdlib.h>
#include <string.h>

/* Returns 0 unless the text begins with a number without leading zeros. */
static size_t length_of_number(const char *text) {
  size_t length = strspn(text, "0123456789");
  return length > 1 && text[0] == '0' ? 0 : length;
}

bool release_of_version(const char *version, char release[RELEASE_NAME_SIZE]) {
  size_t major = length_of_number(version);
  size_t minor = major > 0 && version[major] == '.' ? length_of_number(version + major + 1) : 0;
  size_t length = major + 1 + minor;
  if (minor == 0 || length >= RELEASE_NAME_SIZE)
    return false;
  memcpy(release, version, length);
  release[length] = '\0';
  return true;
}

/* Orders releases, so that 0.10 follows 0.9. */
static uint64_t rank_of_release(const char *release) {
  char *dot = NULL;
  uint64_t major = strtoull(release, &dot, 10);
  return major << 32 | strtoull(dot + 1, NULL, 10);
}

bool release_precedes(const char *release, const char *other) {
  return rank_of_release(release) < rank_of_release(other);
}

bool release_of_defaults(const char *name, char release[RELEASE_NAME_SIZE]) {
  if (!release_of_version(name, release))
    return false;
  const char *rest = name + strlen(release);
  return (rest[0] == '\0' || strcmp(rest, ".0") == 0) &&
         rank_of_release(release) >= rank_of_release(UNNAMED_RELEASE) &&
         rank_of_release(release) <= rank_of_release(program_release());
}

bool other_release_note(const char *release, struct text *note) {
  if (strcmp(release, program_release()) == 0)
    return false;
  text_format(note, "written for the rules of wsfcsim %s, but runs under those of %s", release,
              program_release());
  if (strcmp(release, UNNAMED_RELEASE) == 0)
    text_add(note, "; some default values differ too");
  return true;
}

static bool note_defaults_line(const char *line, struct text *note) {
  char release[RELEASE_NAME_SIZE];
  struct words words;
  return words_begin(line, "defaults", &words) && words.count == 2 &&
         release_of_defaults(words.word[1].text, release) && other_release_note(release, note);
}

bool has_heading_of_writer(const char *text) {
  static const char *const headings[] = {
      "# A running cluster, captured through ClusAPI.", "\n# Not in the file",
      "# The bandwidth is estimated from ", "# The bandwidth is assumed. An estimate needs "};
  for (size_t i = 0; i < sizeof headings / sizeof headings[0]; i++)
    if (strstr(text, headings[i]) != NULL)
      return true;
  return false;
}

/* Up to 0.3.0, `capture`, `import` and `calibrate` wrote neither a version nor a line `defaults`.
 */
static bool has_unnamed_writer(const struct scenario_file *file) {
  bool found = false;
  for (size_t i = 0; i < file->included_count; i++)
    found = found || has_unnamed_writer(&file->included[i]);
  if (file->bytes == NULL || strstr(file->bytes, SCENARIO_WRITTEN_BY) != NULL ||
      strstr(file->bytes, "\ndefaults ") != NULL)
    return found;
  return found || has_heading_of_writer(file->bytes);
}

bool other_release_note_of_file(const struct scenario_file *file, struct text *note) {
  for (size_t i = 0; i < file->count; i++)
    if (note_defaults_line(file->commands[i].text, note))
      return true;
  for (size_t i = 0; i < file->count; i++)
    if (file->commands[i].saved_by[0] != '\0')
      return other_release_note(file->commands[i].saved_by, note);
  if (!has_unnamed_writer(file))
    return false;
  text_format(note,
              "written for the rules of wsfcsim 0.3 or earlier, but runs under those of %s; if 0.2 "
              "wrote it, some default values differ too",
              program_release());
  return true;
}
