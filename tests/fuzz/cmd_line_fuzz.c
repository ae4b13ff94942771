/* Arbitrary bytes as a command line of `wsfcsim remote`. They are also quoted as one argument,
 * which must come back unchanged. */
#include "tools/command/common/pwsh_arguments.h"
#include "tools/command/remote/cmd_syntax.h"
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

enum { DEPTH_MAX = 4 };

static const char *lookup(const void *context, const char *name) {
  (void)context;
  return cmd_is_variable(name) && name[0] == 'T' ? "C:\\Windows\\Temp" : NULL;
}

static void locate(const char *path, struct text *located) {
  text_add(located, path);
}

static void read_arguments(const char *text, bool is_windows_powershell) {
  const struct pwsh_dialect dialect = {is_windows_powershell, locate, NULL};
  struct string_list given = {0}, arguments = {0};
  cmd_split_arguments(text, is_windows_powershell ? CMD_QUOTES_OF_WINDOWS : CMD_QUOTES_OF_C,
                      &given);
  pwsh_translate_arguments(&given, &dialect, &arguments);
  char **vector = string_list_vector(&given);
  if (vector != NULL && !pwsh_shows_prompt(vector) && vector[0] == NULL)
    abort();
  free(vector);
  string_list_free(&given);
  string_list_free(&arguments);
}

/* Stores the line of the last "cmd /c" in `inner`. */
static void read_line(const char *line, struct text *inner) {
  struct cmd_command command = {.link = CMD_THEN};
  enum cmd_syntax syntax = CMD_VALID;
  while (syntax == CMD_VALID && command.link != CMD_END) {
    struct text program = {0};
    const char *before = line;
    syntax = cmd_read_command(&line, &command);
    if (command.link != CMD_END && line <= before)
      abort();
    for (int i = 0; i < CMD_FILE_COUNT; i++)
      if (command.files[i].name != NULL && command.files[i].name + command.files[i].length > line)
        abort();
    const char *rest = cmd_read_program(text_get(&command.text), &program);
    read_arguments(rest, program.used > 4);
    text_clear(inner);
    (void)cmd_read_inner_line(rest, inner);
    text_free(&program);
    text_free(&command.text);
  }
}

static void check_round_trip(const char *argument) {
  struct text quoted = {0};
  struct string_list arguments = {0};
  size_t backslashes = 0;
  text_add(&quoted, "\"");
  for (const char *at = argument; *at != '\0'; at++) {
    text_pad(&quoted, '\\', *at == '"' ? backslashes + 1 : 0);
    text_add_n(&quoted, at, 1);
    backslashes = *at == '\\' ? backslashes + 1 : 0;
  }
  text_pad(&quoted, '\\', backslashes);
  text_add(&quoted, "\"");
  cmd_split_arguments(text_get(&quoted), CMD_QUOTES_OF_WINDOWS, &arguments);
  const char *first = string_list_next(&arguments, NULL);
  if (first == NULL || strcmp(first, argument) != 0 || string_list_next(&arguments, first) != NULL)
    abort();
  string_list_free(&arguments);
  text_free(&quoted);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct text line = {0}, expanded = {0};
  text_add_n(&line, (const char *)bytes, size);
  check_round_trip(text_get(&line));
  for (int depth = 0; depth < DEPTH_MAX && !cmd_is_too_long(text_get(&line)); depth++) {
    text_clear(&expanded);
    cmd_expand(text_get(&line), lookup, NULL, &expanded);
    /* A copy of the exact size, so that the sanitizer sees a read beyond its end. */
    char *exact = text_copy(&expanded);
    text_clear(&line);
    read_line(exact != NULL ? exact : "", &line);
    free(exact);
  }
  text_free(&line);
  text_free(&expanded);
  return 0;
}
