#ifndef SIM_SCENARIO_LANGUAGE_SAVED_LINES_H
#define SIM_SCENARIO_LANGUAGE_SAVED_LINES_H
/* The lines of a session that another release saved.  That release accepted each of them, so one
 * that is invalid under this program's rules is reported, and the next one runs. */
#include "sim/scenario/language/scenario_file.h"

struct scenario;

/* Sets `saved_by` in the commands of a file that has just been parsed. */
void saved_lines_mark(struct scenario_file *file);

/* Appends the comment that names this program as the writer of a scenario. */
void saved_lines_name_writer(struct text *text);

/* For a copy of the file's commands: appends the comment that must precede this one, if any, so
 * that the copy gets the same `saved_by`. */
void saved_lines_name_origin(const struct scenario_file *file, size_t index, struct text *text);

/* Whether `line` is the `text` of such a command in the file, which may be NULL.  A lab has none,
 * because its set-up must be complete. */
bool saved_lines_have(const struct scenario_file *file, const char *line);

/* Turns the error of the line that has just run into its output, and marks the line as failed.
 * Returns false if the line is not the cause: an interruption, the database or a server is. */
bool scenario_excuse_line(struct scenario *scenario);

/* The same, but only for a saved line of scenario->file. */
bool saved_line_excuse(struct scenario *scenario, const char *line);

#endif
