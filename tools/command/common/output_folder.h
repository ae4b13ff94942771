#ifndef TOOLS_COMMAND_COMMON_OUTPUT_FOLDER_H
#define TOOLS_COMMAND_COMMON_OUTPUT_FOLDER_H
/* The folder that --out names. */

/* Creates it and the folders above it. Returns NULL if it exists afterwards, or else why not. */
const char *output_folder_make(const char *path);

#endif
