#ifndef SIM_SCENARIO_LANGUAGE_SCENARIO_FILE_H
#define SIM_SCENARIO_LANGUAGE_SCENARIO_FILE_H
/* A scenario file: a transcript of commands and what they print.
 *
 *   # a comment, or nothing
 *   command line
 *   ----
 *   what it prints, up to an empty line
 *
 * "include FILE" stands for the commands of another file, whose name is relative to this one's
 * folder.  What they print is compared only where that file says what is expected.
 *
 * A command without ---- prints nothing.  The parts are kept with their places in the file, so that
 * a rewrite changes expected output and nothing else. */
#include "sim/text/text.h"
#include <stdint.h>

/* The language's version: a file that says a newer one is refused. */
enum { SCENARIO_LANGUAGE = 1 };

enum { SCENARIO_BYTES_MAX = 16 << 20, RELEASE_NAME_SIZE = 8 };

struct scenario_command {
  const char *path; /* of the included file it stands in; NULL: this one */
  size_t line;      /* from 1 */
  const char *text;
  const char *expected; /* with a line end after every line; "" for nothing */
  size_t command_end;   /* offset behind the command's line */
  size_t block_end;     /* offset behind the expected output */
  /* The release that saved the line in a session, such as "0.8", if it is not this one; else "". */
  char saved_by[RELEASE_NAME_SIZE];
  bool describes; /* its file is a description of a cluster, and no test */
};

struct scenario_file {
  char *bytes;  /* in UTF-8 */
  char *pieces; /* the strings the commands point to */
  size_t size;
  struct scenario_command *commands;
  size_t count;
  uint64_t digest; /* of the commands, not of what they print */
  bool has_task;   /* it is a lab */
  char *path;      /* of a file that was included; else NULL */
  struct scenario_file *included;
  size_t included_count;
  bool is_windows_1252; /* as it was read */
};

/* False with a sentence ("FILE:3: ...") when the file cannot be read or is no scenario. */
bool scenario_file_read(const char *path, struct scenario_file *file, char *error, size_t room);

/* The same from memory; nothing is included. */
bool scenario_file_parse(const char *path, const char *bytes, size_t size,
                         struct scenario_file *file, char *error, size_t room);

/* The same from memory, as if it stood in a file of this name: it may include others. */
bool scenario_file_take(const char *path, const char *bytes, size_t size,
                        struct scenario_file *file, char *error, size_t room);
/* A name that stands in a file, relative to that file's folder, for free(); NULL when memory is
 * short.
 */
char *scenario_file_beside(const char *path, const char *name);
void scenario_file_free(struct scenario_file *file);

/* Returns the path of the file, or of one that it includes, if its encoding was guessed; else NULL.
 * Writing the scenario again would then store that guess. */
const char *scenario_file_with_guessed_encoding(const char *path, const struct scenario_file *file);

/* The file's text with these outputs instead of what was expected; outputs[i] may be NULL: as it
 * was. */
void scenario_file_rewrite(const struct scenario_file *file, const char *const *outputs,
                           struct text *text);

#endif
