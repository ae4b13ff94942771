#ifndef TOOLS_COMMAND_BENCH_BENCH_DATABASE_H
#define TOOLS_COMMAND_BENCH_BENCH_DATABASE_H
/* Temporary databases for measurements. */
#include <stdbool.h>

enum { BENCH_PATH_SIZE = 1024 };

/* Creates a folder in the working folder, because the temporary folder may be in memory. Prints an
 * error and returns false on failure. */
bool bench_make_folder(char folder[BENCH_PATH_SIZE]);
void bench_remove_folder(const char *folder);

/* Removes a database and the files that belong to it. */
void bench_remove_database(const char *path);

#endif
