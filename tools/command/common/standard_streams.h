#ifndef TOOLS_COMMAND_COMMON_STANDARD_STREAMS_H
#define TOOLS_COMMAND_COMMON_STANDARD_STREAMS_H
/* Copes with standard streams that are closed, or whose reader has gone. */

/* Opens the null device in place of each closed stream. Otherwise another file would get its
 * descriptor, and libuv aborts when it closes that. Writing to a closed output still fails. */
void standard_streams_fill(void);

/* Makes a pipe without a reader an error of the write, as a full disk is, instead of the end of the
 * process. Child programs do not inherit this. */
void standard_streams_outlive_reader(void);

#endif
