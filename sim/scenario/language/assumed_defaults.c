#include "sim/scenario/language/assumed_defaults.h"
#include "sim/scenario/language/words.h"
#include "sim/text/environment.h"
#include <stdlib.h>
#include <string.h>

static const struct assumed_defaults saved_session = {
    "0.2", "defaults 0.2", "# Saved by wsfcsim 0.2.0",
    "it begins like a session that wsfcsim 0.2.0 saved, so it gets the defaults of 0.2; add a line "
    "'defaults' to choose others"};

static const struct assumed_defaults described_cluster = {
    "0.3", "defaults 0.3", "# Written by wsfcsim 0.3.0 or earlier",
    "an earlier wsfcsim wrote it without a line 'defaults', so it gets those of 0.3; if 0.2.0 "
    "wrote it, add the line 'defaults 0.2'"};

static bool begins(const char *text, const char *beginning) {
  return strncmp(text, beginning, strlen(beginning)) == 0;
}

/* "# Imported from vms.csv." names a file, which a similar comment of a person rarely does. */
static bool is_heading_of_import(const char *line, size_t length) {
  return begins(line, "# Imported from ") && line[length - 1] == '.' &&
         memchr(line, '.', length - 1) != NULL;
}

static const struct assumed_defaults *of_own_text(const char *text) {
  static const char *const headings[] = {
      "# A running cluster, captured through ClusAPI.",
      "# Not in the files, and therefore assumed: ", "# The bandwidth is estimated from ",
      "# The bandwidth is assumed. An estimate needs "};
  text += begins(text, "\xEF\xBB\xBF") ? 3 : 0;
  if (begins(text, "language 1\n") || begins(text, "language 1\r") ||
      begins(text, saved_session.comment))
    return &saved_session;
  for (const char *line = text; *line == '#'; line += strspn(line, "\r\n")) {
    size_t length = strcspn(line, "\r\n");
    if (is_heading_of_import(line, length) || begins(line, described_cluster.comment))
      return &described_cluster;
    for (size_t i = 0; i < sizeof headings / sizeof headings[0]; i++)
      if (begins(line, headings[i]))
        return &described_cluster;
    line += length;
  }
  return NULL;
}

/* An including file points to the same texts as the included one. */
static bool has_text(const struct scenario_file *file, const char *text) {
  for (size_t i = 0; i < file->count; i++)
    if (file->commands[i].text == text)
      return true;
  return false;
}

static const struct scenario_file *included_with(const struct scenario_file *file,
                                                 const char *text) {
  for (size_t i = 0; i < file->included_count; i++)
    if (has_text(&file->included[i], text))
      return &file->included[i];
  return NULL;
}

static const char *first_command(const struct scenario_file *file, const char *word) {
  struct words words;
  for (size_t i = 0; i < file->count; i++)
    if (words_begin(file->commands[i].text, word, &words))
      return file->commands[i].text;
  return NULL;
}

bool scenario_file_has_command(const struct scenario_file *file, const char *word) {
  return first_command(file, word) != NULL;
}

const struct assumed_defaults *assumed_defaults_of(const struct scenario_file *file) {
  const char *host = first_command(file, "host"), *variable = environment_value("WSFCSIM_DEFAULTS");
  const struct assumed_defaults *assumed = NULL;
  if (host == NULL || (variable != NULL && variable[0] != '\0'))
    return NULL;
  for (const struct scenario_file *part = file; part != NULL && assumed == NULL;
       part = included_with(part, host))
    assumed = part->bytes != NULL ? of_own_text(part->bytes) : NULL;
  return assumed == NULL || scenario_file_has_command(file, "defaults") ||
                 scenario_file_has_command(file, "task")
             ? NULL
             : assumed;
}
