#ifndef TOOLS_COMMAND_REHEARSE_PROCESS_FILE_H
#define TOOLS_COMMAND_REHEARSE_PROCESS_FILE_H

/* Reads a file of a process's or thread's folder in /proc, as a string that the caller frees.
 * Returns NULL if the file is empty or cannot be read. */
char *process_file_read(const char *folder, const char *name);

#endif
