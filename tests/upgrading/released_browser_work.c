/* The work that the lab page of a release stored continues, and has the same result.  The page
 * refuses work whose lines end at another time, so this also finds a corrected rule that a lab can
 * reach although the release's defaults should keep the old one.
 * Usage: browser_work ROOT TEXTS RELEASE LATER_RELEASE...
 * The build has written the earlier labs to TEXTS. */
#include "sim/browser/browser.h"
#include "sim/labs/lab_description.h"
#include <stdio.h>
#include <string.h>

enum { LINE_SIZE = 4096, NAME_SIZE = 100 };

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

static bool continues(const struct lab *lab, const char *work, bool was_solved) {
  struct text source = {0}, error = {0}, json = {0};
  lab_write(lab, false, &source);
  struct browser *browser = browser_open(
      &(struct browser_source){
          .is_lab = true, .name = lab->name, .text = text_get(&source), .work = work},
      &error);
  if (browser != NULL) {
    browser_frame(browser, &(struct dashboard_query){0}, &json);
    if ((strstr(text_get(&json), "\"solved\":true") != NULL) != was_solved)
      text_add(&error, "It has another result.");
    browser_close(browser);
  }
  bool ok = browser != NULL && error.used == 0;
  if (!ok)
    printf("%s: %s\n%s\n", lab->name, text_get(&error), work);
  text_free(&source);
  text_free(&error);
  text_free(&json);
  return ok;
}

int main(int count, char **arguments) {
  char line[LINE_SIZE], name[NAME_SIZE], result[NAME_SIZE];
  size_t tried = 0, failed = 0;
  if (count < 4)
    return 2;
  snprintf(line, sizeof line, "%s/tests/vectors/release-%s/labs/browser-work.txt", arguments[1],
           arguments[3]);
  FILE *file = fopen(line, "r");
  if (file == NULL)
    return 2;
  while (fgets(line, sizeof line, file) != NULL && sscanf(line, "%99s %99s", name, result) == 2) {
    struct text work = {0};
    while (fgets(line, sizeof line, file) != NULL && line[0] != '\n')
      text_add(&work, line);
    struct lab *lab = read_released_lab(arguments[1], arguments[2], &arguments[3], name);
    if (lab == NULL)
      printf("%s: the released lab cannot be read\n", name);
    failed += lab == NULL || !continues(lab, text_get(&work), strcmp(result, "solved") == 0);
    tried++;
    lab_free(lab);
    text_free(&work);
  }
  (void)fclose(file);
  printf("%zu attempts, %zu failed\n", tried, failed);
  return tried == 0 || failed > 0;
}
