#ifndef TOOLS_COMMAND_SANDBOX_CHANGE_SUMMARY_H
#define TOOLS_COMMAND_SANDBOX_CHANGE_SUMMARY_H
/* Tells the user what has become of each file that a script changed in the sandbox. */
#include "sim/text/string_list.h"

/* In the order of the summary. */
enum file_outcome {
  FILE_CREATED,
  FILE_APPENDED,
  FILE_REPLACED,
  FILE_UNCHANGED,
  FILE_NOT_WRITTEN,
  FILE_NOT_REMOVED,
  FILE_NOT_REPLACED,
  FILE_NOT_SEEN, /* not replaced, because the script may not know the real file's content */
  FILE_NOT_KEPT, /* because of an error */
  FILE_OUTCOME_COUNT
};

/* Zero at first. */
struct change_summary {
  struct string_list lines[FILE_OUTCOME_COUNT]; /* each a file's name, and maybe a remark */
  struct text left_in;                          /* the folder that has the files not kept */
};

bool change_summary_has(const struct change_summary *summary, enum file_outcome outcome);

/* Prints `title` and the summary on stderr, unless that is empty. */
void change_summary_print(const struct change_summary *summary, const char *title);

/* The exit code of a command whose script has ended with `status`. */
int change_summary_exit_code(const struct change_summary *summary, int status);

void change_summary_free(struct change_summary *summary);

#endif
