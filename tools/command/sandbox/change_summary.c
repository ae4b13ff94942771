#include "tools/command/sandbox/change_summary.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"

enum { SUMMARY_LINES_MAX = 20 }; /* for each outcome */

static const char *const outcome_words[FILE_OUTCOME_COUNT] = {
    [FILE_CREATED] = "created",           [FILE_APPENDED] = "appended to",
    [FILE_REPLACED] = "replaced",         [FILE_UNCHANGED] = "unchanged",
    [FILE_NOT_WRITTEN] = "not written",   [FILE_NOT_REMOVED] = "not removed",
    [FILE_NOT_REPLACED] = "not replaced", [FILE_NOT_SEEN] = "not replaced",
    [FILE_NOT_KEPT] = "not kept"};

bool change_summary_has(const struct change_summary *summary, enum file_outcome outcome) {
  return summary->lines[outcome].items.used > 0 || summary->lines[outcome].items.failed;
}

static void add_outcome_lines(const struct string_list *lines, const char *word,
                              struct text *text) {
  size_t count = 0;
  for (const char *line = NULL; (line = string_list_next(lines, line)) != NULL;)
    if (++count <= SUMMARY_LINES_MAX)
      text_format(text, "  %-12s  %s\n", word, line);
  if (count > SUMMARY_LINES_MAX)
    text_format(text, "  %-12s  and %zu more\n", word, count - SUMMARY_LINES_MAX);
}

void change_summary_print(const struct change_summary *summary, const char *title) {
  struct text text = {0};
  for (enum file_outcome outcome = 0; outcome < FILE_OUTCOME_COUNT; outcome++)
    add_outcome_lines(&summary->lines[outcome], outcome_words[outcome], &text);
  if (change_summary_has(summary, FILE_NOT_REMOVED))
    text_add(&text, "You still have the files that the script removed. Without the sandbox "
                    "(--unconfined), they would be gone.\n");
  if (change_summary_has(summary, FILE_NOT_REPLACED))
    text_add(&text, "This run counts as failed, because wsfcsim did not let it overwrite a file of "
                    "yours.\nIf that file is an old result, rename it once. The script can then "
                    "write it in every run.\n");
  if (change_summary_has(summary, FILE_NOT_SEEN))
    text_add(&text, "This run counts as failed, because its version of a file may lack what "
                    "another run or program wrote.\n");
  if (summary->left_in.used > 0)
    text_format(&text, "What the script wrote stays below %s.\n", text_get(&summary->left_in));
  if (text.used > 0)
    print_format(stderr, "wsfcsim: %s\n%s", title, text_get(&text));
  text_free(&text);
}

/* A file that is not replaced may be the result of an earlier run, which must not pass. */
int change_summary_exit_code(const struct change_summary *summary, int status) {
  bool has_new_name =
      change_summary_has(summary, FILE_NOT_REPLACED) || change_summary_has(summary, FILE_NOT_SEEN);
  return change_summary_has(summary, FILE_NOT_KEPT) || (status == EXIT_AS_EXPECTED && has_new_name)
             ? EXIT_UNUSABLE
             : status;
}

void change_summary_free(struct change_summary *summary) {
  for (enum file_outcome outcome = 0; outcome < FILE_OUTCOME_COUNT; outcome++)
    string_list_free(&summary->lines[outcome]);
  text_free(&summary->left_in);
}
