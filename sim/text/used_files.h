#ifndef SIM_TEXT_USED_FILES_H
#define SIM_TEXT_USED_FILES_H
/* The files that this process has read or opened, so that no output replaces one of them. */
#include <stdbool.h>

/* If a file has several uses, the last one in this list counts. */
enum file_use {
  FILE_UNUSED,
  FILE_USED_AS_INPUT,
  FILE_USED_AS_MAIN_SCENARIO, /* `save` and --rewrite may replace it, unlike the files it includes
                               */
  FILE_USED_AS_GUESSED_SCENARIO, /* a main scenario whose encoding was guessed */
  FILE_USED_AS_DATABASE
};

/* Turns the list on.  It is global and not thread-safe, so libraries leave it off. */
void used_files_track(void);

/* Returns false if memory runs out. */
bool used_files_add(const char *path, enum file_use use);

/* `resolved` comes from file_resolve().  Standard input counts as an input. */
enum file_use used_files_find(const char *resolved);

#endif
