#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/words.h"
#include <string.h>

enum gap_command gap_command_of(const char *line) {
  struct words words;
  size_t column = 0;
  /* Every line of a program comes by here, and few need to be split. */
  if (strstr(line, "gaps") == NULL || words_split(line, &words, &column) != NULL ||
      words.count != 2 || !words_is(&words, 1, "gaps"))
    return GAP_COMMAND_NONE;
  return words_is(&words, 0, "show")    ? GAP_COMMAND_SHOW
         : words_is(&words, 0, "clear") ? GAP_COMMAND_CLEAR
                                        : GAP_COMMAND_NONE;
}

void gap_command_show(const struct gap_record *record, struct text *output,
                      struct typed_answer *typed) {
  struct table table = {
      .column_count = 4,
      .columns = {{"Kind", false}, {"Name", false}, {"Count", true}, {"Place", false}},
      .uncut = true};
  struct gap room;
  const struct gap *gap = NULL;
  for (size_t i = 0; (gap = gap_record_at(record, i, &room)) != NULL; i++) {
    const struct member *members =
        MEMBERS(member_text("Kind", gap->kind), member_text("Name", gap->name),
                member_number("Count", gap->count),
                member_text("Place", gap->place[0] != '\0' ? gap->place : NULL));
    table_add_members(&table, members);
    if (typed != NULL)
      members_to_json(members, &typed->values);
  }
  if (table.row_count == 0 && !table.failed)
    text_add(output, "No gaps have been recorded.\n");
  if (typed != NULL)
    table_add_objects(&table, &typed->objects);
  table_print(&table, output);
  text_trim_lines(output);
}

bool gap_command_run(const char *line, struct gap_record *record, struct text *output,
                     struct typed_answer *typed) {
  enum gap_command command = gap_command_of(line);
  if (command == GAP_COMMAND_SHOW)
    gap_command_show(record, output, typed);
  else if (command == GAP_COMMAND_CLEAR)
    gap_record_read(record, GAP_LINE_CLEAR);
  return command != GAP_COMMAND_NONE;
}

void gap_command_follow(const char *line, const struct text *met, struct gap_record *record) {
  gap_record_read(record,
                  gap_command_of(line) == GAP_COMMAND_CLEAR ? GAP_LINE_CLEAR : text_get(met));
}
