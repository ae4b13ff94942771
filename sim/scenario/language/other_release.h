#ifndef SIM_SCENARIO_LANGUAGE_OTHER_RELEASE_H
#define SIM_SCENARIO_LANGUAGE_OTHER_RELEASE_H
/* Reads the names of releases in stored files, and words the note that such a file runs under this
 * program's rules. */
#include "sim/scenario/language/scenario_file.h"

/* Its files name neither a version nor rules.  It is the oldest that a line `defaults` may name. */
#define UNNAMED_RELEASE     "0.2"

#define SCENARIO_WRITTEN_BY "# Written by wsfcsim "

/* Whether the text has a comment that `capture`, `import` or `calibrate` writes.  Their files of
 * releases before 0.12 lack SCENARIO_WRITTEN_BY. */
bool has_heading_of_writer(const char *text);

/* Sets `release` to "0.8" for a text that begins with "0.8" or "0.8.1".  Returns false if the text
 * does not begin with a version. */
bool release_of_version(const char *version, char release[RELEASE_NAME_SIZE]);

/* The same for the argument of a line `defaults`, which must be a release from 0.2 to this one. */
bool release_of_defaults(const char *name, char release[RELEASE_NAME_SIZE]);

bool release_precedes(const char *release, const char *other);

/* Appends "written for the rules of wsfcsim 0.8, but ...", without a line end.  Returns false, and
 * appends nothing, if the release is this program's. */
bool other_release_note(const char *release, struct text *note);

/* The same for the release that a line `defaults` of the file names, or else for the one that saved
 * or wrote its lines. */
bool other_release_note_of_file(const struct scenario_file *file, struct text *note);

#endif
