#include "tools/command/lab/lab_course.h"
#include "model/state/object_name.h"
#include "sim/scenario/language/words.h"
#include "sim/text/file_identity.h"
#include "sim/text/file_text.h"
#include "sim/text/growing_array.h"
#include "sim/text/suggestion.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/lab/built_in_labs.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ORDER_BYTES_MAX = 1 << 20 };

static bool out_of_memory(char error[LAB_ERROR_SIZE]) {
  snprintf(error, LAB_ERROR_SIZE, "out of memory");
  return false;
}

bool lab_course_add(struct lab_course *course, struct lab *lab, char error[LAB_ERROR_SIZE]) {
  if (lab == NULL)
    return false;
  struct lab **grown =
      array_with_one_more((void *)course->labs, course->count, sizeof(struct lab *));
  if (grown == NULL) {
    lab_free(lab);
    return out_of_memory(error);
  }
  course->labs = grown;
  grown[course->count++] = lab;
  return true;
}

void lab_course_free(struct lab_course *course) {
  for (size_t i = 0; i < course->count; i++)
    lab_free(course->labs[i]);
  free((void *)course->labs);
  *course = (struct lab_course){.labs = NULL};
}

size_t lab_course_find(const struct lab_course *course, const char *name) {
  size_t i = 0;
  while (i < course->count && strcmp(course->labs[i]->name, name) != 0)
    i++;
  return i;
}

size_t lab_course_find_version(const struct lab_course *course, const char *name, uint64_t digest) {
  for (size_t i = 0; i < course->count; i++)
    if (course->labs[i]->digest == digest &&
        (name == NULL || strcmp(course->labs[i]->name, name) == 0))
      return i;
  return course->count;
}

/* --- the built-in course --- */

bool lab_is_built_in(const struct lab *lab) {
  return strcmp(lab->path, lab->name) == 0;
}

static struct lab *open_built_in(const struct built_in_lab *lab, char error[LAB_ERROR_SIZE]) {
  return lab_parse(lab->name, (const char *)lab->bytes, lab->size, error);
}

bool lab_course_add_built_in(struct lab_course *course, char error[LAB_ERROR_SIZE]) {
  bool ok = true;
  for (size_t i = 0; ok && i < built_in_lab_count; i++)
    ok = lab_course_add(course, open_built_in(&built_in_labs[i], error), error);
  return ok;
}

bool lab_course_add_earlier(struct lab_course *course, char error[LAB_ERROR_SIZE]) {
  bool ok = true;
  for (const struct built_in_lab *lab = earlier_labs; ok && lab->name != NULL; lab++)
    ok = lab_course_add(course, open_built_in(lab, error), error);
  return ok;
}

struct lab *lab_course_open_version(struct lab *lab, uint64_t digest) {
  char error[LAB_ERROR_SIZE];
  struct lab_course earlier = {0};
  if (lab->digest == digest)
    return lab_share(lab);
  if (lab_is_built_in(lab))
    (void)lab_course_add_earlier(&earlier, error);
  size_t i = lab_course_find_version(&earlier, lab->name, digest);
  struct lab *found = i < earlier.count ? lab_share(earlier.labs[i]) : NULL;
  lab_course_free(&earlier);
  return found;
}

struct lab *lab_course_open(const char *wanted, char error[LAB_ERROR_SIZE]) {
  enum file_type type = file_identify(wanted).type;
  if ((type != FILE_IS_MISSING && type != FILE_IS_FOLDER) || path_base_name(wanted) != wanted ||
      path_has_scenario_suffix(wanted))
    return lab_read(wanted, error);
  bool is_number = wanted[0] != '\0' && wanted[strspn(wanted, "0123456789")] == '\0';
  unsigned long number = is_number ? strtoul(wanted, NULL, 10) : 0;
  struct suggestion suggestion = {.typed = wanted};
  for (size_t i = 0; i < built_in_lab_count; i++) {
    if (number == i + 1 || object_name_is(wanted, built_in_labs[i].name))
      return open_built_in(&built_in_labs[i], error);
    suggestion_consider(&suggestion, built_in_labs[i].name);
  }
  for (const struct built_in_lab *lab = earlier_labs; lab->name != NULL; lab++)
    if (object_name_is(wanted, lab->name))
      return open_built_in(lab, error);
  if (is_number)
    snprintf(error, LAB_ERROR_SIZE, "there is no lab %s; the course has the labs 1 to %zu", wanted,
             built_in_lab_count);
  else if (suggestion.best != NULL)
    snprintf(error, LAB_ERROR_SIZE, "there is no lab or file '%s'; did you mean '%s'?", wanted,
             suggestion.best);
  else
    snprintf(error, LAB_ERROR_SIZE,
             "there is no lab or file '%s'; 'wsfcsim lab list' lists the labs", wanted);
  return NULL;
}

/* --- a trainer's folder --- */

bool lab_course_add_if_lab(struct lab_course *course, const char *path,
                           char error[LAB_ERROR_SIZE]) {
  struct scenario_file file = {0};
  bool ok =
      scenario_file_read(path, &file, error, LAB_ERROR_SIZE) &&
      (!lab_has_task(&file) || lab_course_add(course, lab_from_file(path, &file, error), error));
  scenario_file_free(&file);
  return ok;
}

/* Takes a line that names no lab. */
static bool take_title(struct lab_course *folder, const char *line, const char *path, size_t number,
                       char error[LAB_ERROR_SIZE]) {
  struct words words;
  if (strncmp(line, "title", strlen("title")) != 0 ||
      strchr(" \t:=", line[strlen("title")]) == NULL)
    snprintf(error, LAB_ERROR_SIZE, "%s:%zu: the folder has no lab '%s'", path, number, line);
  else if (!words_begin(line, "title", &words) || words.count != 2 ||
           words.word[1].text[0] == '\0' || strlen(words.word[1].text) >= COURSE_TITLE_SIZE)
    snprintf(error, LAB_ERROR_SIZE, "%s:%zu: expected title \"TEXT\", below %d bytes", path, number,
             COURSE_TITLE_SIZE);
  else
    return snprintf(folder->title, sizeof folder->title, "%s", words.word[1].text) > 0;
  return false;
}

bool lab_course_put_in_order(struct lab_course *folder, const char *path,
                             char error[LAB_ERROR_SIZE]) {
  size_t size = 0, placed = 0, number = 0, found = 0;
  char *text = file_text_read(path, ORDER_BYTES_MAX, &size, error, LAB_ERROR_SIZE), *rest = text;
  if (text == NULL)
    return false;
  text_mend_line_ends(text);
  while (*rest != '\0') {
    char *name = rest + strspn(rest, " \t"), *end = name + strcspn(name, "\n");
    rest = end + (*end != '\0');
    while (end > name && strchr(" \t\r", end[-1]) != NULL)
      end--;
    *end = '\0';
    number++;
    if (*name == '\0' || *name == '#')
      continue;
    if (path_has_scenario_suffix(name))
      end[-4] = '\0';
    found = lab_course_find(folder, name);
    if (found >= folder->count) {
      if (take_title(folder, name, path, number, error))
        continue;
      free(text);
      return false;
    }
    for (size_t i = found; i > placed; i--) {
      struct lab *lab = folder->labs[i];
      folder->labs[i] = folder->labs[i - 1];
      folder->labs[i - 1] = lab;
    }
    placed += found >= placed;
  }
  free(text);
  return true;
}

static bool add_folder(struct lab_course *course, const char *path, char error[LAB_ERROR_SIZE]) {
  struct string_list paths = {0};
  struct lab_course folder = {0};
  const char *problem = folder_list(path, &paths), *order = NULL;
  bool ok = problem == NULL;
  if (!ok)
    snprintf(error, LAB_ERROR_SIZE, "%s: %s", path, problem);
  for (const char *file = NULL; ok && (file = string_list_next(&paths, file)) != NULL;)
    if (strcmp(path_base_name(file), "course.txt") == 0)
      order = file;
    else if (path_has_scenario_suffix(file) && file_identify(file).type == FILE_IS_REGULAR)
      ok = lab_course_add_if_lab(&folder, file, error);
  ok = ok && (order == NULL || lab_course_put_in_order(&folder, order, error));
  for (size_t i = 0; ok && i < folder.count; i++)
    ok = lab_course_add(course, lab_share(folder.labs[i]), error);
  if (course->title[0] == '\0')
    memcpy(course->title, folder.title, sizeof course->title);
  lab_course_free(&folder);
  string_list_free(&paths);
  return ok;
}

bool lab_course_add_path(struct lab_course *course, const char *path, char error[LAB_ERROR_SIZE]) {
  return file_identify(path).type == FILE_IS_FOLDER
             ? add_folder(course, path, error)
             : lab_course_add(course, lab_read(path, error), error);
}

bool lab_course_add_around(struct lab_course *course, const struct lab *lab,
                           char error[LAB_ERROR_SIZE]) {
  char folder[FILE_PATH_SIZE];
  int length = (int)(path_base_name(lab->path) - lab->path);
  if (lab_is_built_in(lab))
    return lab_course_add_built_in(course, error);
  snprintf(folder, sizeof folder, "%.*s", length, lab->path);
  return add_folder(course, length > 0 ? folder : ".", error);
}
