#ifndef TOOLS_COMMAND_LAB_LAB_PROGRESS_H
#define TOOLS_COMMAND_LAB_LAB_PROGRESS_H
/* Which labs a user has started and solved. Each fact is a file of its own in the state folder, and
 * is only ever added, so two shells cannot lose each other's progress. */
#include "sim/text/output_file.h"
#include "sim/text/string_list.h"
#include "sim/training/labs/submission.h"
#include "tools/command/lab/lab_course.h"

enum lab_progress { LAB_IS_NEW, LAB_IS_STARTED, LAB_IS_SOLVED };

extern const struct output_kind submission_output;

/* A lab is known by its digest, so that a renamed one stays solved.  A built-in lab is also known
 * by its name, so that a changed one does.  Two courses can each have a lab1 of their own. */
enum lab_progress lab_progress_of(const struct lab *lab);

/* The index of the first lab that is not solved, or the count. */
size_t lab_progress_next(const struct lab_course *course);

/* `submission` is the trainee's work, which can then be handed in later; it may be empty. One
 * without commands only gives earlier work its help, and work of another release or in another
 * version of the lab is set aside as NAME.DIGEST.txt. Returns false and sets `error` if the folder
 * cannot be written. */
bool lab_progress_keep(const char *name, enum lab_progress progress, const struct text *submission,
                       char error[OUTPUT_ERROR_SIZE]);

/* The help in the kept attempts at this version of the lab, unless they name another trainee.
 * `trainee` may be NULL. */
struct counted_help lab_progress_help(const struct lab *lab, const char *trainee);

/* Reads the last attempt that was left unsolved. Returns false, with `work` empty, unless it has
 * commands and lab_course_open_version() has its lab. The caller frees it with submission_free().
 */
bool lab_progress_unfinished(struct lab *lab, struct submission *work);

/* Returns the file of an attempt for free(), or NULL if there is none to hand in. `error` is empty
 * unless the file exists and is not usable. `lab` is NULL if only its name is known. */
char *lab_progress_file(const char *name, const struct lab *lab, enum lab_progress progress,
                        size_t *size, char error[LAB_ERROR_SIZE]);

/* Adds the name of each lab that has an attempt, once. */
void lab_progress_names(struct string_list *names);

/* Returns `given`, or the user's name if that is NULL. */
const char *lab_trainee_name(const char *given, char name[SUBMISSION_FIELD_SIZE]);

/* "LAB-TRAINEE.txt", so that the files of a class fit into one folder. */
void lab_submission_path(const char *lab, const char *trainee, char path[FILE_PATH_SIZE]);

#endif
