#include "tools/command/lab/lab_progress.h"
#include "sim/text/whole_file.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/state_folder.h"
#include "tools/command/lab/built_in_labs.h"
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

/* Returns false, with `work` empty, unless the file is a submission with commands. */
static bool read_work(const char *path, struct submission *work) {
  char problem[WHOLE_FILE_PROBLEM_ROOM], error[LAB_ERROR_SIZE];
  size_t size = 0;
  *work = (struct submission){.count = 0};
  char *bytes =
      is_file(path) ? whole_file_inspect(path, SUBMISSION_FILE_MAX, &size, problem) : NULL;
  bool usable = bytes != NULL && submission_parse(bytes, size, work, error) && work->count > 0;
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

/* Finds work in this lab that is kept under another name. Returns as read_work(). */
static bool find_by_digest(const struct lab *lab, enum lab_progress progress,
                           struct submission *work) {
  char folder[STATE_PATH_SIZE];
  struct string_list paths = {0};
  bool found = false;
  *work = (struct submission){.count = 0};
  if (state_path(folder_of(progress), folder))
    (void)folder_list(folder, &paths);
  for (const char *path = NULL; !found && (path = string_list_next(&paths, path)) != NULL;) {
    found = !belongs_to_course(path) && read_work(path, work) && work->digest == lab->digest;
    if (!found)
      submission_free(work);
  }
  string_list_free(&paths);
  return found;
}

static bool has_reached(const struct lab *lab, enum lab_progress progress) {
  char path[STATE_PATH_SIZE];
  struct submission work;
  if (path_of(lab->name, progress, path) && is_file(path))
    return true;
  bool found = find_by_digest(lab, progress, &work);
  submission_free(&work);
  return found;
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
  return find_by_digest(lab, LAB_IS_STARTED, work);
}

/* Returns false if the text is no submission or has no commands. */
static bool digest_of_work(const struct text *submission, uint64_t *digest) {
  char error[LAB_ERROR_SIZE];
  struct submission work;
  bool found =
      submission_parse(text_get(submission), submission->used, &work, error) && work.count > 0;
  *digest = work.digest;
  submission_free(&work);
  return found;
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

bool lab_progress_keep(const char *name, enum lab_progress progress, const struct text *submission,
                       char error[OUTPUT_ERROR_SIZE]) {
  static const struct output_kind own_file = {.name = "the progress in a lab"};
  char path[STATE_PATH_SIZE];
  uint64_t digest = 0;
  if (!path_of(name, progress, path)) {
    snprintf(error, OUTPUT_ERROR_SIZE, "there is no home folder; set WSFCSIM_STATE to a folder");
    return false;
  }
  if (is_file(path) && !digest_of_work(submission, &digest))
    return true;
  (void)state_make_folders(path); /* writing reports the failure */
  return set_other_version_aside(path, digest, error) &&
         output_write(path, &own_file, submission, error);
}

/* --- handing in --- */

char *lab_progress_file(const char *name, enum lab_progress progress, size_t *size,
                        char error[LAB_ERROR_SIZE]) {
  char path[STATE_PATH_SIZE];
  struct submission work = {.count = 0};
  error[0] = '\0';
  if (!path_of(name, progress, path) || !is_file(path))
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
