#ifndef SIM_TEXT_OUTPUT_GUARD_H
#define SIM_TEXT_OUTPUT_GUARD_H
/* Decides whether an output may be written to a path (docs/output-files.md). */
#include "sim/text/file_identity.h"
#include <stddef.h>
#include <stdio.h>

enum { OUTPUT_ERROR_SIZE = 1024 };

/* Whether an output may replace the scenario that the command has loaded. */
enum output_onto_scenario { ONTO_SCENARIO_NEVER, ONTO_SCENARIO_OF_KIND, ONTO_SCENARIO_ALWAYS };

/* How to recognize an earlier output of the same kind, from any release.  Every test that is not
 * NULL must pass. */
struct output_kind {
  const char *name;   /* for messages: "a JUnit report of wsfcsim" */
  const char *prefix; /* how the file starts; NUL and CR bytes in the file are ignored */
  const char *marker; /* text within the first 4 KiB */
  bool (*recognize)(const char *path);
  enum output_onto_scenario onto_scenario;
};

struct output_target {
  char path[FILE_PATH_SIZE]; /* resolved; empty for a device, a pipe or a standard stream */
  FILE *stream;              /* stdout or stderr, if the path names one that goes to a file */
  struct file_identity existing;
};

/* Returns false and sets `error` if the path is an input, belongs to an open database, holds a file
 * of another kind or has no folder.  `target` may be NULL, to check before lengthy work. */
bool output_check(const char *path, const struct output_kind *kind, struct output_target *target,
                  char error[OUTPUT_ERROR_SIZE]);

/* Protects a cluster database from all outputs.  Returns false and sets `error` if the path belongs
 * to another database.  The store checks the content of the file. */
bool output_reserve_database(const char *path, char error[OUTPUT_ERROR_SIZE]);

/* Sets `error` to "PATH cannot be written: REASON" and returns false. */
bool output_fail(const char *path, const char *reason, char error[OUTPUT_ERROR_SIZE]);

/* The REASON within such an error. */
const char *output_error_reason(const char *error);

#endif
