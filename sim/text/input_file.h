#ifndef SIM_TEXT_INPUT_FILE_H
#define SIM_TEXT_INPUT_FILE_H
/* Opens a file whose path is UTF-8.  On Windows, fopen() takes the code page of the program that
 * has loaded clusapi.dll instead. */
#include <stdio.h>

/* Like fopen(path, "rb"). */
FILE *input_file_open(const char *path);

#endif
