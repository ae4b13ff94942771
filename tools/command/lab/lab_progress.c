#include "tools/command/lab/lab_progress.h"
#include "sim/text/whole_file.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/state_folder.h"
#include "tools/command/lab/built_in_labs.h"
#include "tools/command/lab/class_table.h"
#include <stdlib.h>
#include <string.h>
#include <uv.h>

const struct output_kind submission_output = {.name = "a submission", .prefix = SUBMISSION_PREFIX};

static const char *folder_of(enum lab_progress progress) {
  return progress == LAB_IS_SOLVED ? "solved" : "started";
}

static bool path_of(const char *name, enum lab_progress progress, char path[STATE_PATH_SIZE]) {
  char file[STATE_PATH_SIZE];
  int length = snprintf(file, sizeof file, "%s/%s.txt", folder_of(progress), name);
  return length < (int)sizeof file && state_path(file, path);
}

static bool is_file(const char *path) {
  return file_identify(path).type == FILE_IS_REGULAR;
}

static bool has_content(const struct submission *work) {
  return work->count > 0 || work->help.hints > 0 || work->help.solution_shown;
}

/* Returns false, with `work` empty, unless the file is a submission with commands or help. */
static bool read_work(const char *path, struct submission *work) {
  char problem[WHOLE_FILE_PROBLEM_ROOM], error[LAB_ERROR_SIZE];
  size_t size = 0;
  *work = (struct submission){.count = 0};
  char *bytes =
      is_file(path) ? whole_file_inspect(path, SUBMISSION_FILE_MAX, &size, problem) : NULL;
  bool usable = bytes != NULL && submission_parse(bytes, size, work, error) && has_content(work);
  free(bytes);
  if (!usable)
    submission_free(work);
  return usable;
}

static bool belongs_to_course(const char *path) {
  const char *file = path_base_name(path);
  for (size_t i = 0; i < built_in_lab_count; i++) {
    size_t length = strlen(built_in_labs[i].name);
    if (strncmp(file, built_in_labs[i].name, length) == 0 && strcmp(file + length, ".txt") == 0)
      return true;
  }
  return false;
}

/* Finds work in this lab that is kept under another name. */
static bool find_by_digest(const struct lab *lab, enum lab_progress progress,
                           char path[STATE_PATH_SIZE]) {
  struct string_list paths = {0};
  bool found = false;
  if (state_path(folder_of(progress), path))
    (void)folder_list(path, &paths);
  for (const char *file = NULL; !found && (file = string_list_next(&paths, file)) != NULL;) {
    struct submission work = {.count = 0};
    found = !belongs_to_course(file) && read_work(file, &work) && work.digest == lab->digest;
    snprintf(path, STATE_PATH_SIZE, "%s", file);
    submission_free(&work);
  }
  string_list_free(&paths);
  return found;
}

static bool is_of_other_version(const char *path, const struct lab *lab) {
  struct submission work;
  bool is_other = read_work(path, &work) && work.digest != lab->digest;
  submission_free(&work);
  return is_other;
}

static bool find_progress(const struct lab *lab, enum lab_progress progress,
                          char path[STATE_PATH_SIZE]) {
  return (path_of(lab->name, progress, path) && is_file(path) &&
          (lab_is_built_in(lab) || !is_of_other_version(path, lab))) ||
         find_by_digest(lab, progress, path);
}

static bool has_reached(const struct lab *lab, enum lab_progress progress) {
  char path[STATE_PATH_SIZE];
  return find_progress(lab, progress, path);
}

enum lab_progress lab_progress_of(const struct lab *lab) {
  if (has_reached(lab, LAB_IS_SOLVED))
    return LAB_IS_SOLVED;
  return has_reached(lab, LAB_IS_STARTED) ? LAB_IS_STARTED : LAB_IS_NEW;
}

size_t lab_progress_next(const struct lab_course *course) {
  size_t i = 0;
  while (i < course->count && has_reached(course->labs[i], LAB_IS_SOLVED))
    i++;
  return i;
}

/* Work is kept under the user name unless the shell was given the trainee's. */
static bool are_other_trainees(const char *one, const char *other) {
  char user[SUBMISSION_FIELD_SIZE];
  (void)lab_trainee_name(NULL, user);
  return other != NULL && !class_table_is_one_trainee(one, other) && strcmp(one, user) != 0 &&
         strcmp(other, user) != 0;
}

struct counted_help lab_progress_help(const struct lab *lab, const char *trainee) {
  struct counted_help counted = {.is_final = false};
  for (enum lab_progress progress = LAB_IS_SOLVED; progress != LAB_IS_NEW; progress--) {
    char path[STATE_PATH_SIZE];
    struct submission work = {.count = 0};
    if (find_progress(lab, progress, path) && read_work(path, &work) &&
        work.digest == lab->digest && !are_other_trainees(work.trainee, trainee))
      counted =
          counted_help_join(counted, (struct counted_help){work.help, progress == LAB_IS_SOLVED});
    submission_free(&work);
  }
  return counted;
}

bool lab_progress_unfinished(struct lab *lab, struct submission *work) {
  char path[STATE_PATH_SIZE];
  if (path_of(lab->name, LAB_IS_STARTED, path) && read_work(path, work)) {
    struct lab *version = lab_course_open_version(lab, work->digest);
    bool known = version != NULL;
    lab_free(version);
    if (known)
      return true;
    submission_free(work);
  }
  return find_by_digest(lab, LAB_IS_STARTED, path) && read_work(path, work);
}

static bool set_other_version_aside(const char *path, uint64_t digest,
                                    char error[OUTPUT_ERROR_SIZE]) {
  char aside[STATE_PATH_SIZE + 32];
  struct submission work;
  uv_fs_t request;
  bool differs =
      read_work(path, &work) && (work.digest != digest || submission_is_of_other_release(&work));
  snprintf(aside, sizeof aside, "%.*s.%016llx.txt", (int)(strlen(path) - strlen(".txt")), path,
           (unsigned long long)work.digest);
  submission_free(&work);
  if (!differs)
    return true;
  int result = uv_fs_rename(NULL, &request, path, aside, NULL);
  uv_fs_req_cleanup(&request);
  return result == 0 || output_fail(path, uv_strerror(result), error);
}

/* Sets `text` to the kept commands with the help of `later`, an attempt without commands.  Returns
 * false if there are none of the same version. */
static bool add_help_to_kept(const char *path, const struct submission *later, struct text *text) {
  char error[LAB_ERROR_SIZE];
  struct submission kept = {.count = 0};
  size_t size = 0;
  char *bytes = is_file(path) ? whole_file_inspect(path, SUBMISSION_FILE_MAX, &size, error) : NULL;
  bool found = bytes != NULL && submission_parse(bytes, size, &kept, error) && kept.count > 0 &&
               kept.digest == later->digest;
  if (found)
    submission_restate_help(
        bytes, size, are_other_trainees(kept.trainee, later->trainee) ? kept.help : later->help,
        text);
  submission_free(&kept);
  free(bytes);
  return found;
}

bool lab_progress_keep(const char *name, enum lab_progress progress, const struct text *submission,
                       char error[OUTPUT_ERROR_SIZE]) {
  static const struct output_kind own_file = {.name = "the progress in a lab"};
  char path[STATE_PATH_SIZE], problem[LAB_ERROR_SIZE];
  struct submission work;
  struct text joined = {0};
  if (!path_of(name, progress, path)) {
    snprintf(error, OUTPUT_ERROR_SIZE, "there is no home folder; set WSFCSIM_STATE to a folder");
    return false;
  }
  bool is_news = submission_parse(text_get(submission), submission->used, &work, problem) &&
                 has_content(&work);
  bool ok = true;
  (void)state_make_folders(path); /* writing reports the failure */
  if (is_news && work.count == 0 && add_help_to_kept(path, &work, &joined))
    ok = output_write(path, &own_file, &joined, error);
  else if (is_news || !is_file(path))
    ok = set_other_version_aside(path, work.digest, error) &&
         output_write(path, &own_file, submission, error);
  submission_free(&work);
  text_free(&joined);
  return ok;
}

/* --- handing in --- */

char *lab_progress_file(const char *name, const struct lab *lab, enum lab_progress progress,
                        size_t *size, char error[LAB_ERROR_SIZE]) {
  char path[STATE_PATH_SIZE];
  struct submission work = {.count = 0};
  error[0] = '\0';
  if (!(lab != NULL && !lab_is_built_in(lab) ? find_progress(lab, progress, path)
                                             : path_of(name, progress, path) && is_file(path)))
    return NULL;
  char *bytes = whole_file_inspect(path, SUBMISSION_FILE_MAX, size, error);
  bool is_start_mark = *size == 0 && progress == LAB_IS_STARTED;
  bool usable = bytes != NULL && !is_start_mark && submission_parse(bytes, *size, &work, error) &&
                (work.count > 0 || progress == LAB_IS_SOLVED);
  submission_free(&work);
  if (usable)
    return bytes;
  free(bytes);
  return NULL;
}

/* Returns false for other files, such as NAME.DIGEST.txt, which later work has replaced. */
static bool name_in(const char *path, char name[STATE_PATH_SIZE]) {
  snprintf(name, STATE_PATH_SIZE, "%s", path_base_name(path));
  char *dot = strrchr(name, '.');
  if (dot == NULL || strcmp(dot, ".txt") != 0)
    return false;
  *dot = '\0';
  dot = strrchr(name, '.');
  return dot == NULL || strlen(dot + 1) != 16 || strspn(dot + 1, "0123456789abcdef") != 16;
}

void lab_progress_names(struct string_list *names) {
  char path[STATE_PATH_SIZE], name[STATE_PATH_SIZE];
  for (enum lab_progress progress = LAB_IS_SOLVED; progress != LAB_IS_NEW; progress--) {
    struct string_list files = {0};
    if (state_path(folder_of(progress), path))
      (void)folder_list(path, &files);
    for (const char *file = NULL; (file = string_list_next(&files, file)) != NULL;)
      if (name_in(file, name) &&
          (progress == LAB_IS_SOLVED || !path_of(name, LAB_IS_SOLVED, path) || !is_file(path)))
        string_list_add(names, name);
    string_list_free(&files);
  }
}

const char *lab_trainee_name(const char *given, char name[SUBMISSION_FIELD_SIZE]) {
  uv_passwd_t user;
  if (given != NULL)
    return given;
  bool known = uv_os_get_passwd(&user) == 0;
  snprintf(name, SUBMISSION_FIELD_SIZE, "%s", known ? user.username : "trainee");
  if (known)
    uv_os_free_passwd(&user);
  return name;
}

void lab_submission_path(const char *lab, const char *trainee, char path[FILE_PATH_SIZE]) {
  snprintf(path, FILE_PATH_SIZE, "%.100s-%.100s.txt", lab, trainee);
  for (char *at = path; *at != '\0'; at++)
    if ((unsigned char)*at <= ' ' || strchr("/\\:*?\"<>|", *at) != NULL)
      *at = '-';
}
