/* The work that the lab page of a release stored continues, and can be handed in without a replay.
 * It has the recorded result, unless tests/vectors/changed-grades.csv has it.
 * Usage: browser_work ROOT TEXTS RELEASE LATER_RELEASE...
 * The build has written the earlier labs to TEXTS.  RELEASE may also be a folder such as
 * before-0.12.0. */
#include "sim/browser/browser.h"
#include "sim/scenario/language/program_version.h"
#include "sim/text/whole_file.h"
#include "sim/training/labs/submission.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_SIZE = 4096, NAME_SIZE = 100, LIST_BYTES_MAX = 1 << 20 };

/* When a lab changes, its text is kept under the last release that had it.  `releases` begins with
 * the release of the work, and ends with NULL. */
static struct lab *read_released_lab(const char *root, const char *texts, char **releases,
                                     const char *name) {
  char path[LINE_SIZE], error[LAB_ERROR_SIZE];
  struct lab *lab = NULL;
  for (; lab == NULL && *releases != NULL; releases++) {
    snprintf(path, sizeof path, "%s/%s/%s.scn", texts, *releases, name);
    lab = lab_read(path, error);
  }
  snprintf(path, sizeof path, "%s/scenarios/labs/%s.scn", root, name);
  return lab != NULL ? lab : lab_read(path, error);
}

struct stored_attempt {
  struct browser_source source;
  const char *release;
  bool was_solved, is_solved;
};

/* These return NULL, or the problem. */
static const char *problem_of_continuing(const struct stored_attempt *attempt, struct text *said) {
  struct browser *browser = browser_open(&attempt->source, said);
  if (browser == NULL)
    return "it is refused";
  bool is_told = strstr(text_get(said), attempt->release) != NULL;
  struct text json = {0};
  browser_frame(browser, &(struct dashboard_query){0}, &json);
  bool is_solved = strstr(text_get(&json), "\"solved\":true") != NULL;
  text_free(&json);
  browser_close(browser);
  if (!is_told && strcmp(attempt->release, program_version()) != 0)
    return "the message does not name its release";
  return is_solved != attempt->is_solved ? "it has another result" : NULL;
}

static const char *problem_of_submitting(const struct stored_attempt *attempt, struct text *said) {
  char error[LAB_ERROR_SIZE];
  struct browser_source without_work = attempt->source;
  struct submission submission = {.count = 0};
  without_work.work = NULL;
  text_clear(said);
  struct browser *browser = browser_open(&without_work, said);
  bool ok =
      browser != NULL &&
      browser_submission_of(browser, attempt->source.work, attempt->was_solved, "Ann", said) &&
      submission_parse(text_get(said), said->used, &submission, error) &&
      strcmp(submission.program, attempt->release) == 0 &&
      (strcmp(submission.result, "solved") == 0) == attempt->was_solved;
  submission_free(&submission);
  browser_close(browser);
  return ok ? NULL : "its submission lacks its release or its result";
}

static bool passes(const struct lab *lab, struct stored_attempt attempt) {
  struct text source = {0}, said = {0};
  lab_write(lab, false, &source);
  attempt.source.text = text_get(&source);
  const char *problem = problem_of_continuing(&attempt, &said);
  problem = problem != NULL ? problem : problem_of_submitting(&attempt, &said);
  if (problem != NULL)
    printf("%s: %s\n%s\n%s\n", lab->name, problem, text_get(&said), attempt.source.work);
  text_free(&source);
  text_free(&said);
  return problem == NULL;
}

int main(int count, char **arguments) {
  char line[LINE_SIZE], name[NAME_SIZE], result[NAME_SIZE], folder[NAME_SIZE];
  size_t tried = 0, failed = 0, size = 0;
  if (count < 4)
    return 2;
  const char *dash = strchr(arguments[3], '-'), *release = dash != NULL ? dash + 1 : arguments[3];
  snprintf(folder, sizeof folder, "%s%s", dash != NULL ? "" : "release-", arguments[3]);
  snprintf(line, sizeof line, "%s/tests/vectors/changed-grades.csv", arguments[1]);
  char problem[WHOLE_FILE_PROBLEM_ROOM],
      *changes = whole_file_read(line, LIST_BYTES_MAX, &size, problem);
  snprintf(line, sizeof line, "%s/tests/vectors/%s/labs/browser-work.txt", arguments[1], folder);
  FILE *file = changes != NULL ? fopen(line, "r") : NULL;
  while (file != NULL && fgets(line, sizeof line, file) != NULL &&
         sscanf(line, "%99s %99s", name, result) == 2) {
    struct text work = {0};
    while (fgets(line, sizeof line, file) != NULL && line[0] != '\n')
      text_add(&work, line);
    /* The list has the number of the attempt in place of a trainee. */
    snprintf(line, sizeof line, "\n%s/labs/browser-work.txt,%zu,%s,", folder, ++tried, name);
    bool was_solved = strcmp(result, "solved") == 0, has_changed = strstr(changes, line) != NULL;
    const struct stored_attempt attempt = {
        .source = {.is_lab = true, .name = name, .work = text_get(&work)},
        .release = release,
        .was_solved = was_solved,
        .is_solved = was_solved != has_changed};
    struct lab *lab = read_released_lab(arguments[1], arguments[2], &arguments[3], name);
    if (lab == NULL || !passes(lab, attempt)) {
      printf("attempt %zu at %s has failed\n", tried, name);
      failed++;
    }
    lab_free(lab);
    text_free(&work);
  }
  if (file != NULL)
    (void)fclose(file);
  free(changes);
  printf("%zu attempts, %zu failed\n", tried, failed);
  return tried == 0 || failed > 0;
}
