#ifndef SIM_TEXT_WHOLE_FILE_H
#define SIM_TEXT_WHOLE_FILE_H
/* The bytes of a file that somebody wrote or exported, in memory. */
#include <stddef.h>

enum { WHOLE_FILE_PROBLEM_ROOM = 128 };

/* To be freed; NULL with what the problem is, also where there are more than `most` bytes. */
char *whole_file_read(const char *path, size_t most, size_t *size,
                      char problem[WHOLE_FILE_PROBLEM_ROOM]);

#endif
