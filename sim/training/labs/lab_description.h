#ifndef SIM_TRAINING_LABS_LAB_DESCRIPTION_H
#define SIM_TRAINING_LABS_LAB_DESCRIPTION_H
/* A lab: a scenario file with a task, divided into its parts (docs/training/writing-labs.md). */
#include "sim/scenario/language/scenario_file.h"

enum { LAB_ERROR_SIZE = 1024 };

struct lab_commands {
  const struct scenario_command **items;
  size_t count;
};

struct lab_texts {
  const char **items;
  size_t count;
};

struct lab {
  const char *path;       /* for messages */
  const char *name;       /* the file's name without its folder and ".scn" */
  const char *title;      /* made from the name if the file has none */
  const char *module;     /* NULL if the file has none */
  const char *difficulty; /* the same */
  uint64_t minutes;       /* 0 if the file has none */

  struct lab_commands setup; /* ends with the first task */
  struct lab_commands solution, checks;
  struct lab_texts tasks, hints, explanation;
  struct lab_texts link_titles, link_urls;      /* of equal length */
  struct lab_texts permits;                     /* see lab_rules.h */
  struct lab_commands faults, shares, accounts; /* see lab_offers.h */
  bool hides_notes, needs_console;

  /* Covers what decides a grade: the setup, the checks and the permits. */
  uint64_t digest;
  bool is_exam; /* a copy from lab_write_exam(), which cannot grade */

  size_t owners; /* see lab_share() */
  struct scenario_file file;
  struct lab_texts owned; /* the strings above */
};

/* Whether a scenario is a lab. */
bool lab_has_task(const struct scenario_file *file);

/* These return NULL and set `error` if the input is not a lab. */
struct lab *lab_read(const char *path, char error[LAB_ERROR_SIZE]);

/* Opens no file, so the text cannot have an `include`. `path` gives the lab its name. */
struct lab *lab_parse(const char *path, const char *bytes, size_t size, char error[LAB_ERROR_SIZE]);

/* Takes over `file` and leaves it empty, also on failure. */
struct lab *lab_from_file(const char *path, struct scenario_file *file, char error[LAB_ERROR_SIZE]);

/* Returns `lab`, which then takes one more lab_free(). */
struct lab *lab_share(struct lab *lab);
void lab_free(struct lab *lab);

/* Sets `error` to "FILE:LINE: PROBLEM". */
void lab_error_at(const struct lab *lab, const struct scenario_command *command,
                  const char *problem, char error[LAB_ERROR_SIZE]);

/* Appends the lab as one text for lab_parse(), with the same digest. It has no includes, comments
 * or expected output. Without the solution it also has no explanation, which gives it away. */
void lab_write(const struct lab *lab, bool with_solution, struct text *text);

/* Appends a copy for an examination: the setup, the tasks and the permits. It has no checks, so a
 * last line "exam DIGEST" gives it the digest of the lab that will grade it. */
void lab_write_exam(const struct lab *lab, struct text *text);

/* True for checks, hints, explanations and links, which an examination leaves out. */
bool lab_line_helps(const char *line);

#endif
