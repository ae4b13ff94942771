#ifndef TOOLS_COMMAND_LAB_LAB_COURSE_H
#define TOOLS_COMMAND_LAB_LAB_COURSE_H
/* A list of labs: the built-in course, or a trainer's files. */
#include "sim/training/labs/lab_description.h"

enum { COURSE_TITLE_SIZE = 256 };

struct lab_course {
  struct lab **labs;
  size_t count;
  char title[COURSE_TITLE_SIZE]; /* the first that a course.txt has given, or "" */
};

/* These append labs to a course that starts as {0}. They return false and set `error` on failure.
 * Call lab_course_free() in either case. */

/* Takes over `lab`, which is NULL after an error. */
bool lab_course_add(struct lab_course *course, struct lab *lab, char error[LAB_ERROR_SIZE]);

/* The labs of scenarios/labs, in the order of course.txt. They are part of the program. */
bool lab_course_add_built_in(struct lab_course *course, char error[LAB_ERROR_SIZE]);

/* The released versions of built-in labs that the course no longer has, newest first. */
bool lab_course_add_earlier(struct lab_course *course, char error[LAB_ERROR_SIZE]);

/* A lab's file, or the labs in a folder: those of its course.txt first, then the others by name.
 * Scenarios in the folder that have no task are left out. */
bool lab_course_add_path(struct lab_course *course, const char *path, char error[LAB_ERROR_SIZE]);

/* A scenario's file, if it has a task. */
bool lab_course_add_if_lab(struct lab_course *course, const char *path, char error[LAB_ERROR_SIZE]);

/* The course that a lab belongs to: the built-in one, or the folder of its file. */
bool lab_course_add_around(struct lab_course *course, const struct lab *lab,
                           char error[LAB_ERROR_SIZE]);

/* Moves the labs that a course.txt names to the front, in its order. */
bool lab_course_put_in_order(struct lab_course *folder, const char *path,
                             char error[LAB_ERROR_SIZE]);

void lab_course_free(struct lab_course *course);

/* Returns the index of the first lab with this name, or the count. */
size_t lab_course_find(const struct lab_course *course, const char *name);

/* Returns the index of the first lab with this digest, or the count. `name` may be NULL for any. */
size_t lab_course_find_version(const struct lab_course *course, const char *name, uint64_t digest);

bool lab_is_built_in(const struct lab *lab);

/* Opens the lab that a user means: a file, or the name or number of a built-in lab. A name that has
 * left the course means the last version that had it. */
struct lab *lab_course_open(const char *wanted, char error[LAB_ERROR_SIZE]);

/* Returns the version of `lab` that has this digest: the lab itself, or an earlier version of a
 * built-in lab. The caller frees it. Returns NULL if there is none. */
struct lab *lab_course_open_version(struct lab *lab, uint64_t digest);

#endif
