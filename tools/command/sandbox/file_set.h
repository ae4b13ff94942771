#ifndef TOOLS_COMMAND_SANDBOX_FILE_SET_H
#define TOOLS_COMMAND_SANDBOX_FILE_SET_H
/* Puts a script's file among the real ones, on Linux. A SQLite database comes with its companions,
 * because a database with the WAL or journal of another version is damaged. */
#include "sim/text/text.h"

enum set_member { SET_MAIN, SET_JOURNAL, SET_WAL, SET_SHM, SET_MEMBER_COUNT };

/* What each member's name adds to that of the main file. */
extern const char *const set_member_suffixes[SET_MEMBER_COUNT];

struct file_set {
  bool is_database;
  struct text sources[SET_MEMBER_COUNT]; /* empty for a member that the script's set lacks */
};

enum set_standing {
  STANDING_FREE,
  STANDING_OWN, /* a script has created the file, and nothing has changed it since */
  STANDING_FOREIGN,
  STANDING_IN_USE /* an own database that another process has open */
};

/* Whether this is a regular file that begins as a SQLite database does. */
bool file_is_database(const char *path);

/* Whether the real files at `target` have the content of the set. */
bool file_set_is_at(const struct file_set *set, const char *target);

/* Copies the set to `target`, as one file, if the standing of that is free or own. An own file
 * stays as a numbered backup, whose name `backup` receives. Returns 0 or an errno value. */
int file_set_put(const struct file_set *set, const char *target, enum set_standing *standing,
                 struct text *backup);

void file_set_free(struct file_set *set);

#endif
