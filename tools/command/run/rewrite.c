#include "tools/command/run/rewrite.h"
#include "sim/scenario/swallowed_commands.h"
#include "sim/text/used_files.h"
#include "tools/command/common/saved_scenario.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool output_differs(const struct scenario_command *command, const char *output) {
  return output != NULL && strcmp(output, command->expected) != 0 &&
         scenario_output_is_compared(command);
}

/* Lines that did not run may have changed every later output, so the whole file stays. */
static bool has_swallowed_commands(const char *path, const struct scenario_file *file,
                                   const struct scenario_result *result, struct text *messages) {
  bool has = false;
  for (size_t i = 0; i < file->count; i++)
    if (output_differs(&file->commands[i], result->outputs[i]) &&
        swallowed_commands_report(path, &file->commands[i], result->outputs[i], messages))
      has = true;
  return has;
}

/* These lines may be commands that swallowed_commands.h cannot recognise, so the user sees them. */
static void name_removed_lines(const char *path, const struct scenario_command *command,
                               const char *output, struct text *messages) {
  size_t length = strlen(output), number = command->line + 2; /* after the command and its ---- */
  if (strncmp(command->expected, output, length) != 0)
    return;
  for (const char *line = command->expected; *line != '\0'; number++) {
    size_t size = strcspn(line, "\n");
    if (line >= command->expected + length)
      text_format(messages, "%s:%zu: removed from the expected output: %.*s\n", path, number,
                  (int)size, line);
    line += size + (line[size] == '\n');
  }
}

/* Removes the outputs that must not be recorded from `result`, and returns their number. */
static size_t withhold_outputs(const char *path, const struct scenario_file *file,
                               struct scenario_result *result, struct text *messages) {
  size_t count = 0;
  for (size_t i = 0; i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    char *output = result->outputs[i];
    bool is_new_failure = result->invalid[i] || (result->failed[i] && command->expected[0] == '\0');
    if (!result->invalid[i] && !output_differs(command, output))
      continue;
    if (!is_new_failure && command->path == NULL) {
      name_removed_lines(path, command, output, messages);
      continue;
    }
    text_format(messages, "%s:%zu: not recorded: ", command->path != NULL ? command->path : path,
                command->line);
    text_add(messages, is_new_failure ? output : "the output differs, but the file is included\n");
    free(output);
    result->outputs[i] = NULL;
    count++;
  }
  return count;
}

static int write_outputs(const char *path, const struct scenario_file *file,
                         const struct scenario_result *result) {
  struct text text = {0};
  char error[OUTPUT_ERROR_SIZE] = "out of memory";
  scenario_file_rewrite(file, (const char *const *)result->outputs, &text);
  bool ok = used_files_add(path, FILE_USED_AS_MAIN_SCENARIO) &&
            output_write(path, &scenario_output, &text, error);
  text_free(&text);
  return ok ? EXIT_AS_EXPECTED : complain("%s", error);
}

bool rewrite_is_possible(const char *path, const struct scenario_file *file, char *error,
                         size_t room) {
  const char *guessed = scenario_file_with_guessed_encoding(path, file);
  if (guessed != NULL)
    (void)snprintf(error, room,
                   "%s: expected UTF-8, because --rewrite cannot know its code page; save the file "
                   "as UTF-8",
                   guessed);
  return guessed == NULL;
}

int rewrite_scenario(const char *path, const struct scenario_file *file,
                     struct scenario_result *result, size_t *left) {
  struct text messages = {0};
  *left = has_swallowed_commands(path, file, result, &messages)
              ? result->differences
              : withhold_outputs(path, file, result, &messages);
  print_text(stdout, text_get(&messages));
  text_free(&messages);
  int end = *left < result->differences ? write_outputs(path, file, result) : EXIT_AS_EXPECTED;
  if (end != EXIT_AS_EXPECTED)
    return end;
  print_format(stdout, "%s: %zu rewritten", path, result->differences - *left);
  if (*left > 0)
    print_format(stdout, ", %zu not", *left);
  print_text(stdout, "\n");
  return *left > 0 ? EXIT_DIFFERENCE : end;
}
