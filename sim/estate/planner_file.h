#ifndef SIM_ESTATE_PLANNER_FILE_H
#define SIM_ESTATE_PLANNER_FILE_H
/* A file that planners have, as rows of named values: CSV, or the JSON of PowerShell. */
#include "sim/text/text.h"
#include <stdbool.h>
#include <stddef.h>

enum { PLANNER_VALUE_ROOM = 400 }; /* more than any name or number has */

struct planner_file;

/* What a format answers.  Texts are valid as long as the file is open. */
struct planner_format {
  const char *(*column)(const struct planner_file *file, size_t column);
  /* "" for nothing; what is no text in the file is written into `room`. */
  const char *(*value)(const struct planner_file *file, size_t row, size_t column,
                       char room[PLANNER_VALUE_ROOM]);
  size_t (*line)(const struct planner_file *file, size_t row); /* NULL: its rows are elements */
  void (*close)(struct planner_file *file);
};

struct planner_file {
  const char *path;
  const struct planner_format *format;
  void *content;
  size_t column_count, row_count;
  bool decimal_point;  /* a comma in a number can only part thousands */
  const char *element; /* what an element is: "machine"; NULL while nobody knows */
};

/* False with a sentence that names the file, and the line where there is one. */
bool planner_file_open(const char *path, struct planner_file *file, struct text *error);

void planner_file_close(struct planner_file *file);

/* A value without the blanks around it; "" for nothing.  What is longer is cut. */
void planner_file_value(const struct planner_file *file, size_t row, size_t column,
                        char value[PLANNER_VALUE_ROOM]);

/* "vms.csv:18" or "vms.json, machine 17". */
void planner_file_place(const struct planner_file *file, size_t row, struct text *text);

#endif
